using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters.Passages;
using Paragraph = DocumentFormat.OpenXml.Wordprocessing.Paragraph;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>
/// The table of contents: a field that word processors can update, with its entries already filled in. It has no page
/// numbers, because these are unknown before the layout.
/// </summary>
internal static class OfficeContents
{
    private const string Instruction = """ TOC \o "1-2" \n \h \z \u """;

    public static IEnumerable<OpenXmlElement> Render(DocumentModel model)
    {
        if (model.ContentsHeadings.IsEmpty)
        {
            return [];
        }

        var properties = new SdtProperties(
            new SdtContentDocPartObject(new DocPartGallery { Val = "Table of Contents" }, new DocPartUnique())
        );
        var content = new SdtContentBlock([
            OfficeParagraphs.CreateStyled("TOCHeading", model.Phrases.ContentsHeading),
            .. RenderEntries(model.ContentsHeadings),
        ]);
        return [new SdtBlock(properties, content)];
    }

    private static IEnumerable<Paragraph> RenderEntries(ImmutableArray<Heading> headings) =>
        headings.Select(
            (heading, index) =>
                RenderEntry(
                    heading,
                    index == 0 ? FieldStartRuns() : [],
                    index == headings.Length - 1 ? [new Run(new FieldChar { FieldCharType = FieldCharValues.End })] : []
                )
        );

    private static Paragraph RenderEntry(Heading heading, IEnumerable<Run> before, IEnumerable<Run> after) =>
        new([
            new ParagraphProperties(new ParagraphStyleId { Val = heading.Level == 2 ? "TOC1" : "TOC2" }),
            .. before,
            new Hyperlink(OfficeParagraphs.CreateRun(PlainText.Of(heading.Inlines)))
            {
                Anchor = BookmarkNameOf(heading),
                History = true,
            },
            .. after,
        ]);

    private static IEnumerable<Run> FieldStartRuns() =>
        [
            new Run(new FieldChar { FieldCharType = FieldCharValues.Begin }),
            new Run(new FieldCode(Instruction) { Space = SpaceProcessingModeValues.Preserve }),
            new Run(new FieldChar { FieldCharType = FieldCharValues.Separate }),
        ];

    /// <summary>
    /// Bookmark names cannot contain hyphens. The leading underscore hides them in the user interface.
    /// </summary>
    public static string BookmarkNameOf(Heading heading) => $"_{heading.Anchor.Replace('-', '_')}";
}
