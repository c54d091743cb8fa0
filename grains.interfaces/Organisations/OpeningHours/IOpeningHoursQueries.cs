namespace NetworkBackend.OpeningHours;

/// <summary>Answers where people can go. Stateless; any key works.</summary>
[Alias("door-queries"), GrainKey('q', "doors")]
public interface IOpeningHoursQueries : IGrainWithStringKey
{
    /// <summary>The doors of all centres, open ones first.</summary>
    [Alias("now")]
    Task<ImmutableArray<OpeningStatus>> ListStatuses(DateTimeOffset now, CancellationToken cancellation);

    /// <summary>The doors of some centres, open ones first. Closed and unknown centres are missing.</summary>
    [Alias("some")]
    Task<ImmutableArray<OpeningStatus>> ListStatusesOfCentres(
        ImmutableArray<OrganisationId> centres,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    /// <summary>
    /// A few doors that people can go to: open ones if there are any, and among them those of the preferred centres
    /// first.
    /// </summary>
    [Alias("to-visit")]
    Task<ImmutableArray<OpeningStatus>> ListSuggestedCentres(
        ImmutableArray<OrganisationId> preferred,
        int most,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    /// <summary>What a centre's page says about visits; null for an unknown centre.</summary>
    [Alias("of")]
    Task<CentreVisitingDetails?> GetVisitingDetails(
        OrganisationId centre,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    /// <summary>A centre's hours on some days, at most 367; empty if it has no hours or takes no visits.</summary>
    [Alias("days")]
    Task<ImmutableArray<StatedDay>> ListDays(
        OrganisationId centre,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellation
    );

    /// <summary>
    /// The doors from a place, e.g. <c>Elverum</c>, <c>2406</c> or nearly such a name; null if the text is none in
    /// Norway.
    /// </summary>
    [Alias("near")]
    Task<OpeningStatusesNearPlace?> ListNearPlace(string place, DateTimeOffset now, CancellationToken cancellation);

    /// <summary>
    /// For each of some days, the first few of these centres that are open then, without hours that are over.
    /// </summary>
    [Alias("open-on")]
    Task<ImmutableArray<OpenHouse>> ListOpenOnDays(
        ImmutableArray<DateOnly> days,
        ImmutableArray<OrganisationId> centres,
        int mostOfADay,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    /// <summary>The opening hours of one centre, or of all, as one line. Centres without hours are missing.</summary>
    [Alias("summaries")]
    Task<ImmutableArray<HoursLine>> ListSummaries(
        OrganisationId? centre,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    /// <summary>The doors of all centres for more than a day from now on.</summary>
    [Alias("forecast")]
    Task<OpeningForecast> GetForecast(DateTimeOffset now, CancellationToken cancellation);
}
