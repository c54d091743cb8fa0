using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Converting;

/// <summary>A paragraph, heading, list item, table or quotation.</summary>
/// <param name="Plain">The text without formatting.</param>
internal sealed partial record TextBlock(string Markdown, string Plain)
{
    /// <summary>The level that a heading had in the HTML, from 1; 0 for other blocks.</summary>
    public int HeadingLevel { get; init; }

    /// <summary>Joins blocks for a cell or a footnote, where Markdown has line breaks but no blocks.</summary>
    public static TextBlock JoinAsLines(IReadOnlyList<TextBlock> blocks)
    {
        var lines = blocks.SelectMany(it => LineEndPattern().Split(it.Markdown));
        return new(
            string.Join("<br>", lines.Select(it => BlockMarkPattern().Replace(it, ToVisibleMark))),
            string.Join(' ', blocks.Select(it => it.Plain.Replace('\n', ' ')))
        );
    }

    public TextBlock WithoutFootnotes() => new(RemoveFootnoteMarks(Markdown), RemoveFootnoteMarks(Plain));

    private static string RemoveFootnoteMarks(string text) => string.Concat(text.Split(HtmlConversion.FootnoteMark));

    private static string ToVisibleMark(Match mark) =>
        mark.Value switch
        {
            "- " => "• ",
            [.., '-', ' '] => "◦ ",
            _ when mark.Groups["number"].Success => $"{mark.Groups["number"].Value}. ",
            _ => "",
        };

    /// <summary>With the backslash of a line break, but not with half of an escaped one.</summary>
    [GeneratedRegex(@"\\(?=\n)(?<=(?<!\\)(?:\\\\)*\\)\n|\n")]
    private static partial Regex LineEndPattern();

    [GeneratedRegex(@"^[ >]*(?:### |- |(?<number>[0-9]+)[.)] )?")]
    private static partial Regex BlockMarkPattern();
}
