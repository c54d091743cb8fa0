namespace NetworkBackend.Sources;

/// <summary>Lists sources. Stateless; any key works.</summary>
[Alias("source-queries"), GrainKey('q', "sources")]
public interface ISourceQueries : IGrainWithStringKey
{
    /// <summary>Returns a centre's sources by id, at most <paramref name="limit"/>. For its staff.</summary>
    [Alias("list")]
    Task<Outcome<ImmutableArray<SourceView>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    );
}
