using Microsoft.Data.Sqlite;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A connection to the SQLite file whose read failed is closed. The driver keeps closed connections for the next who
/// opens one.
/// </summary>
public class ReadingInVain
{
    [Fact]
    public async Task a_failed_sqlite_read_leaves_no_read_only_connection_in_the_pool()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await Open(database);
        for (var i = 0; i < 3; i++)
        {
            await Assert.ThrowsAsync<SqliteException>(async () =>
                await storage.Database.Read(
                    new("SELECT nothing FROM nowhere", []),
                    row => row.Long("nothing"),
                    CancellationToken.None
                )
            );
        }

        // As Orleans does for a snapshot or a reminder.
        await using SqliteConnection other = new(storage.Database.ConnectionString);
        await other.OpenAsync();
        await using var command = other.CreateCommand();
        command.CommandText = "UPDATE journal_head SET position = position";

        Assert.Equal(1, await command.ExecuteNonQueryAsync());
    }
}
