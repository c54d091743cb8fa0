using System.Globalization;
using NetworkBackend.Calendars;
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
    public static DateTime Local(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, oslo).DateTime;

    /// <summary>Returns the start of a day in Norway.</summary>
    public static DateTimeOffset Midnight(DateTime day) => new(day, oslo.GetUtcOffset(day));

    /// <summary>Formats a date, e.g. "4. mars"; with the year if it differs from that of <paramref name="now"/>.</summary>
    public static string Day(DateTimeOffset at, InterfaceWords words, DateTimeOffset now) =>
        Day(Local(at), Local(now).Year, words);

    /// <summary>Formats a local date without a year, e.g. "4. mars".</summary>
    public static string DayAlone(DateTime local, InterfaceWords words) => Day(local, local.Year, words);

    /// <summary>Formats a local date with its weekday, e.g. "Torsdag 4. mars".</summary>
    public static string DayWithName(DateTime local, SiteWords words, DateOnly today) =>
        Capital($"{Weekday(local, words)} {Day(local, today.Year, words)}");

    /// <summary>Returns the number of a month, by its Norwegian or English name in any case; 0 if it is none.</summary>
    public static int MonthOf(string name) =>
        ParseExact($"{name} 2000", "MMMM yyyy") is { } english
            ? english.Month
            : Array.IndexOf(months, name.ToLowerInvariant()) + 1;

    /// <summary>Formats a date and time, e.g. "torsdag 4. mars kl. 18" or "torsdag 4. mars kl. 18.30".</summary>
    public static string DayAndTime(DateTimeOffset at, SiteWords words, DateTimeOffset now) =>
        $"{Weekday(Local(at), words)} {Day(at, words, now)} {words.AtClock} {Clock(Local(at), words)}";

    /// <summary>Formats a deadline: "4. mars" for the end of that day, and otherwise "torsdag 4. mars kl. 8".</summary>
    public static string Deadline(DateTimeOffset at, SiteWords words, DateTimeOffset now)
    {
        var (day, hour) = WrittenDeadline.Of(Local(at));
        return hour is null
            ? Day(day.ToDateTime(TimeOnly.MinValue), Local(now).Year, words)
            : DayAndTime(at, words, now);
    }

    /// <summary>Formats a time range, e.g. "torsdag 4. mars kl. 18–20.30".</summary>
    public static string Span(DateTimeOffset from, DateTimeOffset to, SiteWords words, DateTimeOffset now) =>
        Local(from).Date == Local(to).Date
            ? $"{DayAndTime(from, words, now)}–{Clock(Local(to), words)}"
            : $"{DayAndTime(from, words, now)} – {DayAndTime(to, words, now)}";

    /// <summary>Formats an ISO 8601 period: a year, a month, a day, or two days separated by a slash. Other text is returned unchanged.</summary>
    public static string Period(string period, InterfaceWords words)
    {
        if (period.Split('/') is [var first, var last] && Read(first) is { } from && Read(last) is { } to)
        {
            if (from.Year != to.Year)
            {
                return $"{Day(from, null, words)} – {Day(to, null, words)}";
            }

            return from.Month != to.Month
                ? $"{Ordinal(from, words)} {Month(from, words)} – {Day(to, null, words)}"
                : $"{Ordinal(from, words)}–{Day(to, null, words)}";
        }

        if (Read(period) is { } day)
        {
            return Day(day, null, words);
        }

        return ParseExact(period, "yyyy-MM") is { } month ? MonthAndYear(month, words) : period;
    }

    /// <summary>Formats a month, e.g. "mars 2026".</summary>
    public static string MonthAndYear(DateTime month, InterfaceWords words) =>
        string.Create(CultureInfo.InvariantCulture, $"{Month(month, words)} {month.Year}");

    /// <summary>Formats an instant for machines: RFC 3339 in UTC, to the second.</summary>
    public static string Machine(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Formats a time of day, e.g. "18" or "18.30"; in English "18:00", as on the signs and timetables around the reader.</summary>
    public static string Clock(TimeOnly time, InterfaceWords words)
    {
        var norwegian = time.Minute == 0 ? "%H" : "H.mm";
        return time.ToString(words.IsEnglish ? "HH:mm" : norwegian, CultureInfo.InvariantCulture);
    }

    /// <inheritdoc cref="Clock(TimeOnly, InterfaceWords)"/>
    public static string Clock(DateTime local, InterfaceWords words) => Clock(TimeOnly.FromDateTime(local), words);

    /// <summary>Formats a day as people name it today: "i dag", "i morgen", "onsdag" within a week, else "4. januar".</summary>
    public static string Soon(DateTime day, SiteWords words, DateTimeOffset now) =>
        (day.Date - Local(now).Date).Days switch
        {
            0 => words["i dag", "i dag", "today"],
            1 => words["i morgen", "i morgon", "tomorrow"],
            > 1 and < 7 => Weekday(day, words),
            _ => Day(day, Local(now).Year, words),
        };

    /// <summary>Formats a day as the heading of what happens then: "I dag, mandag" or "Onsdag 23. desember".</summary>
    public static string Heading(DateTime day, SiteWords words, DateTimeOffset now)
    {
        var heading = (day.Date - Local(now).Date).Days is 0 or 1
            ? $"{Soon(day, words, now)}, {Weekday(day, words)}"
            : $"{Weekday(day, words)} {Day(day, Local(now).Year, words)}";
        return Capital(heading);
    }

    /// <summary>Formats the date of today, e.g. "Mandag 21. desember".</summary>
    public static string Today(SiteWords words, DateTimeOffset now) =>
        Capital($"{Weekday(Local(now), words)} {Day(now, words, now)}");

    /// <summary>Formats one or more days, e.g. "24.–26. desember"; with a year that is not that of today.</summary>
    public static string Days(DateOnly first, DateOnly last, InterfaceWords words, DateOnly? today = null)
    {
        var from = first.ToDateTime(default);
        var to = last.ToDateTime(default);
        var end = Day(to, today?.Year ?? to.Year, words);
        if (first == last)
        {
            return end;
        }

        var isSameMonth = from.Year == to.Year && from.Month == to.Month;
        return isSameMonth ? $"{Ordinal(from, words)}–{end}" : $"{Day(from, from.Year, words)} – {end}";
    }

    /// <summary>Parses a date in the invariant culture; null if it has another format.</summary>
    internal static DateTime? ParseExact(string? text, string format) =>
        DateTime.TryParseExact(text, format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            ? date
            : null;

    /// <summary>Formats a time range within a day, e.g. "8–15.30".</summary>
    public static string Clocks(DateTimeOffset from, DateTimeOffset to, InterfaceWords words) =>
        from == to ? Clock(Local(from), words) : $"{Clock(Local(from), words)}–{End(to, words)}";

    /// <summary>Formats the hours of something that returns, e.g. "18–24".</summary>
    public static string Clocks(TimeOnly from, TimeOnly to, InterfaceWords words) =>
        $"{Clock(from, words)}–{End(to, words)}";

    /// <summary>Formats the time of day at which something ends. Midnight is "24" then.</summary>
    public static string End(DateTimeOffset at, InterfaceWords words) => End(TimeOnly.FromDateTime(Local(at)), words);

    /// <summary>Returns the text with a capital first letter.</summary>
    public static string Capital(string text) => text.Length == 0 ? "" : $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    private static string Day(DateTime day, int? thisYear, InterfaceWords words) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Ordinal(day, words)} {Month(day, words)}{(day.Year == thisYear ? "" : $" {day.Year}")}"
        );

    private static string Month(DateTime day, InterfaceWords words) =>
        words.IsEnglish ? CultureInfo.InvariantCulture.DateTimeFormat.GetMonthName(day.Month) : months[day.Month - 1];

    private static string Ordinal(DateTime day, InterfaceWords words) => $"{day.Day}{words[".", ".", ""]}";

    private static string End(TimeOnly time, InterfaceWords words) =>
        time == TimeOnly.MinValue ? words["24", "24", "24:00"] : Clock(time, words);

    private static string Weekday(DateTime day, SiteWords words) => words.Of(day.DayOfWeek);

    private static DateTime? Read(string text) => ParseExact(text, "yyyy-MM-dd");
}
