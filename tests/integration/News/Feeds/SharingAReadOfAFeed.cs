using NetworkBackend.Feeds;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Feeds;

/// <summary>All updates of one commit tell their feed, and one read serves them all. A change that nobody announces shows whether the feed was read.</summary>
public class SharingAReadOfAFeed
{
    private static readonly FeedId feed = FeedId.All;
    private static readonly CancellationToken none = CancellationToken.None;
    private readonly StoppedClock clock = new();
    private int published;

    [Theory, OnDatabases]
    public async Task ends_with_a_later_change_and_after_a_moment(DatabaseKind kind)
    {
        await using var database = await Databases.Fresh(kind);
        await using var storage = await OpenStorage.Open(database);
        FeedNewest newest = new(new(storage.Rows), clock);
        await newest.Get(feed, none);
        var (first, second) = (await Publish(storage), await Publish(storage));
        newest.Changed(first);
        Assert.Equal(2, (await newest.Announced(feed, none)).Version);

        var third = await Publish(storage);
        newest.Changed(second);
        Assert.True(newest.IsAt(2));
        Assert.Equal(2, (await newest.Announced(feed, none)).Version);

        newest.Changed(third);
        Assert.False(newest.IsAt(2));
        Assert.Equal(3, (await newest.Announced(feed, none)).Version);

        await Publish(storage);
        newest.Changed();
        Assert.Equal(4, (await newest.Announced(feed, none)).Version);

        await Publish(storage);
        clock.Elapsed = FeedNewest.Grace;
        Assert.Equal(5, (await newest.Announced(feed, none)).Version);

        await Publish(storage);
        Assert.Equal(6, (await newest.Get(feed, none)).Version);
    }

    /// <summary>Returns its position.</summary>
    private async Task<long> Publish(OpenStorage storage)
    {
        var id = $"upd-shared{++published:0000}";
        await storage.Database.Write(async session =>
        {
            var now = TestClock.Provider.GetUtcNow();
            await session.Execute([Statement.Of($"""
                INSERT INTO update_row (id, version, state, owner, revision, created, dated, published, others, topics, tags, networks)
                VALUES ({id}, 1, 'published', 'kbt', 1, {now}, {now}, {now}, '[]', '[]', '[]', '[]')
                """)]);
            await session.Commit();
            return true;
        });
        await storage.Shows(feed, new(id), 1, belongs: true, TestClock.Provider);
        return (await storage.Numbers("SELECT position AS number FROM journal_head")).Single();
    }

    private sealed class StoppedClock : TimeProvider
    {
        public TimeSpan Elapsed { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Elapsed.Ticks;
    }
}
