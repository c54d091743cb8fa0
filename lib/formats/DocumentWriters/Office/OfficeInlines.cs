using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters.Passages;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>Renders inline content as runs. Emphasis becomes properties of each run.</summary>
internal sealed class OfficeInlines(OfficeLinks links, OfficeFootnotes footnotes)
{
    /// <summary>The maximum length of a URL in a hyperlink. Longer ones are rendered as text only.</summary>
    private const int MaxAddressLength = 2_000;

    public IEnumerable<OpenXmlElement> Render(ImmutableArray<Inline> inlines) =>
        inlines.SelectMany(it => Render(it, []));

    private IEnumerable<OpenXmlElement> Render(
        Inline inline,
        ImmutableHashSet<EmphasisKind> marks,
        string? style = null
    ) =>
        inline switch
        {
            TextInline text =>
            [
                CreateRun(OfficeParagraphs.CreateText(text.Text.Replace('\n', ' ').Replace('\t', ' ')), marks, style),
            ],
            Code code => [CreateRun(OfficeParagraphs.CreateText(code.Text.Replace('\t', ' ')), marks, "Code")],
            FootnoteInline note => [footnotes.Add(note)],
            LineBreak => [CreateRun(new Break(), marks, style)],
            EmphasisedInline emphasised => emphasised.Inlines.SelectMany(word =>
                Render(word, marks.Add(emphasised.Emphasis), style)
            ),
            Link { Url.Length: > MaxAddressLength } link => link.Inlines.SelectMany(word => Render(word, marks, style)),
            Link link =>
            [
                new Hyperlink(link.Inlines.SelectMany(word => Render(word, marks, "Hyperlink")))
                {
                    Id = links.GetOrAddRelationshipId(link.Url),
                    History = true,
                },
            ],
            _ => [],
        };

    private static Run CreateRun(OpenXmlElement content, ImmutableHashSet<EmphasisKind> marks, string? style) =>
        style is null && marks.IsEmpty ? new Run(content) : new Run(RunPropertiesFor(marks, style), content);

    /// <summary>The properties in the order required by the schema.</summary>
    private static RunProperties RunPropertiesFor(ImmutableHashSet<EmphasisKind> marks, string? style)
    {
        IEnumerable<OpenXmlElement?> properties =
        [
            style is null ? null : new RunStyle { Val = style },
            marks.Contains(EmphasisKind.Strong) ? new Bold() : null,
            marks.Contains(EmphasisKind.Emphasis) ? new Italic() : null,
            marks.Contains(EmphasisKind.Deleted) ? new Strike() : null,
            marks.Contains(EmphasisKind.Highlighted) ? new Highlight { Val = HighlightColorValues.Yellow } : null,
            marks.Contains(EmphasisKind.Inserted) ? new Underline { Val = UnderlineValues.Single } : null,
            VerticalAlignment(marks),
        ];
        return new RunProperties(properties.OfType<OpenXmlElement>());
    }

    private static VerticalTextAlignment? VerticalAlignment(ImmutableHashSet<EmphasisKind> marks)
    {
        if (marks.Contains(EmphasisKind.Subscript))
        {
            return new() { Val = VerticalPositionValues.Subscript };
        }

        return marks.Contains(EmphasisKind.Superscript) ? new() { Val = VerticalPositionValues.Superscript } : null;
    }
}
