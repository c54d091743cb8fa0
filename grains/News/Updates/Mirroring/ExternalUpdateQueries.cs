using Orleans.Concurrency;

namespace NetworkBackend.Updates;

/// <summary>Lists mirrored updates.</summary>
[GrainType("external-update-queries"), StatelessWorker, Reentrant]
internal sealed class ExternalUpdateQueries(IReadModel readModel) : Grain, IExternalUpdateQueries
{
    public const string Table = "external_update";

    public static IEnumerable<Statement> ExternalUpdateRowStatements(AppliedEvent<Update, UpdateEvent> applied)
    {
        var after = applied.After;
        var isChanged =
            applied.Change is ExternalIdAssigned
            || applied.Before.IsLockedAgainstMirroring != after.IsLockedAgainstMirroring;
        if (after.Mirror is { } external && isChanged)
        {
            yield return Statement.Of(
                $"""
                INSERT INTO external_update (id, owner, id_hash, locked)
                VALUES ({applied.Id}, {after.Owner.Value}, {external.IdHash}, {after.IsLockedAgainstMirroring})
                ON CONFLICT (id) DO UPDATE SET id_hash = excluded.id_hash, locked = excluded.locked
                """
            );
        }
    }

    public async Task<Outcome<ImmutableArray<ExternalUpdateSummary>>> List(
        Caller by,
        OrganisationId owner,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (Update.CheckCanMirror(by, owner) is { } refusal)
        {
            return refusal;
        }

        return await readModel.Query(
            $"""
            SELECT c.body AS external_id, e.id AS id, u.state AS state, e.locked AS locked
            FROM external_update e JOIN update_row u ON u.id = e.id
              JOIN content c ON c.stream = 'update/u:' || e.id AND c.hash = e.id_hash AND c.body <> ''
            WHERE e.owner = {owner.Value} AND e.id > {after ?? ""} ORDER BY e.id LIMIT {(long)limit}
            """,
            row => SummaryOf(row, row.Text("external_id")),
            cancellation
        );
    }

    public async Task<Outcome<ImmutableArray<ExternalUpdateSummary>>> ListWithErasedId(
        Caller by,
        OrganisationId owner,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (Update.CheckCanMirror(by, owner) is { } refusal)
        {
            return refusal;
        }

        // A merged update is left out, because the response to its post can name another one.
        return await readModel.Query(
            $"""
            SELECT e.id AS id, u.state AS state, e.locked AS locked
            FROM external_update e JOIN update_row u ON u.id = e.id
            WHERE e.owner = {owner.Value} AND e.id > {after ?? ""} AND u.state <> 'merged'
              AND NOT EXISTS (
                SELECT 1 FROM content c WHERE c.stream = 'update/u:' || e.id AND c.hash = e.id_hash AND c.body <> '')
            ORDER BY e.id LIMIT {(long)limit}
            """,
            row => SummaryOf(row, ErasedExternalId.Format(new UpdateId(row.Text("id")))),
            cancellation
        );
    }

    private static ExternalUpdateSummary SummaryOf(IRow row, string externalId) =>
        new(externalId, new UpdateId(row.Text("id")), row.ReadEnum<UpdateState>("state"), row.Bool("locked"));
}
