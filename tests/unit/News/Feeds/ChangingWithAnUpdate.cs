using NetworkBackend.Feeds;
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
    public void creating_a_draft_changes_no_feed() => Assert.Empty(Of(Update.None, Inviting));

    [Fact]
    public void editing_a_draft_changes_no_feed() =>
        Assert.Empty(Of(Draft, Draft.After(Draft.Revise(Editor(Kbt), NoChange with { Tags = ["nytt"] }))));

    [Fact]
    public void accepting_an_invitation_before_publication_changes_no_feed() =>
        Assert.Empty(
            Of(Inviting, Inviting.After(Inviting.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept)))
        );

    [Fact]
    public void withdrawing_a_draft_changes_no_feed() => Assert.Empty(Of(Inviting, Dropped));

    [Fact]
    public void a_declined_invitation_changes_no_feed()
    {
        var two = Accepted.After(Accepted.Revise(Editor(Kbt), NoChange with { Invite = [Bikuben] }));
        Assert.Empty(Of(two, two.After(two.AnswerInvitation(Editor(Bikuben), Bikuben, ConsentAnswer.Decline))));
    }

    [Fact]
    public void a_published_update_joins_all_its_feeds() =>
        Assert.Equal(
            ["Joined all", "Joined centres/kbt", "Joined networks/knutepunkt", "Joined topics/hope"],
            Of(Inviting, Published)
        );

    [Fact]
    public void a_revision_changes_the_entry_in_every_feed()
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
    public void an_acceptance_adds_the_update_to_the_centres_and_joint_feeds_and_changes_the_others() =>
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
    public void a_withdrawn_consent_changes_the_entry_in_the_members_feed()
    {
        var accepted = Accepted with { Hashes = Accepted.Hashes with { Audience = Audience.Members } };
        Assert.Equal(
            ["Changed networks/knutepunkt/members"],
            Of(accepted, accepted.After(accepted.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Withdraw)))
        );
    }

    [Fact]
    public void a_withdrawn_consent_removes_the_update_from_the_centres_and_joint_feeds() =>
        Assert.Equal(
            ["Left centres/varres", "Left joint"],
            Of(Accepted, Accepted.After(Accepted.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Withdraw)))
                .Where(it => it.StartsWith("Left", StringComparison.Ordinal))
        );

    [Fact]
    public void a_withdrawn_update_leaves_every_feed() =>
        Assert.Equal(
            [
                "Left all",
                "Left centres/kbt",
                "Left centres/varres",
                "Left joint",
                "Left networks/knutepunkt",
                "Left topics/hope",
            ],
            Of(Accepted, Accepted.After(Accepted.Withdraw(Editor(Kbt), "Feil", Noon)))
        );

    [Fact]
    public void a_changed_topic_moves_the_update_between_topic_feeds()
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
    public void a_backdated_update_joins_each_feed_at_the_given_position()
    {
        var stands = Published.Feeds.ToDictionary(feed => feed, feed => (long)feed.Value.Length);
        Assert.All(FeedChanges.DeriveEvents(id, Inviting, Published, Version, Noon, stands), it =>
            Assert.Equal(it.Feed.Value.Length, Assert.IsType<EntryJoined>(it.Change).Stands)
        );
    }

    [Fact]
    public void feed_events_are_recorded_together_with_the_publishing_decision()
    {
        var decision = FeedChanges.AddFeedEventsToDecision(
            id,
            Inviting,
            Inviting.Publish(Editor(Kbt), NothingMissing, Noon)
        );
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
    public void a_refused_or_repeated_publication_records_no_feed_events()
    {
        Assert.Null(
            FeedChanges
                .AddFeedEventsToDecision(id, Published, Published.Publish(Editor(Kbt), NothingMissing, Noon))
                .SharedEvents
        );
        Assert.Null(
            FeedChanges
                .AddFeedEventsToDecision(id, Inviting, Inviting.Publish(Editor(Varres), NothingMissing, Noon))
                .SharedEvents
        );
    }
}
