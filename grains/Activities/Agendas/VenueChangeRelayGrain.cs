using Microsoft.Extensions.Logging;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Texts;
using Orleans.Concurrency;

namespace NetworkBackend.Agendas;

/// <summary>
/// Compares centres' premises and opening hours, names and offerings with what it last passed on. That is stored with
/// all other data, so a restore is no change.
/// </summary>
/// <remarks>
/// <para>Reentrant, so that a request to look never waits for a pass. Only one pass runs at a time.</para>
/// <para>A change to a centre or an offering can affect activities too, for example when the centre in which they take
/// place moves. A background grain watches for such changes, and passes each one on to the affected activities, even
/// after a crash.</para>
/// <para>Rejected alternative: The centre's grain calls its activities. A crash halfway would leave some participants
/// without a notification.</para>
/// </remarks>
[GrainType("house-watch"), Reentrant]
internal sealed partial class VenueChangeRelayGrain(
    WatchedRows rows,
    TimeProvider clock,
    ILogger<VenueChangeRelayGrain> log
) : PollingGrain(clock), IVenueChangeRelayGrain
{
    private const int AtOnce = 500;

    private static readonly string[] resources = [WatchedRows.Centre, WatchedRows.Offering];

    private Task _passing = Task.CompletedTask;
    private bool _isAsked;

    /// <summary>
    /// All changes up to this position are passed on; null before this activation has compared everything.
    /// </summary>
    private long? _position;

    protected override TimeSpan? TimerPeriod => null;

    public Task TriggerPoll(CancellationToken cancellation)
    {
        _isAsked = true;
        PollSoon();
        return Task.CompletedTask;
    }

    public Task RelayPendingChanges(CancellationToken cancellation) => Poll(cancellation);

    public async Task MarkAddressCorrection(
        Caller by,
        PlannedChange planned,
        bool isCorrection,
        CancellationToken cancellation
    )
    {
        if (!by.MayEditFor(planned.Centre) || planned.Profile is not { } profile)
        {
            return;
        }

        // An earlier move must not pass as a part of this correction.
        await Poll(cancellation);
        var snapshots = await rows.LoadLastPropagated(WatchedRows.Centre, [planned.Centre.Value], cancellation);
        var before = snapshots is [var snapshot] ? ParseFacts(snapshot.FactsJson) : null;
        var digest = isCorrection ? AddressChangeDigest(before, profile.Place, profile.Contact?.Address) : "";
        await rows.Save([new(WatchedRows.Correction, planned.Centre.Value, FactsJson: digest)], cancellation);
    }

    protected override async Task Poll(CancellationToken cancellation)
    {
        _isAsked = true;
        while (_isAsked || !_passing.IsCompleted)
        {
            if (_passing.IsCompleted)
            {
                _isAsked = false;
                _passing = CompareAndPropagateAll(CancellationToken.None);
            }

            await _passing;
        }
    }

    private static WatchedFacts? ParseFacts(string json) =>
        json.Length == 0 ? null : JournalJson.Read<WatchedFacts>(json);

    /// <summary>The facts of a paused or ended offering. A centre that has closed down has none.</summary>
    private static string FactsWhenGone(PropagatedSnapshot last, OfferingPlace? place) =>
        last.ResourceType == WatchedRows.Offering && ParseFacts(last.FactsJson) is { } facts
            ? JournalJson.Write(WatchedFactsConversion.FactsWhileOff(facts, place))
            : "";

    /// <summary>Identifies a change of address without keeping the old one, which staff may erase.</summary>
    private static string AddressChangeDigest(WatchedFacts? before, string? town, string? address) =>
        StoredTextFactory.Hash(before?.Address ?? "", $"{town}\n{address}");

    private async Task CompareAndPropagateAll(CancellationToken cancellation)
    {
        try
        {
            var position = await rows.LastChangeLogPosition(cancellation);
            if (_position is null)
            {
                await StoreBaseline(cancellation);
            }

            // An offering for members changes without moving the position.
            string[] mayHaveChanged =
                position == _position ? [WatchedRows.Offering] : [.. resources, WatchedRows.Member];
            var isComplete = true;
            foreach (var resource in mayHaveChanged)
            {
                var ids = _position is { } last
                    ? (await rows.LoadChangedIds(resource, last, cancellation)).ToArray()
                    : null;
                if (ids is [])
                {
                    continue;
                }

                ids = ids?.Length > AtOnce ? null : ids;
                isComplete &= resource == WatchedRows.Member || await CompareAndPropagate(resource, ids, cancellation);
                isComplete &=
                    resource == WatchedRows.Offering || await CompareAndPropagateNames(resource, ids, cancellation);
            }

            _position = isComplete ? position : _position;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotPassedOn(e.GetType().Name);
        }
    }

    /// <summary>What there is at the upgrade is no change.</summary>
    private async Task StoreBaseline(CancellationToken cancellation)
    {
        if (!(await rows.LoadLastPropagated(WatchedRows.Centre, ids: null, cancellation)).IsEmpty)
        {
            return;
        }

        List<PropagatedSnapshot> allSnapshots = [];
        foreach (var resource in resources)
        {
            var current = await rows.LoadCurrentFacts(resource, ids: null, cancellation);
            allSnapshots.AddRange(current.Select(it => new PropagatedSnapshot(resource, it.Key, FactsJson: it.Value)));
        }

        if (allSnapshots.Count > 0)
        {
            await rows.Save(allSnapshots, cancellation);
        }
    }

    /// <summary>Returns false if a change is left for the next pass. It holds up no other.</summary>
    private async Task<bool> CompareAndPropagate(string resource, string[]? ids, CancellationToken cancellation)
    {
        var stored = (await rows.LoadLastPropagated(resource, ids, cancellation)).ToDictionary(it => it.ResourceId);
        var current = await rows.LoadCurrentFacts(resource, ids, cancellation);
        var places = await rows.LoadPlacesOfPausedOrEnded(resource, ids, cancellation);
        var isComplete = true;
        List<PropagatedSnapshot> changed = [];
        foreach (var id in stored.Keys.Union(current.Keys))
        {
            try
            {
                // An interrupted change is completed first: some have been notified of it, also if it was taken back
                // since.
                var last = stored.GetValueOrDefault(id) ?? new(resource, id);
                var completed = await PropagateChange(last, last.PendingFactsJson ?? last.FactsJson, cancellation);
                var facts = current.GetValueOrDefault(id) ?? FactsWhenGone(completed, places.GetValueOrDefault(id));
                var propagated = await PropagateChange(completed, facts, cancellation);
                if (propagated != last)
                {
                    changed.Add(propagated);
                }
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                NotPassedOn(e.GetType().Name);
                isComplete = false;
            }
        }

        // One transaction for all, because a pasted list changes hundreds of offerings.
        if (changed.Count > 0)
        {
            await rows.Save(changed, cancellation);
        }

        return isComplete;
    }

    /// <summary>
    /// Compares names with those last passed on, and passes on the changes. They reach only announcements, so nobody
    /// gets an e-mail.
    /// </summary>
    private async Task<bool> CompareAndPropagateNames(string resource, string[]? ids, CancellationToken cancellation)
    {
        var isComplete = true;
        foreach (var (snapshot, isNew) in await rows.LoadChangedNames(resource, ids, cancellation))
        {
            try
            {
                WatchedChange change = new(
                    new OrganisationId(snapshot.ResourceId),
                    Offering: null,
                    Before: null,
                    After: null
                );
                var activities = isNew ? await rows.FindAffectedActivities(change, cancellation) : [];
                if (!activities.IsEmpty)
                {
                    // After an interruption any name is new, also the former one.
                    await rows.Save([new(snapshot.ResourceType, snapshot.ResourceId)], cancellation);
                }

                foreach (var id in activities)
                {
                    await GrainFactory.Activity(id).RefreshAnnouncement(cancellation);
                }

                await rows.Save([snapshot], cancellation);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                NotPassedOn(e.GetType().Name);
                isComplete = false;
            }
        }

        return isComplete;
    }

    /// <summary>Returns the snapshot to save afterwards.</summary>
    private async Task<PropagatedSnapshot> PropagateChange(
        PropagatedSnapshot snapshot,
        string facts,
        CancellationToken cancellation
    )
    {
        if (facts == snapshot.FactsJson)
        {
            return snapshot;
        }

        var before = ParseFacts(snapshot.FactsJson);
        var after = ParseFacts(facts);
        OfferingId? offering = snapshot.ResourceType == WatchedRows.Offering ? new(snapshot.ResourceId) : null;
        var corrections = offering is null
            ? await rows.LoadLastPropagated(WatchedRows.Correction, [snapshot.ResourceId], cancellation)
            : [];
        var isCorrection = corrections.Any(it =>
            it.FactsJson == AddressChangeDigest(before, after?.Town, after?.Address)
        );
        WatchedChange change = new((after ?? before)!.Centre, offering, before, after, isCorrection);
        if (offering is { } moved && before?.Place is { } earlierPlace && earlierPlace != after?.Place)
        {
            // Its grain also has the place if the offering was paused while the change was interrupted.
            var current = await GrainFactory.Offering(moved).Get(Caller.System, cancellation);
            change = change with { NewPlace = current.Value?.Facts.Place };
        }

        var activities = await rows.FindAffectedActivities(change, cancellation);
        var offerings = await rows.FindAffectedOfferings(change, cancellation);
        if (activities.Length + offerings.Length > 0)
        {
            await rows.Save([snapshot with { PendingFactsJson = facts }], cancellation);
        }

        Command For(string follower) =>
            new(Caller.System, $"{follower}:follow:{snapshot.ResourceId}@{snapshot.PropagatedChangeCount}", "");
        foreach (var id in offerings)
        {
            await GrainFactory.Offering(id).ApplyVenueChange(For(id.Value), change, cancellation);
        }

        foreach (var id in activities)
        {
            await GrainFactory.Activity(id).ApplyVenueOrOfferingChange(For(id.Value), change, cancellation);
        }

        return new(snapshot.ResourceType, snapshot.ResourceId, snapshot.PropagatedChangeCount + 1, facts);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A change to a house, name or offering was not passed on ({Cause}); it is tried again"
    )]
    private partial void NotPassedOn(string cause);
}
