using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>Finds shortcodes that WordPress has not rendered, such as <c>[vc_row]</c>.</summary>
/// <remarks>
/// A plugin can register its shortcodes only for pages and feeds, so that the REST API gives them as they are stored.
/// Nothing then tells which of the words between them the website shows.
/// </remarks>
internal static partial class RawShortcodes
{
    /// <summary>The names of those in some HTML.</summary>
    public static ImmutableHashSet<string> NamesIn(string? html) =>
        [.. CodePattern().Matches(html ?? "").Select(it => it.Groups["name"].Value)];

    /// <summary>True if a word in brackets is missing in the rendered HTML. False if there is none to compare with.</summary>
    public static bool HasCodeThatIsMissingIn(string? html, string? rendered) =>
        rendered is not null
        && OpeningPattern().Matches(html ?? "").Any(it => !rendered.Contains(it.Value, StringComparison.Ordinal));

    /// <summary>The HTML before the first of them.</summary>
    public static string? CutAtFirst(string? html)
    {
        var names = NamesIn(html);
        var first = OpeningPattern().Matches(html ?? "").FirstOrDefault(it => names.Contains(it.Groups["name"].Value));
        return first is null ? html : VisiblePost.CutAt(html!, first.Index);
    }

    /// <summary>Where the raw rows of WPBakery or Divi begin; null if there are none.</summary>
    public static int? FindPageBuilderRows(string html) =>
        PageBuilderRowPattern().Match(html) is { Success: true } row ? row.Index : null;

    /// <summary>A closing code, one with an attribute, or a page builder's. Other brackets are people's own.</summary>
    [GeneratedRegex(
        @"\[(?:/(?<name>[a-zA-Z][\w-]{0,60})\]|(?<name>[a-zA-Z][\w-]{0,60}) [\w-]{1,60}=|(?<name>(?:vc|et_pb)_\w{1,60}))"
    )]
    private static partial Regex CodePattern();

    [GeneratedRegex(@"\[/?(?<name>[a-zA-Z][\w-]{0,70})")]
    private static partial Regex OpeningPattern();

    [GeneratedRegex(@"\[(?:vc_row|vc_section|et_pb_section)\b")]
    private static partial Regex PageBuilderRowPattern();
}
