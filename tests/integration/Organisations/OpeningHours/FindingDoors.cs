using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;
using SetClock = NetworkBackend.Tests.Silo.SetClock;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.OpeningHours;

/// <summary>Where people can go, from the read models of both databases.</summary>
public class FindingDoors
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId hamar = new("hamar");
    private static readonly OrganisationId borkenes = new("borkenes");

    [Theory, OnDatabases]
    public async Task door_queries_return_each_centres_opening_status_and_the_nearest_centres(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        DateTimeOffset monday = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
        await using var silo = await SiloHost.Start(database, with: new SetClock(monday).Set);
        await silo.Grains.Centre(borkenes).SaveProfile(Do("b"), Profile("Bikuben", "Borkenes", null), none);
        await silo.Grains.Centre(hamar).SaveProfile(Do("h"), Profile("Sagatun", "Hamar", "62 50 97 55"), none);
        WeeklyTimes week = new(
            [new([DayOfWeek.Monday], new(8, 0), new(15, 30))],
            [new(new(2026, 3, 9), null, [], Reason: "Planleggingsdag") { ReasonIsPublic = true }]
        );
        await silo
            .Grains.Hours(hamar)
            .SaveHours(Do("w"), new(week, Visits.WalkIn, FirstVisit: "Bare kom", Checked: new(2026, 2, 27)), none)
            .Succeeds();

        var doors = await silo.Grains.OpeningHoursQueries.ListStatuses(monday, none);
        Assert.Equal(
            [(hamar, DoorState.Open), (borkenes, DoorState.RingFirst)],
            doors.Select(it => (it.Centre, it.State))
        );
        Assert.Equal(hamar, doors[1].Instead!.Centre);

        var nearby = await silo.Grains.OpeningHoursQueries.ListNearPlace("elverum", monday, none);
        Assert.Equal((hamar, "Elverum"), (nearby!.Doors[0].Centre, nearby.Name));
        Assert.Null(await silo.Grains.OpeningHoursQueries.ListNearPlace("krise", monday, none));

        var centre = (await silo.Grains.OpeningHoursQueries.GetVisitingDetails(hamar, monday, none))!;
        Assert.Equal(("Bare kom", 7), (centre.FirstVisit, centre.Days.Length));
        Assert.Equal(
            "Planleggingsdag",
            Assert.Single(centre.Exceptions, it => it.Date == new DateOnly(2026, 3, 9)).Reason
        );
        Assert.Null(await silo.Grains.OpeningHoursQueries.GetVisitingDetails(new("nobody"), monday, none));
    }

    private static Command Do(string id) => new(Caller.System, id, "");

    private static CentreProfile Profile(string name, string place, string? telephone) =>
        new(CentreKind.Local, name, null, place, null, null, [], [], null, telephone is null ? null : new(telephone));
}
