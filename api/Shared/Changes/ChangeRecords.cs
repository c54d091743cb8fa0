using System.Globalization;
using System.Reflection;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Changes;

namespace NetworkBackend.Api.Changes;

internal static class ChangeTypes
{
    /// <summary>The types of public changes.</summary>
    public static readonly string[] Known = SortedTypeNamesOf(ChangedThing.All.Where(it => !it.IsPrivate));

    /// <summary>All types that webhooks can subscribe to.</summary>
    public static readonly string[] OfWebhooks = SortedTypeNamesOf(ChangedThing.All);

    private static string[] SortedTypeNamesOf(IEnumerable<ChangedThing> things) =>
        [.. things.SelectMany(it => it.Types).Order(StringComparer.Ordinal)];
}

[AttributeUsage(AttributeTargets.Property)]
internal sealed class ChangeTypeAttribute() : OneOfAttribute(ChangeTypes.Known);

[AttributeUsage(AttributeTargets.Property)]
internal sealed class ChangedKindAttribute()
    : OneOfAttribute([.. ChangedThing.All.Where(it => !it.IsPrivate).Select(it => it.Name)]);

/// <summary>A change to a public resource.</summary>
/// <param name="Seq">
/// The sequence number. Later changes have higher numbers. Gaps are normal and are never filled.
/// </param>
/// <param name="Type">The resource and what happened to it, such as <c>update.published</c>.</param>
/// <param name="Resource">
/// The type of resource. Later releases may add types; <c>url</c> is valid for all of them.
/// </param>
/// <param name="Id">Identifies the resource among those of its type, which <c>resource</c> names.</param>
/// <param name="Revision">The resource's revision after the change.</param>
/// <param name="At">The time of the change.</param>
/// <param name="Deleted">
/// True if you must delete your copy. For <c>update.redacted</c>, only the content of one revision was deleted: read
/// the update again.
/// </param>
/// <param name="Url">
/// The path of the resource. The statuses 404 and 410 mean that it does not exist, or no longer.
/// </param>
internal sealed record ChangeResponse(
    long Seq,
    [property: ChangeType] string Type,
    [property: ChangedKind] string Resource,
    string Id,
    int Revision,
    DateTimeOffset At,
    bool Deleted,
    string Url
)
{
    /// <summary>
    /// Other paths to read again, such as a centre's opening hours or an activity's minutes. Absent if there are none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Related { get; init; }

    public static ChangeResponse From(ChangeEntry change) =>
        new(
            change.Seq,
            change.Type,
            change.Resource,
            change.Id,
            change.Revision,
            change.At,
            change.Deleted,
            ChangedThing.UrlOf(change.Resource, change.Id)
        )
        {
            Related = RelatedUrls.Of(change.Resource, change.Id) is { IsEmpty: false } related ? related : null,
        };
}

/// <summary>A list of changes, oldest first.</summary>
/// <param name="Items">The changes; empty if there are no new ones.</param>
/// <param name="Next">The path from which to continue, now or later. Always present.</param>
internal sealed record ChangeListResponse(ImmutableArray<ChangeResponse> Items, string Next) : IPaged;

/// <summary>The filter and position in a list of changes.</summary>
internal sealed record ChangeFilter(ImmutableArray<string> Types, bool IsCoalesced, Page Page, long? Epoch, long Seq)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    /// <summary>The cursor for a position.</summary>
    public static string FormatCursorKey(long epoch, long seq) =>
        string.Create(CultureInfo.InvariantCulture, $"{epoch} {seq}");

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && Epoch is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<ChangeFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var types = query.ReadListOf("types", ChangeTypes.Known);
        var isCoalesced = query.ReadEnum<BooleanParameter>("coalesce") == BooleanParameter.True;
        var hasCursor = http.Request.Query.ContainsKey("cursor");
        var page = query.ReadPaginationParameters(hasCursor ? "cursor" : "after");
        if (hasCursor && http.Request.Query.ContainsKey("after"))
        {
            page = page with
            {
                Problem = GatewayProblems.Query.WithErrors([
                    new("after", ["is another name for cursor: send only one of them"]),
                ]),
            };
        }

        return new(
            page.After?.Split(' ') is [var epoch, var seq]
            && long.TryParse(epoch, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var known)
            && long.TryParse(seq, NumberStyles.None, CultureInfo.InvariantCulture, out var after)
                ? new(types, isCoalesced, page, known, after)
                : new ChangeFilter(types, isCoalesced, page, null, 0)
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentListQueryParameter(
            "types",
            "Only changes of these types, separated by commas.",
            ChangeTypes.Known
        );
        builder.DocumentOptionalQueryParameter(
            "coalesce",
            "true returns only the latest change of each resource, of these types. Redactions are always included.",
            typeof(BooleanParameter)
        );
        builder.DocumentPaginationParameters();
        builder.DocumentOptionalQueryParameter(
            "after",
            "Another name for `cursor`, which `next` uses.",
            maximum: Cursor.MaxLength
        );
    }
}
