using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Restores;

/// <summary>The snapshot starts as usual, as a provider's machine does, before anybody declares the restore.</summary>
[Trait("Size", "long")]
public class DatingTheLossOfASnapshot
{
    [Theory, OnDatabases]
    public async Task a_lost_withdrawal_dates_the_loss_even_after_weeks(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var centre = await server.Gateway.CreateCentre();
        var story = await server.Make("/v1/updates", ExampleItems.Update(centre, "Tur", publish: true));
        await server.Service<ErasureLog>().WriteMissingEntries(default);
        var goBack = await server.TakeSnapshot(outage: TimeSpan.FromHours(5));
        var taken = server.Clock.GetUtcNow();
        await server.Do("POST", $"{story}/withdraw", new { reason = "Angret" });
        await server.Service<ErasureLog>().WriteMissingEntries(default);
        var newestLog = server.Log;
        await goBack();
        await server.Restart(later: TimeSpan.FromDays(14));
        await server.Make("/v1/updates", ExampleItems.Update(centre, "Kaffe"));

        await server.RestartWithErasures(newestLog);

        AssertLossBeginsShortlyBefore(taken, server);
    }

    [Theory, OnDatabases]
    public async Task without_a_lost_removal_the_loss_begins_with_the_first_recent_downtime(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var centre = await server.Gateway.CreateCentre();
        var goBack = await server.TakeSnapshot(outage: TimeSpan.FromHours(5));
        var taken = server.Clock.GetUtcNow();
        await server.Make("/v1/updates", ExampleItems.Update(centre, "Tur"));
        await goBack();
        await server.Restart(later: TimeSpan.FromHours(2));

        await server.RestartWithErasures("");

        AssertLossBeginsShortlyBefore(taken, server);
    }

    private static void AssertLossBeginsShortlyBefore(DateTimeOffset time, RestartedServer server) =>
        Assert.InRange(server.Service<LastRestore>().PeriodLost!.From, time.AddHours(-1), time);
}
