using System.Globalization;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>
/// Writes times in calendar files. Uses local time in Norway where all clients interpret it as the same instant, and
/// UTC otherwise.
/// </summary>
internal static class OsloTimes
{
    public const string Zone = "Europe/Oslo";

    /// <summary>The definition starts in the year before. Since 1996, summer time has ended in October.</summary>
    private const int FirstYear = 1997;

    /// <summary>Many clients have time zone data only until this year, and assume winter time afterwards.</summary>
    private const int LastYear = 2037;

    private static readonly TimeZoneInfo zone = TimeZoneInfo.FindSystemTimeZoneById(Zone);

    private static readonly ImmutableArray<(string Name, string Value)> definition =
    [
        ("BEGIN", "VTIMEZONE"),
        ("TZID", Zone),
        ("X-LIC-LOCATION", Zone),
        ("BEGIN", "DAYLIGHT"),
        ("DTSTART", "19960331T020000"),
        ("TZOFFSETFROM", "+0100"),
        ("TZOFFSETTO", "+0200"),
        ("TZNAME", "CEST"),
        ("RRULE", "FREQ=YEARLY;BYMONTH=3;BYDAY=-1SU"),
        ("END", "DAYLIGHT"),
        ("BEGIN", "STANDARD"),
        ("DTSTART", "19961027T030000"),
        ("TZOFFSETFROM", "+0200"),
        ("TZOFFSETTO", "+0100"),
        ("TZNAME", "CET"),
        ("RRULE", "FREQ=YEARLY;BYMONTH=10;BYDAY=-1SU"),
        ("END", "STANDARD"),
        ("END", "VTIMEZONE"),
    ];

    /// <summary>Writes the definition of <see cref="Zone"/>, for clients that do not know it.</summary>
    public static void AddTimeZoneDefinition(ContentLines lines)
    {
        foreach (var (name, value) in definition)
        {
            lines.Add(name, value);
        }
    }

    /// <summary>
    /// The format for the times of an entry: the same for start and end, because clients show one time zone for both.
    /// </summary>
    public static TimeForm TimeFormatFor(DateTimeOffset starts, DateTimeOffset ends) =>
        IsUnambiguousLocalTime(starts, zone) && IsUnambiguousLocalTime(ends, zone)
            ? new($";TZID={Zone}", FormatLocal)
            : new("", FormatUtc);

    /// <summary>The format for entries of whole days.</summary>
    public static TimeForm AllDayFormat { get; } =
        new(";VALUE=DATE", it => TimeZoneInfo.ConvertTime(it, zone).ToString("yyyyMMdd", CultureInfo.InvariantCulture));

    /// <summary>UTC, in whole seconds as the format requires.</summary>
    public static string FormatUtc(DateTimeOffset instant) =>
        instant.UtcDateTime.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);

    /// <summary>
    /// True if the local time means this instant to all clients, whether they use their own time zone data or the
    /// definition in the file. False for the hour that occurs twice: the standard means the first (section 3.3.5), but
    /// many clients use the second. Also false for years in which the law has changed since this was written.
    /// </summary>
    internal static bool IsUnambiguousLocalTime(DateTimeOffset instant, TimeZoneInfo zone)
    {
        var utc = instant.UtcDateTime;
        return utc.Year is >= FirstYear and <= LastYear
            && zone.GetUtcOffset(instant) == OffsetByTimeZoneDefinition(utc)
            && !zone.IsAmbiguousTime(instant);
    }

    private static string FormatLocal(DateTimeOffset instant) =>
        TimeZoneInfo.ConvertTime(instant, zone).ToString("yyyyMMdd'T'HHmmss", CultureInfo.InvariantCulture);

    /// <summary>The offset according to the definition in the file.</summary>
    private static TimeSpan OffsetByTimeZoneDefinition(DateTime utc) =>
        TimeSpan.FromHours(
            LastSundayClockChangeUtc(utc.Year, 3) <= utc && utc < LastSundayClockChangeUtc(utc.Year, 10) ? 2 : 1
        );

    private static DateTime LastSundayClockChangeUtc(int year, int month)
    {
        DateTime last = new(year, month, 31, 1, 0, 0, DateTimeKind.Utc);
        return last.AddDays(-(int)last.DayOfWeek);
    }
}

/// <summary>A format for times.</summary>
/// <param name="Parameter">The parameter after the property's name.</param>
/// <param name="Write">Formats an instant.</param>
internal sealed record TimeForm(string Parameter, Func<DateTimeOffset, string> Write);
