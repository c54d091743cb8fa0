using System.Net;
using System.Text.RegularExpressions;
using NetworkBackend.Html;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>Words with a format.</summary>
/// <param name="Element">The name of their HTML element.</param>
/// <param name="Address">Where a link leads; empty for other formats.</param>
internal sealed record FormattedWords(string Element, string Words, string Address)
{
    /// <summary>Counts equal words with this element, so that two links on "her" cannot swap unseen.</summary>
    public int Occurrence { get; init; }
}

/// <summary>Markdown as people read it: its words, and beside them what words alone do not show.</summary>
internal sealed partial record ReadableText(string Words, ImmutableArray<FormattedWords> Formats, string Html)
{
    private const int MaxOpeningLength = 60;

    /// <summary>Its first words, by which people find it in the text.</summary>
    public string Opening
    {
        get
        {
            var line = Words.ReplaceLineEndings(" ");
            var end = line.Length > MaxOpeningLength ? line.LastIndexOf(' ', MaxOpeningLength) : -1;
            return end > 0 ? $"{line[..end]} …" : line;
        }
    }

    public static ReadableText Of(string markdown)
    {
        var html = markdown.Length == 0 ? "" : HtmlSanitizer.RenderMarkdown(markdown);
        var words = ToWords(html);
        var alike = FormatPattern().Matches(html).Select(ToFormat).GroupBy(it => (it.Element, it.Words));
        var formats = alike.SelectMany(group => group.Select((it, index) => it with { Occurrence = index }));

        // The definition of a link's address shows nothing by itself.
        return new(words.Length == 0 ? markdown : words, [.. formats], html);
    }

    /// <summary>A row of a table is one line, because a changed figure means nothing without its row.</summary>
    private static string ToWords(string html)
    {
        var withCells = TableRowPattern()
            .Replace(html, it => it.Value.Replace("<br>", " / ", StringComparison.Ordinal));
        var withRows = TableCellBoundaryPattern().Replace(withCells, " | ");
        return PlainTextRenderer.Render(StrikeTagPattern().Replace(withRows, "")).TrimEnd();
    }

    private static FormattedWords ToFormat(Match element)
    {
        var name = element.Groups["name"].Value switch
        {
            "b" => "strong",
            "i" => "em",
            "s" => "del",
            var other => other,
        };
        return new(name, ToWords(element.Groups["content"].Value), WebUtility.HtmlDecode(element.Groups["href"].Value));
    }

    [GeneratedRegex(
        """<(?<name>strong|b|em|i|del|s|ins|mark|sup|sub|code|h\d|blockquote|a)(?: href="(?<href>[^"]*)"[^>]*)?>(?=(?<content>.*?)</\k<name>>)""",
        RegexOptions.Singleline
    )]
    private static partial Regex FormatPattern();

    [GeneratedRegex("<tr>.*?</tr>", RegexOptions.Singleline)]
    private static partial Regex TableRowPattern();

    [GeneratedRegex("</?(?:del|s)>")]
    private static partial Regex StrikeTagPattern();

    [GeneratedRegex(@"</t[dh]>\s*<t[dh]\b[^>]*>")]
    private static partial Regex TableCellBoundaryPattern();
}
