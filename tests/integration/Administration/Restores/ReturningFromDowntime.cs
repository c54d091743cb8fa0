namespace NetworkBackend.Tests.Restores;

[Trait("Size", "long")]
public class ReturningFromDowntime
{
    [Theory, OnDatabases]
    public async Task a_seat_offer_that_expired_during_downtime_is_renewed_once(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var activity = await server.CreateActivity(await server.Gateway.CreateCentre(), days: 25, seats: 1);
        var seated = await server.Enter(activity, "per");
        var waiting = await server.Enter(activity, "kari");
        await server.Do("POST", $"{seated}/cancel");
        await server.SendMailAndReadSubjects("kari");

        await server.Restart(TimeSpan.FromDays(7));
        await Waiting.Until(async () => (await server.SendMailAndReadSubjects("kari")).Length > 0);
        Assert.StartsWith("Ledig plass", (await server.SendMailAndReadSubjects("kari"))[^1], StringComparison.Ordinal);
        Assert.Equal("offered", await server.ReadState(waiting));

        server.Clock.Jump(TimeSpan.FromDays(7));
        await server.Wake(activity);
        await Waiting.Until(async () => await server.ReadState(waiting) == "cancelled");
    }
}
