using NetworkBackend.Feeds;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Feeds;

public class RowsOfAFeed
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly UpdateId update = new("upd-aaaaaaaa");

    [Fact]
    public void are_guarded_against_what_is_older()
    {
        FeedEvent[] history =
        [
            new EntryJoined(update, 1, 1, noon),
            new EntryChanged(update, 2, 2),
            new EntryLeft(update, 3),
        ];
        Assert.All(history, change =>
            Assert.Single(new FeedDefinition().ReadModelRows(new("all", change, Feed.Empty, Feed.Empty, 7, noon)), row =>
                row.ConstraintName == FeedDefinition.OlderNews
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
    public void takes_its_address(string text) => Assert.True(FeedId.TryFrom(text, out _));

    [Theory]
    [InlineData("")]
    [InlineData("Joint")]
    [InlineData("centres/")]
    [InlineData("centres/kbt/x")]
    [InlineData("persons/per-1")]
    [InlineData("centres/../all")]
    public void takes_nothing_else(string text) => Assert.False(FeedId.TryFrom(text, out _));

    [Fact]
    public void is_told_by_what_it_is_of() =>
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
