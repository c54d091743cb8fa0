using NetworkBackend.Feeds;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Feeds;

/// <summary>What happens to feeds when an update changes, from <see cref="FeedChanges"/>.</summary>
public class ChangingWithAnUpdate
{
    private const long Version = 7;
    private static readonly UpdateId id = new("upd-aaaaaaaa");

    private static string[] Of(Update before, Update after) =>
        [
            .. FeedChanges
                .DeriveEvents(id, before, after, Version, Noon)
                .Select(it => $"{it.Change.GetType().Name[5..]} {it.Feed}"),
        ];

    [Fact]
    public void is_nothing_for_a_draft() => Assert.Empty(Of(Update.None, Inviting));

    [Fact]
    public void is_nothing_for_an_edited_draft() =>
        Assert.Empty(Of(Draft, Draft.After(Draft.Revise(Editor(Kbt), NoChange with { Tags = ["nytt"] }))));

    [Fact]
    public void is_nothing_for_an_answer_before_it_is_out() =>
        Assert.Empty(Of(Inviting, Inviting.After(Inviting.Answer(Editor(Varres), Varres, ConsentAnswer.Accept))));

    [Fact]
    public void is_nothing_for_a_draft_that_is_withdrawn() => Assert.Empty(Of(Inviting, Dropped));

    [Fact]
    public void is_nothing_when_nothing_public_changes()
    {
        var two = Accepted.After(Accepted.Revise(Editor(Kbt), NoChange with { Invite = [Bikuben] }));
        Assert.Empty(Of(two, two.After(two.Answer(Editor(Bikuben), Bikuben, ConsentAnswer.Decline))));
    }

    [Fact]
    public void joins_every_feed_when_it_comes_out() =>
        Assert.Equal(
            ["Joined all", "Joined centres/kbt", "Joined networks/knutepunkt", "Joined topics/hope"],
            Of(Inviting, Published)
        );

    [Fact]
    public void changes_every_feed_when_it_is_revised()
    {
        var changes = FeedChanges.DeriveEvents(
            id,
            Accepted,
            Accepted.After(Accepted.Revise(Editor(Kbt), NoChange with { Tags = ["nytt"] })),
            Version,
            Noon
        );
        Assert.Equal(6, changes.Length);
        Assert.All(changes, it => Assert.Equal(new EntryChanged(id, Version, 2), it.Change));
    }

    [Fact]
    public void joins_the_feed_of_a_centre_that_accepts_and_shows_its_name_in_the_others() =>
        Assert.Equal(
            [
                "Changed all",
                "Changed centres/kbt",
                "Joined centres/varres",
                "Joined joint",
                "Changed networks/knutepunkt",
                "Changed topics/hope",
            ],
            Of(Published, Accepted)
        );

    [Fact]
    public void changes_the_members_feed_that_shows_a_name_which_is_taken_away()
    {
        var accepted = Accepted with { Hashes = Accepted.Hashes with { Audience = Audience.Members } };
        Assert.Equal(
            ["Changed networks/knutepunkt/members"],
            Of(accepted, accepted.After(accepted.Answer(Editor(Varres), Varres, ConsentAnswer.Withdraw)))
        );
    }

    [Fact]
    public void leaves_the_feeds_that_it_no_longer_belongs_in() =>
        Assert.Equal(
            ["Left centres/varres", "Left joint"],
            Of(Accepted, Accepted.After(Accepted.Answer(Editor(Varres), Varres, ConsentAnswer.Withdraw)))
                .Where(it => it.StartsWith("Left", StringComparison.Ordinal))
        );

    [Fact]
    public void leaves_every_feed_when_it_is_withdrawn() =>
        Assert.Equal(
            [
                "Left all",
                "Left centres/kbt",
                "Left centres/varres",
                "Left joint",
                "Left networks/knutepunkt",
                "Left topics/hope",
            ],
            Of(Accepted, Accepted.After(Accepted.Withdraw(Editor(Kbt), "Feil", "hash", Noon)))
        );

    [Fact]
    public void leaves_one_topic_and_joins_the_other()
    {
        var changes = Of(
            Published,
            Published.After(Published.Revise(Editor(Kbt), NoChange with { Topics = ["meaning"] }))
        );
        Assert.Equal(
            ["Joined topics/meaning", "Left topics/hope"],
            changes.Where(it => !it.StartsWith("Changed", StringComparison.Ordinal)).Order()
        );
    }

    [Fact]
    public void puts_what_is_old_where_it_would_stand()
    {
        var stands = Published.Feeds.ToDictionary(feed => feed, feed => (long)feed.Value.Length);
        Assert.All(FeedChanges.DeriveEvents(id, Inviting, Published, Version, Noon, stands), it =>
            Assert.Equal(it.Feed.Value.Length, Assert.IsType<EntryJoined>(it.Change).Stands)
        );
    }

    [Fact]
    public void is_recorded_with_the_decision_that_it_follows_from()
    {
        var decision = FeedChanges.AddToDecision(id, Inviting, Inviting.Publish(Editor(Kbt), NothingMissing, Noon));
        var shared = decision.SharedEvents!(Version, Noon);
        Assert.Equal(
            ["feed/f:all", "feed/f:centres/kbt", "feed/f:networks/knutepunkt", "feed/f:topics/hope"],
            shared.Select(it => it.Stream)
        );
        Assert.All(shared, it =>
            Assert.Equal(new EntryJoined(id, Version, 1, Noon), EventJson<FeedEvent>.Read(it.Type, it.Payload))
        );
    }

    [Fact]
    public void is_nothing_where_the_decision_is_a_refusal_or_changes_nothing()
    {
        Assert.Null(FeedChanges.AddToDecision(id, Published, Published.Publish(Editor(Kbt), NothingMissing, Noon)).SharedEvents);
        Assert.Null(FeedChanges.AddToDecision(id, Inviting, Inviting.Publish(Editor(Varres), NothingMissing, Noon)).SharedEvents);
    }
}
