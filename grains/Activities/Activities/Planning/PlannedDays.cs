using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>
/// The days of an activity over several, as dates in Norway. What goes on after midnight belongs to the day on which it
/// began.
/// </summary>
internal static class PlannedDays
{
    /// <summary>
    /// People go home between two days that are farther apart. A trip can have days without sessions.
    /// </summary>
    private const int MaxNightsBetweenDays = 3;

    /// <summary>An activity that is not longer has one day, also overnight.</summary>
    private static readonly TimeSpan oneDay = TimeSpan.FromHours(12);

    /// <summary>
    /// The days of the programme or, if it does not say more than one, those from the first to the last. Empty for an
    /// activity of one day.
    /// </summary>
    public static ImmutableArray<DateOnly> Of(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (times is not { Starts: { } starts, Ends: { } ends } || ends - starts <= oneDay)
        {
            return [];
        }

        ImmutableArray<DateOnly> planned = [.. programme.Select(it => Of(it.Starts, starts)).Distinct().Order()];
        if (planned.Length > 1)
        {
            return planned;
        }

        var first = Oslo.DayOf(starts);
        var dayCount = Of(ends, starts).DayNumber - first.DayNumber + 1;
        return dayCount == 1 ? [] : [.. Enumerable.Range(0, dayCount).Select(first.AddDays)];
    }

    /// <summary>The day to which a time belongs, of an activity that began at another.</summary>
    public static DateOnly Of(DateTimeOffset time, DateTimeOffset starts)
    {
        var day = DateOnly.FromDateTime(Oslo.ToLocalTime(time).DateTime - ActivityView.Night);
        var first = Oslo.DayOf(starts);
        return day < first ? first : day;
    }

    /// <summary>
    /// One for each day of the programme if that has several, and otherwise one. Empty without exact times.
    /// </summary>
    public static ImmutableArray<ActivityDay> MeetingDays(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (times is not { Starts: { } starts, Ends: { } ends })
        {
            return [];
        }

        ImmutableArray<ActivityDay> days =
        [
            .. from day in programme.GroupBy(it => Of(it.Starts, starts))
            orderby day.Key
            let first = day.Min(it => it.Starts)
            select new ActivityDay(Oslo.DayOf(first), first, day.Max(it => it.Ends)),
        ];
        var isCourse = days.Length > 1 && days.DistinctBy(it => it.Day).Count() == days.Length;
        return isCourse ? WithActivityStartAndEnd(days, starts, ends) : [new(Oslo.DayOf(starts), starts, ends)];
    }

    /// <summary>The meetings if there are several, and otherwise none.</summary>
    public static ImmutableArray<CourseDay> CourseDays(ActivityFacts facts)
    {
        if (facts.Programme.Length < 2 || MeetingDays(facts.Times, facts.Programme) is not { Length: > 1 } meetings)
        {
            return [];
        }

        return [.. meetings.Select(it => new CourseDay(it.Day, it.Starts, it.Ends))];
    }

    /// <summary>True for a weekly course, and false for a conference or a trip.</summary>
    public static bool HasGapsBetweenDays(ImmutableArray<ActivityDay> days) =>
        days.Zip(days.Skip(1))
            .Any(it => Oslo.CountMidnightsBetween(it.First.Ends, it.Second.Starts) > MaxNightsBetweenDays);

    /// <summary>When each day begins. Without a programme that says so, it is at the same hour as the first.</summary>
    public static IEnumerable<DateTimeOffset?> DayStartTimes(ActivityFacts facts)
    {
        if (facts.Times.Starts is not { } first)
        {
            return [];
        }

        var meetings = MeetingDays(facts.Times, facts.Programme);
        var all =
            meetings.Length > 1
                ? meetings.Select(it => it.Starts)
                : Of(facts.Times, facts.Programme)
                    .Select(it => Oslo.InstantOfLocalTime(it.ToDateTime(Oslo.TimeOf(first))));
        return [first, .. all.Skip(1).Where(it => it <= facts.Times.Ends)];
    }

    /// <summary>Null for exact times.</summary>
    public static DateTimeOffset? EndOfPeriod(PlannedTime times) =>
        Period.TryParse(times.Period, out var period) ? period.Ends : null;

    /// <summary>At the first start, or with the day that staff have set, but never after the last start.</summary>
    public static DateTimeOffset? SignUpClosesAt(ActivityFacts facts)
    {
        if (facts.SignUpUntil is not { } day)
        {
            return facts.Times.Starts;
        }

        var possible = Math.Clamp(day.DayNumber, AgendaSelection.Earliest.DayNumber, AgendaSelection.Latest.DayNumber);
        return new[]
        {
            Oslo.StartOfNextDay(DateOnly.FromDayNumber(possible)),
            DayStartTimes(facts).LastOrDefault(),
        }.Min();
    }

    /// <summary>
    /// The first day begins with the activity, and the last ends with it. Around a course with breaks, whole days
    /// without sessions only make room for more: its last evening must not invite people for a week.
    /// </summary>
    private static ImmutableArray<ActivityDay> WithActivityStartAndEnd(
        ImmutableArray<ActivityDay> days,
        DateTimeOffset starts,
        DateTimeOffset ends
    )
    {
        var first = days[0];
        if (starts < first.Starts && !IsRoom(starts, first.Starts))
        {
            days = days.SetItem(0, new(Oslo.DayOf(starts), starts, first.Ends));
        }

        var last = days[^1];
        if (ends > last.Ends && !IsRoom(last.Ends, ends))
        {
            days = days.SetItem(days.Length - 1, last with { Ends = ends });
        }

        return days;

        bool IsRoom(DateTimeOffset from, DateTimeOffset to) =>
            Oslo.CountMidnightsBetween(from, to) > 1 && HasGapsBetweenDays(days);
    }
}
