using System.Text.RegularExpressions;
using NetworkBackend.Generators;

namespace NetworkBackend.Changes;

/// <summary>
/// A type of resource whose changes the API reports. Each is a property of its view, and found by type.
/// </summary>
/// <param name="Name">The value of <see cref="ChangeEntry.Resource"/>.</param>
/// <param name="Url">
/// Its path in the API. The names in braces stand for the parts of its id, which have a slash between them.
/// </param>
/// <param name="Types">The types of its changes.</param>
public sealed partial record ChangedThing(string Name, string Url, params ImmutableArray<string> Types)
{
    /// <summary>True if the changes are not public: only webhooks of those concerned are notified of them.</summary>
    public bool IsPrivate { get; init; }

    /// <summary>All types, by name.</summary>
    public static ImmutableArray<ChangedThing> All { get; } =
    [.. FindDeclaredKinds().OrderBy(it => it.Name, StringComparer.Ordinal)];

    /// <summary>
    /// Returns the path of a resource. It responds with 404 to callers without permission, and with 410 after deletion.
    /// </summary>
    public static string UrlOf(string resource, string id)
    {
        var parts = new Queue<string>(id.Split('/'));
        return PlaceholderPattern().Replace(All.First(it => it.Name == resource).Url, _ => parts.Dequeue());
    }

    [AllValues]
    private static partial IEnumerable<ChangedThing> FindDeclaredKinds();

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex PlaceholderPattern();
}
