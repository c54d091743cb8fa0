using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// Computes when a centre is open, from the opening hours that it states. Pure. In doubt, people should ring before
/// they come.
/// </summary>
internal static class OpeningDays
{
    /// <summary>Hours that nobody has checked for so many days are no longer shown.</summary>
    public const int DaysUntilUnchecked = 60;

    /// <summary>The desk asks so many days earlier whether they are still right.</summary>
    private const int DaysToCheck = 14;

    private const int DaysToNextOpening = 14;
    private const int DaysOfExceptions = 60;
    private const int DaysOfWeek = 7;

    /// <summary>
    /// The opening state of a centre at a moment, with the opening that it is about, the next one after today, and when
    /// the state changes.
    /// </summary>
    public static (DoorState State, Opening? Opening, Opening? Next, DateTimeOffset ChangesAt) StateAt(
        CentreHours? hours,
        DateTimeOffset now
    )
    {
        var today = Oslo.DayOf(now);
        var midnight = Oslo.ToLocalTime(Oslo.StartOfNextDay(today));
        if (hours is null or { Visits: Visits.RingFirst })
        {
            return (DoorState.RingFirst, Opening: null, Next: null, midnight);
        }

        if (hours.Visits == Visits.NoVisits)
        {
            return (DoorState.NoVisits, Opening: null, Next: null, midnight);
        }

        var (opening, next) = TodaysAndNextOpening(hours, now);
        if (opening?.Opens <= now && now < opening.Closes)
        {
            return (DoorState.Open, opening, next, EarlierOf(opening.Closes, midnight));
        }

        if (HoursOnDayIfRecentlyChecked(hours, today).IsUncertain)
        {
            return (DoorState.RingFirst, Opening: null, next, midnight);
        }

        var opensLater = now < opening?.Opens;
        if (ClosingTimeOnUncertainEve(hours.Week, today.AddDays(-1)) is { } nightEnds && now < nightEnds)
        {
            var doubtEnds = opensLater ? EarlierOf(opening!.Opens, nightEnds) : nightEnds;
            return (DoorState.RingFirst, Opening: null, next, doubtEnds);
        }

        if (opening is null)
        {
            return (DoorState.ClosedToday, Opening: null, next, midnight);
        }

        return opensLater
            ? (DoorState.OpensLater, opening, next, opening.Opens)
            : (DoorState.HasClosed, opening, next, midnight);
    }

    /// <summary>
    /// The current or next opening by checked hours, also of a centre that wants a call first; null if two weeks have
    /// none.
    /// </summary>
    public static Opening? CurrentOrNextOpening(CentreHours? hours, DateTimeOffset now) =>
        hours is null ? null : UpcomingOpenings(hours, Oslo.DayOf(now)).FirstOrDefault(it => it.Closes > now);

    /// <summary>The openings of a day, if people can walk in.</summary>
    public static ImmutableArray<Opening> WalkInHours(CentreHours? hours, DateOnly date) =>
        hours is { Visits: Visits.WalkIn } ? HoursOnDayIfRecentlyChecked(hours, date).Openings : [];

    /// <summary>A centre that wants a call first is never said to be open.</summary>
    public static StatedDay DayForPublic(CentreHours hours, DateOnly date)
    {
        var day = HoursOnDayIfRecentlyChecked(hours, date);
        if (hours.Visits == Visits.RingFirst && !day.Openings.IsEmpty)
        {
            day = day with { Openings = [], IsUncertain = true };
        }

        return new(day, DiffersFromOtherWeeks(hours.Week, date));
    }

    /// <summary>True if the site no longer shows the hours, because nobody has checked them for so long.</summary>
    public static bool HaveHoursLapsed(CentreHours hours, DateOnly today) =>
        AreHoursDueForCheck(hours, today.AddDays(-DaysToCheck));

    /// <summary>The seven days from one on.</summary>
    public static ImmutableArray<OpeningDay> HoursForSevenDaysFrom(CentreHours hours, DateOnly from) =>
        [.. Enumerable.Range(0, DaysOfWeek).Select(it => HoursOnDayIfRecentlyChecked(hours, from.AddDays(it)))];

    /// <summary>
    /// The days within two months that differ from other weeks, whenever somebody last checked the hours. A closing is
    /// whole, with its weekends and its later days: people would come on the day after the last one that they read.
    /// </summary>
    public static ImmutableArray<OpeningDay> UpcomingExceptions(CentreHours hours, DateOnly today)
    {
        var horizon = today.AddDays(DaysOfExceptions - 1);
        var last = hours
            .Week.Exceptions.Where(it => it.IsClosing && it.Date <= horizon)
            .Select(it => it.Last)
            .Append(horizon)
            .Max();
        var dates = new Period(today, last).Days.Where(it => DiffersFromOtherWeeks(hours.Week, it));
        return [.. dates.Select(it => StatedHoursOn(hours.Week, it))];
    }

    public static bool DiffersFromOtherWeeks(WeeklyTimes week, DateOnly date)
    {
        if (StatedHoursOn(week, date).IsUncertain)
        {
            return week.AppliesOn(date);
        }

        var planned = week.ScheduleOn(date);
        return planned.Exception is { IsClosing: true, Until: not null }
            || !planned.Times.SequenceEqual(week.UsualTimesOn(date));
    }

    /// <summary>
    /// True if somebody should check the hours, because the site will soon say that people should ring first, or
    /// already does.
    /// </summary>
    public static bool AreHoursDueForCheck(CentreHours hours, DateOnly today) =>
        hours.Visits != Visits.NoVisits
        && !hours.Week.Times.IsEmpty
        && !(hours.Checked is { } on && today.DayNumber - on.DayNumber < DaysUntilUnchecked - DaysToCheck);

    /// <summary>
    /// True for 24 and 31 December and Easter Saturday if the centre is open on that weekday, and has not said whether
    /// it is then.
    /// </summary>
    public static bool IsHolidayEveWithUnknownHours(WeeklyTimes week, DateOnly date) =>
        PublicHolidays.EveOn(date) is not null && week.ScheduleOn(date) is { Exception: null, Times.IsEmpty: false };

    /// <summary>
    /// Today's first opening that is not over, or else its last one; and the first opening after today.
    /// </summary>
    private static (Opening? Todays, Opening? Next) TodaysAndNextOpening(CentreHours hours, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var midnight = Oslo.StartOfNextDay(today);
        Opening? todays = null;
        foreach (var opening in UpcomingOpenings(hours, today))
        {
            if (opening.Opens >= midnight)
            {
                return (todays, opening);
            }

            if (todays is null || todays.Closes <= now)
            {
                todays = opening;
            }
        }

        return (todays, Next: null);
    }

    private static DateTimeOffset EarlierOf(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;

    /// <summary>
    /// The openings of two weeks from the start of a day, with one that lasts from the day before. A centre that stays
    /// open from one day into the next has one opening.
    /// </summary>
    private static IEnumerable<Opening> UpcomingOpenings(CentreHours hours, DateOnly today)
    {
        var dayStarts = Oslo.StartOfNextDay(today.AddDays(-1));
        Opening? joined = null;
        foreach (
            var one in Enumerable
                .Range(-1, DaysToNextOpening + 2)
                .SelectMany(it => HoursOnDayIfRecentlyChecked(hours, today.AddDays(it)).Openings)
        )
        {
            if (joined is not null && one.Opens <= joined.Closes)
            {
                joined = one.Closes > joined.Closes ? joined with { Closes = one.Closes } : joined;
                continue;
            }

            if (joined?.Closes > dayStarts)
            {
                yield return joined;
            }

            joined = one;
        }

        if (joined?.Closes > dayStarts)
        {
            yield return joined;
        }
    }

    /// <summary>
    /// When the centre would close on an eve that nobody has answered for, such as the night of 31 December; null on
    /// other days.
    /// </summary>
    private static DateTimeOffset? ClosingTimeOnUncertainEve(WeeklyTimes week, DateOnly date) =>
        IsHolidayEveWithUnknownHours(week, date) ? OpeningOf(date, week.ScheduleOn(date).Times[^1]).Closes : null;

    /// <summary>
    /// The opening hours of a day, if somebody has checked them recently enough for it. A closing needs no check.
    /// </summary>
    public static OpeningDay HoursOnDayIfRecentlyChecked(CentreHours hours, DateOnly date) =>
        (hours.Checked is { } on && date.DayNumber - on.DayNumber < DaysUntilUnchecked)
        || hours.Week.ScheduleOn(date).Exception is { IsClosing: true }
            ? StatedHoursOn(hours.Week, date)
            : new(date, Openings: [], Reason: null, IsUncertain: true);

    public static OpeningDay StatedHoursOn(WeeklyTimes week, DateOnly date)
    {
        var day = week.ScheduleOn(date);
        var name = day.Holiday ?? (IsHolidayEveWithUnknownHours(week, date) ? PublicHolidays.EveOn(date) : null);

        // Other times for several days say nothing about those that they leave closed.
        var exception = day is { Times.IsEmpty: true, Exception.Times.IsEmpty: false } ? null : day.Exception;
        var isUncertain =
            IsHolidayEveWithUnknownHours(week, date)
            || (exception is null or { AsUsual: true } && (week.Times.IsEmpty || !week.AppliesOn(date)));
        var openings = isUncertain ? [] : day.Times.Select(it => OpeningOf(date, it));
        return exception?.Reason is { } reason
            ? new(date, [.. openings], reason)
            : new(date, [.. openings], name?.Bokmal, name?.Nynorsk, isUncertain, name?.English);
    }

    private static Opening OpeningOf(DateOnly date, TimeOfDay time)
    {
        var (starts, ends) = WeeklyDates.StartAndEndInstants(date, time);
        return new(Oslo.ToLocalTime(starts), Oslo.ToLocalTime(ends));
    }
}
