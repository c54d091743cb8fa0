using System.Collections.Immutable;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Shared.Exports.Passages;
using Paragraph = DocumentFormat.OpenXml.Wordprocessing.Paragraph;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>
/// The table of contents: a field that word processors can update, with its entries already filled in. It has no page numbers, because these are unknown before
/// the layout.
/// </summary>
internal static class OfficeContents
{
    private const string Instruction = """ TOC \o "1-2" \n \h \z \u """;

    public static IEnumerable<OpenXmlElement> Of(DocumentModel model)
    {
        if (model.Contents.IsEmpty)
        {
            return [];
        }

        var properties = new SdtProperties(
            new SdtContentDocPartObject(new DocPartGallery { Val = "Table of Contents" }, new DocPartUnique())
        );
        var content = new SdtContentBlock([
            OfficeParagraphs.Of("TOCHeading", model.Wording.Contents),
            .. Entries(model.Contents),
        ]);
        return [new SdtBlock(properties, content)];
    }

    private static IEnumerable<Paragraph> Entries(ImmutableArray<Heading> headings) =>
        headings.Select(
            (heading, index) =>
                Entry(
                    heading,
                    index == 0 ? Beginning() : [],
                    index == headings.Length - 1 ? [new Run(new FieldChar { FieldCharType = FieldCharValues.End })] : []
                )
        );

    private static Paragraph Entry(Heading heading, IEnumerable<Run> before, IEnumerable<Run> after) =>
        new([
            new ParagraphProperties(new ParagraphStyleId { Val = heading.Level == 2 ? "TOC1" : "TOC2" }),
            .. before,
            new Hyperlink(OfficeParagraphs.Run(PlainText.Of(heading.Words)))
            {
                Anchor = BookmarkOf(heading),
                History = true,
            },
            .. after,
        ]);

    private static IEnumerable<Run> Beginning() =>
        [
            new Run(new FieldChar { FieldCharType = FieldCharValues.Begin }),
            new Run(new FieldCode(Instruction) { Space = SpaceProcessingModeValues.Preserve }),
            new Run(new FieldChar { FieldCharType = FieldCharValues.Separate }),
        ];

    /// <summary>Bookmark names cannot contain hyphens. The leading underscore hides them in the user interface.</summary>
    public static string BookmarkOf(Heading heading) => $"_{heading.Anchor.Replace('-', '_')}";
}
