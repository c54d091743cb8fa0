namespace NetworkBackend.Imports;

/// <summary>Lists imported items. Stateless; any key works.</summary>
[Alias("intake-queries"), GrainKey('q', "intake")]
public interface INewsImportQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns undecided merge proposals of a centre, oldest first, at most <paramref name="limit"/>. For its staff.
    /// </summary>
    [Alias("proposals")]
    Task<Outcome<ImmutableArray<MergeProposal>>> ListMergeProposals(
        Caller by,
        OrganisationId centre,
        long after,
        int limit,
        CancellationToken cancellation
    );
}
