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
        if (HasPassed(date) || !LostOn(date.Day).Contains(date))
        {
            return date;
        }

        return PairWithinWeek(date) is { } successor && !HasPassed(successor) ? successor : null;
    }

    /// <summary>The date that the change brings back on the day of one that was lost earlier; null for none.</summary>
    public ActivityDay? FindReturned(ActivityDay lost) =>
        FindNearestDate(after, lost) is { } date && !HasPassed(date) && GainedOn(lost.Day).Contains(date) ? date : null;

    /// <summary>The usual date of a cancelled one, and the date that replaces it on another day; null for none.</summary>
    public (ActivityDay From, ActivityDay To)? FindMoveOfCancelled(ActivityDay cancelled)
    {
        OfferingDateChanges usual = new(before with { Exceptions = [] }, after with { Exceptions = [] }, now);
        var wasCancelled = before.NearestTimeOn(cancelled.Day, cancelled.Starts) is { IsCancelled: true };
        if (!wasCancelled || usual.FindDateBefore(cancelled) is not { } date)
        {
            return null;
        }

        return usual.FindSuccessor(date) is { } successor && successor.Day != date.Day ? (date, successor) : null;
    }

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

    private static IEnumerable<ActivityDay> DatesOn(WeeklyTimes times, DateOnly day) =>
        times.ScheduleOn(day).Times.Select(it => DateOf(day, it));

    /// <summary>Dates that have passed count too, so that the pairs do not depend on the hour of the change.</summary>
    private ActivityDay? PairWithinWeek(ActivityDay date)
    {
        var gainedOnSameDay = GainedOn(date.Day).ToList();
        if (gainedOnSameDay.Count > 0)
        {
            var lostOnSameDay = LostOn(date.Day).ToList();
            return PairInOrder(date, lostOnSameDay, gainedOnSameDay)
                ?? PairByDistance(date, lostOnSameDay, gainedOnSameDay);
        }

        var monday = date.Day.AddDays(-(((int)date.Day.DayOfWeek + DaysOfWeek - 1) % DaysOfWeek));
        var week = Enumerable.Range(0, DaysOfWeek).Select(monday.AddDays);
        var otherDays = week.Where(it => !IsRetimed(it)).ToArray();
        var lost = otherDays.SelectMany(LostOn).ToList();
        var gained = otherDays.SelectMany(GainedOn).ToList();
        if (lost.Count != gained.Count)
        {
            // New times that apply from today leave the week's earlier days as they were.
            lost.RemoveAll(HasPassed);
            gained.RemoveAll(HasPassed);
        }

        return PairInOrder(date, lost, gained);
    }

    private bool HasPassed(ActivityDay date) => date.Ends <= now;

    private bool IsRetimed(DateOnly day) => LostOn(day).Any() && GainedOn(day).Any();

    private IEnumerable<ActivityDay> LostOn(DateOnly day) => DatesOn(before, day).Except(DatesOn(after, day));

    private IEnumerable<ActivityDay> GainedOn(DateOnly day) => DatesOn(after, day).Except(DatesOn(before, day));
}
