using System.Globalization;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// Writes opening hours as one line in Bokmål, for programs that show the centre's contact details:
/// <c>Mandag til fredag kl. 8–15.30</c>.
/// </summary>
internal static class HoursSummary
{
    private const string RingFirst = "Ring før du kommer";

    /// <summary>Monday to Sunday, as people count them.</summary>
    private static readonly ImmutableArray<DayOfWeek> week =
    [
        DayOfWeek.Monday,
        DayOfWeek.Tuesday,
        DayOfWeek.Wednesday,
        DayOfWeek.Thursday,
        DayOfWeek.Friday,
        DayOfWeek.Saturday,
        DayOfWeek.Sunday,
    ];

    private static readonly string[] names = ["mandag", "tirsdag", "onsdag", "torsdag", "fredag", "lørdag", "søndag"];
    private static readonly string[] weeksOfMonth = ["første", "andre", "tredje", "fjerde", "siste"];

    /// <summary>The line on a day; null for a centre that cannot be visited, or has no times.</summary>
    public static string? Format(CentreHours hours, DateOnly today)
    {
        if (hours.Visits == Visits.NoVisits || hours.Week.Times.IsEmpty)
        {
            return null;
        }

        var isChecked =
            hours.Checked is { } on
            && today.DayNumber - on.DayNumber < OpeningDays.DaysUntilUnchecked
            && !(today > hours.Week.Until);
        var times = string.Join(", ", hours.Week.Times.Select(it => $"{FormatDays(it)} {FormatTimeRange(it)}"));
        return !isChecked
            ? RingFirst
            : $"{char.ToUpperInvariant(times[0])}{times[1..]}{(hours.Visits == Visits.RingFirst ? $". {RingFirst}" : "")}";
    }

    private static string FormatDays(WeeklyTime time)
    {
        int[] days = [.. time.Days.Select(it => week.IndexOf(it)).Distinct().Order()];
        var rhythm = time switch
        {
            { OfMonth: { } weekOfMonth } => $"{weeksOfMonth[(int)weekOfMonth]} ",
            { Every: 2 } => "annenhver ",
            _ => "",
        };
        var listed = days.Length switch
        {
            > 2 when days[^1] - days[0] == days.Length - 1 => $"{names[days[0]]} til {names[days[^1]]}",
            > 1 => $"{string.Join(", ", days[..^1].Select(it => names[it]))} og {names[days[^1]]}",
            _ => names[days[0]],
        };
        return $"{rhythm}{listed}{(time.OfMonth is null ? "" : " i måneden")}";
    }

    private static string FormatTimeRange(WeeklyTime time)
    {
        if (time.Ends != TimeOnly.MinValue)
        {
            return $"kl. {FormatTime(time.Starts)}–{FormatTime(time.Ends)}";
        }

        return time.Starts == TimeOnly.MinValue ? "hele døgnet" : $"kl. {FormatTime(time.Starts)}–24";
    }

    private static string FormatTime(TimeOnly time) =>
        time.ToString(time.Minute == 0 ? "%H" : "H.mm", CultureInfo.InvariantCulture);
}
