using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>Derives a paragraph's properties from its position.</summary>
internal static class ParagraphFormatter
{
    public static ParagraphProperties PropertiesFor(BlockNesting nesting, string? style)
    {
        IEnumerable<OpenXmlElement?> properties =
        [
            new ParagraphStyleId { Val = style ?? StyleIdOf(nesting) },
            nesting.ListNumberingId is { } number ? ListNumbering(nesting, number) : null,
            nesting.QuoteIndent is { } quotation && style != "Rule"
                ? new ParagraphBorders(QuotationBar(nesting, quotation))
                : null,
            nesting.Indent > 0 ? IndentationFor(nesting) : null,
            nesting.IsTight && style is null ? new ContextualSpacing() : null,
        ];
        return new ParagraphProperties(properties.OfType<OpenXmlElement>());
    }

    private static NumberingProperties ListNumbering(BlockNesting nesting, int number) =>
        new(
            new NumberingLevelReference { Val = Math.Min(nesting.ListDepth - 1, OfficeLists.MaxLevel) },
            new NumberingId { Val = number }
        );

    private static Indentation IndentationFor(BlockNesting nesting)
    {
        Indentation indentation = new() { Left = nesting.Indent.ToString(CultureInfo.InvariantCulture) };
        if (nesting.ListNumberingId is not null)
        {
            indentation.Hanging = OfficeLists.Step.ToString(CultureInfo.InvariantCulture);
        }

        return indentation;
    }

    /// <summary>
    /// The bar beside a quotation. It stays in line for indented content, up to the format's maximum of 31 points.
    /// </summary>
    private static LeftBorder QuotationBar(BlockNesting nesting, int quotation) =>
        new()
        {
            Val = BorderValues.Single,
            Size = 18,
            Color = "52606D",
            Space = (uint)
                Math.Min(
                    31,
                    10 + ((nesting.Indent - (nesting.ListNumberingId is null ? 0 : OfficeLists.Step) - quotation) / 20)
                ),
        };

    private static string StyleIdOf(BlockNesting nesting) =>
        nesting switch
        {
            { ListNumberingId: not null, IsOrdered: true } => "ListNumber",
            { ListNumberingId: not null } => "ListBullet",
            { QuoteIndent: not null } => "Quote",
            { ListDepth: > 0 } => "ListContinue",
            _ => "BodyText",
        };
}
