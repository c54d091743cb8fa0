using System.Data.Common;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Moves;

/// <summary>
/// The PostgreSQL database of a migration. A table in it names the source, stores the progress, and prevents every
/// start until the end.
/// </summary>
internal sealed class MoveTarget(IDatabase database)
{
    private const string Table = StartObstacle.Moving;
    private const string Creation =
        $"CREATE TABLE IF NOT EXISTS {Table} (one integer PRIMARY KEY, source text NOT NULL, at text COLLATE \"C\", key text, done bigint NOT NULL)";

    /// <summary>Checks that the database is empty, or belongs to this migration.</summary>
    /// <param name="move">The migration that was begun from the source, if any.</param>
    /// <param name="cancellation">Interrupts the check.</param>
    /// <returns>True if the migration was begun in this database.</returns>
    /// <exception cref="StartRefusedException">It contains something else.</exception>
    public async Task<bool> DemandEmptyOrSameMove((string Name, bool IsWhole)? move, CancellationToken cancellation)
    {
        var tables = await Tables.ListNames(database, cancellation);
        var known = tables.Contains(Table)
            ? await database.Read(
                new Statement($"SELECT source FROM {Table}", []),
                row => row.Text("source"),
                cancellation
            )
            : [];
        var sentence = known switch
        {
            [var name] when name == move?.Name => null,
            [_] =>
                "The PostgreSQL database contains an incomplete migration of another installation, or an earlier one of this installation: drop it, or choose an empty database with --to.",
            _ when move is { IsWhole: true } =>
                "This installation was already migrated: start the new one, or run --take-back before you migrate again.",
            _ when tables.Any(it => it != Table) =>
                "The PostgreSQL database has tables, and a migration overwrites nothing: choose an empty database, or the name of a new one, with --to.",
            _ => null,
        };
        StartRefusedException.ThrowIfReasonGiven(sentence);

        return known is [_];
    }

    /// <summary>
    /// Tries what <see cref="MarkBegun"/> does and rolls it back, to detect missing permissions before the source is
    /// marked.
    /// </summary>
    /// <exception cref="StartRefusedException">The user cannot create tables.</exception>
    public async Task TestPermissions()
    {
        try
        {
            await database.RunInTransaction(async session =>
            {
                await session.RunScript(Creation);
                return true;
            });
        }
        catch (DbException error)
        {
            throw new StartRefusedException(
                $"Tables cannot be created in the PostgreSQL database, so the migration was not begun: {error.Message.ReplaceLineEndings(" ")}",
                error
            );
        }
    }

    /// <summary>
    /// Called before the schema is created, so that an incomplete target never looks like an empty installation.
    /// </summary>
    public Task MarkBegun(string name) =>
        database.RunInTransaction(async session =>
        {
            await session.RunScript(Creation);
            await session.Execute([
                new($"INSERT INTO {Table} (one, source, done) VALUES (1, @p0, 0) ON CONFLICT (one) DO NOTHING", [name]),
            ]);
            await session.Commit();
            return true;
        });

    /// <summary>The table that is being copied, its last copied key, and the number of copied rows.</summary>
    public async Task<(string? Table, string? Key, long Done)> ReadProgress(CancellationToken cancellation)
    {
        var rows = await database.Read(
            new Statement($"SELECT at, key, done FROM {Table}", []),
            row => (row.TextOrNull("at"), row.TextOrNull("key"), row.Long("done")),
            cancellation
        );
        return rows[0];
    }

    /// <summary>Begins a table, and deletes rows that schema migrations may have inserted.</summary>
    public Task BeginTable(MovedTable table, long done) =>
        database.RunInTransaction(
            async session =>
            {
                await session.RunScript($"DELETE FROM {table.Name}");
                await session.Execute([
                    new($"UPDATE {Table} SET at = @p0, key = NULL, done = @p1", [table.Name, done]),
                ]);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );

    /// <summary>Writes rows and the progress in one transaction.</summary>
    public Task Add(MovedTable table, ImmutableArray<MovedRow> rows, long done) =>
        database.RunInTransaction(
            async session =>
            {
                await session.Execute([
                    .. rows.Select(table.InsertStatement),
                    new(
                        $"UPDATE {Table} SET key = @p0, done = @p1",
                        [MovedValue.SerialiseKey(table.KeyOf(rows[^1])), done]
                    ),
                ]);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );

    /// <summary>
    /// Prevents further starts on the target, so that it cannot run beside the source. Safe to repeat.
    /// </summary>
    /// <param name="source">The database that was migrated.</param>
    /// <exception cref="StartRefusedException">
    /// The target belongs to another installation, or a server runs on it.
    /// </exception>
    public async Task BlockStarts(IDatabase source, CancellationToken cancellation)
    {
        var tables = await Tables.ListNames(database, cancellation);
        if (
            !tables.Contains("installation")
            || !(await ReadKeyCheckValue(source, cancellation)).SequenceEqual(
                await ReadKeyCheckValue(database, cancellation)
            )
        )
        {
            throw new StartRefusedException(
                "The PostgreSQL database belongs to another installation: give the database that this one was migrated to with --to."
            );
        }

        await using var heldLock = await database.TryTakeProcessLock(alone: true, cancellation)
            ?? throw new StartRefusedException(
                "A server uses the PostgreSQL database: stop it, and run --take-back again."
            );
        await database.RunScript($"CREATE TABLE IF NOT EXISTS {StartObstacle.TakenBack} (one integer)");
    }

    /// <summary>Completes the migration. From now on servers can start on the target.</summary>
    public async Task MarkComplete()
    {
        await database.RunScript("ANALYZE");
        await database.RunScript($"DROP TABLE {Table}");
    }

    /// <summary>Identifies an installation by the check value of its journal key, which a migration keeps.</summary>
    private static async Task<ImmutableArray<string>> ReadKeyCheckValue(
        IDatabase database,
        CancellationToken cancellation
    ) =>
        await database.Read(
            new Statement("SELECT value FROM installation WHERE name = 'journal-key-check'", []),
            row => row.Text("value"),
            cancellation
        );
}
