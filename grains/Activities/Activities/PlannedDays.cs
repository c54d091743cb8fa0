using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Activities;

/// <summary>The days of an activity over several, as dates in Norway. What goes on after midnight belongs to the day on which it began.</summary>
internal static class PlannedDays
{
    /// <summary>An activity that is not longer has one day, also overnight.</summary>
    private static readonly TimeSpan oneDay = TimeSpan.FromHours(12);

    /// <summary>The days of the programme or, if it does not say more than one, those from the first to the last. Empty for an activity of one day.</summary>
    public static ImmutableArray<DateOnly> Of(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (times is not { Starts: { } starts, Ends: { } ends } || ends - starts <= oneDay)
        {
            return [];
        }

        ImmutableArray<DateOnly> planned = [.. programme.Select(it => Of(it.Starts, starts)).Distinct().Order()];
        var first = Oslo.DayOf(starts);
        return planned.Length > 1 ? planned
            : Of(ends, starts) == first ? []
            : [.. Enumerable.Range(0, Of(ends, starts).DayNumber - first.DayNumber + 1).Select(first.AddDays)];
    }

    /// <summary>The day to which a time belongs, of an activity that began at another.</summary>
    public static DateOnly Of(DateTimeOffset time, DateTimeOffset starts)
    {
        var (day, first) = (DateOnly.FromDateTime(Oslo.Local(time).DateTime - ActivityView.Night), Oslo.DayOf(starts));
        return day < first ? first : day;
    }

    /// <summary>One for each day of the programme if that has several, and otherwise one. Empty without exact times.</summary>
    public static ImmutableArray<ActivityDay> Meetings(PlannedTime times, ImmutableArray<ShownSession> programme)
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
        return isCourse ? days : [new(Oslo.DayOf(starts), starts, ends)];
    }

    /// <summary>When each day begins. Without a programme that says so, it is at the same hour as the first.</summary>
    public static IEnumerable<DateTimeOffset?> Starts(ActivityFacts facts)
    {
        if (facts.Times.Starts is not { } first)
        {
            return [];
        }

        var meetings = Meetings(facts.Times, facts.Programme);
        var all = meetings.Length > 1
            ? meetings.Select(it => it.Starts)
            : Of(facts.Times, facts.Programme).Select(it => Oslo.InstantAt(it.ToDateTime(Oslo.TimeOf(first))));
        return [first, .. all.Skip(1).Where(it => it <= facts.Times.Ends)];
    }

    /// <summary>At the first start, or with the day that staff have set, but never after the last start.</summary>
    public static DateTimeOffset? SignUpCloses(ActivityFacts facts)
    {
        if (facts.SignUpUntil is not { } day)
        {
            return facts.Times.Starts;
        }

        var possible = Math.Clamp(day.DayNumber, AgendaSelection.Earliest.DayNumber, AgendaSelection.Latest.DayNumber);
        return new[] { Oslo.EndOf(DateOnly.FromDayNumber(possible)), Starts(facts).LastOrDefault() }.Min();
    }
}
