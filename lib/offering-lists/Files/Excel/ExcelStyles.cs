using System.Xml;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>How a cell is shown.</summary>
/// <param name="Numbers">How it shows numbers.</param>
/// <param name="IsStruck">True if its font is struck out.</param>
/// <param name="IsWhiteOnWhite">True for white letters without a background.</param>
internal readonly record struct CellStyle(ExcelFormat Numbers, bool IsStruck, bool IsWhiteOnWhite);

/// <summary>The formats of a workbook's cells.</summary>
internal sealed class ExcelStyles
{
    /// <summary>Excel allows no more formats of any kind.</summary>
    private const int MostInGroup = 65_536;

    private readonly Dictionary<int, string> codes = [];
    private readonly List<(bool IsStruck, bool IsWhite)> fonts = [];
    private readonly List<bool> isBlank = [];
    private readonly List<(int Numbers, int Font, int Fill)> cells = [];
    private readonly Dictionary<int, ExcelFormat> formats = [];

    /// <summary>The numbers of the formats for conditional formatting that strike out text.</summary>
    public HashSet<int> StrikingRules { get; } = [];

    public static ExcelStyles Read(XmlReader? part)
    {
        ExcelStyles styles = new();
        using var xml = part;
        foreach (var group in xml?.Children() ?? [])
        {
            foreach (var (index, _) in xml!.Children().Take(MostInGroup).Index())
            {
                styles.Add(xml!, group, index);
            }
        }

        return styles;
    }

    /// <summary>Reads a font, or the properties of a part of a text.</summary>
    public static (bool IsStruck, bool IsWhite) FontOf(XmlReader xml)
    {
        var isStruck = false;
        var isWhite = false;
        foreach (var element in xml.Children())
        {
            isStruck |= element == "strike" && xml.IsOn();
            isWhite |= element == "color" && IsWhite(xml);
        }

        return (isStruck, isWhite);
    }

    public CellStyle Of(int style)
    {
        var (numbers, font, fill) = cells.ElementAtOrDefault(style);
        var (isStruck, isWhite) = fonts.ElementAtOrDefault(font);
        if (!formats.TryGetValue(numbers, out var format))
        {
            formats[numbers] = format = ExcelFormat.Of(numbers, codes.GetValueOrDefault(numbers));
        }

        return new(format, isStruck, isWhite && isBlank.ElementAtOrDefault(fill));
    }

    private void Add(XmlReader xml, string group, int index)
    {
        switch (group)
        {
            case "numFmts":
                codes[xml.Number("numFmtId") ?? 0] = xml.Attribute("formatCode") ?? "";
                break;
            case "fonts":
                fonts.Add(FontOf(xml));
                break;
            case "fills":
                isBlank.Add(xml.Children().All(it => it == "patternFill" && IsBlankPattern(xml)));
                break;
            case "cellXfs":
                cells.Add((xml.Number("numFmtId") ?? 0, xml.Number("fontId") ?? 0, xml.Number("fillId") ?? 0));
                break;
            case "dxfs" when xml.Children("font").Any(_ => FontOf(xml).IsStruck):
                StrikingRules.Add(index);
                break;
        }
    }

    private static bool IsBlankPattern(XmlReader xml) =>
        xml.Attribute("patternType") is null or "none" || xml.Children("fgColor").Any(_ => IsWhite(xml));

    /// <summary>The first colour of a theme is its background.</summary>
    private static bool IsWhite(XmlReader xml) =>
        (xml.Attribute("tint") is null || xml.IsZero("tint"))
        && (
            xml.Number("theme") is { } theme
                ? theme == 0
                : xml.Attribute("rgb")?.EndsWith("FFFFFF", StringComparison.OrdinalIgnoreCase) == true
        );
}
