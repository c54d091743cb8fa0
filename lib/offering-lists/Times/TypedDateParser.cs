using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Lists.Times;

/// <summary>A date as somebody wrote it.</summary>
/// <param name="Text">Its characters.</param>
/// <param name="Day">The day of the month.</param>
/// <param name="Month">The month, from 1.</param>
/// <param name="Year">The year; null if it has none.</param>
internal sealed record TypedDate(string Text, int Day, int Month, int? Year)
{
    /// <summary>True for "10.01", which can also be a time of day.</summary>
    public bool MayBeTime => Year is null && Text is [.., '.', >= '0' and <= '9', >= '0' and <= '9'] && Day < 24;

    /// <summary>The date in a year; null if that year does not have it.</summary>
    public DateOnly? ToDateInYear(int year) =>
        Month is >= 1 and <= 12 && year is >= 1900 and <= 2200 && Day >= 1 && Day <= DateTime.DaysInMonth(year, Month)
            ? new(year, Month, Day)
            : null;

    /// <summary>The date as English programs mean "1/12/2027"; null for other forms.</summary>
    public DateOnly? WithMonthFirst =>
        Year is { } year && Text.IndexOf('/') is 1 or 2
            ? (this with { Day = Month, Month = Day }).ToDateInYear(year)
            : null;

    /// <summary>The dates that it can be: its own, or those in the years around one.</summary>
    public DateOnly[] PossibleDatesAround(int year) =>
        [.. (Year is { } own ? [own] : new[] { year - 1, year, year + 1 }).Select(ToDateInYear).OfType<DateOnly>()];
}

/// <summary>Dates as people write them.</summary>
internal static partial class TypedDateParser
{
    /// <summary>Any year with a 29 February.</summary>
    private const int LeapYear = 2028;

    private const string Months =
        "jan(?:uary?)?|feb(?:ruary?)?|mar(?:s|ch)?|apr(?:il)?|ma[iy]|jun[ie]?|jul[iy]?|aug(?:ust)?|sep(?:t|tember)?"
        + "|o[kc]t(?:ober)?|nov(?:ember)?|de[sc](?:ember)?";

    private static readonly string[] months =
    [
        "jan",
        "feb",
        "mar",
        "apr",
        "mai",
        "jun",
        "jul",
        "aug",
        "sep",
        "okt",
        "nov",
        "des",
    ];

    public static string NameOfMonth(int month) => months[month - 1];

    public static string Format(DateOnly date) => date.ToString("d.M.yyyy", CultureInfo.InvariantCulture);

    /// <summary>
    /// The date at a position of a text in lower case; null if there is none. With a year, it may be one that does not
    /// exist.
    /// </summary>
    public static TypedDate? ReadDateAt(string text, int at)
    {
        var match = DatePattern().Match(text, at);
        if (!match.Success)
        {
            return null;
        }

        int? year = match.Groups["year"].Success ? ParseGroupNumber(match, "year") : null;
        TypedDate date = new(
            match.Value,
            ParseGroupNumber(match, "day"),
            MonthNumberOf(match),
            year < 100 ? year + 2000 : year
        );
        return year is not null || date.ToDateInYear(LeapYear) is not null ? date : null;
    }

    /// <summary>
    /// The hours that Excel has made a month of: "10-14" becomes "okt.14". Null if the text has no such month at this
    /// position.
    /// </summary>
    public static (string Text, int From, int To)? ReadHoursMangledIntoMonth(string text, int at) =>
        MonthAndYearPattern().Match(text, at) is { Success: true } match
            ? (match.Value, MonthNumberOf(match), ParseGroupNumber(match, "year") % 100)
            : null;

    private static int ParseGroupNumber(Match match, string group) =>
        int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);

    private static int MonthNumberOf(Match match)
    {
        if (match.Groups["name"] is not { Success: true } name)
        {
            return ParseGroupNumber(match, "month");
        }

        var abbreviation = name.Value[..3] switch
        {
            "may" => "mai",
            "oct" => "okt",
            "dec" => "des",
            var other => other,
        };
        return Array.IndexOf(months, abbreviation) + 1;
    }

    /// <summary>
    /// A year of two digits is joined to the month's name, because "12. januar 18 til 20" has none; so has "12. januar
    /// 1800-2000".
    /// </summary>
    [GeneratedRegex(
        $$"""
            \G(?:(?:(?<year>[0-9]{4})(?<sign>[./-])(?<month>[0-9]{2})\k<sign>(?<day>[0-9]{2})
                |(?<day>[0-9]{1,2})(?<sign>[./-])(?<month>[0-9]{1,2})\k<sign>(?<year>[0-9]{4}|[0-9]{2}))(?:[t\ ]0?0:00(?::00)?(?!\s*-))?
            |(?<day>[0-9]{1,2})\.?[\ -]?(?<name>{{Months}})(?!\p{L})(?:\.?[\ -]?(?<year>20[2-9][0-9])(?!\s*-\s*[0-9]{4})|[.-](?<year>[0-9]{2})(?![0-9.:-])|\.)?
            |(?<day>[0-9]{1,2})[./](?<month>[0-9]{1,2})(?:\.|(?!\.[0-9])))(?![0-9:])
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex DatePattern();

    [GeneratedRegex($@"\G(?<name>{Months})[.-]\s?(?<year>(?:20)?[0-9][0-9])(?![0-9])", RegexOptions.CultureInvariant)]
    private static partial Regex MonthAndYearPattern();
}
