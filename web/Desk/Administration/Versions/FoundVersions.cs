using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Versions;

internal static class FoundVersions
{
    /// <summary>The first of the returned versions; null if there is none, or if the caller may not see them.</summary>
    public static T? FirstOrNull<T>(this Outcome<ImmutableArray<T>> found)
        where T : class => found.Succeeded ? found.Value.FirstOrDefault() : null;

    /// <summary>The returned list; empty if the caller may not see it.</summary>
    public static ImmutableArray<T> OrEmpty<T>(this Outcome<ImmutableArray<T>> found) =>
        found.Succeeded ? found.Value : [];

    /// <summary>Finds the versions of something, for a caller who may write it.</summary>
    public static async Task<VersionedText?> FindVersionedText(
        this IEnumerable<IVersionedTextKind> kinds,
        DeskRequest request,
        HistoryKey? key,
        CancellationToken cancellation
    )
    {
        if (key is null || kinds.FirstOrDefault(it => it.PathSegment == key.Kind) is not { } kind)
        {
            return null;
        }

        var values = new Dictionary<string, string> { ["id"] = key.Id, ["del"] = key.Part };
        return await kind.Find(request with { RouteValues = values }, cancellation);
    }
}
