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

    public string Act(string id, MembershipEvent change)
    {
        var (network, member) = Parts(id);
        return change switch
        {
            MemberInvited it => $"invited {member} into the network {network} as {it.Role}",
            MemberApplied it => $"applied for {member} to join the network {network} as {it.Role}",
            MembershipAgreed it =>
                $"accepted the membership of {member} in the network {network} from {it.Since:yyyy-MM-dd} on",
            MembershipRoleChanged it => $"changed the role of {member} in the network {network} to {it.Role}",
            MemberLeft it => $"ended the membership of {member} in the network {network} with {it.Until:yyyy-MM-dd}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };
    }

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Membership, MembershipEvent> it) =>
        [new(Parts(it.Id).Member)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Membership, MembershipEvent> it)
    {
        var (network, member) = Parts(it.Id);
        return
        [
            Statement.Of(
                $"""
                INSERT INTO membership_row (network, member, version, role, state, took_part, membership)
                VALUES ({network}, {member}, {it.Version}, {it.After.Role}, {it.After.State.Word()}, {it.After.TookPartAs
                    is not null}, {JournalJson.Write(it.After)})
                ON CONFLICT (network, member) DO UPDATE SET version = excluded.version, role = excluded.role, state = excluded.state,
                  took_part = excluded.took_part, membership = excluded.membership
                """
            ),
            .. it.Before.TookPartAs == it.After.TookPartAs
                ? []
                : NetworkCounts.TakesPart(network, member, it.Before.TookPartAs, it.After.TookPartAs!),
            .. Public(it.Change, it.Before.State) is { } type
                ? [PublicChanges.Of(type, "membership", it.Id, it.Version, it.At)]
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
