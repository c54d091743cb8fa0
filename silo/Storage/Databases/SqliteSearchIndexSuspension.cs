namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Takes SQLite's search index out of use within one transaction. Its triggers erase each word of a document from the
/// index's pages, which suits one erasure, but would take most of the time of a rebuild.
/// </summary>
internal sealed class SqliteSearchIndexSuspension(ISession session, ImmutableArray<string> triggers)
{
    /// <summary>Drops the triggers, and empties the index. <c>secure_delete</c> overwrites its pages.</summary>
    public static async ValueTask<SqliteSearchIndexSuspension> DropTriggersAndClear(ISession session)
    {
        var triggers = await session.Query(
            $"SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' AND tbl_name = 'search_document'",
            row => (Name: row.Text("name"), Sql: row.Text("sql"))
        );
        foreach (var (name, _) in triggers)
        {
            await session.RunScript($"DROP TRIGGER {name}");
        }

        await session.RunScript("INSERT INTO search_index (search_index) VALUES ('delete-all')");
        return new(session, [.. triggers.Select(it => it.Sql)]);
    }

    /// <summary>Indexes all documents in one pass, and creates the triggers again.</summary>
    public async ValueTask RebuildAndRestoreTriggers()
    {
        await session.RunScript("INSERT INTO search_index (search_index) VALUES ('rebuild')");
        foreach (var trigger in triggers)
        {
            await session.RunScript(trigger);
        }
    }
}
