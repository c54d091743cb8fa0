using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>Derives a paragraph's properties from its position.</summary>
internal static class ParagraphFormatter
{
    public static ParagraphProperties Properties(BlockLayout layout, string? style)
    {
        IEnumerable<OpenXmlElement?> properties =
        [
            new ParagraphStyleId { Val = style ?? StyleOf(layout) },
            layout.Number is { } number ? ListNumbering(layout, number) : null,
            layout.Quoted is { } quotation && style != "Rule" ? new ParagraphBorders(Bar(layout, quotation)) : null,
            layout.Right > 0 ? Indented(layout) : null,
            layout.Tight && style is null ? new ContextualSpacing() : null,
        ];
        return new ParagraphProperties(properties.OfType<OpenXmlElement>());
    }

    private static NumberingProperties ListNumbering(BlockLayout layout, int number) =>
        new(
            new NumberingLevelReference { Val = Math.Min(layout.Depth - 1, OfficeLists.Deepest) },
            new NumberingId { Val = number }
        );

    private static Indentation Indented(BlockLayout layout)
    {
        Indentation indentation = new() { Left = layout.Right.ToString(CultureInfo.InvariantCulture) };
        if (layout.Number is not null)
        {
            indentation.Hanging = OfficeLists.Step.ToString(CultureInfo.InvariantCulture);
        }

        return indentation;
    }

    /// <summary>The bar beside a quotation. It stays in line for indented content, up to the format's maximum of 31 points.</summary>
    private static LeftBorder Bar(BlockLayout layout, int quotation) =>
        new()
        {
            Val = BorderValues.Single,
            Size = 18,
            Color = "52606D",
            Space = (uint)
                Math.Min(31, 10 + ((layout.Right - (layout.Number is null ? 0 : OfficeLists.Step) - quotation) / 20)),
        };

    private static string StyleOf(BlockLayout layout) =>
        layout switch
        {
            { Number: not null, Ordered: true } => "ListNumber",
            { Number: not null } => "ListBullet",
            { Quoted: not null } => "Quote",
            { Depth: > 0 } => "ListContinue",
            _ => "BodyText",
        };
}
