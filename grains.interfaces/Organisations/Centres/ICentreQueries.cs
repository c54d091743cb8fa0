using NetworkBackend.Activities;

namespace NetworkBackend.Centres;

/// <summary>Lists centres. Stateless; any key works.</summary>
[Alias("centre-queries"), GrainKey('q', "centres")]
public interface ICentreQueries : IGrainWithStringKey
{
    /// <summary>Returns the regions that centres have left, and that no open one has now.</summary>
    [Alias("former-regions")]
    Task<ImmutableArray<string>> ListFormerRegions(CancellationToken cancellation);

    /// <summary>
    /// Returns centres by id, after a cursor, optionally of one kind or region, and optionally only closed ones or only
    /// others.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<CentreView>> List(
        CentreKind? kind,
        string? region,
        bool? closed,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns a centre as pages show it; null for an unknown one. A telephone number or address that its opening hours
    /// still have takes the place of the profile's, and weekly times replace the opening hours that somebody wrote as a
    /// text.
    /// </summary>
    [Alias("shown")]
    Task<CentreView?> GetForDisplay(OrganisationId centre, CancellationToken cancellation);

    /// <summary>Returns all centres as <see cref="GetForDisplay"/> does, by id, after a cursor.</summary>
    [Alias("list-shown")]
    Task<ImmutableArray<CentreView>> ListForDisplay(string? after, int limit, CancellationToken cancellation);

    /// <summary>
    /// True if the centre has coming activities or published offerings, which people would come to in vain after its
    /// end.
    /// </summary>
    [Alias("expects-people")]
    Task<bool> HasUpcomingProgramme(OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Returns the activities that name the centre in any role, and that have not ended or can get another date.
    /// </summary>
    [Alias("coming-activities")]
    Task<ImmutableArray<ActivityId>> ListUpcomingActivities(OrganisationId centre, CancellationToken cancellation);

    /// <summary>Returns those of the given ids that are not centres.</summary>
    [Alias("missing")]
    Task<ImmutableArray<OrganisationId>> ListUnknownIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    );

    /// <summary>Returns those of the given organisations that are closed centres.</summary>
    [Alias("closed")]
    Task<ImmutableArray<OrganisationId>> ListClosedIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns a centre's notifications, oldest first, after a cursor, at most <paramref name="limit"/>. For its staff.
    /// </summary>
    [Alias("notices")]
    Task<Outcome<ImmutableArray<CentreNotice>>> ListNotices(
        Caller by,
        OrganisationId centre,
        NoticeCursor? after,
        int limit,
        CancellationToken cancellation
    );
}
