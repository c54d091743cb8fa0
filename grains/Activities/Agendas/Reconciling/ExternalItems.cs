using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Agendas;

/// <summary>Reads which offering or activity has which id in a program.</summary>
/// <remarks>
/// A program's id can be an address with a title in it, so it stays out of the event log. The item's grain writes it
/// in the transaction that creates or adopts the item, and erases it with the item's texts. Its digest stays, or the
/// program's next request would publish the erased item again.
/// </remarks>
internal sealed class ExternalItems(IReadModel readModel) : ISingleton
{
    /// <summary>Offerings and activities are told apart by the prefix of their ids, such as <c>off</c>.</summary>
    public static string KindOf(string id) => id[..id.IndexOf('-', StringComparison.Ordinal)];

    public static Statement EraseStatement(string id) =>
        Statement.OfErasure($"UPDATE external_item SET external_id = '' WHERE id = {id} AND external_id <> ''");

    public async Task<string?> Find(OrganisationId owner, ExternalItemKey key, CancellationToken cancellation)
    {
        var found = await readModel.Query(
            $"""
            SELECT id FROM external_item
            WHERE owner = {owner.Value} AND kind = {KindOf(key.NewId)} AND digest = {Digest.Of(key.ExternalId)}
            """,
            row => row.Text("id"),
            cancellation
        );
        return found.FirstOrDefault();
    }

    public async Task<bool> HasExternalId(OrganisationId owner, string id, CancellationToken cancellation)
    {
        var found = await readModel.Query(
            $"SELECT id FROM external_item WHERE id = {id} AND owner = {owner.Value}",
            row => row.Text("id"),
            cancellation
        );
        return !found.IsEmpty;
    }

    public Task<ImmutableArray<ExternalItem>> List(
        OrganisationId owner,
        ExternalItemQuery query,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var statement = query switch
        {
            { OfActivities: false } => OfferingsStatement(owner, query),
            { IncludesPast: true } => AllActivitiesStatement(owner, query),
            _ => ComingActivitiesStatement(owner, query, now),
        };
        return readModel.Query(statement, ReadItem, cancellation);
    }

    private static Statement OfferingsStatement(OrganisationId owner, ExternalItemQuery query) =>
        Statement.Of(
            $"""
            SELECT e.external_id AS external_id, e.id AS id, o.state AS state
            FROM external_item e JOIN offering_row o ON o.id = e.id
            WHERE e.owner = {owner.Value} AND e.kind = 'off' AND e.external_id <> '' AND e.id > {query.After ?? ""}
              AND ({query.IncludesPast} OR o.state <> 'Ended')
            ORDER BY e.id LIMIT {(long)query.Limit}
            """
        );

    private static Statement AllActivitiesStatement(OrganisationId owner, ExternalItemQuery query) =>
        Statement.Of(
            $"""
            SELECT e.external_id AS external_id, e.id AS id, a.state AS state
            FROM external_item e JOIN activity_row a ON a.id = e.id
            WHERE e.owner = {owner.Value} AND e.kind = 'act' AND e.external_id <> '' AND e.id > {query.After ?? ""}
            ORDER BY e.id LIMIT {(long)query.Limit}
            """
        );

    /// <summary>Begins at the dates, so that earlier years cost nothing.</summary>
    private static Statement ComingActivitiesStatement(
        OrganisationId owner,
        ExternalItemQuery query,
        DateTimeOffset now
    ) =>
        Statement.Of(
            $"""
            SELECT e.external_id AS external_id, e.id AS id, a.state AS state
            FROM activity_label l CROSS JOIN external_item e JOIN activity_row a ON a.id = e.id
            WHERE l.kind = 'any.party' AND l.value = {owner.Value} AND l.dated > {now} AND e.id = l.activity
              AND a.owner = {owner.Value} AND a.state <> 'cancelled' AND e.external_id <> '' AND e.id > {query.After
                ?? ""}
            ORDER BY e.id LIMIT {(long)query.Limit}
            """
        );

    private static ExternalItem ReadItem(IRow row) =>
        new(
            row.Text("external_id"),
            row.Text("id"),
            IsOff: row.Text("state") is "Ended" or "Paused" or "cancelled" or "postponed"
        );
}

internal static class ExternalItemDecisions
{
    /// <summary>Stores a program's new id for the item.</summary>
    public static Decision<TEvent> WithExternalId<TEvent>(
        this Decision<TEvent> decision,
        Reconciliation reconciliation,
        string id
    )
    {
        if (reconciliation.NewExternalId is not { } externalId)
        {
            return decision;
        }

        var statement = Statement.Of(
            $"""
            INSERT INTO external_item (id, owner, kind, external_id, digest)
            VALUES ({id}, {reconciliation.Owner.Value}, {ExternalItems.KindOf(id)}, {externalId}, {Digest.Of(
                externalId
            )})
            """
        );
        return decision.Writing(statement);
    }
}
