using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>
/// Takes out of a post what its website hides, or can stop showing without changing the post. This comes before all
/// other cleaning, so that no title, picture or player is taken from those parts.
/// </summary>
internal static partial class VisiblePost
{
    public const string Ellipsis = "…";

    /// <summary>These list other people's words, which would stay here after the website has dropped them.</summary>
    private const string Lists =
        ".wp-block-rss, .wp-block-latest-comments, .wp-block-latest-posts, .wp-block-query, "
        + ".elementor-posts-container, .vc_basic_grid";

    /// <summary>The item without those parts; the same instance if it has none.</summary>
    public static FeedItem RemoveHiddenParts(FeedItem item)
    {
        var content = RemoveHiddenParts(item.ContentHtml);
        if (content != item.ContentHtml)
        {
            // WordPress makes a summary from the same words, but without the markup that hides them.
            return item with { ContentHtml = content, SummaryHtml = null };
        }

        var summary = RemoveHiddenParts(item.SummaryHtml);
        return summary == item.SummaryHtml ? item : item with { SummaryHtml = summary };
    }

    /// <summary>True if <see cref="RemoveHiddenParts(FeedItem)"/> changes the text that an update gets.</summary>
    public static bool HasHiddenParts(FeedItem item)
    {
        var html = string.IsNullOrWhiteSpace(item.ContentHtml) ? item.SummaryHtml : item.ContentHtml;
        return RemoveHiddenParts(html) != html;
    }

    /// <summary>The beginning of some HTML. It ends like a text that was too long.</summary>
    public static string CutAt(string html, int length) => $"{html[..length]}<p>{Ellipsis}</p>";

    private static string? RemoveHiddenParts(string? html)
    {
        if (html is null)
        {
            return null;
        }

        var rendered = RawShortcodes.FindPageBuilderRows(html) is { } rows ? CutAt(html, rows) : html;
        if (ClassPattern().Match(rendered) is not { Success: true } firstClass)
        {
            return rendered;
        }

        var beginning = rendered[..Math.Min(rendered.Length, CleanText.MaxHtmlLength)];
        if (HtmlNestingDepth.IsTooDeep(beginning))
        {
            return CutAt(rendered, Math.Max(0, rendered.LastIndexOf('<', firstClass.Index)));
        }

        var body = new HtmlParser().ParseDocument($"<body>{beginning}").QuerySelector("body")!;
        var hidden = body.QuerySelectorAll("[class]").Where(HtmlStyle.IsHiddenOnDesktops).Where(HasContent);
        var parts = body.QuerySelectorAll(Lists).Concat(hidden).ToList();
        parts.ForEach(it => it.Remove());
        return parts.Count == 0 ? rendered : body.InnerHtml;
    }

    private static bool HasContent(IElement section) =>
        !string.IsNullOrWhiteSpace(section.TextContent)
        || section.LocalName == "img"
        || section.QuerySelector("img, audio, video, iframe") is not null;

    /// <summary>Saves parsing the HTML that cannot have any such part.</summary>
    [GeneratedRegex("wp-block-(?:rss|latest-|query)|elementor-(?:hidden-|posts-)|vc_(?:hidden-|basic_grid)")]
    private static partial Regex ClassPattern();
}
