using NetworkBackend.Shared.Removals;

namespace NetworkBackend.ExternalCalendars;

/// <summary>A calendar that a centre has left, whose address would otherwise return with a backup.</summary>
internal sealed class ExternalCalendarRemovals : IRemovals<ExternalCalendar, ExternalCalendarEvent>
{
    private const string Stopped = "stopped";
    private const string AddressReplaced = "address-replaced";

    /// <summary>Following again reverses nothing, because the backup has the earlier address.</summary>
    public IEnumerable<Removal> RemovalsIn(Transition<ExternalCalendar, ExternalCalendarEvent> transition) =>
        transition.Events switch
        {
            [CalendarStopped] => [new Removal(Stopped)],
            [CalendarFollowed] when transition.Before.IsFollowed => [new Removal(AddressReplaced)],
            _ => [],
        };

    public Decision<ExternalCalendarEvent> DecideRepeatedRemoval(
        ExternalCalendar state,
        Removal removal,
        RemovalContext context
    )
    {
        OrganisationId centre = new(context.ResourceId);
        if (removal.ActionCode == Stopped)
        {
            return state.StopFollowing().Writing(CalendarPolls.EraseAddress(centre, context.Now));
        }

        // The new address is lost, so staff get a task to paste it again.
        return new(Events: [], Refusal: null) { Statements = [CalendarPolls.MarkAddressAsLost(centre)] };
    }
}
