namespace NetworkBackend.VisitCounts;

/// <summary>
/// How many visited a centre's house, and the monthly totals of its groups. None of it is public. Keyed by
/// <see cref="OrganisationId"/>.
/// </summary>
[Alias("visit-counts"), GrainKey<OrganisationId>('o')]
public interface IVisitCountsGrain : IGrainWithStringKey
{
    /// <summary>
    /// Saves all the changes or none, and returns the latest year among them. For the centre's editors. Idempotent. A
    /// refusal's elements are the positions of the refused changes.
    /// </summary>
    [Alias("count")]
    Task<Outcome<VisitYear>> RecordCounts(
        Command command,
        ImmutableArray<VisitCountChange> changes,
        CancellationToken cancellation
    );

    /// <summary>Returns a year, by default the current one. For the centre's staff.</summary>
    [Alias("get")]
    Task<Outcome<VisitYear>> Get(Caller by, int? year, CancellationToken cancellation);
}
