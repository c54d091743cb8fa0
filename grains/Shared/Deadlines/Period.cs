using System.Globalization;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>A range of days, written in ISO 8601 as a year, a month, a day, or two days separated by a slash.</summary>
/// <param name="LastDay">The last day, inclusive.</param>
internal readonly record struct Period(DateOnly FirstDay, DateOnly LastDay)
{
    /// <summary>The start of the first day in Europe/Oslo.</summary>
    public DateTimeOffset Begins => Oslo.StartOfNextDay(FirstDay.AddDays(-1));

    /// <summary>The end of the last day in Europe/Oslo.</summary>
    public DateTimeOffset Ends => Oslo.StartOfNextDay(LastDay);

    /// <summary>True if it is a few days that people can keep free; false for months and years.</summary>
    public bool IsAtMostFourWeeks => LastDay.DayNumber - FirstDay.DayNumber < 28;

    /// <summary>Each of its days.</summary>
    public IEnumerable<DateOnly> Days =>
        Enumerable
            .Range(FirstDay.DayNumber, Math.Max(0, LastDay.DayNumber - FirstDay.DayNumber + 1))
            .Select(DateOnly.FromDayNumber);

    public static bool TryParse(string? text, out Period period)
    {
        period = default;
        switch (text)
        {
            case { Length: 4 } when ParseDay($"{text}-01-01") is { } first:
                period = new(first, first.AddYears(1).AddDays(-1));
                break;
            case { Length: 7 } when ParseDay($"{text}-01") is { } first:
                period = new(first, first.AddMonths(1).AddDays(-1));
                break;
            case { Length: 10 } when ParseDay(text) is { } day:
                period = new(day, day);
                break;
            case { Length: 21 }
                when text[10] == '/'
                    && ParseDay(text[..10]) is { } first
                    && ParseDay(text[11..]) is { } last
                    && first <= last:
                period = new(first, last);
                break;
        }

        return period != default;
    }

    /// <summary>
    /// Years near the limits of <see cref="DateOnly"/> are refused, because time zone conversions would overflow.
    /// </summary>
    private static DateOnly? ParseDay(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 1900 and < 9000
            ? day
            : null;
}
