using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>When an item uses a borrowed house. Its host sees these days, and is told when they differ. Pure.</summary>
internal static class HostedDays
{
    private const int DaysAhead = 400;

    public static ImmutableArray<HostedDay> OfActivity(
        ActivityFacts facts,
        ActivityDoubts doubts,
        OrganisationId house,
        bool isHalted,
        DateTimeOffset now
    )
    {
        var days = PlannedDays.Meetings(facts.Times, facts.Programme);
        if (facts.Times.Starts is null && Period.TryParse(facts.Times.Period, out var period))
        {
            days = [new(period.First, period.Begins, period.Ends)];
        }

        return
        [
            .. from day in days
            where day.Ends > now
            select new HostedDay(day.Starts, day.Ends, isHalted, doubts.Overruled.Contains(new(house, day.Day))),
        ];
    }

    /// <summary>The dates of about a year, and later exceptions.</summary>
    public static ImmutableArray<HostedDay> OfOffering(WeeklyTimes week, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var later = week.Exceptions.Select(it => it.Date).Where(it => it > today && it <= AgendaSelection.Latest);
        var days = new Period(today, today.AddDays(DaysAhead)).Days.Union(later);
        return [.. days.SelectMany(day => On(week, day)).Where(it => it.Ends > now)];
    }

    /// <summary>True if the house is needed at a time, or during a closing, for which it was not before.</summary>
    public static bool AsksForMore(IEnumerable<HostedDay> before, IEnumerable<HostedDay> after) =>
        Needed(after).Except(Needed(before)).Any();

    private static IEnumerable<HostedDay> Needed(IEnumerable<HostedDay> days) =>
        days.Where(it => !it.IsCancelled).Select(it => it with { IsWeekly = false });

    private static IEnumerable<HostedDay> On(WeeklyTimes week, DateOnly day)
    {
        var planned = week.On(day);
        var isCancelled = planned is { Exception.IsClosing: true, Holiday: null };
        var isDespiteClosing = planned.Exception is { DespiteClosing: true };
        foreach (var time in isCancelled ? week.Usual(day) : planned.Times)
        {
            var (starts, ends) = WeeklyDates.InstantsOf(day, time);
            yield return new(starts, ends, isCancelled, isDespiteClosing, IsWeekly: planned.Exception is null);
        }
    }
}
