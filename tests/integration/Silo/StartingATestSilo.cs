using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Running;
using Orleans.Reminders;

namespace NetworkBackend.Tests.Silo;

/// <summary>What keeps other tests from failing by chance, and explains a failure.</summary>
[Trait("Size", "rest")]
public partial class StartingATestSilo
{
    [PostgresFact]
    public async Task a_test_silo_gives_postgres_a_one_minute_idle_transaction_timeout()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var silo = await SiloHost.Start(database);

        var limit = await silo.Get<IDatabase>()
            .Read(
                new("SELECT current_setting('idle_in_transaction_session_timeout') AS time", []),
                row => row.Text("time"),
                default
            );

        Assert.Equal("1min", Assert.Single(limit));
    }

    [Fact]
    public async Task a_test_silo_shifts_the_grains_clock_but_not_the_orleans_runtime_clocks()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        var services = silo.Get<IServiceProvider>();
        var areas = typeof(TimeProviderNames)
            .GetFields()
            .Select(it => (string)it.GetValue(null)!)
            .Append(ReminderTimeProviderNames.Reminders);

        var shifted = areas.Where(area => services.GetRequiredKeyedService<TimeProvider>(area) != TestClock.Real);

        Assert.Same(TestClock.Provider, silo.Get<TimeProvider>());
        Assert.Equal([TimeProviderNames.Grains], shifted);
    }

    [Fact]
    public async Task a_failed_start_of_a_test_silo_releases_the_database_lock()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);

        await Assert.ThrowsAsync<SiloRefusedException>(() =>
            SiloHost.Start(database, Path.Combine(database.Folder, "no-such-demo.json"))
        );

        // The first one would still have the database's lock.
        await using var next = await SiloHost.Start(database);
    }

    [Fact]
    public async Task a_test_silo_records_its_warnings_for_failure_reports()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);

        Warn(silo.Get<ILogger<SiloHost>>(), new IOException("no room"));

        Assert.Contains(
            "Warning: NetworkBackend.Tests.Silo.SiloHost: It went wrong (IOException: no room)",
            ServerWarnings.Current.Lines
        );
    }

    [LoggerMessage(LogLevel.Warning, "It went wrong")]
    private static partial void Warn(ILogger log, Exception error);
}
