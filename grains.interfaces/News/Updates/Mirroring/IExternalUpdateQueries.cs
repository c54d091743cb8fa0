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
}
