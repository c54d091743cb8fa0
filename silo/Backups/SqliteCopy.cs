using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups;

/// <summary>Copies an SQLite file while it is in use, as a consistent snapshot without erased data.</summary>
internal sealed class SqliteCopy(StorageOptions options, Secrets secrets) : IDatabaseCopy
{
    public string DatabaseKind => "sqlite";

    public async Task<long> EstimateBytes(CancellationToken cancellation)
    {
        options.DemandDatabaseExists();
        secrets.DemandJournalKey();
        await using var database = CreateDatabaseClient(options with { IsReadOnly = true });
        var usedPages = Statement.Of(
            $"""
            SELECT (page_count - freelist_count) * page_size AS bytes
            FROM pragma_page_count(), pragma_freelist_count(), pragma_page_size()
            """
        );
        return (await database.Read(usedPages, row => row.Long("bytes"), cancellation))[0];
    }

    public async Task<JournalState> TakeSnapshot(string folder, CancellationToken cancellation)
    {
        options.DemandDatabaseExists();
        secrets.DemandJournalKey();
        await CopyWithoutErasedData(options.DataFolder, Path.Combine(folder, DataFiles.Sqlite));
        await using var copied = CreateDatabaseClient(options with { IsReadOnly = true, DataFolder = folder });
        return (
            await copied.Read(new Statement($"SELECT {JournalState.Columns}", []), JournalState.FromRow, cancellation)
        )[0];
    }

    public Task VerifyCopy(string folder, Action<string> say, CancellationToken cancellation) =>
        VerifyCopy(folder, secrets.DemandJournalKey(), say, cancellation);

    public async Task UseOriginalDatabase(Func<IDatabase, Task> use)
    {
        options.DemandDatabaseExists();
        await using var database = CreateDatabaseClient(options);
        await use(database);
    }

    /// <summary>The database file is moved last. An interrupted restore can be repeated until then.</summary>
    public async Task Restore(
        string backup,
        Manifest manifest,
        RestoreTarget target,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        var scratch = Path.Combine(options.DataFolder, BackupFiles.Scratch);
        DeleteFolderIfExists(scratch);
        PrivateFolder.Create(scratch);
        try
        {
            var file = Path.Combine(scratch, DataFiles.Sqlite);
            var name = RestoreDueFile.NewRestoreName(target.IsPlannedMove);

            // Not byte for byte, because the backups of earlier releases have remains.
            await CopyWithoutErasedData(backup, file);
            target.CopyMostCompleteAnchors(scratch);
            if (target.JournalKey is { } key)
            {
                await VerifyCopy(scratch, key, say, cancellation);
            }

            await MarkDatabaseAsRestored(scratch, target.MarkDatabaseStatements(name));
            DurableFiles.SyncToDisk(file);
            target.WriteSecretsAnchorsAndDueFile(name);
            FailurePoint.TriggerIfSelected("restore-settled");
            DurableFiles.Move(file, Path.Combine(options.DataFolder, DataFiles.Sqlite));
        }
        finally
        {
            DeleteFolderIfExists(scratch);
        }
    }

    private static SqliteDatabase CreateDatabaseClient(StorageOptions options) =>
        new(options, NullLogger<SqliteDatabase>.Instance);

    private static void DeleteFolderIfExists(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>
    /// Without <c>secure_delete</c>, the first page of a growing table keeps a copy of the rows that move out of it,
    /// and no later erasure would reach that copy.
    /// </summary>
    private async Task CopyWithoutErasedData(string fromFolder, string toFile)
    {
        await PrivateFile.Open(toFile, FileMode.CreateNew).DisposeAsync();
        var source = options with { IsReadOnly = true, DataFolder = fromFolder };
        await using var database = CreateDatabaseClient(source);
        var settings = $"{SqliteDialect.ConnectionPragmas(source)} PRAGMA secure_delete = ON;";
        using PreparedConnection connection = new(database.UnpooledConnectionString, settings);
        connection.Execute(Statement.Of($"VACUUM INTO {toFile}"));
    }

    private async Task MarkDatabaseAsRestored(string folder, Statement[] marks)
    {
        await using var database = CreateDatabaseClient(options with { IsReadOnly = false, DataFolder = folder });
        await database.RunInTransaction(async session =>
        {
            await session.Execute(marks);
            await session.Commit();
            return true;
        });

        // Only this file is moved, so the write-ahead log must be empty.
        if (!await database.TryPurgeErased())
        {
            throw new StartRefusedException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Another process uses the files in '{folder}': stop it, and restore again."
                )
            );
        }
    }

    private async Task VerifyCopy(string folder, string key, Action<string> say, CancellationToken cancellation)
    {
        var copy = options with { DataFolder = folder, JournalKey = key, IsBackupCopy = true };
        if (!await JournalVerification.Run(copy, say, cancellation))
        {
            throw new StartRefusedException(
                "The event log in the copy is not intact, so the copy was discarded.",
                new InvalidDataException()
            );
        }
    }
}
