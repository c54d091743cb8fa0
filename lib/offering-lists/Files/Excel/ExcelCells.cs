using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>A text in a workbook.</summary>
/// <param name="TextWhenNotStruck">How it reads in a cell whose font is not struck out.</param>
/// <param name="TextWhenCellIsStruck">
/// How it reads in one whose font is; null if all of it is then struck out. Parts of a text can have fonts of their
/// own.
/// </param>
internal readonly record struct ExcelText(string TextWhenNotStruck, string? TextWhenCellIsStruck = null);

/// <summary>Reads the text that a cell shows.</summary>
internal sealed partial class ExcelCells(List<ExcelText> shared, ExcelStyles styles, bool isFrom1904)
{
    /// <summary>The days between the two ways of Excel to count dates.</summary>
    private const int DaysUntil1904 = 1462;

    /// <summary>Excel allows no longer text in a cell.</summary>
    private const int MaxCellLength = 32_767;

    /// <summary>In all cells together, hidden ones too. Any number of cells can show one long text.</summary>
    private const int MaxCharacters = OfficePackage.MaxUnpackedBytes;

    private long _characters;

    public static List<ExcelText> ReadSharedTexts(XmlReader? part)
    {
        using var xml = part;
        return xml is null ? [] : [.. xml.StepThroughChildren("si").Select(_ => ReadText(xml))];
    }

    /// <summary>Reads the cell that the reader stands on.</summary>
    /// <param name="xml">The reader.</param>
    /// <param name="hasOtherColours">
    /// True if white letters may have a background that the cell's format does not say.
    /// </param>
    public (string Text, bool IsInvisible) ReadCell(XmlReader xml, bool hasOtherColours)
    {
        var type = xml.AttributeValue("t");
        var style = styles.CellStyleAt(xml.NumberAttribute("s") ?? 0);
        string? value = null;
        ExcelText? inline = null;
        var hasFormula = false;
        foreach (var element in xml.StepThroughChildren())
        {
            hasFormula |= element == "f";
            value = element == "v" ? xml.ReadText() : value;
            inline = element == "is" ? ReadText(xml) : inline;
        }

        // Programs other than spreadsheets save formulas without their results.
        var isUncomputed = hasFormula && (value is null || (value.Length == 0 && type != "str"));
        var text = inline
            ?? (isUncomputed ? new(CellMarks.Uncomputed) : DisplayedText(type, value ?? "", style.NumberFormat));
        _characters += text.TextWhenNotStruck.Length;
        if (_characters > MaxCharacters)
        {
            throw new ListFileException(ListFileError.TooLargeUnpacked);
        }

        return (
            style.IsStruckOut
                ? text.TextWhenCellIsStruck ?? CellMarks.MarkAsStruck(text.TextWhenNotStruck)
                : text.TextWhenNotStruck,
            style.NumberFormat.HidesValue || (style.IsWhiteOnWhite && !hasOtherColours)
        );
    }

    private ExcelText DisplayedText(string? type, string value, ExcelFormat format) =>
        type switch
        {
            _ when value.Length == 0 => new(""),
            "s" => int.TryParse(value, CultureInfo.InvariantCulture, out var index)
            && index >= 0
            && index < shared.Count
                ? shared[index]
                : throw new ListFileException(ListFileError.NoTable),
            "b" => new(value is "1" or "true" ? "ja" : "nei"),
            "d"
                when TimeOnly.TryParseExact(
                    value.Split('.')[0],
                    "HH:mm:ss",
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.None,
                    out var time
                ) => new(format.FormatValue(time.ToTimeSpan().TotalDays, 0)),
            "d"
                when DateTime.TryParse(
                    value,
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.RoundtripKind,
                    out var moment
                )
                    && moment.Year > 100 => new(format.FormatValue(moment.ToOADate(), 0)),
            null
            or "n"
                when double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                    && double.IsFinite(number) => new(format.FormatValue(number, isFrom1904 ? DaysUntil1904 : 0)),
            _ => new(Unescape(value)),
        };

    /// <summary>Reads a text, without the pronunciation that Japanese versions add.</summary>
    private static ExcelText ReadText(XmlReader xml)
    {
        StringBuilder plain = new(),
            inStruckCell = new();
        var hasParts = false;
        foreach (var element in xml.StepThroughChildren().Where(it => it is "t" or "r"))
        {
            var (text, isStruck) = element == "t" ? (xml.ReadText(), null) : ReadRun(xml);
            hasParts |= isStruck is not null;
            plain.Append(isStruck == true ? CellMarks.MarkAsStruck(text) : text);
            inStruckCell.Append(isStruck == false ? text : CellMarks.MarkAsStruck(text));
        }

        return plain.Length > MaxCellLength * 2
            ? throw new ListFileException(ListFileError.TooMuchText)
            : new(Unescape(plain.ToString()), hasParts ? Unescape(inStruckCell.ToString()) : null);
    }

    private static (string Text, bool? IsStruck) ReadRun(XmlReader xml)
    {
        var text = "";
        bool? isStruck = null;
        foreach (var element in xml.StepThroughChildren())
        {
            isStruck = element == "rPr" ? ExcelStyles.ReadFont(xml).IsStruck : isStruck;
            text = element == "t" ? xml.ReadText() : text;
        }

        return (text, isStruck);
    }

    private static string Unescape(string text) =>
        EscapePattern()
            .Replace(text, it =>
                $"{(char)int.Parse(it.Groups[1].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture)}"
            );

    /// <summary>Excel writes control characters like <c>_x000D_</c>.</summary>
    [GeneratedRegex("_x(00[0-9A-Fa-f]{2})_", RegexOptions.CultureInvariant)]
    private static partial Regex EscapePattern();
}
