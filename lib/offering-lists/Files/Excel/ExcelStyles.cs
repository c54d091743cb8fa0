using System.Xml;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>How a cell is shown.</summary>
/// <param name="NumberFormat">How it shows numbers.</param>
/// <param name="IsStruckOut">True if its font is struck out.</param>
/// <param name="IsWhiteOnWhite">True for white letters without a background.</param>
internal readonly record struct CellStyle(ExcelFormat NumberFormat, bool IsStruckOut, bool IsWhiteOnWhite);

/// <summary>The formats of a workbook's cells.</summary>
internal sealed class ExcelStyles
{
    /// <summary>Excel allows no more formats of any kind.</summary>
    private const int MaxFormatsPerGroup = 65_536;

    private readonly Dictionary<int, string> _codes = [];
    private readonly List<(bool IsStruck, bool IsWhite)> _fonts = [];
    private readonly List<bool> _isBlank = [];
    private readonly List<(int Numbers, int Font, int Fill)> _cells = [];
    private readonly Dictionary<int, ExcelFormat> _formats = [];

    /// <summary>The numbers of the formats for conditional formatting that strike out text.</summary>
    public HashSet<int> StrikethroughConditionalFormatIds { get; } = [];

    public static ExcelStyles Read(XmlReader? part)
    {
        ExcelStyles styles = new();
        using var xml = part;
        foreach (var group in xml?.StepThroughChildren() ?? [])
        {
            foreach (var (index, _) in xml!.StepThroughChildren().Take(MaxFormatsPerGroup).Index())
            {
                styles.Add(xml!, group, index);
            }
        }

        return styles;
    }

    /// <summary>Reads a font, or the properties of a part of a text.</summary>
    public static (bool IsStruck, bool IsWhite) ReadFont(XmlReader xml)
    {
        var isStruck = false;
        var isWhite = false;
        foreach (var element in xml.StepThroughChildren())
        {
            isStruck |= element == "strike" && xml.IsSwitchedOn();
            isWhite |= element == "color" && IsWhiteColour(xml);
        }

        return (isStruck, isWhite);
    }

    public CellStyle CellStyleAt(int style)
    {
        var (numbers, font, fill) = _cells.ElementAtOrDefault(style);
        var (isStruck, isWhite) = _fonts.ElementAtOrDefault(font);
        if (!_formats.TryGetValue(numbers, out var format))
        {
            _formats[numbers] = format = ExcelFormat.Of(numbers, _codes.GetValueOrDefault(numbers));
        }

        return new(format, isStruck, isWhite && _isBlank.ElementAtOrDefault(fill));
    }

    private void Add(XmlReader xml, string group, int index)
    {
        switch (group)
        {
            case "numFmts":
                _codes[xml.NumberAttribute("numFmtId") ?? 0] = xml.AttributeValue("formatCode") ?? "";
                break;
            case "fonts":
                _fonts.Add(ReadFont(xml));
                break;
            case "fills":
                _isBlank.Add(xml.StepThroughChildren().All(it => it == "patternFill" && IsBlankFill(xml)));
                break;
            case "cellXfs":
                _cells.Add(
                    (
                        xml.NumberAttribute("numFmtId") ?? 0,
                        xml.NumberAttribute("fontId") ?? 0,
                        xml.NumberAttribute("fillId") ?? 0
                    )
                );
                break;
            case "dxfs" when xml.StepThroughChildren("font").Any(_ => ReadFont(xml).IsStruck):
                StrikethroughConditionalFormatIds.Add(index);
                break;
        }
    }

    private static bool IsBlankFill(XmlReader xml) =>
        xml.AttributeValue("patternType") is null or "none"
        || xml.StepThroughChildren("fgColor").Any(_ => IsWhiteColour(xml));

    /// <summary>The first colour of a theme is its background.</summary>
    private static bool IsWhiteColour(XmlReader xml) =>
        (xml.AttributeValue("tint") is null || xml.IsAttributeZero("tint"))
        && (
            xml.NumberAttribute("theme") is { } theme
                ? theme == 0
                : xml.AttributeValue("rgb")?.EndsWith("FFFFFF", StringComparison.OrdinalIgnoreCase) == true
        );
}
