using System.Text;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Silo;

/// <summary>Looks through everything that a database has.</summary>
internal static class EveryTable
{
    /// <summary>
    /// The tables in which any of these words stands, in whichever case. Bytes are looked at as text and as hex digits.
    /// </summary>
    public static async Task<IReadOnlyList<string>> FindContaining(IDatabase database, params string[] words) =>
        [
            .. (await ReadContents(database))
                .Where(table => words.Any(it => table.Text.Contains(it, StringComparison.OrdinalIgnoreCase)))
                .Select(it => it.Name),
        ];

    /// <summary>All rows of each table as one text.</summary>
    public static async Task<IReadOnlyList<(string Name, string Text)>> ReadContents(IDatabase database)
    {
        var tables = await database.Read(
            new(
                database is SqliteDatabase
                    ? "SELECT name FROM sqlite_master WHERE type = 'table'"
                    : "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
                []
            ),
            row => row.Text("name"),
            CancellationToken.None
        );
        Assert.Contains("journal", tables);
        List<(string Name, string Text)> found = [];
        foreach (var table in tables.Order(StringComparer.Ordinal))
        {
            var rows = await database.Read(
                new NetworkBackend.Shared.Journals.Statement($"SELECT * FROM {table}", []),
                row =>
                    string.Join(
                        '|',
                        row.Values()
                            .Select(value =>
                                value is byte[] bytes
                                    ? $"{Encoding.UTF8.GetString(bytes)} {Convert.ToHexString(bytes)}"
                                    : value.ToString()
                            )
                    ),
                CancellationToken.None
            );
            found.Add((table, string.Join('\n', rows)));
        }

        return found;
    }
}
