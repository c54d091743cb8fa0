using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// Chooses the changes of hours that a centre's page announces. None is cut, because people would take the last day
/// shown for its end. Pure.
/// </summary>
internal static class UpcomingSpecialHours
{
    private const int DaysAhead = 14;

    public static SpecialHours Compute(WeeklyTimes week, DateOnly today)
    {
        var schedule = AnnouncedDays(week, today).ToArray();
        var periods =
            from day in schedule
            where IsInPeriodOfOtherHours(day)
            group day by day.Exception! into period
            let open = period.FirstOrDefault(it => !it.Times.IsEmpty)
            where open is not null
            select new OtherHoursPeriod(
                period.Key.Date,
                period.Key.Last,
                OpeningDays.StatedHoursOn(week, open.Date),
                KeepsClosedDays: period.Any(it => it.Times.IsEmpty)
            );
        var days =
            from day in schedule
            // Without weekly hours every day is uncertain, which is no change and has no end.
            where day.Exception is not null || !week.Times.IsEmpty
            where day.Times.IsEmpty || !IsInPeriodOfOtherHours(day)
            where OpeningDays.DiffersFromOtherWeeks(week, day.Date) || InterruptsOtherHours(week, day)
            select OpeningDays.StatedHoursOn(week, day.Date);
        return new([.. periods], [.. days]);
    }

    /// <summary>Two weeks, and then on to the first ordinary day.</summary>
    private static IEnumerable<DaySchedule> AnnouncedDays(WeeklyTimes week, DateOnly today)
    {
        for (var date = today; ; date = date.AddDays(1))
        {
            var day = week.ScheduleOn(date);
            var isLate = date >= today.AddDays(DaysAhead);
            if (
                isLate
                && day is { Exception: null, Holiday: null }
                && !OpeningDays.IsHolidayEveWithUnknownHours(week, date)
            )
            {
                yield break;
            }

            yield return day;
        }
    }

    private static bool IsInPeriodOfOtherHours(DaySchedule day) =>
        day.Exception is { Times.IsEmpty: false } exception && exception.Last > exception.Date;

    /// <summary>Even the usual hours are news on such a day.</summary>
    private static bool InterruptsOtherHours(WeeklyTimes week, DaySchedule day) =>
        !IsInPeriodOfOtherHours(day)
        && week.Exceptions.Any(it => it != day.Exception && !it.Times.IsEmpty && it.Covers(day.Date));
}
