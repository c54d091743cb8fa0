using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors.Places;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.OpenDoors;

[GrainType("door-queries"), StatelessWorker]
internal sealed class DoorQueries(IReadModel readModel, IEventStore store) : Grain, IDoorQueries
{
    public async Task<ImmutableArray<Door>> Now(DateTimeOffset now, CancellationToken cancellation) => Street.Now(await Houses(cancellation), now);

    public async Task<CentreDoors?> Of(OrganisationId centre, DateTimeOffset now, CancellationToken cancellation)
    {
        var houses = await Houses(cancellation);
        if (houses.FirstOrDefault(it => it.Id == centre) is not { } house)
        {
            return null;
        }

        var door = Street.DoorOf(house, houses, now);
        if (house.Hours is not { } hashed)
        {
            return new(door, [], [], null, null);
        }

        var hours = await HoursTexts.Read(store, $"hours/{GrainAccess.Key('o', centre.Value)}", hashed, cancellation);
        var today = Oslo.DayOf(now);
        return new(door, DoorDays.Week(hours, today), DoorDays.Exceptions(hours, today), hours.FirstVisit, hours.Checked);
    }

    public async Task<DoorsFromPlace?> Near(string place, DateTimeOffset now, CancellationToken cancellation) =>
        Whereabouts.Sought(place) is { } sought
            ? sought.With(Street.From(sought.Place, await Houses(cancellation), now)) : null;

    public async Task<ImmutableArray<HoursLine>> Summaries(OrganisationId? centre, DateTimeOffset now, CancellationToken cancellation)
    {
        Conditions where = new(("centre =", centre?.Value));
        var today = Oslo.DayOf(now);
        var lines = await readModel.Query(
            where.Of($"SELECT centre, hours FROM opening_hours WHERE {where}"),
            row => HoursSummary.Of(JournalJson.Read<CentreHours>(row.Text("hours")), today) is { } text ? new HoursLine(new(row.Text("centre")), text) : null,
            cancellation);
        return [.. lines.OfType<HoursLine>()];
    }

    private Task<ImmutableArray<House>> Houses(CancellationToken cancellation) => readModel.Query(
        $"""
        SELECT c.id AS id, c.profile AS profile, h.hours AS hours FROM centre_row c LEFT JOIN opening_hours h ON h.centre = c.id
        WHERE c.closing IS NULL ORDER BY c.id
        """,
        row => new House(
            new(row.Text("id")), JournalJson.Read<CentreProfile>(row.Text("profile")),
            row.TextOrNull("hours") is { } hours ? JournalJson.Read<CentreHours>(hours) : null),
        cancellation);
}
