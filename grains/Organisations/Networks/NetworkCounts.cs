namespace NetworkBackend.Networks;

/// <summary>
/// The number of organisations that ever took part in a network, by kind and by role. The counts are updated with each
/// change, so reading them is cheap. An organisation counts once, with its current kind and its current or last role.
/// </summary>
internal static class NetworkCounts
{
    /// <summary>Counts an organisation that joins for the first time, or in another role than before.</summary>
    public static ImmutableArray<Statement> JoinOrRoleChangeStatements(
        string network,
        string member,
        string? before,
        string role
    ) =>
        [
            before is null ? IncrementKindStatement(network, member) : DecrementRoleStatement(network, before),
            Statement.Of(
                $"""
                INSERT INTO network_count (network, what, word, number) VALUES ({network}, 'role', {role}, 1)
                ON CONFLICT (network, what, word) DO UPDATE SET number = network_count.number + 1
                """
            ),
        ];

    /// <summary>Updates the counts after a change of an organisation's kind.</summary>
    public static ImmutableArray<Statement> KindChangeStatements(string member, string before, string kind) =>
        [
            Statement.Of(
                $"""
                UPDATE network_count SET number = number - 1
                WHERE what = 'kind' AND word = {before} AND network IN (SELECT network FROM membership_row WHERE member = {member} AND took_part)
                """
            ),
            Statement.Of(
                $"""
                INSERT INTO network_count (network, what, word, number)
                SELECT network, 'kind', {kind}, 1 FROM membership_row WHERE member = {member} AND took_part
                ON CONFLICT (network, what, word) DO UPDATE SET number = network_count.number + 1
                """
            ),
        ];

    private static Statement IncrementKindStatement(string network, string member) =>
        Statement.Of(
            $"""
            INSERT INTO network_count (network, what, word, number)
            SELECT {network}, 'kind', o.kind, 1
            FROM (SELECT kind FROM member_row WHERE id = {member} UNION ALL SELECT 'centre' AS kind FROM centre_row WHERE id = {member}) AS o WHERE 1 = 1
            ON CONFLICT (network, what, word) DO UPDATE SET number = network_count.number + 1
            """
        );

    private static Statement DecrementRoleStatement(string network, string role) =>
        Statement.Of(
            $"UPDATE network_count SET number = number - 1 WHERE network = {network} AND what = 'role' AND word = {role}"
        );
}
