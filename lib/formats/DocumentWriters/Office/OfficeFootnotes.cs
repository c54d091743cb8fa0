using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters.Passages;
using Paragraph = DocumentFormat.OpenXml.Wordprocessing.Paragraph;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>The footnotes of a document, which the word processor numbers (ECMA-376 part 1, section 17.11).</summary>
internal sealed class OfficeFootnotes
{
    private const string TextStyle = "FootnoteText";
    private const string MarkStyle = "FootnoteReference";
    private const int SeparatorId = -1;
    private const int ContinuationId = 0;

    private readonly List<FootnoteInline> _notes = [];

    /// <summary>Adds a note, and returns its mark.</summary>
    public Run Add(FootnoteInline note)
    {
        _notes.Add(note);
        return CreateMark(new FootnoteReference { Id = _notes.Count });
    }

    /// <summary>Adds the notes with their styles and settings. A document without notes gets none of these.</summary>
    public void WriteTo(MainDocumentPart main)
    {
        if (_notes is [])
        {
            return;
        }

        var part = main.AddNewPart<FootnotesPart>("footnotes");
        OfficeInlines inlines = new(new OfficeLinks(part), this);
        part.Footnotes = new Footnotes([
            CreateSeparator(SeparatorId, FootnoteEndnoteValues.Separator, new SeparatorMark()),
            CreateSeparator(
                ContinuationId,
                FootnoteEndnoteValues.ContinuationSeparator,
                new ContinuationSeparatorMark()
            ),
            .. _notes.Select((note, index) => CreateNote(index + 1, inlines.Render(note.Inlines))),
        ]);
        main.StyleDefinitionsPart!.Styles!.Append(CreateTextStyle(), CreateMarkStyle());
        main.DocumentSettingsPart!.Settings!.PrependChild(
            new FootnoteDocumentWideProperties(
                new FootnoteSpecialReference { Id = SeparatorId },
                new FootnoteSpecialReference { Id = ContinuationId }
            )
        );
    }

    private static Footnote CreateNote(int id, IEnumerable<OpenXmlElement> words)
    {
        Paragraph paragraph = new([
            new ParagraphProperties(new ParagraphStyleId { Val = TextStyle }),
            CreateMark(new FootnoteReferenceMark()),
            OfficeParagraphs.CreateRun(" "),
            .. words,
        ]);
        return new(paragraph) { Id = id };
    }

    private static Footnote CreateSeparator(int id, FootnoteEndnoteValues type, OpenXmlElement line) =>
        new(new Paragraph(new Run(line))) { Id = id, Type = type };

    private static Run CreateMark(OpenXmlElement number) =>
        new(new RunProperties(new RunStyle { Val = MarkStyle }), number);

    private static Style CreateTextStyle() =>
        new()
        {
            Type = StyleValues.Paragraph,
            StyleId = TextStyle,
            StyleName = new() { Val = "footnote text" },
            BasedOn = new() { Val = "Normal" },
            StyleParagraphProperties = new(new SpacingBetweenLines { After = "40" }),
            StyleRunProperties = new(new FontSize { Val = "18" }),
        };

    private static Style CreateMarkStyle() =>
        new()
        {
            Type = StyleValues.Character,
            StyleId = MarkStyle,
            StyleName = new() { Val = "footnote reference" },
            StyleRunProperties = new(new VerticalTextAlignment { Val = VerticalPositionValues.Superscript }),
        };
}
