using NetworkBackend.Agendas;

namespace NetworkBackend.Tests.Restores;

/// <summary>Kari has a seat on one date of a daily drop-in that costs 20 kroner.</summary>
[Trait("Size", "long")]
public class RestoringADateWithSeats
{
    [Theory, OnDatabases]
    public async Task a_higher_price_is_mailed_and_a_restore_cancels_only_the_dates_that_ended_with_the_offering(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var offering = await server.CreateOffering(owner);
        var activity = await server.CreateActivity(owner, days: 10);
        await server.Do("PATCH", activity, new { offering = offering.Split('/')[^1] });
        await server.Enter(activity, "kari");
        var mailsBefore = await server.SendMailAndReadSubjects("kari");

        await server.Do("PATCH", offering, new { price = "90 kroner" });
        Assert.Equal(mailsBefore.Length + 1, (await server.SendMailAndReadSubjects("kari")).Length);

        var kept = await server.CreateActivity(owner, days: 11);
        await server.Do("PATCH", kept, new { offering = offering.Split('/')[^1] });
        await server.BackUp();
        await ChangeState(server, offering, "end");
        await server.Do("POST", $"{kept}/shape", new { to = "physical", reason = "Vi møtes likevel" });
        await server.Restore();

        Assert.Equal("cancelled", await server.ReadState(activity));
        Assert.Empty(await server.SendMailAndReadSubjects("kari"));
        Assert.Equal("open", await server.ReadState(kept));
    }

    [Theory, OnDatabases]
    public async Task a_course_that_has_begun_returns_when_its_offering_is_resumed(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var offering = await server.CreateOffering(owner);
        string[] days = [RestartedServer.Day(1), RestartedServer.Day(5), RestartedServer.Day(6)];
        var plan = ExampleItems.Activity(
            owner,
            $"{days[0]}T12:00",
            $"{days[^1]}T14:00",
            "Kurs",
            offering: offering.Split('/')[^1],
            programme: days.Select(it => new
            {
                starts = $"{it}T12:00",
                ends = $"{it}T14:00",
                title = "Økt",
            })
        );
        var course = await server.Make("/v1/activities", plan);
        await server.Do("POST", $"{course}/confirm");
        await DependentItems.CatchUp(server.Service<IGrainFactory>());
        await server.Restart(later: TimeSpan.FromDays(3));

        await ChangeState(server, offering, "pause");
        Assert.StartsWith(days[0], await ReadEnd(), StringComparison.Ordinal);

        await ChangeState(server, offering, "publish");
        Assert.StartsWith(days[^1], await ReadEnd(), StringComparison.Ordinal);

        async Task<string> ReadEnd() => (await server.Gateway.Operator.Get(course)).Text("ends");
    }

    private static async Task ChangeState(RestartedServer server, string offering, string step)
    {
        await server.Do("POST", $"{offering}/{step}");
        await DependentItems.CatchUp(server.Service<IGrainFactory>());
    }
}
