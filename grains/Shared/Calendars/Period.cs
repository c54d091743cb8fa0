using System.Globalization;

namespace NetworkBackend.Shared.Calendars;

/// <summary>A range of days, written in ISO 8601 as a year, a month, a day, or two days separated by a slash.</summary>
/// <param name="First">The first day.</param>
/// <param name="Last">The last day, inclusive.</param>
internal readonly record struct Period(DateOnly First, DateOnly Last)
{
    /// <summary>The start of the first day in Europe/Oslo.</summary>
    public DateTimeOffset Begins => Oslo.EndOf(First.AddDays(-1));

    /// <summary>The end of the last day in Europe/Oslo.</summary>
    public DateTimeOffset Ends => Oslo.EndOf(Last);

    /// <summary>True if it is a few days that people can keep free; false for months and years.</summary>
    public bool IsOfDays => Last.DayNumber - First.DayNumber < 28;

    /// <summary>Each of its days.</summary>
    public IEnumerable<DateOnly> Days =>
        Enumerable
            .Range(First.DayNumber, Math.Max(0, Last.DayNumber - First.DayNumber + 1))
            .Select(DateOnly.FromDayNumber);

    public static bool TryParse(string? text, out Period period)
    {
        period = default;
        switch (text)
        {
            case { Length: 4 } when Day($"{text}-01-01") is { } first:
                period = new(first, first.AddYears(1).AddDays(-1));
                break;
            case { Length: 7 } when Day($"{text}-01") is { } first:
                period = new(first, first.AddMonths(1).AddDays(-1));
                break;
            case { Length: 10 } when Day(text) is { } day:
                period = new(day, day);
                break;
            case { Length: 21 }
                when text[10] == '/' && Day(text[..10]) is { } first && Day(text[11..]) is { } last && first <= last:
                period = new(first, last);
                break;
        }

        return period != default;
    }

    /// <summary>Years near the limits of <see cref="DateOnly"/> are refused, because time zone conversions would overflow.</summary>
    private static DateOnly? Day(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 1900 and < 9000
            ? day
            : null;
}
