using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using Orleans.Configuration;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// PostgreSQL allows so many connections in all: Orleans' providers take theirs from the pool that has a limit, and not
/// from one of their own. On SQLite theirs overwrite what they delete.
/// </summary>
public class OneConnectionPool
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task orleans_storage_reminders_and_clustering_share_one_connection_pool(bool isPostgres)
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.AddNetworkSilo(
            new SiloSettings
            {
                DataFolder = Path.GetTempPath(),
                PostgresConnectionString = isPostgres ? "Host=localhost;Database=network" : null,
                Cluster = isPostgres ? new(System.Net.IPAddress.Loopback, 1, 2) : null,
            }
        );
        await using var services = builder.Services.BuildServiceProvider();
        var pool = services.GetRequiredService<IDatabase>().OrleansDataSource;
        var (storage, reminders, members) = (
            services.GetRequiredService<IOptionsMonitor<AdoNetGrainStorageOptions>>().Get("Default"),
            services.GetRequiredService<IOptions<AdoNetReminderTableOptions>>().Value,
            services.GetRequiredService<IOptions<AdoNetClusteringSiloOptions>>().Value
        );

        Assert.NotNull(pool);
        Assert.Equal((pool, null), (storage.DataSource, storage.ConnectionString));
        Assert.Equal((pool, null), (reminders.DataSource, reminders.ConnectionString));
        Assert.Same(isPostgres ? pool : null, members.DataSource); // only a cluster has members
    }
}
