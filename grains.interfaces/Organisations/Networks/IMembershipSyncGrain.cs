namespace NetworkBackend.Networks;

/// <summary>
/// Synchronises a network's memberships with a list. Keyed by the network and the command, which makes it idempotent.
/// </summary>
[Alias("membership-sync")]
public interface IMembershipSyncGrain : IGrainWithStringKey
{
    /// <summary>
    /// Validates the whole list (each organisation at most once), then applies it entry by entry. Organisations that
    /// are not in the list stay unchanged. Leaders of a coordinator invite, accept and change roles; operators activate
    /// memberships directly. Repeating the command completes an interrupted run and returns the first results.
    /// </summary>
    [Alias("sync"), ResponseTimeout("00:00:30")]
    Task<Outcome<ImmutableArray<SyncedMember>>> SyncMembers(
        Command command,
        ImmutableArray<SyncEntry> entries,
        CancellationToken cancellation
    );
}
