using System.Globalization;
using System.Text.RegularExpressions;
using ExcelNumberFormat;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>
/// Shows numbers as a cell's format does. Dates get the parts that the format shows, but in Norwegian order. A part
/// that it does not show was often not typed either: "12.1" in December is stored with the year that is ending.
/// </summary>
internal sealed partial class ExcelFormat
{
    private const int MinutesOfDay = 24 * 60;

    /// <summary>Excel allows no longer format.</summary>
    private const int MaxCodeLength = 255;

    /// <summary>A day in the year 2173. Beyond it, a number is no date that anybody meant.</summary>
    private const int LastDay = 100_000;

    private static readonly CultureInfo norwegian = CreateNorwegianCulture();

    private readonly NumberFormat? _numbers;
    private readonly bool _hasWeekday,
        _hasDay,
        _hasMonth,
        _hasYear,
        _hasTime;

    private ExcelFormat(string code)
    {
        var parts = LiteralsAndBracketsPattern()
            .Replace(code, "")
            .Split(';')[0]
            .ToLowerInvariant()
            .Replace("general", "", StringComparison.Ordinal);
        var days = DayLettersPattern().Matches(parts).Select(it => it.Length).ToArray();
        _hasWeekday = days.Any(it => it > 2);
        _hasDay = days.Any(it => it <= 2);
        _hasMonth = parts.Contains("mmm", StringComparison.Ordinal);
        _hasYear = parts.Contains('y');
        _hasTime = parts.Contains('h');
        HidesValue = code.Replace("\"\"", "", StringComparison.Ordinal).Trim() == ";;;";
        _numbers = code is "" or "@" || code.Equals("general", StringComparison.OrdinalIgnoreCase) ? null : new(code);
    }

    /// <summary>True for the format with which people hide a cell's value.</summary>
    public bool HidesValue { get; }

    private bool HasDateParts => _hasWeekday || _hasDay || _hasMonth || _hasYear;

    /// <summary>
    /// The format with a number; the workbook has codes only for those that are not built in (ECMA-376, part 1,
    /// 18.8.30).
    /// </summary>
    public static ExcelFormat Of(int number, string? code) =>
        new(code is { Length: <= MaxCodeLength } ? code : BuiltInCode(number));

    /// <summary>Shows a number. Excel stores dates as days, and times as parts of a day.</summary>
    /// <param name="number">The cell's value.</param>
    /// <param name="firstDay">The day from which the workbook counts, in days after 30 December 1899.</param>
    public string FormatValue(double number, int firstDay)
    {
        if (HasDateParts || _hasTime)
        {
            return number is >= 0 and <= LastDay ? FormatDateTime(number, firstDay) : FormatPlainNumber(number);
        }

        if (_numbers is not { IsValid: true })
        {
            return FormatPlainNumber(number);
        }

        var limit = _numbers.IsDateTimeFormat || _numbers.IsTimeSpanFormat ? 1 : 1e15;
        return number >= 0 && number < limit ? _numbers.Format(number, norwegian) : FormatPlainNumber(number);
    }

    private static string BuiltInCode(int number) =>
        number switch
        {
            1 => "0",
            2 => "0.00",
            3 or 37 or 38 or 41 => "#,##0",
            4 or 39 or 40 or 43 => "#,##0.00",
            5 or 6 or 42 => "#,##0 \"kr\"",
            7 or 8 or 44 => "#,##0.00 \"kr\"",
            9 => "0%",
            10 => "0.00%",
            14 or 15 => "dd.mm.yyyy",
            16 => "d.mmm",
            17 => "mmm.yy",
            >= 18 and <= 21 or 46 => "hh:mm",
            22 => "dd.mm.yyyy hh:mm",
            45 or 47 => "mm:ss",
            _ => "",
        };

    private static string FormatPlainNumber(double number) => number.ToString("0.#########", norwegian);

    private string FormatDateTime(double days, int firstDay)
    {
        var minutes = (long)Math.Round(days * MinutesOfDay);
        var moment = DateTime.FromOADate(firstDay).AddMinutes(minutes);
        var time = moment.ToString("HH:mm", CultureInfo.InvariantCulture);
        if (!HasDateParts || days < 1)
        {
            return time;
        }

        var month = TypedDateParser.NameOfMonth(moment.Month);
        var date = (_hasDay, _hasYear) switch
        {
            (true, true) => moment.ToString("dd.MM.yyyy", CultureInfo.InvariantCulture),
            (true, false) => string.Create(CultureInfo.InvariantCulture, $"{moment.Day}. {month}"),
            (false, true) => string.Create(CultureInfo.InvariantCulture, $"{month}.{moment:yy}"),
            _ => _hasMonth ? month : "",
        };
        return $"{(_hasWeekday ? WeekdayNames.NameOf(moment.DayOfWeek) : "")} {date} {(_hasTime && minutes % MinutesOfDay > 0 ? time : "")}".Trim();
    }

    /// <summary>Made by hand, so that the result does not depend on the server's locale data.</summary>
    private static CultureInfo CreateNorwegianCulture()
    {
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.NumberDecimalSeparator = ",";
        culture.NumberFormat.NumberGroupSeparator = " ";
        return CultureInfo.ReadOnly(culture);
    }

    /// <summary>Quoted text, single quoted characters, colours and languages in a format.</summary>
    [GeneratedRegex(
        """("[^"]*")|([\\_*].)|(\[(?!h+\])[^\]]*\])""",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex LiteralsAndBracketsPattern();

    [GeneratedRegex("d+", RegexOptions.CultureInvariant)]
    private static partial Regex DayLettersPattern();
}
