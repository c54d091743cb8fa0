using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Silo.Storage;

internal static class StorageServices
{
    /// <summary>
    /// Registers the event log and the read model. Call <see cref="StorageStart.Prepare"/> before the first use.
    /// </summary>
    public static IServiceCollection AddNetworkStorage(this IServiceCollection services, StorageOptions options)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<Diagnostics>();
        services.AddSingleton(options);
        if (options.PostgresConnectionString is null)
        {
            services.AddSingleton<IDatabase, SqliteDatabase>();
        }
        else
        {
            services.AddSingleton<IDatabase, PostgresDatabase>();
        }

        return services
            .AddSingleton<DatabaseClaim>()
            .AddSingleton(CreateMigrations)
            .AddSingleton<JournalKey>()
            .AddSingleton<JournalKeyReplacement>()
            .AddSingleton<MaintenanceMetrics>()
            .AddSingleton<IDatabaseProbe, DatabaseProbe>()
            .AddSingleton<RestoreDueFile>()
            .AddSingleton<RestoreErasures>()
            .AddSingleton<LastRestore>()
            .AddSingleton<LossBeginning>()
            .AddSingleton<RestoreRecord>()
            .AddSingleton<RestoreDetector>()
            .AddSingleton<StorageStart>()
            .AddSingleton<CommitQueue>()
            .AddSingleton<IEventStore, EventStore>()
            .AddSingleton<IReadModel, ReadModel>()
            .AddSingleton<ISearchIndex, LimitedSearchIndex>()
            .AddSingleton<SearchTermsRebuild>()
            .AddSingleton<LegacySummaryRepair>()
            .AddSingleton<ReadModelRebuild>()
            .AddSingleton<LegacyFeedOutbox>()
            .AddSingleton<LegacyJointFeedRepair>()
            .AddSingleton<Anchors>()
            .AddSingleton<SiloEpoch>()
            .AddSingleton<MissedErasures>()
            .AddSingleton<CopiedErasures>()
            .AddSingleton<KnownJournal>()
            .AddSingleton<TextVerifier>()
            .AddSingleton<HashChainVerifier>()
            .AddSingleton<JournalVerifier>()
            .AddSingleton<IEventLogVerifier>(it => it.GetRequiredService<JournalVerifier>())
            .AddSingleton<ErasureLog>()
            .AddHostedService(it => it.GetRequiredService<ErasureLog>())
            .AddSingleton<PostgresErasurePurger>()
            .AddHostedService(it => it.GetRequiredService<PostgresErasurePurger>())
            .AddSingleton<SqliteErasurePurger>()
            .AddHostedService(it => it.GetRequiredService<SqliteErasurePurger>())
            .AddSingleton<SqliteSearchIndexMerger>()
            .AddHostedService(it => it.GetRequiredService<SqliteSearchIndexMerger>())
            .AddHostedService<AnchorService>()
            .AddHostedService<BacklogMetrics>();
    }

    private static Migrations CreateMigrations(IServiceProvider services)
    {
        var database = services.GetRequiredService<IDatabase>();
        return new(
            database,
            MigrationScript.LoadEmbedded(database.Dialect),
            services.GetRequiredService<TimeProvider>()
        )
        {
            OtherServersStopTimeout = services.GetRequiredService<StorageOptions>().ProcessLockTimeout,
        };
    }
}
