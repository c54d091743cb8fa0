using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Feeds;

public class RowsOfAFeed
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly UpdateId update = new("upd-aaaaaaaa");

    [Fact]
    public void every_entry_write_is_guarded_against_an_older_version()
    {
        FeedEvent[] history =
        [
            new EntryJoined(update, 1, 1, noon),
            new EntryChanged(update, 2, 2),
            new EntryLeft(update, 3),
        ];
        Assert.All(history, change =>
            Assert.Single(
                new FeedDefinition().ReadModelRows(new("all", change, Feed.Empty, Feed.Empty, 7, noon)),
                row => row.ConstraintName == FeedDefinition.OlderNews
            )
        );
    }
}

public class NamingAFeed
{
    [Theory]
    [InlineData("joint")]
    [InlineData("all")]
    [InlineData("centres/kbt")]
    [InlineData("networks/knutepunkt")]
    [InlineData("topics/hope")]
    public void a_valid_feed_path_is_accepted_as_a_feed_id(string text) => Assert.True(FeedId.TryFrom(text, out _));

    [Theory]
    [InlineData("")]
    [InlineData("Joint")]
    [InlineData("centres/")]
    [InlineData("centres/kbt/x")]
    [InlineData("persons/per-1")]
    [InlineData("centres/../all")]
    public void an_invalid_feed_path_is_rejected_as_a_feed_id(string text) => Assert.False(FeedId.TryFrom(text, out _));

    [Fact]
    public void a_feed_id_is_built_from_its_centre_network_or_topic() =>
        Assert.Equal(
            ["centres/kbt", "networks/knutepunkt", "topics/hope"],
            new[]
            {
                FeedId.OfCentre(new OrganisationId("kbt")),
                FeedId.OfNetwork(new NetworkId("knutepunkt")),
                FeedId.OfTopic("hope"),
            }.Select(it => it.Value)
        );
}
