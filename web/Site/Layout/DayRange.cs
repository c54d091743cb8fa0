using System.Globalization;

namespace NetworkBackend.Web.Layout;

/// <summary>One or more days in an address, as in <c>2027-01-13</c> or <c>2027-07-05_2027-07-25</c>.</summary>
/// <param name="Last">Inclusive.</param>
public sealed record DayRange(DateOnly First, DateOnly Last)
{
    /// <summary>The name of the query parameter.</summary>
    public const string Parameter = "dager";

    private const int MaxDays = 366;

    private const string DayFormat = "yyyy-MM-dd";

    /// <summary>Monday to Sunday.</summary>
    public static DayRange WeekOf(DateOnly day)
    {
        var daysSinceMonday = ((int)day.DayOfWeek + 6) % 7;
        var monday = day.AddDays(-daysSinceMonday);
        return new(monday, monday.AddDays(6));
    }

    /// <summary>Null for other text. A range of more than a year is shortened to that.</summary>
    public static DayRange? Parse(string? text)
    {
        var days = (text ?? "").Split('_').Select(ParseDay).ToArray();
        if (days is not [{ } first, ..] || days[^1] is not { } last || last < first)
        {
            return null;
        }

        var latest = first.AddDays(MaxDays);
        return new(first, last < latest ? last : latest);
    }

    public string Format() => First == Last ? FormatDay(First) : $"{FormatDay(First)}_{FormatDay(Last)}";

    public IEnumerable<DateOnly> EachDay() =>
        Enumerable.Range(0, Last.DayNumber - First.DayNumber + 1).Select(First.AddDays);

    private static string FormatDay(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);

    private static DateOnly? ParseDay(string text) =>
        NorwegianDates.ParseExact(text, DayFormat) is { Year: > 1970 and < 2200 } day
            ? DateOnly.FromDateTime(day)
            : null;
}
