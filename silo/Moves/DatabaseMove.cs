using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Silo.Moves;

/// <summary>
/// Migrates an installation from SQLite to PostgreSQL. If it is interrupted, the next run continues it. Neither
/// installation can start before it is complete, and only the new one afterwards.
/// </summary>
/// <remarks>
/// <para>When an installation moves to PostgreSQL, its API keys, cursors, <c>ETag</c>s and links must keep working.
/// Both databases have the same tables, so the migration copies all rows unchanged, and can resume after a broken
/// connection. It ends by comparing every row and verifying the event log.</para>
/// <para>No server can start on either database during the migration, which reads all data three times. The migration
/// loses no events, so it begins no new epoch. Going back to the SQLite file afterwards counts as a restore, because
/// the changes made on PostgreSQL are lost. Copying rows in this way requires that every table has a key and that no
/// table uses a database sequence. A test checks both.</para>
/// <para>Rejected alternative: Replay the event log. Texts, people, deadlines and the ids of commands are stored in
/// other tables, and would be missing.</para>
/// <para>Rejected alternative: Copy while the server runs, and catch up. The server would need a mechanism to track
/// changes to all tables outside the event log, only to save a few minutes of downtime once.</para>
/// </remarks>
/// <param name="options">The data folder of the source, and the target database.</param>
/// <param name="secrets">The secrets in that folder.</param>
/// <param name="say">Called with each line of output.</param>
/// <param name="progress">Called with the number of copied rows, and of all rows.</param>
internal sealed class DatabaseMove(
    StorageOptions options,
    Secrets secrets,
    Action<string> say,
    Action<long, long> progress
)
{
    /// <param name="folder">The new data folder.</param>
    /// <param name="cancellation">Interrupts the migration.</param>
    /// <exception cref="StartRefusedException">The migration failed. Nothing is lost.</exception>
    public async Task Run(string folder, CancellationToken cancellation)
    {
        var journalKey = secrets.DemandJournalKey();
        DemandNoEpochDue();
        MoveFolder moveFolder = new(options.DataFolder, folder);
        await using var source = await OpenSource(options.DataFolder, cancellation);
        await new RestoreDueFile(options, source).DemandEpochBegun(cancellation);
        await PostgresDatabaseCreator.EnsureExists(options, cancellation);
        await using var database = new PostgresDatabase(
            options.WithLongStatementTimeout(),
            NullLogger<PostgresDatabase>.Instance
        );
        await database.Open(cancellation);
        await using var heldLock = await database.TryTakeProcessLock(alone: true, cancellation)
            ?? throw new StartRefusedException(
                "Another server uses the PostgreSQL database: stop it, or choose another database with --to."
            );

        MoveTarget target = new(database);
        if (!await target.DemandEmptyOrSameMove(await MoveSource.ReadMoveState(source, cancellation), cancellation))
        {
            await target.TestPermissions();
            await target.MarkBegun(await MoveSource.MarkBegun(source));
        }

        await MigrateSchema(database);
        var tables = await MovedTables.Discover(source, database, cancellation);
        await CopyTables(source, target, tables, cancellation);
        FailurePoint.TriggerIfSelected("move-copied");

        await new MoveComparison(source, database).Compare(tables, say, cancellation);
        if (!await JournalVerification.Run(options with { JournalKey = journalKey }, say, cancellation))
        {
            throw new StartRefusedException(
                "The copied event log is not intact, so the migration was not completed: see docs/operate/security.md, Verify the event log."
            );
        }

        moveFolder.CopySecretsAndAnchors();
        await MoveSource.MarkFullyCopied(source);
        FailurePoint.TriggerIfSelected("move-settled");
        await target.MarkComplete();
    }

    /// <summary>Opens the SQLite file and migrates its schema.</summary>
    public static async Task<SqliteDatabase> OpenSource(string folder, CancellationToken cancellation)
    {
        if (!File.Exists(Path.Combine(folder, DataFiles.Sqlite)))
        {
            throw new StartRefusedException(
                $"There is no {DataFiles.Sqlite} in '{folder}': give the data folder of the installation with --from."
            );
        }

        SqliteDatabase source = new(
            new StorageOptions { DataFolder = folder }.WithLongStatementTimeout(),
            NullLogger<SqliteDatabase>.Instance
        );
        try
        {
            await source.Open(cancellation);
            await MigrateSchema(source);
            return source;
        }
        catch
        {
            await source.DisposeAsync();
            throw;
        }
    }

    private static Task<(int Version, bool Fresh)> MigrateSchema(IDatabase database) =>
        new Migrations(database, MigrationScript.LoadEmbedded(database.Dialect), TimeProvider.System).ApplyMissing();

    /// <summary>
    /// Refuses a source whose new epoch is due: <c>restored.due</c> would stay behind, and the new installation would
    /// continue the old epoch.
    /// </summary>
    private void DemandNoEpochDue()
    {
        if (File.Exists(Path.Combine(options.DataFolder, DataFiles.RestoreDue)))
        {
            throw new StartRefusedException(
                $"A restore or --take-back has not begun its new epoch in '{options.DataFolder}': start the server once, stop it, and migrate then."
            );
        }
    }

    private async Task CopyTables(
        SqliteDatabase source,
        MoveTarget target,
        ImmutableArray<MovedTable> tables,
        CancellationToken cancellation
    )
    {
        long all = 0;
        foreach (var table in tables)
        {
            all += await table.Count(source, cancellation);
        }

        var (at, last, done) = await target.ReadProgress(cancellation);
        foreach (var table in tables.SkipWhile(it => at is not null && it.Name != at))
        {
            ImmutableArray<object?> after = [];
            if (table.Name != at)
            {
                await target.BeginTable(table, done);
            }
            else if (last is not null)
            {
                after =
                [
                    .. MovedValue.ParseKey(
                        last,
                        table.KeyColumns.Select(name => table.Columns.Single(it => it.Name == name).PostgresType)
                    ),
                ];
            }

            while (await table.ReadPageAfter(source, after, cancellation) is { IsEmpty: false } rows)
            {
                done += rows.Length;
                await target.Add(table, rows, done);
                FailurePoint.TriggerIfSelected("move-chunk");
                progress(done, all);
                after = table.KeyOf(rows[^1]);
            }
        }
    }
}
