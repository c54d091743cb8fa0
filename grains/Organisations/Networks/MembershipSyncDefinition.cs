namespace NetworkBackend.Networks;

internal sealed class MembershipSyncDefinition : IAggregateDefinition<MembershipSync, SyncEvent>
{
    public string GrainTypeName => "membership-sync";

    public char KeyPrefix => 's';

    public MembershipSync InitialState => MembershipSync.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = [];

    public int SnapshotFormatVersion => 2;

    public MembershipSync With(MembershipSync state, SyncEvent change) => state.With(change);

    public string AuditSentence(string id, SyncEvent change)
    {
        var network = id.Split('/')[0];
        return change switch
        {
            SyncBegun begun =>
                $"began to bring the memberships of the network {network} in line with a list of {begun.Entries}",
            SyncFinished finished =>
                $"finished bringing the memberships of the network {network} in line with a list of {finished.Results.Length}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };
    }

    /// <summary>Empty, because the changes appear in the history of each membership.</summary>
    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<MembershipSync, SyncEvent> applied) => [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<MembershipSync, SyncEvent> applied) => [];
}
