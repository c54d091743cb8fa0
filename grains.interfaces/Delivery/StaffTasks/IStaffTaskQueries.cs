namespace NetworkBackend.StaffTasks;

/// <summary>Lists a centre's tasks. Stateless; any key works.</summary>
[Alias("waiting-queries"), GrainKey('q', "waiting")]
public interface IStaffTaskQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns a centre's tasks, earliest deadline first, after a cursor, at most <paramref name="limit"/>. For its
    /// staff.
    /// </summary>
    [Alias("list")]
    Task<Outcome<ImmutableArray<StaffTask>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    );
}
