using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Feeds;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures how the cost of a feed depends on its length. Feeds of very different length in one database are activated
/// and read in turn, through their grains. SQL writes their rows and events, so the updates have no events or labels of
/// their own, one language, and the same publication time. The hashes are zeros, so this event log does not verify.
/// </summary>
internal static class Long
{
    private const int Chunk = 50_000;
    private static readonly int few = Scale.Of(1_000, tiny: 50);

    /// <summary>An even number, so that each of a pair is activated first equally often.</summary>
    private static readonly int starts = Scale.Of(12, tiny: 1);
    private static readonly int rounds = Scale.Of(25, tiny: 1);
    private const int Page = 20;
    private static readonly string[] tables =
    [
        "feed_row",
        "feed_entry",
        "update_row",
        "update_variant",
        "content",
        "picture",
    ];
    private static readonly FeedId warm = FeedId.OfTopic("identity");
    private static readonly FeedId small = FeedId.OfTopic("meaning");
    private static readonly FeedId large = FeedId.OfTopic("hope");
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateTimeOffset start = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly Dictionary<(string What, FeedId Feed), List<double>> times = [];

    public static async Task<int> Run(string folder, string database, string entries, int turns)
    {
        var most = long.Parse(entries, CultureInfo.InvariantCulture);
        var lengths = new Dictionary<FeedId, long>
        {
            [warm] = few,
            [small] = few,
            [large] = most,
        };
        var watch = Stopwatch.StartNew();
        await using (var services = await Store.Open(folder, database))
        {
            await Fill(services.GetRequiredService<IDatabase>(), lengths);
        }

        Say($"filled in {watch.Elapsed.TotalSeconds:0} s");
        if (database is not "sqlite")
        {
            await CompareWithStatistics(folder, database, most, turns);
        }

        for (var i = 0; i < starts; i++)
        {
            using var silo = await RunningSilo.Start(folder, database);
            await Wake(silo.Grains, warm);
            await Use(silo.Grains, warm, lengths[warm]);

            // Otherwise the first one would read from disk for both.
            await silo.Grains.FeedQueries.ListEntries(small, long.MaxValue, IFeedGrain.WindowSize + 1, none);
            await silo.Grains.FeedQueries.ListEntries(large, long.MaxValue, IFeedGrain.WindowSize + 1, none);
            await Wake(silo.Grains, i % 2 == 0 ? small : large);
            await Wake(silo.Grains, i % 2 == 0 ? large : small);
            for (var round = 0; round < rounds; round++)
            {
                await Use(silo.Grains, small, lengths[small]);
                await Use(silo.Grains, large, lengths[large]);
            }
        }

        var kind = database is "sqlite" ? "sqlite" : "postgres";
        Row($"activating a feed of {most} entries, {kind}", "activation", large, small, lengths);
        Row($"its newest entries, {kind}", "page one", large, small, lengths);
        Row($"a page in its middle, {kind}", "middle", large, small, lengths);
        Row($"its last page, {kind}", "last", large, small, lengths);
        return 0;
    }

    /// <summary>Only for PostgreSQL, because SQLite never gathers statistics.</summary>
    private static async Task CompareWithStatistics(string folder, string database, long length, int turns)
    {
        await using var original = Open(database);
        await using var copy = Open(await Copy(database));
        await Write(copy, $"ANALYZE {string.Join(", ", tables)}", []);
        FeedEntries without = new(new ReadModel(original));
        FeedEntries analysed = new(new ReadModel(copy));
        await Compare("the newest", it => it.ReadNewestAndPinnedEntries(large, IFeedGrain.WindowSize, none));
        await Compare("a page in the middle", it => it.ListOlderEntries(large, length / 2, Page + 1, none));

        PostgresDatabase Open(string connection) =>
            new(
                new() { DataFolder = folder, PostgresConnectionString = connection },
                NullLogger<PostgresDatabase>.Instance
            );

        Task Compare(string part, Func<FeedEntries, Task> read)
        {
            var what = $"a feed's query without statistics against with them, {part} of {length} entries";
            Comparison.Pair pair = new(() => read(without), () => read(analysed));
            return Comparison.Print(what, "with them", turns, [.. Enumerable.Repeat(pair, Scale.Of(100, tiny: 1))]);
        }
    }

    /// <summary>Copies a database that nobody uses, and returns the connection string of the copy.</summary>
    private static async Task<string> Copy(string database)
    {
        NpgsqlConnectionStringBuilder target = new(database);
        var name = target.Database;
        target.Database = $"{name}_analysed";
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand($"CREATE DATABASE {target.Database} TEMPLATE {name}");
        command.CommandTimeout = 0;
        await command.ExecuteNonQueryAsync();
        return target.ConnectionString;
    }

    private static async Task Fill(IDatabase database, Dictionary<FeedId, long> lengths)
    {
        foreach (var table in database.Dialect == "sqlite" ? [] : tables)
        {
            await Write(database, $"ALTER TABLE {table} SET (autovacuum_enabled = off)", []);
        }

        const string Id = "'upd-bench' || CAST(1000000000 + i AS TEXT)";
        var updates = lengths.Values.Max() + few;
        for (var from = 1L; from <= updates; from += Chunk)
        {
            object?[] numbers = [from, Math.Min(from + Chunk - 1, updates), start];
            await Write(
                database,
                $"""
                INSERT INTO update_row (id, version, state, owner, revision, created, dated, published, others, topics, tags, networks)
                {Numbers} SELECT {Id}, 2, 'published', 'kbt', 1, @p2, @p2, @p2, '[]', '["hope"]', '[]', '[]' FROM n
                """,
                numbers
            );
            await Write(
                database,
                $"INSERT INTO update_variant (update_id, revision, place, language, hash) {Numbers} SELECT {Id}, 1, 0, 'nb', 'bench' FROM n",
                numbers[..2]
            );
            await Write(
                database,
                $"""
                INSERT INTO content (hash, stream, title, summary, body, redacted)
                {Numbers} SELECT 'bench', 'update/u:' || {Id}, 'Nytt fra senteret', 'Vi møttes til felles kaffe og samtale. Alle er velkomne neste torsdag.', '', FALSE FROM n
                """,
                numbers[..2]
            );
        }

        var position = 0L;
        foreach (var (feed, length) in lengths)
        {
            const string Placeholder = "upd-placeholder";
            EntryJoined joined = new(new(Placeholder), 2, 1, start);
            var (payload, type) = (
                EventJson<FeedEvent>.Write(joined).Split(Placeholder),
                EventJson<FeedEvent>.NameOf(joined)
            );
            for (var from = 1L; from <= length; from += Chunk)
            {
                object?[] numbers = [from, Math.Min(from + Chunk - 1, length), feed.Value];
                await Write(
                    database,
                    $"""
                    INSERT INTO feed_entry (feed, update_id, place, seq, revision, source, gone)
                    {Numbers} SELECT @p2, {Id}, i, i, 1, 2, FALSE FROM n
                    """,
                    numbers
                );
                await Write(
                    database,
                    $"""
                    INSERT INTO journal (position, stream, version, type, payload, role, at, hash)
                    {Numbers} SELECT i + @p3, 'feed/f:' || @p2, i, @p4, @p5 || {Id} || @p6, 'operator', @p7, @p8 FROM n
                    """,
                    [.. numbers, position, type, payload[0], payload[1], start, new byte[32]]
                );
            }

            position += length;
            await Write(
                database,
                "INSERT INTO feed_row (id, version, count, last_entry) VALUES (@p0, @p1, @p1, @p2)",
                [feed.Value, length, start]
            );
        }

        await Write(database, "UPDATE journal_head SET position = @p0", [position]);
    }

    private const string Numbers = "WITH RECURSIVE n (i) AS (SELECT @p0 UNION ALL SELECT i + 1 FROM n WHERE i < @p1)";

    private static Task<bool> Write(IDatabase database, string sql, object?[] values) =>
        database.RunInTransaction(
            async session =>
            {
                await session.Execute([new Statement(sql, [.. values])]);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );

    private static Task Wake(IGrainFactory grains, FeedId feed) =>
        Time("activation", feed, () => grains.Feed(feed).GetNewestEntries(none));

    private static async Task Use(IGrainFactory grains, FeedId feed, long length)
    {
        await Time("page one", feed, () => grains.Feed(feed).GetNewestEntries(none));
        await Time("middle", feed, () => grains.FeedQueries.ListEntries(feed, length / 2, Page + 1, none));
        await Time("last", feed, () => grains.FeedQueries.ListEntries(feed, Page + 1, Page + 1, none));
    }

    private static async Task Time(string what, FeedId feed, Func<Task> work)
    {
        var begun = Stopwatch.GetTimestamp();
        await work();
        var taken = Stopwatch.GetElapsedTime(begun).TotalMilliseconds;
        if (!times.TryGetValue((what, feed), out var list))
        {
            times[(what, feed)] = list = [];
        }

        list.Add(taken);
    }

    private static void Row(string title, string what, FeedId of, FeedId than, Dictionary<FeedId, long> lengths)
    {
        var (one, other) = (Median(times[(what, of)]), Median(times[(what, than)]));
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {title} | {one:0.00} ms | of {lengths[than]}: {other:0.00} ms | {one / other:0.00} × the time |"
            )
        );
    }

    private static double Median(List<double> of)
    {
        var sorted = of.Order().ToArray();
        return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }

    private static void Say(string text) => Console.Error.WriteLine(text);
}
