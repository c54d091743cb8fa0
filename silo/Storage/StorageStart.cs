using System.Collections.Immutable;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Silo.Storage;

/// <summary>The state of the database at the start.</summary>
/// <param name="SchemaVersion">The number of the last schema migration.</param>
/// <param name="Fresh">True if the database was empty.</param>
internal sealed record StorageFound(int SchemaVersion, bool Fresh);

/// <summary>Prepares the storage. Everything else waits for <see cref="Ready"/>.</summary>
internal sealed class StorageStart(
    StorageOptions options,
    DatabaseClaim claim,
    Migrations migrations,
    JournalKey key,
    Restore restore,
    SearchTermsRebuild terms,
    ReadModelRebuild rebuild,
    UndeliveredFeedNews news,
    EarlierJointFeed joint
)
{
    private readonly TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the storage is ready.</summary>
    public Task Ready => ready.Task;

    /// <summary>
    /// Opens and locks the database, migrates its schema, reads the journal key, compares the event log with its anchors, and rebuilds derived data if needed.
    /// </summary>
    /// <exception cref="StartRefusedException">The database cannot be used; the message says why in one sentence.</exception>
    public Task<StorageFound> Prepare(CancellationToken cancellation, PreparationProgress? progress = null) =>
        Try(async () =>
        {
            var (version, fresh) = await Open(applied: null, progress, cancellation);
            await restore.Prepare(cancellation);
            await terms.RunIfDue(cancellation, progress);
            await rebuild.RunIfDue(cancellation, progress);
            await news.Deliver(cancellation);
            await joint.Correct(cancellation);
            ready.TrySetResult();
            return new StorageFound(version, fresh);
        });

    /// <summary>Does the slow part before a start, which then has nothing left to do. Repeated or concurrent runs do it once.</summary>
    /// <param name="progress">Hears of the slow steps.</param>
    /// <returns>The applied migrations, and whether the read model was rebuilt.</returns>
    /// <exception cref="StartRefusedException">The database cannot be used; the message says why in one sentence.</exception>
    public Task<(ImmutableArray<Script> Applied, bool Rebuilt)> PrepareAhead(
        PreparationProgress progress,
        CancellationToken cancellation
    ) =>
        Try(async () =>
        {
            List<Script> applied = [];
            await Open(applied.Add, progress, cancellation);
            await restore.CheckBeforePreparation(cancellation);
            await terms.RunIfDue(cancellation, progress);
            var rebuilt = await rebuild.RunIfDue(cancellation, progress) > 0;
            await news.Deliver(cancellation);
            await joint.Correct(cancellation);
            return (applied.ToImmutableArray(), rebuilt);
        });

    private async Task<(int Version, bool Fresh)> Open(
        Action<Script>? applied,
        PreparationProgress? progress,
        CancellationToken cancellation
    )
    {
        TryFolder();
        restore.DemandWhole();
        await claim.Take(cancellation);
        var found = await migrations.Apply(applied, progress);
        await key.Prepare();
        await claim.Enter();
        return found;
    }

    private static async Task<T> Try<T>(Func<Task<T>> work)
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

    private void TryFolder()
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

        foreach (var file in DataFiles.Private.Select(it => Path.Combine(options.DataFolder, it)))
        {
            try
            {
                PrivateFile.Close(file);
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
