using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace NetworkBackend.Html.Converting;

/// <summary>Converts HTML that people copied from Word, an e-mail or a web page to Markdown as people type it.</summary>
internal static partial class ClipboardText
{
    /// <summary>In characters. Nothing of a longer text is converted, because a part would be missing without a word.</summary>
    private const int Longest = 2_000_000;

    /// <summary>The Markdown; null if the text is too long or nested too deeply.</summary>
    public static string? Markdown(string html)
    {
        if (BodyOf(html) is not { } body)
        {
            return null;
        }

        ReviewMarks.Remove(body);
        ClipboardStyle.Apply(body);
        MarkdownText text = new(null);
        text.Write(body);
        StringBuilder markdown = new();
        var wasItem = false;
        int[] levels = [.. text.Blocks.Select(it => it.HeadingLevel).Where(it => it > 0).Distinct()];
        foreach (var typed in text.Blocks.Select(it => AsTyped(it, HeadingMark(it, levels))))
        {
            var isItem = Item().IsMatch(typed);
            if (markdown.Length > 0)
            {
                markdown.Append(isItem && wasItem ? "\n" : "\n\n");
            }

            markdown.Append(typed);
            wasItem = isItem;
        }

        return markdown.ToString();
    }

    /// <summary>True if the text has comments or tracked changes, which <see cref="Markdown"/> settles.</summary>
    public static bool HasReviewMarks(string html) => BodyOf(html) is { } body && ReviewMarks.AreIn(body);

    private static IHtmlElement? BodyOf(string html) =>
        html.Length > Longest || Nesting.IsDeep(html) ? null : new HtmlParser().ParseDocument(html).Body;

    /// <summary>The highest headings of a text get level 2, below the title of its page. No level is skipped.</summary>
    private static string HeadingMark(TextBlock block, int[] levels)
    {
        var level = 2 + levels.Count(it => it < block.HeadingLevel);
        return $"{new string('#', Math.Min(level, 6))} ";
    }

    /// <summary>
    /// Removes escapes, brackets around URLs and backslashes at line ends, if the text reads the same without. They would only confuse people who edit it.
    /// </summary>
    private static string AsTyped(TextBlock block, string headingMark)
    {
        var exact = Heading().Replace(block.Markdown, headingMark);

        // An item that stands alone shows its marker as it is written, and the author saw a full stop.
        exact = BracketMarker().Replace(exact, "$1. ");
        var links = BreakBeforeLetter().Replace(exact, "  \n").Replace("\\\n", "\n", StringComparison.Ordinal);
        links = WholeAddress().Replace(Target().Replace(links, "]($1)"), "$1");
        var plain = Letters(block.Plain);
        return new[] { Escape().Replace(links, "$1"), links }.FirstOrDefault(it =>
            Letters(HtmlSanitizer.PlainOfMarkdown(it)) == plain
        )
            ?? exact;
    }

    /// <summary>The numbers of list items are no part of a block's plain text.</summary>
    private static string Letters(string text) =>
        string.Concat(ItemNumber().Replace(text, "").Where(it => !char.IsWhiteSpace(it)));

    [GeneratedRegex(@"^ *(?:-|[0-9]{1,9}[.)]) ")]
    private static partial Regex Item();

    [GeneratedRegex(@"^\s*(?:-|•|[0-9]{1,9}[.)])\s", RegexOptions.Multiline)]
    private static partial Regex ItemNumber();

    /// <summary>Such a break has to be marked, or "b)" would be read as the rest of a wrapped line.</summary>
    [GeneratedRegex(@"\\\n(?=[ >]*\(?(?:\p{Ll}|[ivx]{2,6})[.)] )")]
    private static partial Regex BreakBeforeLetter();

    [GeneratedRegex("^### ")]
    private static partial Regex Heading();

    [GeneratedRegex(@"\]\(<([^\s()<>\\]+)>\)")]
    private static partial Regex Target();

    [GeneratedRegex(@"<(https?://[^\s()<>\\]+)>")]
    private static partial Regex WholeAddress();

    [GeneratedRegex(@"^([ >]*[0-9]{1,9})\) ")]
    private static partial Regex BracketMarker();

    /// <summary>Not the escape in "1\)": without it, the line becomes an item of a list, which shows "1.".</summary>
    [GeneratedRegex(@"(?!(?<=^[ >]*[0-9]{1,9})\\\))\\([!-/:-@\[-`{-~])", RegexOptions.Multiline)]
    private static partial Regex Escape();
}
