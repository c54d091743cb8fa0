using Orleans.Concurrency;

namespace NetworkBackend.Sources;

/// <summary>Lists a centre's sources.</summary>
[GrainType("source-queries"), StatelessWorker, Reentrant]
internal sealed class SourceQueries(IReadModel readModel) : Grain, ISourceQueries
{
    public async Task<Outcome<ImmutableArray<SourceView>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(centre))
        {
            return SourceRefusals.ListOfOthers;
        }

        return await readModel.Query(
            $"SELECT id, version, data FROM source_row WHERE centre = {centre.Value} AND id > {after ?? ""} ORDER BY id LIMIT {(long)limit}",
            row => JournalJson.Read<Source>(row.Text("data")).ToView(new SourceId(row.Text("id")), row.Long("version")),
            cancellation
        );
    }
}
