using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

public class TheWriteAheadLog
{
    /// <summary>The writer itself copies only after 64 MB.</summary>
    [Fact]
    public async Task the_write_ahead_log_is_checkpointed_while_the_writer_runs()
    {
        await using var fresh = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var database = OpenStorage.Connect(fresh.Options);
        await Write(Statement.Of($"CREATE TABLE page (number INTEGER, content BLOB)"));
        for (var number = 0; number < 80; number++)
        {
            await Write(Statement.Of($"INSERT INTO page VALUES ({number}, {new byte[500_000]})"));
        }

        await Waiting.Until(() => new FileInfo(Path.Combine(fresh.Folder, DataFiles.Sqlite)).Length > 10_000_000);

        Assert.Equal(
            80,
            (
                await database.Read(
                    new("SELECT COUNT(*) AS n FROM page", []),
                    row => row.Long("n"),
                    CancellationToken.None
                )
            ).Single()
        );

        Task Write(Statement statement) =>
            database.RunInTransaction(async session =>
            {
                await session.Execute([statement]);
                await session.Commit();
                return true;
            });
    }
}
