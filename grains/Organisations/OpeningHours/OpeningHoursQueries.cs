using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Places;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.OpeningHours;

/// <summary>Answers which centres are open, and where people can go.</summary>
[GrainType("door-queries"), StatelessWorker, Reentrant]
internal sealed class OpeningHoursQueries(IReadModel readModel, ICentreDirectorySource directorySource)
    : Grain,
        IOpeningHoursQueries
{
    private const int MaxDays = 367;

    public async Task<ImmutableArray<OpeningStatus>> ListStatuses(DateTimeOffset now, CancellationToken cancellation) =>
        (await OpenCentresAt(now, cancellation)).StatusesInDisplayOrder;

    public async Task<ImmutableArray<OpeningStatus>> ListStatusesOfCentres(
        ImmutableArray<OrganisationId> centres,
        DateTimeOffset now,
        CancellationToken cancellation
    ) => [.. (await OpenCentresAt(now, cancellation)).StatusesOf(centres)];

    public async Task<ImmutableArray<OpeningStatus>> ListSuggestedCentres(
        ImmutableArray<OrganisationId> preferred,
        int most,
        DateTimeOffset now,
        CancellationToken cancellation
    ) => [.. (await OpenCentresAt(now, cancellation)).CentresToVisit(preferred).Take(most)];

    public async Task<CentreVisitingDetails?> GetVisitingDetails(
        OrganisationId centre,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var directory = await directorySource.CurrentDirectory(cancellation);
        var openCentres = directory.OpenCentresAt(now);
        if (openCentres.StatusesOf([centre]).FirstOrDefault() is not { } door)
        {
            return null;
        }

        var today = Oslo.DayOf(now);
        var centreWithHours = directory.CentresById[centre];
        CentreVisitingDetails doors = centreWithHours.Hours is { } hours
            ? new(
                door,
                OpeningDays.HoursForSevenDaysFrom(hours, today),
                OpeningDays.UpcomingExceptions(hours, today),
                hours.FirstVisit,
                hours.Checked
            )
            {
                SpecialHours = UpcomingSpecialHours.Compute(hours.Week, today),
            }
            : new(door, Days: [], Exceptions: [], FirstVisit: null, Checked: null);
        return doors with { Answering = openCentres.TelephoneOfNearestOpenCentre(centreWithHours) };
    }

    public async Task<ImmutableArray<StatedDay>> ListDays(
        OrganisationId centre,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellation
    )
    {
        var directory = await directorySource.CurrentDirectory(cancellation);
        if (directory.CentresById.GetValueOrDefault(centre)?.Hours is not { Visits: not Visits.NoVisits } hours)
        {
            return [];
        }

        return [.. new Period(from, until).Days.Take(MaxDays).Select(it => OpeningDays.DayForPublic(hours, it))];
    }

    public async Task<OpeningStatusesNearPlace?> ListNearPlace(
        string place,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        PlaceLocator.FindSoughtPlace(place) is { } sought
            ? sought.ToNearestCentresResult(
                (await OpenCentresAt(now, cancellation)).StatusesByDistanceFrom(sought.Place)
            )
            : null;

    public async Task<ImmutableArray<OpenHouse>> ListOpenOnDays(
        ImmutableArray<DateOnly> days,
        ImmutableArray<OrganisationId> centres,
        int mostOfADay,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var directory = await directorySource.CurrentDirectory(cancellation);
        return [.. days.SelectMany(day => directory.CentresOpenOn(day, centres, now).Take(mostOfADay))];
    }

    public async Task<ImmutableArray<HoursLine>> ListSummaries(
        OrganisationId? centre,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        Conditions where = new(("centre =", centre?.Value));
        var today = Oslo.DayOf(now);
        var lines = await readModel.Query(
            where.ToStatement($"SELECT centre, hours FROM opening_hours WHERE {where}"),
            row =>
                HoursSummary.Format(JournalJson.Read<CentreHours>(row.Text("hours")), today) is { } text
                    ? new HoursLine(new OrganisationId(row.Text("centre")), text)
                    : null,
            cancellation
        );
        return [.. lines.OfType<HoursLine>()];
    }

    public async Task<OpeningForecast> GetForecast(DateTimeOffset now, CancellationToken cancellation) =>
        OpeningForecasts.Compute((await directorySource.CurrentDirectory(cancellation)).CentresById.Values, now);

    private async Task<OpenCentres> OpenCentresAt(DateTimeOffset now, CancellationToken cancellation) =>
        (await directorySource.CurrentDirectory(cancellation)).OpenCentresAt(now);
}
