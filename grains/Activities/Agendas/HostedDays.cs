using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>
/// When an item uses another centre's premises. Its host sees these days, and is notified when they differ. Pure.
/// </summary>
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
        var days = PlannedDays.MeetingDays(facts.Times, facts.Programme);
        if (facts.Times.Starts is null && Period.TryParse(facts.Times.Period, out var period))
        {
            days = [new(period.FirstDay, period.Begins, period.Ends)];
        }

        return
        [
            .. from day in days
            where day.Ends > now
            select new HostedDay(
                day.Starts,
                day.Ends,
                isHalted,
                doubts.Overruled.Contains(new OverruledClosing(house, day.Day))
            ),
        ];
    }

    /// <summary>The dates of about a year, and later exceptions.</summary>
    public static ImmutableArray<HostedDay> OfOffering(WeeklyTimes week, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var later = week.Exceptions.Select(it => it.Date).Where(it => it > today && it <= AgendaSelection.Latest);
        var days = new Period(today, today.AddDays(DaysAhead)).Days.Union(later);
        return [.. days.SelectMany(day => HostedOnDay(week, day)).Where(it => it.Ends > now)];
    }

    /// <summary>True if the venue is needed at a time, or during a closing, for which it was not before.</summary>
    public static bool NeedsAdditionalDays(IEnumerable<HostedDay> before, IEnumerable<HostedDay> after) =>
        NeededDays(after).Except(NeededDays(before)).Any();

    private static IEnumerable<HostedDay> NeededDays(IEnumerable<HostedDay> days) =>
        days.Where(it => !it.IsCancelled).Select(it => it with { IsWeekly = false });

    private static IEnumerable<HostedDay> HostedOnDay(WeeklyTimes week, DateOnly day)
    {
        var planned = week.ScheduleOn(day);
        var isDespiteClosing = planned.Exception is { DespiteClosing: true };
        foreach (var (time, isCancelled) in week.ListedTimesOn(planned))
        {
            var (starts, ends) = WeeklyDates.StartAndEndInstants(day, time);
            yield return new(starts, ends, isCancelled, isDespiteClosing, IsWeekly: planned.Exception is null);
        }
    }
}
