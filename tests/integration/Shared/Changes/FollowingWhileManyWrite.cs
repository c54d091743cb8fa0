using NetworkBackend.Changes;
using Npgsql;
using Xunit.Abstractions;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Changes;

/// <summary>A follower never has to look back: what it has not seen comes after what it has.</summary>
[Trait("Size", "rest")]
public class FollowingWhileManyWrite(ITestOutputHelper output)
{
    private const int Writers = 64;
    private const int ChangesEach = 12;

    /// <summary>
    /// Long enough that everybody else waits or goes on meanwhile: half a second of counting, in the middle of a
    /// transaction that has its position.
    /// </summary>
    private static readonly Dictionary<DatabaseKind, string> slow = new()
    {
        [DatabaseKind.Postgres] = "SELECT pg_sleep(0.5)",
        [DatabaseKind.Sqlite] =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000000) SELECT COUNT(*) FROM n",
    };

    [Theory, OnDatabases]
    public async Task a_follower_misses_no_change_while_many_processes_write(DatabaseKind kind)
    {
        var seed = Environment.TickCount & 0xffff;
        output.WriteLine($"seed {seed}");
        await using var database = await Databases.CreateWithSchema(kind);
        var processes = await OpenSeveral(database, 8);
        await using var bystander = await Bystander.Stand(database);

        var writing = Task.WhenAll(
            Enumerable
                .Range(0, Writers)
                .Select(writer => Task.Run(() => Write(processes[writer % 8], kind, writer, new(seed + writer))))
        );
        var all = Follow(processes[0], false, writing);
        var coalesced = Follow(processes[1], true, writing);
        await writing;

        var inTheEnd = await Read(processes[0], 0, false);
        Assert.Equal(Writers * ChangesEach, inTheEnd.Count);
        Assert.Equal(inTheEnd, await all);
        Assert.Equal(
            await Read(processes[0], 0, true),
            (await coalesced).GroupBy(it => it.Id).Select(it => it.Last()).OrderBy(it => it.Seq)
        );
        foreach (var process in processes)
        {
            await process.DisposeAsync();
        }
    }

    /// <summary>
    /// Half a writer's changes are of a thing of its own, the others of one that all of them change. The first writer's
    /// transactions stay open for long.
    /// </summary>
    private static async Task Write(OpenStorage process, DatabaseKind kind, int writer, Random random)
    {
        for (var version = 0; version < ChangesEach; version++)
        {
            Statement change = PublicChanges.InsertPublicChangeStatement(
                "update.revised",
                "update",
                random.Next(2) == 0 ? "upd-everybodys" : $"upd-{writer}",
                version,
                TestClock.Provider.Now()
            );
            Statement[] rows = writer == 0 && version % 6 == 3 ? [change, new(slow[kind], [])] : [change];
            var request = Request($"update/u:{writer}", version) with { Events = [new("a", "{}", [.. rows])] };
            Assert.IsType<AppendResult.Appended>(await process.Append(request));
        }
    }

    private static async Task<List<ChangeEntry>> Follow(OpenStorage storage, bool isCoalesced, Task writing)
    {
        List<ChangeEntry> seen = [];
        while (true)
        {
            var isOver = writing.IsCompleted;
            var more = await Read(storage, seen.Count == 0 ? 0 : seen[^1].Seq, isCoalesced);
            seen.AddRange(more);
            if (isOver)
            {
                return seen;
            }
        }
    }

    private static async Task<List<ChangeEntry>> Read(OpenStorage storage, long after, bool isCoalesced)
    {
        List<ChangeEntry> read = [];
        while (true)
        {
            var page = await ChangeSequence.ReadChanges(
                storage.Rows,
                new(read.Count == 0 ? after : read[^1].Seq, [], null, isCoalesced, 100),
                CancellationToken.None
            );
            read.AddRange(page);
            if (page.IsEmpty)
            {
                return read;
            }
        }
    }

    /// <summary>
    /// Somebody whose transaction is open all the while, as a backup's is: it keeps neither writers nor followers
    /// waiting.
    /// </summary>
    private sealed class Bystander(NpgsqlDataSource? source, NpgsqlConnection? connection) : IAsyncDisposable
    {
        public static async Task<Bystander> Stand(FreshDatabase database)
        {
            if (database.Kind == DatabaseKind.Sqlite)
            {
                return new(null, null);
            }

            var source = NpgsqlDataSource.Create(database.Options.PostgresConnectionString!);
            var connection = await source.OpenConnectionAsync();
            await using NpgsqlCommand command = new(
                "BEGIN ISOLATION LEVEL REPEATABLE READ; CREATE TABLE bystander (id int); SELECT COUNT(*) FROM journal",
                connection
            );
            await command.ExecuteNonQueryAsync();
            return new(source, connection);
        }

        public async ValueTask DisposeAsync()
        {
            if (connection is not null)
            {
                await connection.DisposeAsync();
                await source!.DisposeAsync();
            }
        }
    }
}
