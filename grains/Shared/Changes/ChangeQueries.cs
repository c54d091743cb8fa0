using Orleans.Concurrency;

namespace NetworkBackend.Changes;

/// <summary>Reads the change log.</summary>
[GrainType("change-queries"), StatelessWorker, Reentrant]
internal sealed class ChangeQueries(IReadModel readModel) : Grain, IChangeQueries
{
    public async Task<long> GetLastPosition(CancellationToken cancellation)
    {
        var newest = await readModel.Query(
            $"SELECT seq FROM change ORDER BY seq DESC LIMIT 1",
            row => row.Long("seq"),
            cancellation
        );
        return newest.SingleOrDefault();
    }

    /// <remarks>
    /// One look into the index for each type. With <c>IN</c>, the databases would read all changes of these types.
    /// </remarks>
    public async Task<long> GetLastPositionOfTypes(ImmutableArray<string> types, CancellationToken cancellation)
    {
        var each = types.Select(
            (_, number) => FormattableString.Invariant($"SELECT MAX(seq) AS seq FROM change WHERE type = @p{number}")
        );
        var last = await readModel.Query(
            new Statement(string.Join(" UNION ALL ", each), [.. types]),
            row => row.LongOrNull("seq"),
            cancellation
        );
        return last.Max() ?? 0;
    }

    public Task<ImmutableArray<ChangeEntry>> ListPublicAfter(
        long seq,
        ImmutableArray<string> types,
        int limit,
        CancellationToken cancellation
    ) => ListBySelection(new ChangeSelection(seq, types, null, IsCoalesced: false, limit), cancellation);

    public Task<ImmutableArray<ChangeEntry>> ListBySelection(
        ChangeSelection selection,
        CancellationToken cancellation
    ) => ChangeSequence.ReadChanges(readModel, selection, cancellation);
}
