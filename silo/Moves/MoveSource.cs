using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Moves;

/// <summary>
/// The SQLite file of a migration. A table in it prevents every start from the first copied row on, and names the
/// migration.
/// </summary>
internal static class MoveSource
{
    /// <summary>
    /// Names a migration that begins. An earlier incomplete target has another name and can never be completed.
    /// </summary>
    public static Task<string> MarkBegun(IDatabase source) =>
        source.RunInTransaction(async session =>
        {
            await session.RunScript(
                $"CREATE TABLE IF NOT EXISTS {StartObstacle.Moved} (one INTEGER NOT NULL PRIMARY KEY CHECK (one = 1), name TEXT NOT NULL, whole INTEGER NOT NULL)"
            );
            var name = Guid.NewGuid().ToString("N");
            await session.Execute([
                new(
                    $"INSERT INTO {StartObstacle.Moved} (one, name, whole) VALUES (1, @p0, 0) ON CONFLICT (one) DO UPDATE SET name = excluded.name",
                    [name]
                ),
            ]);
            await session.Commit();
            return name;
        });

    /// <summary>
    /// Records that every row was copied. The target is marked as complete afterwards; until then the migration can be
    /// run again.
    /// </summary>
    public static Task MarkFullyCopied(IDatabase source) =>
        source.RunScript($"UPDATE {StartObstacle.Moved} SET whole = 1");

    /// <summary>The name of the migration, and whether every row was copied; null if none was begun.</summary>
    public static async Task<(string Name, bool IsWhole)?> ReadMoveState(
        IDatabase source,
        CancellationToken cancellation
    )
    {
        var tables = await Tables.ListNames(source, cancellation);
        if (!tables.Contains(StartObstacle.Moved))
        {
            return null;
        }

        var rows = await source.Read(
            new Statement($"SELECT name, whole FROM {StartObstacle.Moved}", []),
            row => (row.Text("name"), row.Bool("whole")),
            cancellation
        );
        return rows[0];
    }

    /// <summary>
    /// Makes the source usable again. After a complete migration it begins a new epoch, because the target may have
    /// continued.
    /// </summary>
    /// <returns>True if the migration was complete.</returns>
    /// <exception cref="StartRefusedException">The installation was not migrated.</exception>
    public static async Task<bool> UndoMove(IDatabase source, string folder, CancellationToken cancellation)
    {
        var move = await ReadMoveState(source, cancellation)
            ?? throw new StartRefusedException("This installation was not migrated, so --take-back has nothing to do.");
        if (!move.IsWhole)
        {
            // An incomplete target can never start: no later migration has its name.
            await source.RunScript($"DROP TABLE {StartObstacle.Moved}");
            return false;
        }

        var name = Guid.NewGuid().ToString("N");
        RestoreDueFile.Write(folder, name);
        return await source.RunInTransaction(async session =>
        {
            await session.Execute([RestoreDueFile.StoreRestoreNameStatement(name)]);
            await session.RunScript($"DROP TABLE {StartObstacle.Moved}");
            await session.Commit();
            return true;
        });
    }
}
