using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>The page size, and a footer with the page number and the number of pages.</summary>
internal static class OfficeFooter
{
    public static Footer CreateFooter(DocumentPhrases phrases) =>
        new(
            new Paragraph([
                new ParagraphProperties(new ParagraphStyleId { Val = "Footer" }),
                OfficeParagraphs.CreateRun($"{phrases.PageLabel} "),
                .. FieldRuns("PAGE"),
                OfficeParagraphs.CreateRun($" {phrases.PageCountSeparator} "),
                .. FieldRuns("NUMPAGES"),
            ])
        );

    /// <summary>An A4 page with margins of 2.5 cm.</summary>
    public static SectionProperties PageLayoutWithFooter(string footer) =>
        new(
            new FooterReference { Type = HeaderFooterValues.Default, Id = footer },
            new PageSize { Width = 11906, Height = 16838 },
            new PageMargin
            {
                Top = 1417,
                Right = 1417,
                Bottom = 1417,
                Left = 1417,
                Header = 708,
                Footer = 708,
                Gutter = 0,
            }
        );

    private static IEnumerable<OpenXmlElement> FieldRuns(string name) =>
        [
            new Run(new FieldChar { FieldCharType = FieldCharValues.Begin }),
            new Run(new FieldCode($" {name} ") { Space = SpaceProcessingModeValues.Preserve }),
            new Run(new FieldChar { FieldCharType = FieldCharValues.Separate }),
            OfficeParagraphs.CreateRun("1"),
            new Run(new FieldChar { FieldCharType = FieldCharValues.End }),
        ];
}
