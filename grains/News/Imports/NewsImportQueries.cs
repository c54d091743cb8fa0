using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Imports;

/// <summary>Lists a centre's open proposals to merge duplicates.</summary>
[GrainType("intake-queries"), StatelessWorker, Reentrant]
internal sealed class NewsImportQueries(IReadModel readModel) : Grain, INewsImportQueries
{
    public async Task<Outcome<ImmutableArray<MergeProposal>>> ListMergeProposals(
        Caller by,
        OrganisationId centre,
        long after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(centre))
        {
            return NewsImportRefusals.NotYours;
        }

        return await readModel.Query(
            $"""
            SELECT p.seq AS seq, p.update_id AS update_id, p.into_id AS into_id, p.at AS at FROM merge_proposal p
            WHERE p.centre = {centre.Value} AND p.seq > {after}
              AND (SELECT u.state IN ('draft', 'published') FROM update_row u WHERE u.id = p.update_id)
              AND (SELECT o.state = 'published' FROM update_row o WHERE o.id = p.into_id)
            ORDER BY p.seq LIMIT {(long)limit}
            """,
            row => new MergeProposal(
                row.Long("seq"),
                new UpdateId(row.Text("update_id")),
                new UpdateId(row.Text("into_id")),
                row.Time("at")
            ),
            cancellation
        );
    }
}
