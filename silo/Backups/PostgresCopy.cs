using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups;

/// <summary>Copies a PostgreSQL database with <c>pg_dump</c> and <c>pg_restore</c>.</summary>
internal sealed class PostgresCopy(StorageOptions options) : IDatabaseCopy
{
    /// <summary>
    /// What other roles keep from this one, at which pg_dump would fail. Never a table of the event log's owner.
    /// </summary>
    private static readonly Statement unreadableTables = Statement.Of(
        $"""
        SELECT format('%I.%I', n.nspname, c.relname) AS name FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE c.relkind IN ('r', 'p', 'S') AND n.nspname !~ '^(pg_|information_schema$)'
          AND c.relowner <> (SELECT relowner FROM pg_class WHERE oid = 'journal_head'::regclass)
          AND (NOT has_schema_privilege(n.oid, 'USAGE') OR NOT has_table_privilege(c.oid, 'SELECT') OR row_security_active(c.oid))
        """
    );

    public string DatabaseKind => "postgres";

    /// <summary>The size of the tables without indexes. The dump is compressed, and so usually smaller.</summary>
    public async Task<long> EstimateBytes(CancellationToken cancellation)
    {
        await using var database = CreateDatabaseClient(options);
        await OpenAndCheckInstallation(database, cancellation);
        var tables = Statement.Of($"SELECT sum(pg_table_size(relid))::bigint AS bytes FROM pg_stat_user_tables");

        // It has to wait while the nightly erasure rewrites a table.
        var sizes = await database.RunInTransaction(
            it => it.Query([tables], row => row.Long("bytes")),
            hasNoTimeLimit: true
        );
        return sizes[0];
    }

    /// <summary>The manifest and the dump use the same snapshot.</summary>
    public async Task<JournalState> TakeSnapshot(string folder, CancellationToken cancellation)
    {
        await using var database = CreateDatabaseClient(options);
        await OpenAndCheckInstallation(database, cancellation);
        var file = Path.Combine(folder, BackupFiles.Postgres);
        var programs = await FindPrograms(database, cancellation);
        await PrivateFile.Open(file, FileMode.CreateNew).DisposeAsync();
        var unreadable = await database.Read(unreadableTables, row => row.Text("name"), cancellation);
        return await database.RunInTransaction(
            async session =>
            {
                await session.RunScript("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
                var rows = await session.Query(
                    [new($"SELECT pg_export_snapshot() AS snapshot, {JournalState.Columns}", [])],
                    row => (JournalState.FromRow(row), row.Text("snapshot"))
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
                await PostgresFiles.ExportStoredFiles(
                    database.ReadDataSource,
                    snapshot,
                    Path.Combine(folder, BackupFiles.PostgresFiles),
                    cancellation
                );
                return journal;
            },
            hasNoTimeLimit: true
        );
    }

    /// <summary>
    /// Checks that the archive can be read completely. The event log in it can be verified only after a restore.
    /// </summary>
    public async Task VerifyCopy(string folder, Action<string> say, CancellationToken cancellation)
    {
        await using var database = CreateDatabaseClient(options);
        await (await FindPrograms(database, cancellation)).Run(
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

    public async Task UseOriginalDatabase(Func<IDatabase, Task> use)
    {
        await using var database = CreateDatabaseClient(options);
        await use(database);
    }

    /// <summary>A table prevents every start on the database until the restore is complete.</summary>
    public async Task Restore(
        string backup,
        Manifest manifest,
        RestoreTarget target,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        await PostgresDatabaseCreator.EnsureExists(options, cancellation);
        await using var database = CreateDatabaseClient(options);
        await database.Open(cancellation);
        await using var heldLock = await database.TryTakeProcessLock(alone: true, cancellation)
            ?? throw new StartRefusedException(
                "Another server uses this PostgreSQL database: stop it, or choose another database."
            );
        await DemandTables(
            database,
            it =>
                it.All(table =>
                    table == StartObstacle.Restoring || (options.IsTrialRestore && table == StartObstacle.Trial)
                ),
            "This database has tables, and a restore overwrites nothing: choose an empty database, or the name of a new one, with --database. "
                + "With the Debian package, see docs/operate/postgresql.md#restore.",
            cancellation
        );
        var programs = await FindPrograms(database, cancellation);
        var archive = Path.Combine(backup, BackupFiles.Postgres);
        var contents = await ListArchive(programs, archive);
        await database.RunScript($"CREATE TABLE IF NOT EXISTS {StartObstacle.Restoring} (one integer)");
        await new ArchiveRestore(programs, archive, PostgresDatabaseCreator.DatabaseName(options)).RestoreWithFallbacks(
            contents,
            say
        );
        await PostgresFiles.ImportStoredFiles(
            database.ReadDataSource,
            Path.Combine(backup, BackupFiles.PostgresFiles),
            cancellation
        );

        var name = RestoreDueFile.NewRestoreName(target.IsPlannedMove);
        target.WriteSecretsAnchorsAndDueFile(name);
        FailurePoint.TriggerIfSelected("restore-settled");
        await VerifyRestoredJournal(database, manifest, target, say, cancellation);
        await database.RunScript("ANALYZE");
        await database.RunInTransaction(async session =>
        {
            await session.Execute(target.MarkDatabaseStatements(name));
            await session.RunScript($"DROP TABLE {StartObstacle.Restoring}");
            await session.Commit();
            return true;
        });
    }

    private static PostgresDatabase CreateDatabaseClient(StorageOptions options) =>
        new(options.WithLongStatementTimeout(), NullLogger<PostgresDatabase>.Instance);

    private static async Task OpenAndCheckInstallation(PostgresDatabase database, CancellationToken cancellation)
    {
        await database.Open(cancellation);
        await DemandTables(
            database,
            it => it.Contains("journal_head"),
            "There is no event log in this database: give the database of the installation with --database.",
            cancellation
        );
        StartRefusedException.ThrowIfReasonGiven(await StartObstacle.FindReasonToRefuseStart(database, cancellation));
    }

    private static async Task DemandTables(
        PostgresDatabase database,
        Func<IReadOnlyList<string>, bool> holds,
        string sentence,
        CancellationToken cancellation
    )
    {
        if (!holds(await Tables.ListNames(database, cancellation)))
        {
            throw new StartRefusedException(sentence);
        }
    }

    /// <summary>
    /// Lists the archive, before anything is changed: pg_restore cannot read archives of a newer pg_dump.
    /// </summary>
    private static async Task<string> ListArchive(PostgresPrograms programs, string archive)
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

    private async Task<PostgresPrograms> FindPrograms(PostgresDatabase database, CancellationToken cancellation)
    {
        var versions = await database.Read(
            Statement.Of($"SELECT current_setting('server_version_num')::bigint / 10000 AS version"),
            row => row.Long("version"),
            cancellation
        );
        return await PostgresPrograms.FindForServerVersion(options.PostgresConnectionString!, (int)versions[0]);
    }

    private async Task VerifyRestoredJournal(
        PostgresDatabase database,
        Manifest manifest,
        RestoreTarget target,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        var state = (
            await database.Read(new Statement($"SELECT {JournalState.Columns}", []), JournalState.FromRow, cancellation)
        )[0];
        var isIntact = state == manifest.Journal;
        if (isIntact && target.JournalKey is { } key)
        {
            var copy = options with { JournalKey = key, IsBackupCopy = true };
            isIntact = await JournalVerification.Run(copy, say, cancellation);
        }

        if (!isIntact)
        {
            throw new StartRefusedException(
                options.IsTrialRestore
                    ? "The event log in the backup is not intact: check the installation with --verify, and make a new backup."
                    : $"The event log in the backup is not intact, so no server can start on it: drop the database {PostgresDatabaseCreator.DatabaseName(options)}, and restore another backup."
            );
        }
    }
}
