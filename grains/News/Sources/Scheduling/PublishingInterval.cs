namespace NetworkBackend.Sources.Scheduling;

/// <summary>Computes how often a source has news, and whether it is silent. Pure.</summary>
internal static class PublishingInterval
{
    private const int MinItems = 3;

    /// <summary>A source is never silent before this time.</summary>
    private static readonly TimeSpan minSilence = TimeSpan.FromDays(7);

    private const int TimesTheUsual = 3;

    /// <summary>
    /// The median interval between items; null if there are too few. Items with the same time count as one.
    /// </summary>
    public static TimeSpan? MedianIntervalBetween(IEnumerable<DateTimeOffset> times)
    {
        DateTimeOffset[] sorted = [.. times.Distinct().Order()];
        if (sorted.Length < MinItems)
        {
            return null;
        }

        TimeSpan[] gaps = [.. sorted.Zip(sorted.Skip(1), (earlier, later) => later - earlier).Order()];
        return gaps[gaps.Length / 2];
    }

    /// <summary>
    /// True if nothing was published for more than three usual intervals and a week, without the holidays.
    /// </summary>
    public static bool IsUnusuallySilent(DateTimeOffset last, TimeSpan? usual, DateTimeOffset now) =>
        usual is { } interval
        && TimeExcludingHolidays(last, now)
            > Max(minSilence, interval < TimeSpan.FromDays(365) ? interval * TimesTheUsual : TimeSpan.MaxValue);

    /// <summary>The time between, without July and the days from 22 December to 2 January.</summary>
    private static TimeSpan TimeExcludingHolidays(DateTimeOffset from, DateTimeOffset to)
    {
        var time = to - from;
        for (
            var day = from.UtcDateTime.Date.AddDays(1);
            day < to.UtcDateTime.Date && time > TimeSpan.Zero;
            day = day.AddDays(1)
        )
        {
            time -= IsInHolidaySeason(day) ? TimeSpan.FromDays(1) : TimeSpan.Zero;
        }

        return time;
    }

    private static bool IsInHolidaySeason(DateTime day) =>
        day is { Month: 7 } or { Month: 12, Day: >= 22 } or { Month: 1, Day: <= 2 };

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
