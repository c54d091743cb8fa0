namespace NetworkBackend.Updates;

/// <summary>Lists mirrored updates. Stateless; any key works.</summary>
[Alias("external-update-queries"), GrainKey('q', "external-updates")]
public interface IExternalUpdateQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns those of an owner by their ids here, after a cursor, without erased ones. For its editors.
    /// </summary>
    [Alias("list")]
    Task<Outcome<ImmutableArray<ExternalUpdateSummary>>> List(
        Caller by,
        OrganisationId owner,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>The same for those whose external id is erased. Each has an <see cref="ErasedExternalId"/>.</summary>
    [Alias("list-with-erased-id")]
    Task<Outcome<ImmutableArray<ExternalUpdateSummary>>> ListWithErasedId(
        Caller by,
        OrganisationId owner,
        string? after,
        int limit,
        CancellationToken cancellation
    );
}
