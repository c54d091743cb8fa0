namespace NetworkBackend.Intake;

/// <summary>Lists imported items. Stateless; any key works.</summary>
[Alias("intake-queries"), GrainKey('q', "intake")]
public interface IIntakeQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns undecided merge proposals of a centre, oldest first, at most <paramref name="limit"/>. For its staff.
    /// </summary>
    [Alias("proposals")]
    Task<Outcome<ImmutableArray<MergeProposal>>> Proposals(
        Caller by,
        OrganisationId centre,
        long after,
        int limit,
        CancellationToken cancellation
    );
}
