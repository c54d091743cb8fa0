using System.Collections.Immutable;
using NetworkBackend.Changes;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

internal sealed class MembershipDefinition : IAggregateDefinition<Membership, MembershipEvent>
{
    public string Name => "membership";

    public char Prefix => 'm';

    public Membership Empty => Membership.None;

    public ImmutableArray<string> Tables { get; } = ["membership_row", "network_count", "change"];

    public int SnapshotForm => 2;

    public Membership With(Membership state, MembershipEvent change) => state.With(change);

    public string AuditSentence(string id, MembershipEvent change)
    {
        var (network, member) = Parts(id);
        return change switch
        {
            MemberInvited invited => $"invited {member} into the network {network} as {invited.Role}",
            MemberApplied applied => $"applied for {member} to join the network {network} as {applied.Role}",
            MembershipAgreed agreed =>
                $"accepted the membership of {member} in the network {network} from {agreed.Since:yyyy-MM-dd} on",
            MembershipRoleChanged changed => $"changed the role of {member} in the network {network} to {changed.Role}",
            MemberLeft left =>
                $"ended the membership of {member} in the network {network} with {left.Until:yyyy-MM-dd}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };
    }

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Membership, MembershipEvent> applied) =>
        [new(Parts(applied.Id).Member)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Membership, MembershipEvent> applied)
    {
        var (network, member) = Parts(applied.Id);
        return
        [
            Statement.Of(
                $"""
                INSERT INTO membership_row (network, member, version, role, state, took_part, membership)
                VALUES ({network}, {member}, {applied.Version}, {applied.After.Role}, {applied.After.State.Word()}, {applied.After.TookPartAs
                    is not null}, {JournalJson.Write(applied.After)})
                ON CONFLICT (network, member) DO UPDATE SET version = excluded.version, role = excluded.role, state = excluded.state,
                  took_part = excluded.took_part, membership = excluded.membership
                """
            ),
            .. applied.Before.TookPartAs == applied.After.TookPartAs
                ? []
                : NetworkCounts.TakesPart(network, member, applied.Before.TookPartAs, applied.After.TookPartAs!),
            .. Public(applied.Change, applied.Before.State) is { } type
                ? [PublicChanges.Of(type, "membership", applied.Id, applied.Version, applied.At)]
                : ImmutableArray<Statement>.Empty,
        ];
    }

    /// <summary>The public change event; null for invitations and applications, which are not public.</summary>
    private static string? Public(MembershipEvent change, MembershipState before) =>
        change switch
        {
            MembershipAgreed => "membership.agreed",
            MembershipRoleChanged when before == MembershipState.Active => "membership.role_changed",
            MemberLeft when before == MembershipState.Active => "membership.left",
            _ => null,
        };

    private static (string Network, string Member) Parts(string id)
    {
        var slash = id.IndexOf('/', StringComparison.Ordinal);
        return (id[..slash], id[(slash + 1)..]);
    }
}
