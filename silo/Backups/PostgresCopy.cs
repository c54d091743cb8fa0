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
    /// <summary>What other roles keep from this one, at which pg_dump would fail. Never a table of the event log's owner.</summary>
    private static readonly Statement unreadableTables = Statement.Of(
        $"""
        SELECT format('%I.%I', n.nspname, c.relname) AS name FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE c.relkind IN ('r', 'p', 'S') AND n.nspname !~ '^(pg_|information_schema$)'
          AND c.relowner <> (SELECT relowner FROM pg_class WHERE oid = 'journal_head'::regclass)
          AND (NOT has_schema_privilege(n.oid, 'USAGE') OR NOT has_table_privilege(c.oid, 'SELECT') OR row_security_active(c.oid))
        """
    );

    public string Kind => "postgres";

    /// <summary>The size of the tables without indexes. The dump is compressed, and so usually smaller.</summary>
    public async Task<long> EstimateSize(CancellationToken cancellation)
    {
        await using var database = Reach(options);
        await OpenInstallation(database, cancellation);
        var tables = Statement.Of($"SELECT sum(pg_table_size(relid))::bigint AS bytes FROM pg_stat_user_tables");

        // It has to wait while the nightly erasure rewrites a table.
        var sizes = await database.Write(it => it.Query([tables], row => row.Long("bytes")), hasNoTimeLimit: true);
        return sizes[0];
    }

    /// <summary>The manifest and the dump use the same snapshot.</summary>
    public async Task<JournalState> Take(string folder, CancellationToken cancellation)
    {
        await using var database = Reach(options);
        await OpenInstallation(database, cancellation);
        var file = Path.Combine(folder, BackupFiles.Postgres);
        var programs = await Programs(database, cancellation);
        await PrivateFile.Open(file, FileMode.CreateNew).DisposeAsync();
        var unreadable = await database.Read(unreadableTables, row => row.Text("name"), cancellation);
        return await database.Write(
            async session =>
            {
                await session.Script("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
                var rows = await session.Query(
                    [new($"SELECT pg_export_snapshot() AS snapshot, {JournalState.Columns}", [])],
                    row => (JournalState.Of(row), row.Text("snapshot"))
                );
                var (journal, snapshot) = rows[0];
                await programs.Run(
                    "pg_dump",
                    [
                        "--no-password",
                        "--format=custom",
                        $"--snapshot={snapshot}",
                        $"--exclude-table-data={PostgresFiles.Table}",
                        $"--file={file}",
                        .. unreadable.Select(it => $"--exclude-table={it}"),
                    ]
                );
                await PostgresFiles.Save(
                    database.Source,
                    snapshot,
                    Path.Combine(folder, BackupFiles.PostgresFiles),
                    cancellation
                );
                return journal;
            },
            hasNoTimeLimit: true
        );
    }

    /// <summary>Checks that the archive can be read completely. The event log in it can be verified only after a restore.</summary>
    public async Task Verify(string folder, Action<string> say, CancellationToken cancellation)
    {
        await using var database = Reach(options);
        await (await Programs(database, cancellation)).Run(
            "pg_restore",
            ["--file=/dev/null", Path.Combine(folder, BackupFiles.Postgres)]
        );
        if (await database.Read(unreadableTables, row => row.Text("name"), cancellation) is [_, ..] unreadable)
        {
            say(
                $"The backup is without these tables of other roles, which this one may not read: {string.Join(", ", unreadable)}."
            );
        }

        say("The archive is readable. deploy/restore.sh verifies the event log in it.");
    }

    public async Task Note(Func<IDatabase, Task> write)
    {
        await using var database = Reach(options);
        await write(database);
    }

    /// <summary>A table prevents every start on the database until the restore is complete.</summary>
    public async Task Restore(
        string backup,
        Manifest manifest,
        RestoreTarget arrival,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        await PostgresEmpty.Make(options, cancellation);
        await using var database = Reach(options);
        await database.Open(cancellation);
        await using var held = await database.TryLock(alone: true, cancellation)
            ?? throw new StartRefusedException(
                "Another server uses this PostgreSQL database: stop it, or choose another database."
            );
        await Demand(
            database,
            it =>
                it.All(table => table == StartObstacle.Restoring || (options.IsTrial && table == StartObstacle.Trial)),
            "This database has tables, and a restore overwrites nothing: choose an empty database, or the name of a new one, with --database.",
            cancellation
        );
        var programs = await Programs(database, cancellation);
        var archive = Path.Combine(backup, BackupFiles.Postgres);
        var contents = await Contents(programs, archive);
        await database.Run($"CREATE TABLE IF NOT EXISTS {StartObstacle.Restoring} (one integer)");
        await new ArchiveRestore(programs, archive, PostgresEmpty.Name(options)).Run(contents, say);
        await PostgresFiles.Load(database.Source, Path.Combine(backup, BackupFiles.PostgresFiles), cancellation);

        var name = Guid.NewGuid().ToString("N");
        arrival.Settle(name);
        FailurePoint.TriggerIfSelected("restore-settled");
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

    private static PostgresDatabase Reach(StorageOptions options) =>
        new(options.WithPatience(), NullLogger<PostgresDatabase>.Instance);

    private static async Task OpenInstallation(PostgresDatabase database, CancellationToken cancellation)
    {
        await database.Open(cancellation);
        await Demand(
            database,
            it => it.Contains("journal_head"),
            "There is no event log in this database: give the database of the installation with --database.",
            cancellation
        );
        StartRefusedException.ThrowIf(await StartObstacle.Find(database, cancellation));
    }

    private static async Task Demand(
        PostgresDatabase database,
        Func<IReadOnlyList<string>, bool> holds,
        string sentence,
        CancellationToken cancellation
    )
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
        catch (StartRefusedException error)
            when (error.Message.Contains("unsupported version", StringComparison.Ordinal))
        {
            throw new StartRefusedException(
                "The backup was made by a newer PostgreSQL than this server: restore it on a server of that version or later.",
                error
            );
        }
    }

    private async Task<PostgresPrograms> Programs(PostgresDatabase database, CancellationToken cancellation)
    {
        var versions = await database.Read(
            Statement.Of($"SELECT current_setting('server_version_num')::bigint / 10000 AS version"),
            row => row.Long("version"),
            cancellation
        );
        return await PostgresPrograms.Find(options.Database!, (int)versions[0]);
    }

    private async Task Hold(
        PostgresDatabase database,
        Manifest manifest,
        RestoreTarget arrival,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        var found = (await database.Read(new($"SELECT {JournalState.Columns}", []), JournalState.Of, cancellation))[0];
        var isIntact = found == manifest.Journal;
        if (isIntact && arrival.JournalKey is { } key)
        {
            var copy = options with { JournalKey = key, IsCopy = true };
            isIntact = await JournalVerification.Run(copy, say, cancellation);
        }

        if (!isIntact)
        {
            throw new StartRefusedException(
                options.IsTrial
                    ? "The event log in the backup is not intact: check the installation with --verify, and make a new backup."
                    : $"The event log in the backup is not intact, so no server can start on it: drop the database {PostgresEmpty.Name(options)}, and restore another backup."
            );
        }
    }
}
