using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups;

/// <summary>Copies a PostgreSQL database with <c>pg_dump</c> and <c>pg_restore</c>.</summary>
internal sealed class PostgresCopy(StorageOptions options) : IDatabaseCopy
{
    public string Kind => "postgres";

    /// <summary>The manifest and the dump use the same snapshot.</summary>
    public async Task<JournalState> Take(string folder, CancellationToken cancellation)
    {
        await using var database = Reach(options);
        await database.Open(cancellation);
        await Demand(database, it => it.Contains("journal_head"), "There is no event log in this database: give the database of the installation with --database.",
            cancellation);
        StartRefusedException.ThrowIf(await StartObstacle.Find(database, cancellation));

        var (file, programs) = (Path.Combine(folder, BackupFiles.Postgres), await Programs(database, cancellation));
        await PrivateFile.Open(file, FileMode.CreateNew).DisposeAsync();
        return await database.Write(
            async session =>
            {
                await session.Script("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
                var (journal, snapshot) = (
                    await session.Query([new($"SELECT pg_export_snapshot() AS snapshot, {JournalState.Columns}", [])],
                        row => (JournalState.Of(row), row.Text("snapshot"))))[0];
                await programs.Run(
                    "pg_dump",
                    ["--no-password", "--format=custom", $"--snapshot={snapshot}", $"--exclude-table-data={PostgresFiles.Table}", $"--file={file}"]);
                await PostgresFiles.Save(database.Source, snapshot, Path.Combine(folder, BackupFiles.PostgresFiles), cancellation);
                return journal;
            },
            hasNoTimeLimit: true);
    }

    /// <summary>Checks that the archive can be read completely. The event log in it can be verified only after a restore.</summary>
    public async Task Verify(string folder, Action<string> say, CancellationToken cancellation)
    {
        await using var database = Reach(options);
        await (await Programs(database, cancellation)).Run("pg_restore", ["--file=/dev/null", Path.Combine(folder, BackupFiles.Postgres)]);
        say("The archive is readable. deploy/restore.sh verifies the event log in it.");
    }

    public async Task Note(DateTimeOffset began)
    {
        await using var database = Reach(options);
        await BackupNote.Write(database, began);
    }

    /// <summary>A table prevents every start on the database until the restore is complete.</summary>
    public async Task Restore(string backup, Manifest manifest, RestoreTarget arrival, Action<string> say, CancellationToken cancellation)
    {
        await PostgresEmpty.Make(options, cancellation);
        await using var database = Reach(options);
        await database.Open(cancellation);
        await using var held = await database.TryLock(alone: true, cancellation)
            ?? throw new StartRefusedException("Another server uses this PostgreSQL database: stop it, or choose another database.");
        await Demand(
            database,
            it => it.All(table => table == StartObstacle.Restoring),
            "This database has tables, and a restore overwrites nothing: choose an empty database, or the name of a new one, with --database.",
            cancellation);
        var programs = await Programs(database, cancellation);
        var (own, others) = ArchiveContents.Divide(await Contents(programs, Path.Combine(backup, BackupFiles.Postgres)));
        await database.Run($"CREATE TABLE IF NOT EXISTS {StartObstacle.Restoring} (one integer)");
        await RestoreArchive(programs, Path.Combine(backup, BackupFiles.Postgres), own, others, say);
        await PostgresFiles.Load(database.Source, Path.Combine(backup, BackupFiles.PostgresFiles), cancellation);

        var name = Guid.NewGuid().ToString("N");
        arrival.Settle(name);
        FailurePoint.Reach("restore-settled");
        await Hold(database, manifest, arrival, say, cancellation);
        await database.Run("ANALYZE");
        await database.Write(async session =>
        {
            await session.Execute([RestoreDue.Named(name)]);
            await session.Script($"DROP TABLE {StartObstacle.Restoring}");
            await session.Commit();
            return true;
        });
    }

    /// <summary>Restores the server's own objects in one transaction, or everything if they need the others.</summary>
    private async Task RestoreArchive(PostgresPrograms programs, string archive, string[] own, string[] others, Action<string> say)
    {
        string[] arguments =
            ["--no-password", "--single-transaction", "--exit-on-error", "--no-owner", "--no-privileges", $"--dbname={PostgresEmpty.Name(options)}"];
        using TemporaryFile list = new(own);
        try
        {
            await programs.Run("pg_restore", [.. arguments, $"--use-list={list.Path}", archive]);
            if (others.Length > 0)
            {
                say($"The server does not need these parts of the backup, and has left them out: {string.Join(", ", others)}.");
            }
        }
        catch (StartRefusedException) when (others.Length > 0)
        {
            // An administrator can have added an index, view or trigger that uses one of them.
            await programs.Run("pg_restore", [.. arguments, archive]);
        }
    }

    private static PostgresDatabase Reach(StorageOptions options) => new(options.WithPatience(), NullLogger<PostgresDatabase>.Instance);

    private static async Task Demand(PostgresDatabase database, Func<IReadOnlyList<string>, bool> holds, string sentence, CancellationToken cancellation)
    {
        if (!holds(await Tables.Of(database, cancellation)))
        {
            throw new StartRefusedException(sentence);
        }
    }

    /// <summary>Lists the archive, before anything is changed: pg_restore cannot read archives of a newer pg_dump.</summary>
    private static async Task<string> Contents(PostgresPrograms programs, string archive)
    {
        try
        {
            return await programs.Run("pg_restore", ["--list", archive]);
        }
        catch (StartRefusedException error) when (error.Message.Contains("unsupported version", StringComparison.Ordinal))
        {
            throw new StartRefusedException(
                "The backup was made by a newer PostgreSQL than this server: restore it on a server of that version or later.", error);
        }
    }

    private async Task<PostgresPrograms> Programs(PostgresDatabase database, CancellationToken cancellation)
    {
        var version = (await database.Read(
            Statement.Of($"SELECT current_setting('server_version_num')::bigint / 10000 AS version"), row => row.Long("version"), cancellation))[0];
        return await PostgresPrograms.Find(options.Database!, (int)version);
    }

    private async Task Hold(PostgresDatabase database, Manifest manifest, RestoreTarget arrival, Action<string> say, CancellationToken cancellation)
    {
        var found = (await database.Read(new($"SELECT {JournalState.Columns}", []), JournalState.Of, cancellation))[0];
        if (found != manifest.Journal
            || (arrival.JournalKey is { } key && !await JournalVerification.Run(options with { JournalKey = key, IsCopy = true }, say, cancellation)))
        {
            throw new StartRefusedException(
                $"The event log in the backup is not intact, so no server can start on it: drop the database {PostgresEmpty.Name(options)}, and restore another backup.");
        }
    }

    private sealed class TemporaryFile : IDisposable
    {
        public TemporaryFile(string[] lines) => File.WriteAllLines(Path, lines);

        public string Path { get; } = System.IO.Path.GetTempFileName();

        public void Dispose() => File.Delete(Path);
    }
}
