using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Silo.Storage;

/// <summary>The state of the database at the start.</summary>
/// <param name="SchemaVersion">The number of the last schema migration.</param>
/// <param name="WasEmpty">True if the database was empty.</param>
internal sealed record StorageStartResult(int SchemaVersion, bool WasEmpty);

/// <summary>Prepares the storage. Everything else waits for <see cref="WhenReady"/>.</summary>
internal sealed class StorageStart(
    StorageOptions options,
    DatabaseClaim claim,
    Migrations migrations,
    JournalKey key,
    RestoreDetector restore,
    SearchTermsRebuild terms,
    ReadModelRebuild rebuild,
    LegacyFeedOutbox outbox,
    LegacyJointFeedRepair joint,
    LegacySummaryRepair summaries
)
{
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the storage is ready.</summary>
    public Task WhenReady => _ready.Task;

    /// <summary>
    /// Opens and locks the database, migrates its schema, reads the journal key, compares the event log with its
    /// anchors, and rebuilds derived data if needed.
    /// </summary>
    /// <exception cref="StartRefusedException">
    /// The database cannot be used; the message says why in one sentence.
    /// </exception>
    public Task<StorageStartResult> Prepare(CancellationToken cancellation, PreparationProgress? progress = null) =>
        RefuseStartOnFailure(async () =>
        {
            var (version, fresh) = await OpenAndMigrate(applied: null, progress, cancellation);
            await restore.BeginEpochOrVerify(cancellation);
            await terms.RunIfDue(cancellation, progress);
            await rebuild.RebuildIfDue(cancellation, progress);
            await RepairEarlierData(cancellation);
            _ready.TrySetResult();
            return new StorageStartResult(version, fresh);
        });

    /// <summary>
    /// Does the slow part before a start, which then has nothing left to do. Repeated or concurrent runs do it once.
    /// </summary>
    /// <param name="progress">Is notified of the slow steps.</param>
    /// <returns>The applied migrations, and whether the read model was rebuilt.</returns>
    /// <exception cref="StartRefusedException">
    /// The database cannot be used; the message says why in one sentence.
    /// </exception>
    public Task<(ImmutableArray<MigrationScript> Applied, bool Rebuilt)> MigrateAndRebuildInAdvance(
        PreparationProgress progress,
        CancellationToken cancellation
    ) =>
        RefuseStartOnFailure(async () =>
        {
            List<MigrationScript> applied = [];
            await OpenAndMigrate(applied.Add, progress, cancellation);
            await restore.VerifyUnlessRestoreDeclared(cancellation);
            await terms.RunIfDue(cancellation, progress);
            var rebuilt = await rebuild.RebuildIfDue(cancellation, progress) > 0;
            await RepairEarlierData(cancellation);
            return (applied.ToImmutableArray(), rebuilt);
        });

    /// <summary>Corrects what earlier releases have stored. Each repair does nothing once it has run.</summary>
    private async Task RepairEarlierData(CancellationToken cancellation)
    {
        await outbox.DeliverAll(cancellation);
        await joint.RemoveUnsharedUpdates(cancellation);
        await summaries.RunIfDue();
    }

    private async Task<(int Version, bool Fresh)> OpenAndMigrate(
        Action<MigrationScript>? applied,
        PreparationProgress? progress,
        CancellationToken cancellation
    )
    {
        EnsureDataFolderIsWritable();
        restore.DemandNoInterruptedRestore();
        await claim.Acquire(cancellation);
        var found = await migrations.ApplyMissing(applied, progress);
        await key.LoadOrCreate();
        await claim.TakeOverAsJournalWriter();
        return found;
    }

    private static async Task<T> RefuseStartOnFailure<T>(Func<Task<T>> work)
    {
        try
        {
            return await work();
        }
        catch (StorageException error)
        {
            throw new StartRefusedException($"The database could not be prepared: {error.Message}", error);
        }
    }

    private void EnsureDataFolderIsWritable()
    {
        try
        {
            PrivateFolder.Create(options.DataFolder);
            var probe = Path.Combine(options.DataFolder, $".probe-{Guid.NewGuid():N}");
            using (
                new FileStream(
                    probe,
                    FileMode.CreateNew,
                    FileAccess.Write,
                    FileShare.None,
                    1,
                    FileOptions.DeleteOnClose
                )
            ) { }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StartRefusedException(
                $"The data folder '{options.DataFolder}' is not writable: {error.Message}",
                error
            );
        }

        foreach (var file in DataFiles.PrivateFileNames.Select(it => Path.Combine(options.DataFolder, it)))
        {
            try
            {
                PrivateFile.RestrictToOwner(file);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                throw new StartRefusedException(
                    $"Others can read '{file}', and the server cannot change that: run chmod 600 on it as its owner.",
                    error
                );
            }
        }
    }
}
