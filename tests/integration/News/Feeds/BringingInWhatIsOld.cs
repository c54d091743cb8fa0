using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Feeds;

/// <summary>News of every day, and between it what came out elsewhere long before, at random but from a seed.</summary>
[Trait("Size", "rest")]
public class BringingInWhatIsOld
{
    private const int Days = 60;
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateTimeOffset start = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory, OnDatabases]
    public async Task backdated_entries_keep_a_feed_in_chronological_order_at_every_page_size(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        for (var seed = 1; seed <= 3; seed++)
        {
            FeedId feed = new($"centres/seed{seed}");
            var expected = await Fill(storage, feed, new Random(seed));
            foreach (var limit in new[] { 1, 7, 1000 })
            {
                Assert.Equal(
                    (seed, string.Join(' ', expected)),
                    (seed, string.Join(' ', await Walked(new(storage.Rows), feed, limit)))
                );
            }
        }
    }

    [Theory, OnDatabases]
    public async Task a_cursor_at_a_removed_and_readded_entry_repeats_no_entries(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        FeedId feed = new("centres/seed4");
        await Fill(storage, feed, new Random(4));
        FeedEntries entries = new(storage.Rows);
        var all = await entries.ListOlderEntries(feed, long.MaxValue, Days, none);
        var last = all.First(it => it.Stands != FeedSortKey.Compute(it.Place));

        Clock clock = new() { Now = start.AddDays(Days) };
        await storage.SetFeedEntry(feed, last.Update, 2, false, clock);
        await storage.SetFeedEntry(feed, last.Update, 3, true, clock);

        Assert.Equal(
            all.SkipWhile(it => it.Update != last.Update).Skip(1).Select(it => it.Update),
            (await entries.ListOlderEntries(feed, last.Place, Days, none)).Select(it => it.Update)
        );
    }

    /// <summary>Gives what came in, by when it came out, the newest first.</summary>
    private static async Task<IEnumerable<UpdateId>> Fill(OpenStorage storage, FeedId feed, Random random)
    {
        Clock clock = new();
        List<(UpdateId Update, DateTimeOffset Published)> all = [];
        for (var i = 0; i < Days; i++)
        {
            clock.Now = start.AddDays(i);
            var isOld = random.Next(3) == 0;
            var published = isOld ? clock.Now.AddDays(-8 - random.Next(Days)).AddMinutes(i) : clock.Now;
            UpdateId update = new($"upd-{feed.Value[^5..]}x{i:000}");
            await storage.Database.RunInTransaction(async session =>
            {
                await session.Execute([
                    Statement.Of(
                        $"""
                        INSERT INTO update_row (id, version, state, owner, revision, created, dated, published, others, topics, tags, networks)
                        VALUES ({update.Value}, 1, 'published', 'kbt', 1, {clock.Now}, {published}, {published}, '[]', '[]', '[]', '[]')
                        """
                    ),
                ]);
                await session.Commit();
                return true;
            });
            await storage.SetFeedEntry(feed, update, 1, true, clock);
            all.Add((update, published));
        }

        return all.OrderByDescending(it => it.Published).Select(it => it.Update);
    }

    private static async Task<IEnumerable<UpdateId>> Walked(FeedEntries entries, FeedId feed, int limit)
    {
        List<FeedEntry> all = [];
        for (
            ImmutableArray<FeedEntry> page;
            !(
                page = await entries.ListOlderEntries(feed, all.Count == 0 ? long.MaxValue : all[^1].Place, limit, none)
            ).IsEmpty;

        )
        {
            all.AddRange(page);
        }

        return all.Select(it => it.Update);
    }

    private sealed class Clock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = start;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
