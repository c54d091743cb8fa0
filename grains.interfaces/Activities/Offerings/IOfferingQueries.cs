using NetworkBackend.Selections;

namespace NetworkBackend.Offerings;

/// <summary>Lists offerings and their dates. Stateless; any key works.</summary>
[Alias("offering-queries"), GrainKey('q', "offerings")]
public interface IOfferingQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns offerings by id, after a cursor: published and paused ones, and all of the caller's own centre.
    /// </summary>
    /// <param name="centre">Only those of this centre.</param>
    /// <param name="after">The cursor; null for the first page.</param>
    /// <param name="limit">The maximum number.</param>
    [Alias("list")]
    Task<ImmutableArray<OfferingView>> List(
        Caller by,
        OrganisationId? centre,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>The same for the centres, regions, topics, tags and kinds of a selection.</summary>
    /// <param name="withFigures">False to leave out how many came, which grows with every week.</param>
    [Alias("select")]
    Task<ImmutableArray<OfferingView>> ListBySelection(
        Caller by,
        Selection selection,
        bool withFigures,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns all offerings of a centre that have not ended, by id; none unless the caller reads for it.</summary>
    [Alias("list-unended")]
    Task<ImmutableArray<OfferingView>> ListUnended(Caller by, OrganisationId centre, CancellationToken cancellation);

    /// <summary>Returns the offerings of a centre that the caller may see, with their dates.</summary>
    /// <param name="from">Dates that end after this time.</param>
    /// <param name="days">The number of days from then on.</param>
    /// <param name="limit">The maximum number of dates of each offering. Cancelled ones count.</param>
    [Alias("days-of")]
    Task<OfferingDays> ListWithDates(
        Caller by,
        OrganisationId centre,
        DateTimeOffset from,
        int days,
        int limit,
        CancellationToken cancellation
    );
}
