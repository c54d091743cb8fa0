namespace NetworkBackend.Persons;

/// <summary>Lists people. Stateless; any key works.</summary>
[Alias("person-queries"), GrainKey('q', "persons")]
public interface IPersonQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns an organisation's staff by person id, after a cursor. For its own staff and operators.
    /// </summary>
    [Alias("staff")]
    Task<Outcome<ImmutableArray<StaffView>>> ListStaff(
        Caller by,
        OrganisationId organisation,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns to whom an identity is linked (<see cref="IPersonGrain.LinkIdentity"/>), and where it counts; null if it
    /// is not linked.
    /// </summary>
    [Alias("linked")]
    Task<IdentityLink?> GetIdentityLink(string identity, CancellationToken cancellation);

    /// <summary>Returns the caller's own name; null for a caller without a person.</summary>
    [Alias("own-name")]
    Task<string?> GetOwnName(Caller by, CancellationToken cancellation);
}
