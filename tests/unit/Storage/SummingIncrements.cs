using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Tests.Storage;

public class SummingIncrements
{
    private static readonly EntryJoined joined = new(new("upd-aaaaaaaa"), 2, 1, TestClock.OrdinaryDay);

    [Fact]
    public void increments_of_a_feed_are_summed_into_one_row_with_the_last_version() =>
        Assert.Equal(
            ["all 3 3", "joint 1 1"],
            FeedRows(("all", 1, joined), ("joint", 1, joined), ("all", 2, joined), ("all", 3, joined))
        );

    [Fact]
    public void increments_are_not_summed_across_another_change_of_the_table() =>
        Assert.Equal(
            ["all 1 1", "2 all", "all 4 2"],
            FeedRows(
                ("all", 1, joined),
                ("all", 2, new EntryLeft(joined.Update, 3)),
                ("all", 3, joined),
                ("all", 4, joined)
            )
        );

    /// <summary>
    /// The first values of each statement on feed_row: feed, version and increment, or version and feed.
    /// </summary>
    private static IEnumerable<string> FeedRows(params (string Feed, int Version, FeedEvent Change)[] events)
    {
        var statements =
            from recorded in events
            from row in new FeedDefinition().ReadModelRows(
                new(recorded.Feed, recorded.Change, Feed.Empty, Feed.Empty, recorded.Version, joined.At)
            )
            select BatchStatement.ForEventRow(recorded.Version, row, position: 1);
        return Increments
            .MergeIncrementsOfSameRow([.. statements])
            .Select(it => it.Statement)
            .Where(it => it.Sql.Contains("feed_row", StringComparison.Ordinal))
            .Select(it => string.Join(' ', it.Values.Take(3)));
    }
}
