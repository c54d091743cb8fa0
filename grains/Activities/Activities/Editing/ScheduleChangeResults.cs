using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>What a change of format or schedule does to the registrations. Pure.</summary>
internal static class ScheduleChangeResults
{
    public static ScheduleChangeResult Compare(ActivityId id, Activity before, Activity after, string reason, Caller by)
    {
        var concerned = before
            .Seats.All.Values.Where(it => it.IsSeatedOrWaiting)
            .Select(it => (Before: it, After: after.Seats.FindRegistration(it.Id)!))
            .ToArray();
        var changed = concerned.Where(it => HasChanged(it.Before, it.After)).ToArray();
        return new(
            ActivityViews.Of(id, after, reason, by),
            concerned.Length - changed.Length,
            changed.Count(it => it.After.ChooseUntil is not null),
            changed.Select(it => it.After.ChooseUntil).Max(),
            [.. changed.Select(it => ConsequenceOf(it.Before, it.After))],
            IsDryRun: false
        );

        static bool HasChanged(Registration before, Registration after) =>
            (before.State, before.Mode) != (after.State, after.Mode)
            || (after.ChooseUntil is not null && after.ChooseUntil != before.ChooseUntil);

        static ScheduleChangeConsequence ConsequenceOf(Registration before, Registration after) =>
            new(after.Id, before.State, before.Mode, after.State, after.Mode, after.ChooseUntil is not null);
    }
}
