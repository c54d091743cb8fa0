using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>Creates paragraphs and runs of plain text.</summary>
internal static class OfficeParagraphs
{
    public static Paragraph CreateStyled(string style, string text) =>
        new(new ParagraphProperties(new ParagraphStyleId { Val = style }), CreateRun(text));

    public static Paragraph CreateFactLine(string name, string value) =>
        new(
            new ParagraphProperties(new ParagraphStyleId { Val = "Fact" }),
            new Run(new RunProperties(new Bold()), CreateText($"{name}: ")),
            CreateRun(value)
        );

    public static Run CreateRun(string text) => new(CreateText(text));

    public static Text CreateText(string text) => new(text) { Space = SpaceProcessingModeValues.Preserve };
}
