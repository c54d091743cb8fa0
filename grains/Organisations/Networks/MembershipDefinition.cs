namespace NetworkBackend.Networks;

/// <summary>Tells the journal how to store the events of a membership, and how the audit log describes them.</summary>
internal sealed class MembershipDefinition : IAggregateDefinition<Membership, MembershipEvent>
{
    public string GrainTypeName => "membership";

    public char KeyPrefix => 'm';

    public Membership InitialState => Membership.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["membership_row", "network_count", "change"];

    public int SnapshotFormatVersion => 3;

    public Membership With(Membership state, MembershipEvent change) => state.With(change);

    public string AuditSentence(string id, MembershipEvent change)
    {
        var (network, member) = SplitId(id);
        return change switch
        {
            MemberInvited invited => $"invited {member} into the network {network} as {invited.Role}",
            MemberApplied applied => $"applied for {member} to join the network {network} as {applied.Role}",
            MembershipAgreed agreed =>
                $"accepted the membership of {member} in the network {network} from {agreed.Since:yyyy-MM-dd} on",
            MembershipRoleChanged changed => $"changed the role of {member} in the network {network} to {changed.Role}",
            YesRecorded { TakesPart: true } => $"recorded that {member} takes part in the network {network}",
            YesRecorded => $"took back that {member} takes part in the network {network}",
            MemberLeft left =>
                $"ended the membership of {member} in the network {network} with {left.Until:yyyy-MM-dd}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };
    }

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Membership, MembershipEvent> applied) =>
        [new(SplitId(applied.Id).Member)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Membership, MembershipEvent> applied) =>
        [.. MembershipRows.StatementsFor(applied)];

    public static (string Network, string Member) SplitId(string id)
    {
        var slash = id.IndexOf('/', StringComparison.Ordinal);
        return (id[..slash], id[(slash + 1)..]);
    }
}
