using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Networks;

/// <summary>
/// Applies a list to a network's memberships. The journal records the accepted list and the results. Each entry is a
/// separate, idempotent command to its membership, so after a crash the whole list is applied again without repeating a
/// change.
/// </summary>
[GrainType("membership-sync")]
internal sealed class MembershipSyncGrain(IJournal<MembershipSync, SyncEvent> journal, TimeProvider clock)
    : EventSourcedGrain<MembershipSync, SyncEvent>(journal),
        IMembershipSyncGrain
{
    private const int MaxConcurrentCalls = 16;

    private NetworkId Network => new(IdText.Split('/')[0]);

    public async Task<Outcome<ImmutableArray<SyncedMember>>> SyncMembers(
        Command command,
        ImmutableArray<SyncEntry> entries,
        CancellationToken cancellation
    )
    {
        DeactivateOnIdle(); // a list is seldom requested again after its retries
        var context = await LoadContext(command.By, entries, cancellation);
        var begun = await Execute(
            command,
            it => it.Begin(context, entries, Oslo.DayOf(clock.GetUtcNow())),
            cancellation
        );
        if (!begun.Succeeded)
        {
            return begun.Refusal;
        }

        var results = Committed.Results ?? await ApplyToMemberships(command, entries, cancellation);
        if (results.Any(it => it.Code == CommonRefusals.InProgress.Code))
        {
            return CommonRefusals.InProgress; // another activation is applying the list
        }

        Command finish = new(command.By, $"{command.Id}/finish", command.Fingerprint);
        return await Execute(finish, it => it.Finish(results), it => it.State.Results!.Value, cancellation);
    }

    /// <summary>
    /// Applies the caller's own organisation last, because that change can end the caller's permission to act for the
    /// network.
    /// </summary>
    private async Task<ImmutableArray<SyncedMember>> ApplyToMemberships(
        Command command,
        ImmutableArray<SyncEntry> entries,
        CancellationToken cancellation
    )
    {
        List<SyncedMember> results = [];
        var others = entries.Where(it => it.Member != command.By.Organisation);
        SyncEntry[] ownEntries = [.. entries.Where(it => it.Member == command.By.Organisation)];
        foreach (var batch in others.Chunk(MaxConcurrentCalls).Append(ownEntries))
        {
            results.AddRange(await Task.WhenAll(batch.Select(it => ApplyToMemberships(command, it, cancellation))));
        }

        var places = entries.Index().ToDictionary(it => it.Item.Member, it => it.Index);
        return [.. results.OrderBy(it => places[it.Member])];
    }

    private Task<SyncedMember> ApplyToMemberships(Command command, SyncEntry entry, CancellationToken cancellation) =>
        GrainFactory
            .Membership(Network, entry.Member)
            .Sync(
                new Command(command.By, $"{command.Id}/{entry.Member}", command.Fingerprint),
                entry.Role,
                entry.Since,
                cancellation
            );

    private async Task<SyncContext> LoadContext(
        Caller by,
        ImmutableArray<SyncEntry> entries,
        CancellationToken cancellation
    )
    {
        var network = await GrainFactory.Network(Network).Get(cancellation);
        var unknown = await GrainFactory.MemberQueries.ListUnknownIds(
            [.. entries.Select(it => it.Member).Distinct()],
            cancellation
        );
        return new(
            network.Succeeded,
            network.Value?.IsClosed ?? false,
            await GrainFactory.MayActFor(by, Network, cancellation),
            by.IsOperator,
            unknown
        );
    }
}
