using NetworkBackend.Shared.Removals;

namespace NetworkBackend.FollowedCalendars;

/// <summary>
/// A calendar that a centre has stopped following, whose address would otherwise return with a backup.
/// </summary>
internal sealed class FollowedCalendarRemovals : IRemovals<FollowedCalendar, FollowedCalendarEvent>
{
    private const string Stopped = "stopped";

    /// <summary>Following again reverses nothing, because the backup has the earlier address.</summary>
    public IEnumerable<Removal> RemovalsIn(Transition<FollowedCalendar, FollowedCalendarEvent> transition) =>
        transition.Events.OfType<CalendarStopped>().Select(_ => new Removal(Stopped));

    public Decision<FollowedCalendarEvent> DecideRepeatedRemoval(
        FollowedCalendar state,
        Removal removal,
        RemovalContext context
    ) => state.Stop() with { ExtraStatements = [CalendarPolls.EraseAddress(new(context.ResourceId), context.Now)] };
}
