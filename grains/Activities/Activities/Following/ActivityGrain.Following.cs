using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>Follows the changes of an activity's house and offering.</summary>
internal sealed partial class ActivityGrain : IActivityFollowing
{
    public async Task ApplyVenueOrOfferingChange(Command command, WatchedChange change, CancellationToken cancellation)
    {
        var prepared = await PrepareWatchedChange(change, cancellation);
        await Execute(
            command,
            it => prepared.Decide(it, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand | CommandOptions.WaitsForOutbox
        );
    }

    public async Task<AffectedActivity> PreviewVenueOrOfferingChange(
        Caller by,
        WatchedChange change,
        CancellationToken cancellation
    )
    {
        var prepared = await PrepareWatchedChange(change, cancellation);
        var outcome = await Get(by, cancellation);
        var decision = prepared.Decide(Committed, Clock.Now());
        var affected = await Messaging.ListAffectedParticipants(decision.Events, cancellation);
        return new(ActivityViews.HideIfUnlisted(outcome.Value, Committed, by), affected);
    }

    private async Task<PreparedWatchedChange> PrepareWatchedChange(WatchedChange change, CancellationToken cancellation)
    {
        var venues = await LoadVenueLookup(cancellation);
        var days = PreparedWatchedChange.DaysThatMayReturn(Committed, change);
        var dropped = await DroppedDayFinder.FindAll(Journal, days, cancellation);
        return new(change, venues, dropped, lastRestore.IsUnfinished);
    }
}
