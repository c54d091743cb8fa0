namespace NetworkBackend.Members;

/// <summary>Lists member organisations. Stateless; any key works.</summary>
[Alias("member-queries"), GrainKey('q', "members")]
public interface IMemberQueries : IGrainWithStringKey
{
    /// <summary>Returns member organisations by id, after a cursor, optionally of one kind.</summary>
    [Alias("list")]
    Task<ImmutableArray<MemberView>> List(string? kind, string? after, int limit, CancellationToken cancellation);

    /// <summary>Returns the organisation with a nine-digit organisation number, or null.</summary>
    [Alias("with-number")]
    Task<OrganisationId?> GetIdByOrganisationNumber(string number, CancellationToken cancellation);

    /// <summary>Returns those of the given ids that belong to neither a member nor a centre.</summary>
    [Alias("missing")]
    Task<ImmutableArray<OrganisationId>> ListUnknownIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    );
}
