using System.Text.Json;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Changes;
using NetworkBackend.Generators;

namespace NetworkBackend.Api.Changes;

/// <summary>A type of resource in exports. Each is a property of its endpoints, and found by type.</summary>
/// <param name="Place">Its place. Each type comes after those that it refers to.</param>
/// <param name="Thing">The type of resource.</param>
/// <param name="Read">Reads a part, in the form that the resource's own endpoint returns.</param>
internal sealed partial record ExportedKind(
    int Place,
    ChangedThing Thing,
    Func<IExportQueries, ExportRange, CancellationToken, Task<ExportedLines>> Read
)
{
    /// <summary>All types, in the order of exports.</summary>
    public static ImmutableArray<ExportedKind> All { get; } = [.. FindDeclaredKinds().OrderBy(it => it.Place)];

    /// <summary>The name, as in <c>resource</c> of changes.</summary>
    public string Type => Thing.Name;

    /// <summary>The path of a resource, with fields of its line in braces.</summary>
    public string Url => Thing.Url;

    /// <summary>The paths that belong to a resource and are in no part, in the same form.</summary>
    public ImmutableArray<string> Related => [.. RelatedUrls.Templates(Type).Except(All.Select(it => it.Url))];

    /// <param name="kind">The type of resource.</param>
    /// <param name="response">What the resource's own endpoint returns.</param>
    public static ExportedKind Of<TView>(int place, ChangedThing kind, Func<TView, object> response) =>
        new(place, kind, async (it, range, cancellation) =>
            ExportedLines.Of(await it.ListResources<TView>(range, cancellation), response)
        );

    /// <summary>The type with this name; null if there is none.</summary>
    public static ExportedKind? Find(string type) => All.FirstOrDefault(it => it.Type == type);

    /// <summary>The type after a given one; null after the last.</summary>
    public static ExportedKind? NextAfter(ExportedKind kind) => All.ElementAtOrDefault(All.IndexOf(kind) + 1);

    [AllValues]
    private static partial IEnumerable<ExportedKind> FindDeclaredKinds();
}

/// <summary>Resources of one type as lines of JSON.</summary>
/// <param name="Body">The lines, as UTF-8.</param>
/// <param name="Count">The number of lines.</param>
/// <param name="Last">The last id that was read; null if there was none.</param>
/// <param name="IsEnd">True if no further resources follow.</param>
internal sealed record ExportedLines(byte[] Body, int Count, string? Last, bool IsEnd)
{
    public const string MediaType = "application/jsonl";

    public static ExportedLines Of<TView>(ExportSlice<TView> slice, Func<TView, object> response)
    {
        using MemoryStream body = new();
        foreach (var item in slice.Items)
        {
            JsonSerializer.Serialize(body, response(item), Json.Options);
            body.WriteByte((byte)'\n');
        }

        return new(body.ToArray(), slice.Items.Length, slice.Last, slice.IsEnd);
    }
}
