using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups;

/// <summary>Copies an SQLite file while it is in use, as a consistent snapshot without erased data.</summary>
internal sealed class SqliteCopy(StorageOptions options, Secrets secrets) : IDatabaseCopy
{
    public string Kind => "sqlite";

    public async Task<long> EstimateSize(CancellationToken cancellation)
    {
        options.DemandDatabase();
        secrets.DemandJournalKey();
        await using var database = Reach(options with { ReadOnly = true });
        var usedPages = Statement.Of(
            $"""
            SELECT (page_count - freelist_count) * page_size AS bytes
            FROM pragma_page_count(), pragma_freelist_count(), pragma_page_size()
            """
        );
        return (await database.Read(usedPages, row => row.Long("bytes"), cancellation))[0];
    }

    public async Task<JournalState> Take(string folder, CancellationToken cancellation)
    {
        options.DemandDatabase();
        secrets.DemandJournalKey();
        var copy = Path.Combine(folder, DataFiles.Sqlite);
        await PrivateFile.Open(copy, FileMode.CreateNew).DisposeAsync();
        await using (var database = Reach(options with { ReadOnly = true }))
        {
            using PreparedConnection connection = new(
                database.ConnectionString,
                SqliteDialect.Settings(options with { ReadOnly = true })
            );
            connection.Execute(Statement.Of($"VACUUM INTO {copy}"));
        }

        await using var copied = Reach(options with { ReadOnly = true, DataFolder = folder });
        return (await copied.Read(new($"SELECT {JournalState.Columns}", []), JournalState.Of, cancellation))[0];
    }

    public Task Verify(string folder, Action<string> say, CancellationToken cancellation) =>
        Verify(folder, secrets.DemandJournalKey(), say, cancellation);

    public async Task Note(Func<IDatabase, Task> write)
    {
        options.DemandDatabase();
        await using var database = Reach(options);
        await write(database);
    }

    /// <summary>The database file is moved last. An interrupted restore can be repeated until then.</summary>
    public async Task Restore(
        string backup,
        Manifest manifest,
        RestoreTarget arrival,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        var scratch = Path.Combine(options.DataFolder, BackupFiles.Scratch);
        Clear(scratch);
        PrivateFolder.Create(scratch);
        try
        {
            var file = Path.Combine(scratch, DataFiles.Sqlite);
            var name = Guid.NewGuid().ToString("N");
            await Copy(Path.Combine(backup, DataFiles.Sqlite), file, cancellation);
            arrival.CopyAnchors(scratch);
            if (arrival.JournalKey is { } key)
            {
                await Verify(scratch, key, say, cancellation);
            }

            await Name(scratch, name);
            Durable.Flush(file);
            arrival.Settle(name);
            FailurePoint.TriggerIfSelected("restore-settled");
            Durable.Move(file, Path.Combine(options.DataFolder, DataFiles.Sqlite));
        }
        finally
        {
            Clear(scratch);
        }
    }

    private static SqliteDatabase Reach(StorageOptions options) => new(options, NullLogger<SqliteDatabase>.Instance);

    private static void Clear(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task Copy(string from, string to, CancellationToken cancellation)
    {
        await using var source = File.OpenRead(from);
        await using var target = PrivateFile.Open(to, FileMode.CreateNew);
        await source.CopyToAsync(target, cancellation);
    }

    private async Task Name(string folder, string name)
    {
        await using var database = Reach(options with { ReadOnly = false, DataFolder = folder });
        await database.Write(async session =>
        {
            await session.Execute([RestoreDue.Named(name)]);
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

    private async Task Verify(string folder, string key, Action<string> say, CancellationToken cancellation)
    {
        var copy = options with { DataFolder = folder, JournalKey = key, IsCopy = true };
        if (!await JournalVerification.Run(copy, say, cancellation))
        {
            throw new StartRefusedException(
                "The event log in the copy is not intact, so the copy was discarded.",
                new InvalidDataException()
            );
        }
    }
}
