using NetworkBackend.Agendas;
using NetworkBackend.Weekly;

namespace NetworkBackend.Activities;

/// <summary>Says what a change of an offering's times has done to each of its dates. Pure.</summary>
internal sealed class OfferingDateChanges(WeeklyTimes before, WeeklyTimes after, DateTimeOffset now)
{
    private const int DaysOfWeek = 7;

    /// <summary>The date that an activity's day stood for; null if none took place then.</summary>
    public ActivityDay? FindDateBefore(ActivityDay day) => FindNearestDate(before, day);

    /// <summary>The same date afterwards, which may be at another time of its week; null if it is gone.</summary>
    public ActivityDay? FindSuccessor(ActivityDay date)
    {
        var monday = date.Day.AddDays(-(((int)date.Day.DayOfWeek + DaysOfWeek - 1) % DaysOfWeek));
        var week = Enumerable.Range(0, DaysOfWeek).Select(monday.AddDays).ToArray();
        var lost = week.SelectMany(day => ComingDatesOn(before, day).Except(ComingDatesOn(after, day))).ToList();
        var gained = week.SelectMany(GainedOn).ToList();
        if (!lost.Contains(date))
        {
            return date;
        }

        var gainedOnSameDay = gained.FindAll(it => it.Day == date.Day);
        if (gainedOnSameDay.Count > 0)
        {
            var lostOnSameDay = lost.FindAll(it => it.Day == date.Day);
            return PairInOrder(date, lostOnSameDay, gainedOnSameDay)
                ?? PairByDistance(date, lostOnSameDay, gainedOnSameDay);
        }

        var retimedDays = lost.Select(it => it.Day).Intersect(gained.Select(it => it.Day)).ToHashSet();
        lost.RemoveAll(it => retimedDays.Contains(it.Day));
        gained.RemoveAll(it => retimedDays.Contains(it.Day));
        return PairInOrder(date, lost, gained);
    }

    /// <summary>The date that the change brings back on the day of one that was lost earlier; null for none.</summary>
    public ActivityDay? FindReturned(ActivityDay lost) =>
        FindNearestDate(after, lost) is { } date && GainedOn(lost.Day).Contains(date) ? date : null;

    /// <summary>With more or fewer dates than before, nobody can tell which is which.</summary>
    private static ActivityDay? PairInOrder(ActivityDay date, List<ActivityDay> lost, List<ActivityDay> gained) =>
        lost.Count == gained.Count ? gained[lost.IndexOf(date)] : null;

    private static ActivityDay? PairByDistance(ActivityDay date, List<ActivityDay> lost, List<ActivityDay> gained)
    {
        var candidate = gained.MinBy(it => (it.Starts - date.Starts).Duration());
        return lost.MinBy(it => (it.Starts - candidate.Starts).Duration()) == date ? candidate : null;
    }

    private static ActivityDay? FindNearestDate(WeeklyTimes times, ActivityDay day) =>
        times.NearestTimeOn(day.Day, day.Starts) is { IsCancelled: false } listed ? DateOf(day.Day, listed.Time) : null;

    private static ActivityDay DateOf(DateOnly day, TimeOfDay time)
    {
        var (starts, ends) = WeeklyDates.StartAndEndInstants(day, time);
        return new(day, starts, ends);
    }

    private IEnumerable<ActivityDay> GainedOn(DateOnly day) =>
        ComingDatesOn(after, day).Except(ComingDatesOn(before, day));

    private IEnumerable<ActivityDay> ComingDatesOn(WeeklyTimes times, DateOnly day) =>
        times.ScheduleOn(day).Times.Select(it => DateOf(day, it)).Where(it => it.Ends > now);
}
