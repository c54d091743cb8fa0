using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Converts HTML that people copied from Word, an e-mail or a web page to Markdown as people type it.
/// </summary>
internal static partial class ClipboardText
{
    /// <summary>
    /// In characters. Nothing of a longer text is converted, because a part would be missing without a word.
    /// </summary>
    private const int MaxLength = 2_000_000;

    /// <summary>The Markdown; null if the text is too long or nested too deeply.</summary>
    public static string? ToMarkdown(string html)
    {
        if (ParseBody(html) is not { } body)
        {
            return null;
        }

        ReviewMarks.AcceptChangesAndRemoveComments(body);
        ClipboardStyle.ConvertStylesToElements(body);
        HtmlToMarkdownConverter converter = new(null);
        converter.AppendBlocksFrom(body);
        StringBuilder markdown = new();
        var wasItem = false;
        int[] levels = [.. converter.Blocks.Select(it => it.HeadingLevel).Where(it => it > 0).Distinct()];
        foreach (var typed in converter.Blocks.Select(it => ToEditableMarkdown(it, MarkdownHeadingPrefix(it, levels))))
        {
            var isItem = ListItemPattern().IsMatch(typed);
            if (markdown.Length > 0)
            {
                markdown.Append(isItem && wasItem ? "\n" : "\n\n");
            }

            markdown.Append(typed);
            wasItem = isItem;
        }

        return markdown.ToString();
    }

    /// <summary>True if the text has comments or tracked changes, which <see cref="ToMarkdown"/> settles.</summary>
    public static bool HasReviewMarks(string html) => ParseBody(html) is { } body && ReviewMarks.ExistIn(body);

    private static IHtmlElement? ParseBody(string html) =>
        html.Length > MaxLength || HtmlNestingDepth.IsTooDeep(html) ? null : new HtmlParser().ParseDocument(html).Body;

    /// <summary>The highest headings of a text get level 2, below the title of its page. No level is skipped.</summary>
    private static string MarkdownHeadingPrefix(TextBlock block, int[] levels)
    {
        var level = 2 + levels.Count(it => it < block.HeadingLevel);
        return $"{new string('#', Math.Min(level, 6))} ";
    }

    /// <summary>
    /// Removes escapes, brackets around URLs and backslashes at line ends, if the text reads the same without. They
    /// would only confuse people who edit it.
    /// </summary>
    private static string ToEditableMarkdown(TextBlock block, string headingMark)
    {
        var exact = HeadingPattern().Replace(block.Markdown, headingMark);

        // An item that stands alone shows its marker as it is written, and the author saw a full stop.
        exact = BracketMarkerPattern().Replace(exact, "$1. ");
        var links = BreakBeforeLetterPattern().Replace(exact, "  \n").Replace("\\\n", "\n", StringComparison.Ordinal);
        links = AutolinkPattern().Replace(LinkTargetPattern().Replace(links, "]($1)"), "$1");
        var plain = WithoutMarkersAndWhiteSpace(block.Plain);
        return new[] { EscapePattern().Replace(links, "$1"), links }.FirstOrDefault(it =>
            WithoutMarkersAndWhiteSpace(HtmlSanitizer.RenderMarkdownAsPlainText(it)) == plain
        )
            ?? exact;
    }

    /// <summary>The numbers of list items are no part of a block's plain text.</summary>
    private static string WithoutMarkersAndWhiteSpace(string text) =>
        string.Concat(ItemNumberPattern().Replace(text, "").Where(it => !char.IsWhiteSpace(it)));

    [GeneratedRegex(@"^ *(?:-|[0-9]{1,9}[.)]) ")]
    private static partial Regex ListItemPattern();

    [GeneratedRegex(@"^\s*(?:-|•|[0-9]{1,9}[.)])\s", RegexOptions.Multiline)]
    private static partial Regex ItemNumberPattern();

    /// <summary>Such a break has to be marked, or "b)" would be read as the rest of a wrapped line.</summary>
    [GeneratedRegex(@"\\\n(?=[ >]*\(?(?:\p{Ll}|[ivx]{2,6})[.)] )")]
    private static partial Regex BreakBeforeLetterPattern();

    [GeneratedRegex("^### ")]
    private static partial Regex HeadingPattern();

    [GeneratedRegex(@"\]\(<([^\s()<>\\]+)>\)")]
    private static partial Regex LinkTargetPattern();

    /// <summary>Not directly before a footnote's number or a word, which would become part of the link.</summary>
    [GeneratedRegex(@"<(https?://[^\s()<>\\]+)>(?![^\s\w]*\w)")]
    private static partial Regex AutolinkPattern();

    [GeneratedRegex(@"^([ >]*[0-9]{1,9})\) ")]
    private static partial Regex BracketMarkerPattern();

    /// <summary>Not the escape in "1\)": without it, the line becomes an item of a list, which shows "1.".</summary>
    [GeneratedRegex(@"(?!(?<=^[ >]*[0-9]{1,9})\\\))\\([!-/:-@\[-`{-~])", RegexOptions.Multiline)]
    private static partial Regex EscapePattern();
}
