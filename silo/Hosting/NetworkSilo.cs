using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Hearings;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Engine;
using NetworkBackend.Silo.Mail;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.WordPress;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Silo.Hosting;

/// <summary>The settings of a silo.</summary>
public sealed record SiloSettings
{
    /// <summary>The folder with the SQLite file and the secrets.</summary>
    public required string DataFolder { get; init; }

    /// <summary>A PostgreSQL connection string; null for SQLite in the data folder.</summary>
    public string? PostgresConnectionString { get; init; }

    /// <summary>The journal key as 64 hex digits; null for a file in the data folder.</summary>
    public string? JournalKey { get; init; }

    /// <summary>The file with the demo network, loaded into an empty database; null for none.</summary>
    public string? DemoFile { get; init; }

    /// <summary>The language of the demo's texts that cannot have translations: <c>nb</c> or <c>en</c>.</summary>
    public string DemoLanguage { get; init; } = "nb";

    /// <summary>True to issue another operator key, because the first one was lost.</summary>
    public bool IssuesNewOperatorKey { get; init; }

    /// <summary>True to create a link that signs the operator in at the desk.</summary>
    public bool CreatesSignInLink { get; init; }

    /// <summary>
    /// True if an older copy of the database was restored. A new epoch begins, and followers of changes have to resync.
    /// </summary>
    public bool WasRestored { get; init; }

    /// <summary>The settings of a cluster; null for a single process.</summary>
    public ClusterSettings? Cluster { get; init; }

    /// <summary>
    /// The secret that API keys are derived from, as 64 hex digits; null for a file in the data folder.
    /// </summary>
    public string? KeysSecret { get; init; }

    /// <summary>True to allow sources on this machine.</summary>
    public bool SourcesAllowLoopback { get; init; }

    /// <summary>True to call no URLs of others: sources, webhooks and subscribers.</summary>
    public bool IsOffline { get; init; }

    /// <summary>True for a place to try. It calls servers on this machine also when <see cref="IsOffline"/>.</summary>
    public bool IsSandbox { get; init; }

    /// <summary>The path whose existence means <see cref="IsHeldBack"/>; null for none.</summary>
    public string? HoldPath { get; init; }

    /// <summary>True if the data folder was restored as a rehearsal, which is always offline.</summary>
    public bool IsRehearsal => Rehearsal.IsMarked(DataFolder);

    /// <summary>
    /// True if the copy job has found erasures that this machine lacks. The server has to start again to repeat them.
    /// </summary>
    public bool HasErasuresToRepeat =>
        Cluster is null && File.Exists(Path.Combine(DataFolder, DataFiles.MissingErasures));

    /// <summary>
    /// True while the data may have what people have erased. E-mail, webhooks and polls wait, and so do most requests.
    /// </summary>
    /// <remarks>Asked in this order, because the copy job writes the erasures before it ends the hold.</remarks>
    public bool IsHeldBack => Path.Exists(HoldPath) || HasErasuresToRepeat;

    /// <summary>A URL with information about this installation, sent to the servers of sources.</summary>
    public Uri? ContactUrlForSources { get; init; }

    /// <summary>The public URL of this installation; null to subscribe to no hubs.</summary>
    public Uri? PublicAddress { get; init; }

    /// <summary>Lists of public consultations that are searched for new ones.</summary>
    public IReadOnlyList<Uri> ConsultationListUrls { get; init; } = [];

    /// <summary>The value of the option <c>--smtp</c>; null for no e-mail.</summary>
    public string? SmtpSetting { get; init; }

    /// <summary>True if staff cannot sign in by e-mail, even with a mail server.</summary>
    public bool IsMailSignInDisabled { get; init; }

    /// <summary>A description of the database without its password.</summary>
    /// <exception cref="SiloRefusedException">
    /// <see cref="PostgresConnectionString"/> is not a connection string.
    /// </exception>
    public string DatabaseDescription => DatabaseNames.Describe(this);

    internal OutboundOptions OutboundSettings
    {
        get
        {
            OutboundOptions options = new()
            {
                AllowLoopback = SourcesAllowLoopback,
                IsOffline = IsOffline || IsRehearsal,
                IsHeldBack = () => IsHeldBack,
                AllowsLoopbackOffline = IsSandbox,
                InstallationUrl = PublicAddress,
            };
            return ContactUrlForSources is { } contact ? options with { ContactUrl = contact.AbsoluteUri } : options;
        }
    }

    internal StorageOptions Storage =>
        new()
        {
            PostgresConnectionString = PostgresConnectionString,
            DataFolder = DataFolder,
            JournalKey = JournalKey,
            WasRestored = WasRestored,
            IsSandbox = IsSandbox,
            IsSingleProcess = Cluster is null,
        };
}

/// <summary>What the start banner shows about the silo.</summary>
/// <param name="OperatorKeyFile">The file with the first operator key.</param>
/// <param name="HasLoadedDemo">True if this start loaded the demo network, or waited for another silo that did.</param>
/// <param name="OperatorSignInSecret">The secret of the operator's sign-in link; null if none was requested.</param>
/// <param name="DemoLinkSecret">
/// The secret of the link to the example centres; null if none was requested, or the demo created none.
/// </param>
/// <param name="BeganAsDemo">True if this or an earlier start loaded the demo network.</param>
public sealed record SiloStartSummary(
    string OperatorKeyFile,
    bool HasLoadedDemo,
    string? OperatorSignInSecret = null,
    string? DemoLinkSecret = null,
    bool BeganAsDemo = false
);

/// <summary>The server cannot start. The message is one sentence for the person who starts it.</summary>
public class SiloRefusedException(string sentence, Exception? inner = null) : Exception(sentence, inner);

/// <summary>Adds a silo to a host: storage, grains, Orleans.</summary>
public static class NetworkSilo
{
    /// <summary>Registers the silo's services. Run runs the host; call RunStartSteps after it has started.</summary>
    public static void AddNetworkSilo(this IHostApplicationBuilder builder, SiloSettings settings)
    {
        builder.Services.TryAddSingleton(ProcessClock.Current);
        var outbound = settings.OutboundSettings;
        builder.Services.AddSingleton(settings).AddSingleton(outbound);
        builder.Services.AddNetworkStorage(settings.Storage).AddNetworkGrains();
        builder
            .Services.AddSingleton<KeySecrets>()
            .AddSingleton<IKeySecrets>(it => it.GetRequiredService<KeySecrets>())
            .AddSingleton<IFindingsKey>(it => it.GetRequiredService<KeySecrets>())
            .AddSingleton<IErasuresKey>(it => it.GetRequiredService<KeySecrets>())
            .AddSingleton<IRegistrationsSecret>(it => it.GetRequiredService<KeySecrets>())
            .AddSingleton<ISealingKey>(it => it.GetRequiredService<KeySecrets>())
            .AddSingleton<IWebhookSecrets>(it => it.GetRequiredService<KeySecrets>());
        builder.Services.AddSingleton(new HearingLists([.. outbound.IsOffline ? [] : settings.ConsultationListUrls]));
        builder.Services.AddSingleton(new MailSignInOption(IsOn: !settings.IsMailSignInDisabled));
        builder.Services.AddSingleton(
            MailServer.CreateSender(outbound.IsOffline ? null : settings.SmtpSetting, settings.PublicAddress)
        );
        builder
            .Services.AddSingleton<ClusterJoinDelay>()
            .AddSingleton<FirstOperatorKey>()
            .AddSingleton<DemoNetwork>()
            .AddSingleton<DemoPictures>()
            .AddSingleton<DemoFiles>()
            .AddSingleton<SetUpLock>()
            .AddSingleton<StartRetry>()
            .AddSingleton<DemoConsultations>()
            .AddSingleton<DemoActivities>()
            .AddSingleton<DemoOfferings>()
            .AddSingleton<DemoVisits>()
            .AddSingleton<DemoUpdates>()
            .AddSingleton<DemoLeader>()
            .AddSingleton<RepeatedErasures>()
            .AddSingleton<RepeatedRemovals>()
            .AddSingleton<SkippedRemovals>()
            .AddSingleton<FirstStart>();
        builder
            .Services.AddHostedService<DatabaseLockWatchdog>()
            .AddHostedService<SecretsWatch>()
            .AddSingleton<FormerStaffErasure>()
            .AddHostedService(it => it.GetRequiredService<FormerStaffErasure>())
            .AddHostedService<DiskWatch>()
            .AddHostedService<NewsIndexPreloader>()
            .AddSingleton<AbandonedContentCleanup>()
            .AddHostedService(it => it.GetRequiredService<AbandonedContentCleanup>());
        builder
            .Services.AddSingleton<ClockCheckService>()
            .AddHostedService(it => it.GetRequiredService<ClockCheckService>());
        OrleansHosting.UseSilo(builder, settings.Cluster);
    }

    /// <summary>Locks the database, migrates its schema and reads the secrets.</summary>
    /// <exception cref="SiloRefusedException">The database cannot be used in its current state.</exception>
    public static Task PrepareStorage(IServiceProvider services, CancellationToken cancellation) =>
        PrepareStorage(services, progress: null, cancellation);

    private static async Task PrepareStorage(
        IServiceProvider services,
        PreparationProgress? progress,
        CancellationToken cancellation
    )
    {
        await services.GetRequiredService<StorageStart>().Prepare(cancellation, progress);
        await services.GetRequiredService<KeySecrets>().LoadOrCreate();
        await services.GetRequiredService<ClusterJoinDelay>().WaitUntilSiloLivenessKnown(cancellation);
    }

    /// <summary>Prepares the database and runs the host until it is stopped.</summary>
    /// <param name="say">Called before each slow step of an upgrade.</param>
    /// <param name="progress">Called with the number of replayed events, and of all events, during a rebuild.</param>
    /// <exception cref="SiloRefusedException">
    /// The database cannot be used, another process has taken it, or it was replaced by an older copy.
    /// </exception>
    public static async Task PrepareAndRunHost(IHost host, Action<string> say, Action<long, long> progress)
    {
        var claim = host.Services.GetRequiredService<DatabaseClaim>();
        var stopping = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var storage = host.Services.GetRequiredService<StorageOptions>();
        try
        {
            FullDisk.DemandRoomToStart(storage);

            // Orleans' services must not exist yet: a silo that has not joined five minutes after that is declared dead.
            await PrepareStorage(host.Services, new PreparationProgress(say, progress), stopping);
            await StartAndWaitForShutdown(host);
        }
        catch (Exception error) when (FullDisk.IsCauseOf(error))
        {
            throw FullDisk.StartError(storage, error);
        }
        catch (OperationCanceledException) when (claim.ClaimLostToken.IsCancellationRequested)
        {
            // The process has lost the database, and some requests did not end in time.
        }

        if (claim.LossReason is { } sentence)
        {
            throw new SiloRefusedException(sentence);
        }
    }

    /// <summary>
    /// Starts the host and waits until it is stopped. If a service cannot start, the others stop before they are
    /// disposed: otherwise the gateway, which may already be listening, would respond to every request with an error
    /// until the process ends.
    /// </summary>
    internal static async Task StartAndWaitForShutdown(IHost host)
    {
        try
        {
            await host.StartAsync();
        }
        catch
        {
            // The error of the start says what is wrong; those of services that were never started do not.
            await host.StopAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        await host.WaitForShutdownAsync();
    }

    /// <summary>
    /// Migrates the schema and rebuilds the read model, without starting a silo. A later start does not repeat it.
    /// </summary>
    /// <param name="say">Called with each line of output.</param>
    /// <param name="progress">Called with the number of replayed events, and of all events, during a rebuild.</param>
    /// <exception cref="SiloRefusedException">The database cannot be prepared in its current state.</exception>
    public static Task PrepareDatabaseWithoutSilo(
        SiloSettings settings,
        Action<string> say,
        Action<long, long> progress
    ) => DatabasePreparation.Run(settings.Storage, say, progress, CancellationToken.None);

    /// <summary>Verifies the event log without changing anything, also while servers run on the database.</summary>
    /// <param name="settings">The database.</param>
    /// <param name="say">Called with each line of output, the result last.</param>
    /// <returns>True if everything is intact.</returns>
    /// <exception cref="SiloRefusedException">There is no event log, or no key to verify it.</exception>
    public static Task<bool> VerifyJournal(SiloSettings settings, Action<string> say) =>
        JournalVerification.Run(settings.Storage, say, CancellationToken.None);

    /// <summary>Replaces a lost journal key, without starting a silo. No server may run on the database.</summary>
    /// <param name="settings">The database.</param>
    /// <param name="say">Called with the progress of the verification that follows.</param>
    /// <param name="progress">Called with the number of events with a new hash, and of all events.</param>
    /// <returns>True if the event log is intact with the new key.</returns>
    /// <exception cref="SiloRefusedException">The key is not lost, or cannot be replaced.</exception>
    public static Task<bool> ReplaceJournalKey(
        SiloSettings settings,
        Action<string> say,
        Action<long, long> progress
    ) => JournalKeyReset.ReplaceKeyAndVerify(settings.Storage, say, progress, CancellationToken.None);

    /// <summary>Replaces the journal key of a restored database, unless the right key is there after all.</summary>
    /// <returns>True if the event log is intact.</returns>
    /// <exception cref="SiloRefusedException">The key cannot be replaced.</exception>
    public static async Task<bool> ReplaceJournalKeyIfLost(
        SiloSettings settings,
        Action<string> say,
        Action<long, long> progress
    )
    {
        if (await JournalKeyReset.IsKeyLost(settings.Storage))
        {
            return await ReplaceJournalKey(settings, say, progress);
        }

        return await VerifyJournal(settings, say);
    }

    /// <summary>Imports posts, pages and pictures of a WordPress site.</summary>
    /// <exception cref="SiloRefusedException">The export cannot be read, or the owner is not a centre.</exception>
    public static async Task<WordPressReport> ImportWordPress(
        IServiceProvider services,
        WordPressImportSource site,
        Action<long, long> progress,
        CancellationToken cancellation
    )
    {
        var pictures = ActivatorUtilities.CreateInstance<PictureImporter>(services);
        var documents = ActivatorUtilities.CreateInstance<DocumentImporter>(services);
        var history = ActivatorUtilities.CreateInstance<ImportHistory>(services);
        return await ActivatorUtilities
            .CreateInstance<WordPressImport>(services, history, pictures, documents)
            .Run(site, progress, cancellation);
    }

    /// <summary>Resumes the work of an earlier process, and loads the demo network into an empty database.</summary>
    public static async Task<SiloStartSummary> RunStartSteps(
        IServiceProvider services,
        CancellationToken cancellation
    ) => await FinishStart(services, await ResumePendingWork(services, cancellation), cancellation);

    /// <summary>The first half of RunStartSteps. Afterwards the server can accept requests.</summary>
    /// <returns>True if the second half has to load the demo network.</returns>
    public static Task<bool> ResumePendingWork(IServiceProvider services, CancellationToken cancellation) =>
        services.GetRequiredService<FirstStart>().ResumePendingWork(cancellation);

    /// <summary>The second half of RunStartSteps.</summary>
    public static Task<SiloStartSummary> FinishStart(
        IServiceProvider services,
        bool loadDemo,
        CancellationToken cancellation
    ) => services.GetRequiredService<FirstStart>().FinishStart(loadDemo, cancellation);
}
