using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Proves a backup: restores and verifies it, opens the copy as a start does, and removes it. No silo runs on the copy, so it calls nobody.
/// </summary>
/// <param name="options">The installation, whose data folder holds the scratch folder.</param>
/// <param name="original">Its database, which gets the time of the success.</param>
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
    /// <param name="folder">A backup, or a folder of regular backups.</param>
    /// <param name="scratchDatabase">For PostgreSQL: the name of an empty database on the same server, or a connection string.</param>
    /// <param name="cancellation">Interrupts it. The copy is removed all the same.</param>
    /// <exception cref="StartRefusedException">The backup could not be restored.</exception>
    public async Task Run(string folder, string? scratchDatabase, CancellationToken cancellation)
    {
        var backup = Find(folder);
        say($"Trying the backup {backup}");
        var manifest = Manifest.Read(backup);
        var database = manifest.Database == "sqlite" ? null : ConnectionTo(scratchDatabase);
        var known = SecretsFor(backup);
        var scratch = PrivateFolder.Create(Path.Combine(PrivateFolder.Create(options.DataFolder), BackupFiles.Trial));
        await using (Claim(scratch))
        {
            try
            {
                var copy = options with
                {
                    DataFolder = Path.Combine(scratch, "copy"),
                    Database = database,
                    Alone = true,
                    IsTrial = true,
                };
                Task Work() => Restore(backup, manifest, known, copy, cancellation);
                await (database is null ? Work() : ScratchDatabase.Use(copy, Work, cancellation));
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
        if (manifest.Database != original.Kind)
        {
            say(
                "/drift does not show this trial, because the installation has another kind of database than the backup."
            );
            return;
        }

        await Note();
    }

    private static FileStream Claim(string scratch)
    {
        var file = Path.Combine(scratch, DataFiles.Lock);
        try
        {
            return PrivateFile.Open(file, FileMode.OpenOrCreate);
        }
        catch (IOException error) when (File.Exists(file))
        {
            throw new StartRefusedException("Another trial restore is running: wait until it has ended.", error);
        }
    }

    /// <summary>A full disk would stop the real server. Migrations can write the whole copy once more.</summary>
    private static void DemandRoom(string backup, string folder)
    {
        FileInfo file = new(Path.Combine(backup, DataFiles.Sqlite));
        if (file.Exists && new DriveInfo(folder).AvailableFreeSpace < 2 * file.Length)
        {
            throw new StartRefusedException(
                FormattableString.Invariant(
                    $"A trial restore needs {2 * file.Length / 1e6:F0} MB on the disk of the data folder: make room, or try it on another machine."
                )
            );
        }
    }

    private static async Task Open(StorageOptions copy, string keysSecret, CancellationToken cancellation)
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddNetworkStorage(copy.WithPatience())
            .AddNetworkGrains()
            .BuildServiceProvider();
        await services.GetRequiredService<StorageStart>().Prepare(cancellation);
        SiloSettings settings = new() { DataFolder = copy.DataFolder, KeysSecret = keysSecret };
        try
        {
            await new KeySecrets(settings, services.GetRequiredService<IDatabase>()).Prepare();
        }
        catch (StartRefusedException error)
        {
            throw new StartRefusedException(
                "The keys.secret of this installation does not belong to the backup: find the right one.",
                error
            );
        }
    }

    private string Find(string folder)
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)))
        {
            return folder;
        }

        return RegularBackups.NewestIn(folder, clock.GetUtcNow())
            ?? throw new StartRefusedException(
                $"There is no backup in '{folder}': name a backup, or the folder of the nightly ones."
            );
    }

    private string ConnectionTo(string? scratchDatabase)
    {
        if (string.IsNullOrWhiteSpace(scratchDatabase))
        {
            throw new StartRefusedException(
                "This is a backup of PostgreSQL: name an empty database for the copy with --scratch-database."
            );
        }

        if (scratchDatabase.Contains('=', StringComparison.Ordinal))
        {
            // Refuses a malformed one without showing its password.
            _ = DatabaseNames.Of(new() { DataFolder = options.DataFolder, Database = scratchDatabase });
            return scratchDatabase;
        }

        return options.Database is null
            ? throw new StartRefusedException(
                "--scratch-database names no server: give a whole connection string, or --database, too."
            )
            : new NpgsqlConnectionStringBuilder(options.Database) { Database = scratchDatabase }.ConnectionString;
    }

    private async Task Restore(
        string backup,
        Manifest manifest,
        Secrets known,
        StorageOptions copy,
        CancellationToken cancellation
    )
    {
        if (Directory.Exists(copy.DataFolder))
        {
            Directory.Delete(copy.DataFolder, recursive: true); // left by a trial that was killed
        }

        await manifest.Compare(backup, cancellation);
        DemandRoom(backup, PrivateFolder.Create(copy.DataFolder));
        copy = copy with { JournalKey = known.JournalKey };
        IDatabaseCopy target = copy.Database is null ? new SqliteCopy(copy, known) : new PostgresCopy(copy);
        await target.Restore(
            backup,
            manifest,
            new(copy.DataFolder, backup, known, isKeyLost: false),
            say,
            cancellation
        );
        cancellation.ThrowIfCancellationRequested();
        await Open(copy, known.DemandKeysSecret(), cancellation);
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

    /// <summary>The proof holds without it, as on another machine.</summary>
    private async Task Note()
    {
        try
        {
            await original.Note(database => BackupNote.Tried.Write(database, clock.GetUtcNow()));
        }
        catch (Exception error)
            when (error is StartRefusedException or StorageException or StatementFailedException or DbException)
        {
            say(
                $"/drift does not show this trial, because it could not be recorded: {error.Message.ReplaceLineEndings(" ")}"
            );
        }
    }
}
