using System.Data.Common;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using NetworkBackend.Silo.Engine.Probes;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using Orleans.Configuration;
using Orleans.Messaging;
using Orleans.Reminders;
using Orleans.Runtime.MembershipService;
using Orleans.Storage;

namespace NetworkBackend.Silo.Engine;

/// <summary>
/// Hosts the grains on Orleans, whose grain state, reminders and membership are in the installation's own database.
/// </summary>
/// <remarks>
/// <para>The grains always run on Orleans, even in a single process, so there is only one way to build, test and run
/// them.</para>
/// <para>Silos find each other through the database.</para>
/// <para>A gateway is not notified when a silo dies during a call, so each call has a time limit. After a crash of all
/// silos, the first silo that restarts waits only a few seconds for heartbeats from the others. With Orleans' defaults,
/// it would wait five minutes.</para>
/// <para>Rejected alternative: A runtime of our own for single servers. It would start sooner, but would be a second
/// runtime to maintain.</para>
/// </remarks>
internal static class OrleansHosting
{
    private const string Service = "network";

    /// <summary>
    /// Orleans reserves room for a million at the start: 9 MB that every full garbage collection reads.
    /// </summary>
    private const int CachedGrainAddresses = 50_000;

    private static readonly TimeSpan responseTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The default time-out of a grain call from a gateway. Orleans does not notify gateways when the silo that handles
    /// their call has died, only silos.
    /// </summary>
    private static readonly TimeSpan gatewayTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan betweenAttempts = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan probeInterval = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a silo waits for a gateway whose connection has ended; it can take twice as long. Until then it holds
    /// back all responses to that gateway, also to calls that came through other silos. Orleans' default is a minute.
    /// </summary>
    private static readonly TimeSpan gatewayDropTimeout = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long a stopping silo tries to record that it stops. If the database is unavailable, the other silos detect
    /// its end by missing heartbeats.
    /// </summary>
    private static readonly TimeSpan farewell = TimeSpan.FromSeconds(3);

    public static void UseSilo(IHostApplicationBuilder builder, ClusterSettings? cluster)
    {
        builder.UseOrleans(silo =>
        {
            UseSystemClock(silo.Services);
            if (cluster is null)
            {
                ConfigureSingleProcess(silo);
            }
            else
            {
                ConfigureCluster(silo, cluster);
            }

            silo.UseSystemTextJsonGrainStorageSerializer();
            silo.AddAdoNetGrainStorage("Default", (OptionsBuilder<AdoNetGrainStorageOptions> options) =>
                options.Configure<IDatabase>(
                    (it, database) => (it.Invariant, it.DataSource, it.ConnectionString) = ProviderConnection(database)
                )
            );
            silo.Services.AddKeyedSingleton<IGrainStorage>("Default", (services, name) =>
                new ErrorTranslatingGrainStorage(AdoNetGrainStorageFactory.Create(services, (string)name!))
            );
            silo.UseAdoNetReminderService(
                (OptionsBuilder<AdoNetReminderTableOptions> options) =>
                    options.Configure<IDatabase>(
                        (it, database) =>
                            (it.Invariant, it.DataSource, it.ConnectionString) = ProviderConnection(database)
                    )
            );
            silo.AddActivityPropagation();
            silo.Services.Configure<SiloMessagingOptions>(options => options.ResponseTimeout = responseTimeout);
            silo.Configure<GrainDirectoryOptions>(options => options.CacheSize = CachedGrainAddresses);

            // Otherwise each kind of query grain has a timer that wakes an idle server twice a second. Unused workers
            // are still collected, like all other grains.
            silo.Configure<StatelessWorkerOptions>(options => options.RemoveIdleWorkers = false);
        });
    }

    public static void UseClusterClient(IHostApplicationBuilder builder, ImmutableArray<SiloHostAndPort> silos) =>
        builder.UseOrleansClient(client =>
        {
            UseSystemClock(client.Services);
            client.Services.Configure<ClusterOptions>(SetClusterAndServiceId);
            client.Services.AddSingleton<IGatewayListProvider>(services => new RespondingSilos(
                new SiloDnsResolver(silos, Dns.GetHostAddressesAsync),
                services.GetRequiredKeyedService<TimeProvider>(TimeProviderNames.Messaging),
                services.GetRequiredService<ILogger<RespondingSilos>>(),
                services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping
            ));
            client.Services.Configure<GatewayOptions>(options => options.GatewayListRefreshPeriod = probeInterval);
            client.Services.Configure<ClientMessagingOptions>(options => options.ResponseTimeout = gatewayTimeout);
            client.UseConnectionRetryFilter(
                async (_, cancellation) =>
                {
                    // Without a limit: nothing signals when a silo becomes available.
                    await Task.Delay(betweenAttempts, cancellation)
                        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    return !cancellation.IsCancellationRequested;
                }
            );
            client.AddActivityPropagation();
        });

    /// <summary>
    /// Keeps Orleans' background work on the system's clock when the application has another one, as in tests. Orleans
    /// compares its times with the system's in places, so that a silo with a shifted clock could declare itself dead.
    /// </summary>
    private static void UseSystemClock(IServiceCollection services)
    {
        string[] areas =
        [
            TimeProviderNames.Messaging,
            TimeProviderNames.SystemTimers,
            TimeProviderNames.Membership,
            TimeProviderNames.ActivationManagement,
            TimeProviderNames.GrainDirectory,
            ReminderTimeProviderNames.Reminders,
        ];
        foreach (var area in areas)
        {
            services.AddKeyedSingleton(area, TimeProvider.System);
        }
    }

    /// <summary>
    /// Configures failure detection. A silo with closed connections is declared dead after about a second, and one
    /// that hangs after about eight, because Orleans casts no vote against a silo that sent a message within eight
    /// seconds. Two votes are needed, so that an isolated silo cannot declare others dead; with only two silos left,
    /// one vote is enough. A wrong decision costs time but no data, because the database enforces each grain's rules.
    /// After a crash of all silos, those without a heartbeat for nine seconds are considered dead, and a joining silo
    /// waits that long.
    /// </summary>
    private static void ConfigureCluster(ISiloBuilder silo, ClusterSettings cluster)
    {
        silo.Configure<ClusterOptions>(SetClusterAndServiceId);
        silo.ConfigureEndpoints(cluster.AdvertisedAddress, cluster.SiloPort, cluster.GatewayPort);
        silo.Configure<SiloMessagingOptions>(options => options.ClientDropTimeout = gatewayDropTimeout);
        silo.Configure<SiloConnectionOptions>(options => options.ConfigureGatewayInboundConnection(UseProbeResponder));
        silo.UseAdoNetClustering(
            (OptionsBuilder<AdoNetClusteringSiloOptions> options) =>
                options.Configure<IDatabase>(
                    (it, database) => (it.Invariant, it.DataSource, it.ConnectionString) = ProviderConnection(database)
                )
        );
        silo.Services.AddSingleton<IMembershipTable>(services => new MembershipByDatabaseClock(
            ActivatorUtilities.CreateInstance<AdoNetClusteringTable>(services),
            services.GetRequiredService<IDatabase>(),
            services.GetRequiredKeyedService<TimeProvider>(TimeProviderNames.Membership)
        ));
        silo.Configure<ClusterMembershipOptions>(options =>
        {
            options.ProbeTimeout = TimeSpan.FromSeconds(1);
            options.NumMissedProbesLimit = 2;
            options.NumVotesForDeathDeclaration = 2;
            options.IAmAliveTablePublishTimeout = ClusterJoinDelay.BetweenSigns;
            options.NumMissedTableIAmAliveLimit = ClusterJoinDelay.MissedSigns;
            options.TableRefreshTimeout = TimeSpan.FromSeconds(5);
            options.DefunctSiloExpiration = TimeSpan.FromDays(1);
            options.DefunctSiloCleanupPeriod = TimeSpan.FromHours(1);
        });

        // By default Orleans uses the same time limit for stopping as for joining: several minutes, after which
        // supervisors have killed the process.
        silo.Services.AddOptions<ClusterMembershipOptions>()
            .Configure<IHostApplicationLifetime>(
                (options, lifetime) =>
                    lifetime.ApplicationStopping.Register(() => options.MaxJoinAttemptTime = farewell)
            );
    }

    private static void SetClusterAndServiceId(ClusterOptions options)
    {
        options.ClusterId = Service;
        options.ServiceId = Service;
    }

    private static void UseProbeResponder(IConnectionBuilder connections)
    {
        var own = connections
            .ApplicationServices.GetRequiredService<ILocalSiloDetails>()
            .SiloAddress.ToParsableString();
        var membership = connections.ApplicationServices.GetRequiredService<IClusterMembershipService>();
        connections.Use(next => connection => ProbeResponder.ServeProbeOrForward(connection, next, Report));

        ProbeResult.Responded Report() =>
            new(
                own,
                [
                    .. membership
                        .CurrentSnapshot.Members.Values.Where(it => it.Status == SiloStatus.Dead)
                        .Select(it => it.SiloAddress.ToParsableString()),
                ]
            );
    }

    /// <summary>
    /// How an Orleans provider reaches the database: through the connection pool of the process, or by a connection
    /// string if there is none. Orleans refuses both.
    /// </summary>
    private static (string Invariant, DbDataSource? Source, string? Connection) ProviderConnection(
        IDatabase database
    ) =>
        (
            database.OrleansInvariant,
            database.OrleansDataSource,
            database.OrleansDataSource is null ? database.ConnectionString : null
        );

    /// <summary>
    /// Configures a single process, which opens no silo port: such a port would accept calls without authentication.
    /// </summary>
    private static void ConfigureSingleProcess(ISiloBuilder silo)
    {
        silo.UseLocalhostClustering(gatewayPort: 0, serviceId: Service, clusterId: Service);
        foreach (
            var listens in silo
                .Services.Where(it => it.IsKeyedService && it.ServiceType == typeof(IConnectionListenerFactory))
                .ToList()
        )
        {
            silo.Services.Remove(listens);
            silo.Services.AddKeyedSingleton<IConnectionListenerFactory>(listens.ServiceKey, (_, _) =>
                new NullConnectionListener()
            );
        }
    }
}
