using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Monitoring;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "rest")]
public class RunningWithAWrongClock
{
    private static readonly TimeSpan year = TimeSpan.FromDays(365);

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task after_a_clock_jump_retention_erasure_waits_for_confirmation_and_a_restore_undoes_it(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var activity = await server.CreateActivity(await server.Gateway.CreateCentre(), days: 20);
        var kept = await server.Enter(activity, "kari");
        var erased = await server.Enter(activity, "per");
        await server.BackUp();

        server.Clock.Jump(year);
        await server.Wake(activity);
        await server.Do("DELETE", erased);
        Assert.Contains("kari@", await server.ReadText(kept), StringComparison.Ordinal);
        Assert.Contains("\"doubted\":true", await server.ReadText("/v1/status"), StringComparison.Ordinal);

        using var operating = await SignedInOperator.OpenBrowser(server.Gateway);
        Assert.Matches("hoppet fra 2026-11-03.* til 2027-11-03", operating.Text);
        await operating.Press("Klokka er riktig");
        await Waiting.Until(async () =>
        {
            await server.Wake(activity);
            return !(await server.ReadText(kept)).Contains("kari@", StringComparison.Ordinal);
        });

        await server.Restore(-year);
        Assert.Contains("kari@", await server.ReadText(kept), StringComparison.Ordinal);
        Assert.DoesNotContain("per@", await server.ReadText(erased), StringComparison.Ordinal);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task reminders_are_still_sent_after_a_clock_jump_is_corrected(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        await server.Enter(await server.CreateActivity(await server.Gateway.CreateCentre(), days: 1), "kari");
        await server.SendMailAndReadSubjects("kari");
        foreach (var jump in new[] { year + TimeSpan.FromHours(3), -year })
        {
            server.Clock.Jump(jump);
            await server.Service<ClockCheckService>().CheckAndRecoverFromSetback(default);
            Assert.Equal(jump > TimeSpan.Zero, server.Service<MaintenanceMetrics>().IsClockDoubted);
            await server.SendMailAndReadSubjects("kari");
        }

        Assert.StartsWith("I morgen", (await server.SendMailAndReadSubjects("kari"))[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_clock_jump_over_thirty_days_is_distrusted_until_a_day_passes_without_a_restart()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        SteppingClock clock = new(TestClock.Now);
        var watch = Started();
        Assert.True(await After(hours: 0));
        Assert.True(await After(hours: 30 * 24));
        Assert.False(await After(hours: (30 * 24) + 1));
        Assert.False(await watch.AcceptOperatorConfirmedTime(TestClock.Now, default));
        Assert.False(await After(hours: 23));

        watch = Started();
        Assert.False(await After(hours: 2));
        Assert.True(await After(hours: 24));

        ClockWatch Started() =>
            new(storage.Rows, storage.Get<IEventStore>(), ClockLimits.Default, clock, NullLogger<ClockWatch>.Instance);

        Task<bool> After(int hours)
        {
            clock.Step(TimeSpan.FromHours(hours));
            return watch.VerifyClockAndStoreTime(default);
        }
    }
}
