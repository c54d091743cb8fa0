using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Weekly;

/// <summary>What takes place on one day.</summary>
/// <param name="Times">
/// The times that start on it, earliest first and without overlaps; empty if nothing takes place.
/// </param>
/// <param name="Exception">The exception that applies; null for none.</param>
/// <param name="Holiday">The public holiday because of which nothing takes place; null for none.</param>
internal sealed record DaySchedule(
    DateOnly Date,
    ImmutableArray<TimeOfDay> Times,
    WeeklyException? Exception,
    NamedDay? Holiday
);

/// <summary>Computes dates from weekly times. Pure.</summary>
internal static class WeeklyDates
{
    private const int DaysOfWeek = 7;

    extension(WeeklyTimes times)
    {
        /// <summary>What takes place on a day.</summary>
        public DaySchedule ScheduleOn(DateOnly day)
        {
            var exception = times
                .Exceptions.Where(it => it.Covers(day))
                .MinBy(it => it.Last.DayNumber - it.Date.DayNumber);
            var holiday = times.OnHolidays ? null : PublicHolidays.On(day);
            var usual = holiday is null ? times.UsualTimesOn(day) : [];
            return exception switch
            {
                null or { AsUsual: true } => new(day, usual, exception, holiday),
                { OpensClosedDays: false } when usual.IsEmpty => new(day, [], exception, holiday),
                _ => new(day, MergeOverlapping(exception.Times), exception, null),
            };
        }

        /// <summary>True if an exception says that nothing takes place on a day.</summary>
        public bool IsClosedOn(DateOnly day) => times.ScheduleOn(day).Exception is { IsClosing: true };

        /// <summary>The days from one to another, inclusive, on which something takes place.</summary>
        public IEnumerable<DaySchedule> ScheduledDaysBetween(DateOnly from, DateOnly until) =>
            Enumerable
                .Range(from.DayNumber, Math.Max(0, until.DayNumber - from.DayNumber + 1))
                .Select(it => times.ScheduleOn(DateOnly.FromDayNumber(it)))
                .Where(it => !it.Times.IsEmpty);

        /// <summary>The times of a day by its weekday alone, without exceptions and holidays.</summary>
        public ImmutableArray<TimeOfDay> UsualTimesOn(DateOnly day) =>
            !times.AppliesOn(day)
                ? []
                : MergeOverlapping(times.Times.Where(it => it.FallsOn(day, times.From)).Select(it => it.TimeOfDay));

        /// <summary>True for the days between the first and the last one.</summary>
        public bool AppliesOn(DateOnly day) => !(day < times.From) && !(day > times.Until);
    }

    /// <summary>Whether a time is on a day.</summary>
    /// <param name="from">The day from whose week on every second week counts, unless the time has its own.</param>
    public static bool FallsOn(this WeeklyTime time, DateOnly day, DateOnly? from) =>
        time.Days.Contains(day.DayOfWeek)
        && !(day < time.From || day > time.Until)
        && (
            time.Every == 1
            || (time.From ?? from) is not { } first
            || (MondayOf(day).DayNumber - MondayOf(first).DayNumber) / DaysOfWeek % time.Every == 0
        )
        && time.OfMonth switch
        {
            null => true,
            WeekOfMonth.Last => day.Day + DaysOfWeek > DateTime.DaysInMonth(day.Year, day.Month),
            { } week => (day.Day - 1) / DaysOfWeek == (int)week,
        };

    /// <summary>
    /// When a time of a day starts and ends. When the clocks change, a night is an hour shorter or longer, and skipped
    /// and repeated times are read as calendars read them (RFC 5545, 3.3.5).
    /// </summary>
    public static (DateTimeOffset Starts, DateTimeOffset Ends) StartAndEndInstants(DateOnly day, TimeOfDay time)
    {
        var local = day.ToDateTime(time.Starts);
        var starts = Oslo.InstantOfLocalTime(local);
        var ends = Oslo.InstantOfLocalTime(local + time.Length);

        // A start in the skipped hour moves an hour on, and may pass the end.
        return (starts, ends > starts ? ends : starts + time.Length);
    }

    public static DateOnly MondayOf(DateOnly day) => day.AddDays(-(((int)day.DayOfWeek + DaysOfWeek - 1) % DaysOfWeek));

    /// <summary>
    /// Sorts times, and joins those that overlap or follow each other. Two that last more than 24 hours together follow
    /// each other instead.
    /// </summary>
    private static ImmutableArray<TimeOfDay> MergeOverlapping(IEnumerable<TimeOfDay> times)
    {
        var joined = ImmutableArray.CreateBuilder<TimeOfDay>();
        foreach (var time in times.OrderBy(it => it.Starts))
        {
            if (joined.Count == 0 || time.Starts - joined[^1].Starts > joined[^1].Length)
            {
                joined.Add(new TimeOfDay(time.Starts, time.Ends));
                continue;
            }

            var together = time.Starts - joined[^1].Starts + time.Length;
            if (together > TimeSpan.FromDays(1))
            {
                joined[^1] = joined[^1] with { Ends = time.Starts };
                joined.Add(new TimeOfDay(time.Starts, time.Ends));
            }
            else if (together > joined[^1].Length)
            {
                joined[^1] = joined[^1] with { Ends = time.Ends };
            }
        }

        return joined.ToImmutable();
    }
}
