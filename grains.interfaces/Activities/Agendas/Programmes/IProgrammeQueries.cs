using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>
/// Answers what an organisation has on, as its staff see it: also what is unchecked, unlisted or for members. Other
/// callers get empty answers. Stateless; any key works.
/// </summary>
[Alias("programme-queries"), GrainKey('q', "programmes")]
public interface IProgrammeQueries : IGrainWithStringKey
{
    /// <summary>Returns today's hours and programme.</summary>
    [Alias("today")]
    Task<TodaysProgramme> GetToday(Caller by, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>
    /// Returns the programme of some days from today on, earliest first, or why the planned hours would be refused.
    /// </summary>
    [Alias("read")]
    Task<Outcome<ImmutableArray<ProgrammeEntry>>> ListEntries(
        Caller by,
        ProgrammeQuery query,
        CancellationToken cancellation
    );

    /// <summary>Returns the days within about a year that an offering would lose with its planned times.</summary>
    [Alias("days-lost-by")]
    Task<ImmutableArray<LostDate>> PreviewLostDays(Caller by, PlannedChange planned, CancellationToken cancellation);

    /// <summary>Returns the groups that follow a centre's hours, and have counted people today. For grains.</summary>
    [Alias("visited-groups")]
    Task<ImmutableArray<OfferingId>> ListOfferingsCountedToday(OrganisationId centre, CancellationToken cancellation);

    /// <summary>Returns how many came to weekly groups and activities in a year.</summary>
    [Alias("figures")]
    Task<YearFigures> GetYearStatistics(Caller by, YearQuery query, CancellationToken cancellation);
}
