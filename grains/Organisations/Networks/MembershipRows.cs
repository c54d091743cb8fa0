using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

/// <summary>The SQL that updates the read model, in the transaction that records an event of a membership.</summary>
internal static class MembershipRows
{
    public static List<Statement> StatementsFor(AppliedEvent<Membership, MembershipEvent> applied)
    {
        var (network, member) = MembershipDefinition.SplitId(applied.Id);
        var before = applied.Before;
        var after = applied.After;
        List<Statement> rows = [UpsertMembershipStatement(network, member, applied.Version, after)];
        if (before.TookPartAs != after.TookPartAs)
        {
            rows.AddRange(
                NetworkCounts.JoinOrRoleChangeStatements(network, member, before.TookPartAs, after.TookPartAs!)
            );
        }

        if (PublicChangeType(applied.Change, before.State) is { } type)
        {
            rows.Add(
                PublicChanges.InsertPublicChangeStatement(type, "membership", applied.Id, applied.Version, applied.At)
            );
        }

        return rows;
    }

    /// <summary>
    /// Changes nothing, but refuses the whole command unless the network has another coordinator that is not closed.
    /// </summary>
    public static Statement RequireOtherCoordinatorStatement(NetworkId network, OrganisationId member) =>
        Statement.Of(
            $"""
            UPDATE membership_row SET role = role
            WHERE network = {network.Value} AND state = 'active' AND role = 'coordinator' AND member <> {member.Value}
                AND member NOT IN (SELECT id FROM centre_row WHERE closing IS NOT NULL)
            """,
            "membership.last_coordinator"
        );

    private static Statement UpsertMembershipStatement(
        string network,
        string member,
        long version,
        Membership membership
    )
    {
        var tookPart = membership.TookPartAs is not null;
        var json = JournalJson.Write(membership);
        return Statement.Of(
            $"""
            INSERT INTO membership_row (network, member, version, role, state, took_part, membership)
            VALUES ({network}, {member}, {version}, {membership.Role}, {membership.State.LowerCaseName()}, {tookPart}, {json})
            ON CONFLICT (network, member) DO UPDATE SET version = excluded.version, role = excluded.role,
              state = excluded.state, took_part = excluded.took_part, membership = excluded.membership
            """
        );
    }

    /// <summary>The public change event; null for invitations and applications, which are not public.</summary>
    private static string? PublicChangeType(MembershipEvent change, MembershipState before) =>
        change switch
        {
            MembershipAgreed => "membership.agreed",
            MembershipRoleChanged when before == MembershipState.Active => "membership.role_changed",
            MemberLeft when before == MembershipState.Active => "membership.left",
            _ => null,
        };
}
