using System.Globalization;
using NetworkBackend.Deadlines;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>Formats dates and times in Norwegian local time, as the language of the interface writes them.</summary>
public static class NorwegianDates
{
    private static readonly TimeZoneInfo oslo = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    // csharpier-ignore
    /// <summary>The months, which have the same names in Bokmål and Nynorsk.</summary>
    private static readonly string[] months =
        ["januar", "februar", "mars", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "desember"];

    /// <summary>Converts an instant to local time in Norway.</summary>
    public static DateTime ToLocal(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, oslo).DateTime;

    /// <summary>Returns the start of a day in Norway.</summary>
    public static DateTimeOffset StartOfDay(DateTime day) => new(day, oslo.GetUtcOffset(day));

    /// <summary>
    /// Formats a date, e.g. "4. mars"; with the year if it differs from that of <paramref name="now"/>.
    /// </summary>
    public static string FormatDate(DateTimeOffset at, InterfaceWords words, DateTimeOffset now) =>
        FormatDate(ToLocal(at), ToLocal(now).Year, words);

    /// <summary>Formats a local date without a year, e.g. "4. mars".</summary>
    public static string FormatDateWithoutYear(DateTime local, InterfaceWords words) =>
        FormatDate(local, local.Year, words);

    /// <summary>Formats a local date with its weekday, e.g. "Torsdag 4. mars".</summary>
    public static string FormatDateWithWeekday(DateTime local, SiteWords words, DateOnly today) =>
        Capitalise($"{WeekdayName(local, words)} {FormatDate(local, today.Year, words)}");

    /// <summary>Returns the number of a month, by its Norwegian or English name in any case; 0 if it is none.</summary>
    public static int ParseMonthName(string name) =>
        ParseExact($"{name} 2000", "MMMM yyyy") is { } english
            ? english.Month
            : Array.IndexOf(months, name.ToLowerInvariant()) + 1;

    /// <summary>Formats a date and time, e.g. "torsdag 4. mars kl. 18" or "torsdag 4. mars kl. 18.30".</summary>
    public static string FormatDateAndTime(DateTimeOffset at, SiteWords words, DateTimeOffset now) =>
        $"{WeekdayName(ToLocal(at), words)} {FormatDate(at, words, now)} {words.AtClock} {FormatTime(ToLocal(at), words)}";

    /// <summary>Formats a deadline for a narrow column: "i morgen kl. 8", "onsdag" or "4. mars kl. 8".</summary>
    public static string FormatShortDeadline(DateTimeOffset at, SiteWords words, DateTimeOffset now)
    {
        var (day, hour) = WrittenDeadline.Of(ToLocal(at));
        var dayName = FormatRelativeDay(day.ToDateTime(TimeOnly.MinValue), words, now);
        return hour is null ? dayName : $"{dayName} {words.AtClock} {FormatTime(ToLocal(at), words)}";
    }

    /// <summary>Formats a deadline: "4. mars" for the end of that day, and otherwise "torsdag 4. mars kl. 8".</summary>
    public static string FormatDeadline(DateTimeOffset at, SiteWords words, DateTimeOffset now)
    {
        var (day, hour) = WrittenDeadline.Of(ToLocal(at));
        return hour is null
            ? FormatDate(day.ToDateTime(TimeOnly.MinValue), ToLocal(now).Year, words)
            : FormatDateAndTime(at, words, now);
    }

    /// <summary>Formats a time range, e.g. "torsdag 4. mars kl. 18–20.30".</summary>
    public static string FormatDateTimeRange(
        DateTimeOffset from,
        DateTimeOffset to,
        SiteWords words,
        DateTimeOffset now
    ) =>
        ToLocal(from).Date == ToLocal(to).Date
            ? $"{FormatDateAndTime(from, words, now)}–{FormatTime(ToLocal(to), words)}"
            : $"{FormatDateAndTime(from, words, now)} – {FormatDateAndTime(to, words, now)}";

    /// <summary>
    /// Formats an ISO 8601 period: a year, a month, a day, or two days separated by a slash. Other text is returned
    /// unchanged.
    /// </summary>
    public static string FormatPeriod(string period, InterfaceWords words)
    {
        if (
            period.Split('/') is [var first, var last]
            && ParseIsoDate(first) is { } from
            && ParseIsoDate(last) is { } to
        )
        {
            if (from.Year != to.Year)
            {
                return $"{FormatDate(from, null, words)} – {FormatDate(to, null, words)}";
            }

            return from.Month != to.Month
                ? $"{FormatDayOfMonth(from, words)} {MonthName(from, words)} – {FormatDate(to, null, words)}"
                : $"{FormatDayOfMonth(from, words)}–{FormatDate(to, null, words)}";
        }

        if (ParseIsoDate(period) is { } day)
        {
            return FormatDate(day, null, words);
        }

        return ParseExact(period, "yyyy-MM") is { } month ? FormatMonthAndYear(month, words) : period;
    }

    /// <summary>Formats a month, e.g. "mars 2026".</summary>
    public static string FormatMonthAndYear(DateTime month, InterfaceWords words) =>
        string.Create(CultureInfo.InvariantCulture, $"{MonthName(month, words)} {month.Year}");

    /// <summary>Formats an instant for machines: RFC 3339 in UTC, to the second.</summary>
    public static string FormatRfc3339(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>
    /// Formats a time of day, e.g. "18" or "18.30"; in English "18:00", as on the signs and timetables around the
    /// reader.
    /// </summary>
    public static string FormatTime(TimeOnly time, InterfaceWords words)
    {
        var norwegian = time.Minute == 0 ? "%H" : "H.mm";
        return time.ToString(words.IsEnglish ? "HH:mm" : norwegian, CultureInfo.InvariantCulture);
    }

    /// <inheritdoc cref="FormatTime(TimeOnly, InterfaceWords)"/>
    public static string FormatTime(DateTime local, InterfaceWords words) =>
        FormatTime(TimeOnly.FromDateTime(local), words);

    /// <summary>
    /// Formats a day as people name it today: "i dag", "i morgen", "onsdag" within a week, else "4. januar".
    /// </summary>
    public static string FormatRelativeDay(DateTime day, SiteWords words, DateTimeOffset now) =>
        (day.Date - ToLocal(now).Date).Days switch
        {
            0 => words["i dag", "i dag", "today"],
            1 => words["i morgen", "i morgon", "tomorrow"],
            > 1 and < 7 => WeekdayName(day, words),
            _ => FormatDate(day, ToLocal(now).Year, words),
        };

    /// <summary>Formats a day as the heading of what happens then: "I dag, mandag" or "Onsdag 23. desember".</summary>
    public static string FormatDayHeading(DateTime day, SiteWords words, DateTimeOffset now)
    {
        var heading = (day.Date - ToLocal(now).Date).Days is 0 or 1
            ? $"{FormatRelativeDay(day, words, now)}, {WeekdayName(day, words)}"
            : $"{WeekdayName(day, words)} {FormatDate(day, ToLocal(now).Year, words)}";
        return Capitalise(heading);
    }

    /// <summary>Formats the date of today, e.g. "Mandag 21. desember".</summary>
    public static string FormatToday(SiteWords words, DateTimeOffset now) =>
        Capitalise($"{WeekdayName(ToLocal(now), words)} {FormatDate(now, words, now)}");

    /// <summary>Formats one or more days, e.g. "24.–26. desember"; with a year that is not that of today.</summary>
    public static string FormatDateRange(DateOnly first, DateOnly last, InterfaceWords words, DateOnly? today = null)
    {
        var from = first.ToDateTime(default);
        var to = last.ToDateTime(default);
        var end = FormatDate(to, today?.Year ?? to.Year, words);
        if (first == last)
        {
            return end;
        }

        var isSameMonth = from.Year == to.Year && from.Month == to.Month;
        return isSameMonth ? $"{FormatDayOfMonth(from, words)}–{end}" : $"{FormatDate(from, from.Year, words)} – {end}";
    }

    /// <summary>Parses a date in the invariant culture; null if it has another format.</summary>
    internal static DateTime? ParseExact(string? text, string format) =>
        DateTime.TryParseExact(text, format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            ? date
            : null;

    /// <summary>Formats a time range within a day, e.g. "8–15.30".</summary>
    public static string FormatTimeRange(DateTimeOffset from, DateTimeOffset to, InterfaceWords words) =>
        from == to
            ? FormatTime(ToLocal(from), words)
            : $"{FormatTime(ToLocal(from), words)}–{FormatEndTime(to, words)}";

    /// <summary>Formats the hours of something that returns, e.g. "18–24".</summary>
    public static string FormatTimeRange(TimeOnly from, TimeOnly to, InterfaceWords words) =>
        $"{FormatTime(from, words)}–{FormatEndTime(to, words)}";

    /// <summary>Formats the time of day at which something ends. Midnight is "24" then.</summary>
    public static string FormatEndTime(DateTimeOffset at, InterfaceWords words) =>
        FormatEndTime(TimeOnly.FromDateTime(ToLocal(at)), words);

    /// <summary>Returns the text with a capital first letter.</summary>
    public static string Capitalise(string text) =>
        text.Length == 0 ? "" : $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    private static string FormatDate(DateTime day, int? thisYear, InterfaceWords words) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{FormatDayOfMonth(day, words)} {MonthName(day, words)}{(day.Year == thisYear ? "" : $" {day.Year}")}"
        );

    internal static string MonthName(DateTime day, InterfaceWords words) =>
        words.IsEnglish ? CultureInfo.InvariantCulture.DateTimeFormat.GetMonthName(day.Month) : months[day.Month - 1];

    private static string FormatDayOfMonth(DateTime day, InterfaceWords words) => $"{day.Day}{words[".", ".", ""]}";

    private static string FormatEndTime(TimeOnly time, InterfaceWords words) =>
        time == TimeOnly.MinValue ? words["24", "24", "24:00"] : FormatTime(time, words);

    private static string WeekdayName(DateTime day, SiteWords words) => words.NameOfWeekday(day.DayOfWeek);

    private static DateTime? ParseIsoDate(string text) => ParseExact(text, "yyyy-MM-dd");
}
