using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Places;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.OpenDoors;

/// <summary>Answers which centres are open, and where people can go.</summary>
[GrainType("door-queries"), StatelessWorker, Reentrant]
internal sealed class DoorQueries(IReadModel readModel, IHouseSource copy) : Grain, IDoorQueries
{
    public async Task<ImmutableArray<Door>> Now(DateTimeOffset now, CancellationToken cancellation) =>
        (await StreetAt(now, cancellation)).Doors;

    public async Task<ImmutableArray<Door>> Some(
        ImmutableArray<OrganisationId> centres,
        DateTimeOffset now,
        CancellationToken cancellation
    ) => [.. (await StreetAt(now, cancellation)).Of(centres)];

    public async Task<ImmutableArray<Door>> ToVisit(
        ImmutableArray<OrganisationId> preferred,
        int most,
        DateTimeOffset now,
        CancellationToken cancellation
    ) => [.. (await StreetAt(now, cancellation)).ToVisit(preferred).Take(most)];

    public async Task<CentreDoors?> Of(OrganisationId centre, DateTimeOffset now, CancellationToken cancellation)
    {
        var sources = await copy.Current(cancellation);
        var street = sources.StreetAt(now);
        if (street.Of([centre]).FirstOrDefault() is not { } door)
        {
            return null;
        }

        var today = Oslo.DayOf(now);
        var house = sources.Houses[centre];
        CentreDoors doors = house.Hours is { } hours
            ? new(door, DoorDays.Week(hours, today), DoorDays.Exceptions(hours, today), hours.FirstVisit, hours.Checked)
            : new(door, Days: [], Exceptions: [], FirstVisit: null, Checked: null);
        return doors with { Answering = street.AnsweringNear(house) };
    }

    public async Task<DoorsFromPlace?> Near(string place, DateTimeOffset now, CancellationToken cancellation) =>
        Whereabouts.Sought(place) is { } sought
            ? sought.With((await StreetAt(now, cancellation)).From(sought.Place))
            : null;

    public async Task<ImmutableArray<OpenHouse>> OpenOn(
        ImmutableArray<DateOnly> days,
        ImmutableArray<OrganisationId> centres,
        int mostOfADay,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var directory = await copy.Current(cancellation);
        return [.. days.SelectMany(day => directory.OpenOn(day, centres, now).Take(mostOfADay))];
    }

    public async Task<ImmutableArray<HoursLine>> Summaries(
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
                HoursSummary.Of(JournalJson.Read<CentreHours>(row.Text("hours")), today) is { } text
                    ? new HoursLine(new(row.Text("centre")), text)
                    : null,
            cancellation
        );
        return [.. lines.OfType<HoursLine>()];
    }

    public async Task<DoorForecast> Forecast(DateTimeOffset now, CancellationToken cancellation) =>
        Forecasts.Of((await copy.Current(cancellation)).Houses.Values, now);

    private async Task<OpenCentres> StreetAt(DateTimeOffset now, CancellationToken cancellation) =>
        (await copy.Current(cancellation)).StreetAt(now);
}
