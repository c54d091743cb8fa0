using System.Text.RegularExpressions;
using NetworkBackend.Pages;

namespace NetworkBackend.Silo.WordPress;

/// <summary>The paths that posts had before their slug or date was changed, which WordPress redirects.</summary>
internal sealed partial class EarlierPaths(WordPressExport export)
{
    private readonly HashSet<string> _current = [.. export.Items.Select(CurrentPathOf)];

    /// <summary>Those of one item, except where something else has the path now.</summary>
    public IEnumerable<string> FormerPathsOf(WordPressItem item)
    {
        var path = CurrentPathOf(item);
        var renamed = item
            .OldSlugs.Select(it =>
                WithSlug(path, LegacyUrlRedirects.NormalisePath(item.Slug), LegacyUrlRedirects.NormalisePath(it))
            )
            .Append(path);
        return renamed
            .SelectMany(named => item.OldDates.Select(date => WithDate(named, date)).Append(named))
            .Where(it => !_current.Contains(it))
            .Distinct();
    }

    private static string CurrentPathOf(WordPressItem item) =>
        Uri.TryCreate(item.Url, UriKind.Absolute, out var link)
            ? LegacyUrlRedirects.NormalisePath(link.AbsolutePath)
            : "";

    private static string WithSlug(string path, string slug, string earlier)
    {
        var start = path.LastIndexOf(slug, StringComparison.Ordinal);
        return start < 0 || slug.Length == 0 || earlier.Length == 0
            ? path
            : $"{path[..start]}{earlier}{path[(start + slug.Length)..]}";
    }

    /// <summary>A path has the year, the year and the month, or the whole date.</summary>
    private static string WithDate(string path, string date) =>
        DateInPathPattern()
            .Replace(path, it => date.Length < it.Length ? it.Value : date[..it.Length].Replace('-', '/'), count: 1);

    [GeneratedRegex("(?<=/)(?:19|20)[0-9]{2}(?:/[0-9]{2}){0,2}(?=/)")]
    private static partial Regex DateInPathPattern();
}
