using System.Collections.Immutable;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>Renders inline content as runs. Emphasis becomes properties of each run.</summary>
internal sealed class OfficeInlines(OfficeLinks links)
{
    /// <summary>The maximum length of a URL in a hyperlink. Longer ones are rendered as text only.</summary>
    private const int LongestAddress = 2_000;

    public IEnumerable<OpenXmlElement> Of(ImmutableArray<Inline> words) => words.SelectMany(it => Of(it, []));

    private IEnumerable<OpenXmlElement> Of(Inline inline, ImmutableHashSet<Mark> marks, string? style = null) =>
        inline switch
        {
            Words words =>
            [
                Run(OfficeParagraphs.TextOf(words.Text.Replace('\n', ' ').Replace('\t', ' ')), marks, style),
            ],
            Code code => [Run(OfficeParagraphs.TextOf(code.Text.Replace('\t', ' ')), marks, "Code")],
            LineBreak => [Run(new Break(), marks, style)],
            Marked marked => marked.Words.SelectMany(word => Of(word, marks.Add(marked.Mark), style)),
            Link { Address.Length: > LongestAddress } link => link.Words.SelectMany(word => Of(word, marks, style)),
            Link link =>
            [
                new Hyperlink(link.Words.SelectMany(word => Of(word, marks, "Hyperlink")))
                {
                    Id = links.NameOf(link.Address),
                    History = true,
                },
            ],
            _ => [],
        };

    private static Run Run(OpenXmlElement content, ImmutableHashSet<Mark> marks, string? style) =>
        style is null && marks.IsEmpty ? new Run(content) : new Run(Properties(marks, style), content);

    /// <summary>The properties in the order required by the schema.</summary>
    private static RunProperties Properties(ImmutableHashSet<Mark> marks, string? style)
    {
        IEnumerable<OpenXmlElement?> properties =
        [
            style is null ? null : new RunStyle { Val = style },
            marks.Contains(Mark.Strong) ? new Bold() : null,
            marks.Contains(Mark.Emphasis) ? new Italic() : null,
            marks.Contains(Mark.Deleted) ? new Strike() : null,
            marks.Contains(Mark.Highlighted) ? new Highlight { Val = HighlightColorValues.Yellow } : null,
            marks.Contains(Mark.Inserted) ? new Underline { Val = UnderlineValues.Single } : null,
            VerticalAlignment(marks),
        ];
        return new RunProperties(properties.OfType<OpenXmlElement>());
    }

    private static VerticalTextAlignment? VerticalAlignment(ImmutableHashSet<Mark> marks)
    {
        if (marks.Contains(Mark.Subscript))
        {
            return new() { Val = VerticalPositionValues.Subscript };
        }

        return marks.Contains(Mark.Superscript) ? new() { Val = VerticalPositionValues.Superscript } : null;
    }
}
