using NetworkBackend.Shared.Removals;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>Days on which a centre has closed.</summary>
internal sealed class HoursRemovals : IRemovals<CentreOpeningHours, HoursEvent>
{
    public IEnumerable<Removal> RemovalsIn(Transition<CentreOpeningHours, HoursEvent> transition) =>
        ClosedDayRemovals.RemovalsBetween(
            transition.Before.Hours!.Week,
            transition.After.Hours!.Week,
            transition.Today
        );

    public Decision<HoursEvent> DecideRepeatedRemoval(CentreOpeningHours state, Removal removal, RemovalContext context)
    {
        var hours = state.Hours!;
        var week = ClosedDayRemovals.WithDaysClosedAgain(hours.Week, removal, context.Today);
        return week == hours.Week ? Decision.AlreadySo : new HoursWritten(hours with { Week = week });
    }
}
