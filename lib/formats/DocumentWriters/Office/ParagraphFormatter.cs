using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>Derives a paragraph's properties from its position.</summary>
internal static class ParagraphFormatter
{
    public static ParagraphProperties PropertiesFor(BlockNesting layout, string? style)
    {
        IEnumerable<OpenXmlElement?> properties =
        [
            new ParagraphStyleId { Val = style ?? StyleIdOf(layout) },
            layout.ListNumberingId is { } number ? ListNumbering(layout, number) : null,
            layout.QuoteIndent is { } quotation && style != "Rule"
                ? new ParagraphBorders(QuotationBar(layout, quotation))
                : null,
            layout.Indent > 0 ? IndentationFor(layout) : null,
            layout.IsTight && style is null ? new ContextualSpacing() : null,
        ];
        return new ParagraphProperties(properties.OfType<OpenXmlElement>());
    }

    private static NumberingProperties ListNumbering(BlockNesting layout, int number) =>
        new(
            new NumberingLevelReference { Val = Math.Min(layout.ListDepth - 1, OfficeLists.Deepest) },
            new NumberingId { Val = number }
        );

    private static Indentation IndentationFor(BlockNesting layout)
    {
        Indentation indentation = new() { Left = layout.Indent.ToString(CultureInfo.InvariantCulture) };
        if (layout.ListNumberingId is not null)
        {
            indentation.Hanging = OfficeLists.Step.ToString(CultureInfo.InvariantCulture);
        }

        return indentation;
    }

    /// <summary>
    /// The bar beside a quotation. It stays in line for indented content, up to the format's maximum of 31 points.
    /// </summary>
    private static LeftBorder QuotationBar(BlockNesting layout, int quotation) =>
        new()
        {
            Val = BorderValues.Single,
            Size = 18,
            Color = "52606D",
            Space = (uint)
                Math.Min(
                    31,
                    10 + ((layout.Indent - (layout.ListNumberingId is null ? 0 : OfficeLists.Step) - quotation) / 20)
                ),
        };

    private static string StyleIdOf(BlockNesting layout) =>
        layout switch
        {
            { ListNumberingId: not null, IsOrdered: true } => "ListNumber",
            { ListNumberingId: not null } => "ListBullet",
            { QuoteIndent: not null } => "Quote",
            { ListDepth: > 0 } => "ListContinue",
            _ => "BodyText",
        };
}
