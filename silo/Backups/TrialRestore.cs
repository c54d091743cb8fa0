using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Backups.Choosing;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Proves a backup: restores and verifies it, opens the copy as a start does, and removes it. No silo runs on the copy,
/// so it calls nobody.
/// </summary>
/// <param name="options">The installation, whose data folder holds the scratch folder.</param>
/// <param name="original">Its database.</param>
/// <param name="clock">The time.</param>
/// <param name="say">Called with each line of output.</param>
internal sealed class TrialRestore(
    StorageOptions options,
    IDatabaseCopy original,
    Secrets secrets,
    TimeProvider clock,
    Action<string> say
)
{
    /// <param name="folder">A backup, or a folder of backups.</param>
    /// <param name="scratchDatabase">
    /// For PostgreSQL: the name of an empty database on the same server, or a connection string.
    /// </param>
    /// <param name="cancellation">Interrupts it. The copy is removed all the same.</param>
    /// <returns>The manifest of the backup that was tried.</returns>
    /// <exception cref="StartRefusedException">The backup could not be restored.</exception>
    /// <exception cref="TrialSkippedException">No trial can be made.</exception>
    public async Task<Manifest> RestoreAndVerify(string folder, string? scratchDatabase, CancellationToken cancellation)
    {
        var backup = await FindBackup(folder, cancellation);
        say($"Trying the backup {backup}");
        var manifest = Manifest.Read(backup);
        var database = manifest.Database == "sqlite" ? null : ScratchConnectionString(scratchDatabase);
        var knownSecrets = SecretsFor(backup);
        var scratch = PrivateFolder.Create(Path.Combine(PrivateFolder.Create(options.DataFolder), BackupFiles.Trial));
        await using (LockScratchFolder(scratch))
        {
            try
            {
                var copy = options with
                {
                    DataFolder = Path.Combine(scratch, "copy"),
                    PostgresConnectionString = database,
                    IsSingleProcess = true,
                    IsTrialRestore = true,
                };
                Task Work() => RestoreAndOpenCopy(backup, manifest, knownSecrets, copy, cancellation);
                await (database is null ? Work() : ScratchDatabase.RunThenEmptyDatabase(copy, Work, cancellation));
            }
            finally
            {
                Directory.Delete(scratch, recursive: true);
            }
        }

        say(
            FormattableString.Invariant(
                $"The backup of {manifest.Began:u} can be restored: {manifest.Journal.Events} events. The copy was removed."
            )
        );
        return manifest;
    }

    private static FileStream LockScratchFolder(string scratch)
    {
        var file = Path.Combine(scratch, DataFiles.Lock);
        try
        {
            return PrivateFile.Open(file, FileMode.OpenOrCreate);
        }
        catch (IOException error) when (File.Exists(file))
        {
            throw new TrialSkippedException(
                reason: null,
                "Another trial restore is running: wait until it has ended.",
                error
            );
        }
    }

    /// <summary>A full disk would stop the real server. Migrations can write the whole copy once more.</summary>
    private static void DemandDiskSpace(string backup, string folder)
    {
        FileInfo file = new(Path.Combine(backup, DataFiles.Sqlite));
        if (file.Exists && new DriveInfo(folder).AvailableFreeSpace < 2 * file.Length)
        {
            throw new TrialSkippedException(
                TrialOutcome.NoRoom,
                FormattableString.Invariant(
                    $"A trial restore needs {2 * file.Length / 1e6:F0} MB on the disk of the data folder: make room, or try it on another machine."
                )
            );
        }
    }

    private static async Task OpenCopyAndVerifySecret(
        StorageOptions copy,
        string keysSecret,
        CancellationToken cancellation
    )
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddNetworkStorage(copy.WithLongStatementTimeout())
            .AddNetworkGrains()
            .BuildServiceProvider();
        await services.GetRequiredService<StorageStart>().Prepare(cancellation);
        SiloSettings settings = new() { DataFolder = copy.DataFolder, KeysSecret = keysSecret };
        try
        {
            await new KeySecrets(settings, services.GetRequiredService<IDatabase>()).LoadOrCreate();
        }
        catch (StartRefusedException error)
        {
            throw new StartRefusedException(
                "The keys.secret of this installation does not belong to the backup: find the right one.",
                error
            );
        }
    }

    private async Task<string> FindBackup(string folder, CancellationToken cancellation)
    {
        BackupChooser chooser = new(options.DataFolder, original, clock, say);
        return await chooser.ChooseForTrial(folder, cancellation)
            ?? throw new TrialSkippedException(
                TrialOutcome.NoBackup,
                $"There is no backup in '{folder}': name a backup, or the folder of the nightly ones."
            );
    }

    private string ScratchConnectionString(string? scratchDatabase)
    {
        if (string.IsNullOrWhiteSpace(scratchDatabase))
        {
            throw new TrialSkippedException(
                TrialOutcome.NoScratchDatabase,
                "This is a backup of PostgreSQL: name an empty database for the copy with --scratch-database."
            );
        }

        if (scratchDatabase.Contains('=', StringComparison.Ordinal))
        {
            // Refuses a malformed one without showing its password.
            _ = DatabaseNames.Describe(
                new SiloSettings { DataFolder = options.DataFolder, PostgresConnectionString = scratchDatabase }
            );
            return scratchDatabase;
        }

        return options.PostgresConnectionString is null
            ? throw new StartRefusedException(
                "--scratch-database names no server: give a whole connection string, or --database, too."
            )
            : new NpgsqlConnectionStringBuilder(options.PostgresConnectionString)
            {
                Database = scratchDatabase,
            }.ConnectionString;
    }

    private async Task RestoreAndOpenCopy(
        string backup,
        Manifest manifest,
        Secrets knownSecrets,
        StorageOptions copy,
        CancellationToken cancellation
    )
    {
        if (Directory.Exists(copy.DataFolder))
        {
            Directory.Delete(copy.DataFolder, recursive: true); // left by a trial that was killed
        }

        await manifest.VerifyFiles(backup, cancellation);
        DemandDiskSpace(backup, PrivateFolder.Create(copy.DataFolder));
        copy = copy with { JournalKey = knownSecrets.JournalKey };
        IDatabaseCopy target = copy.PostgresConnectionString is null
            ? new SqliteCopy(copy, knownSecrets)
            : new PostgresCopy(copy);
        await target.Restore(
            backup,
            manifest,
            new(copy.DataFolder, backup, knownSecrets, isKeyLost: false),
            say,
            cancellation
        );
        cancellation.ThrowIfCancellationRequested();
        await OpenCopyAndVerifySecret(copy, knownSecrets.DemandKeysSecret(), cancellation);
    }

    /// <summary>The installation's own secrets come first, so that the backup of another one proves nothing.</summary>
    private Secrets SecretsFor(string backup)
    {
        Secrets included = new(backup, journalKey: null, keysSecret: null);
        var journalKey = secrets.JournalKey ?? included.JournalKey ?? secrets.DemandJournalKey();
        var keysSecret = secrets.KeysSecret ?? included.KeysSecret ?? secrets.DemandKeysSecret();
        return (included.JournalKey ?? journalKey) == journalKey && (included.KeysSecret ?? keysSecret) == keysSecret
            ? new(options.DataFolder, journalKey, keysSecret)
            : throw new StartRefusedException(
                "The backup has other secrets than this installation: name one of its own backups."
            );
    }
}
