using NetworkBackend.Feeds;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>
/// What the network wanted from the start, through the pure states alone: one item, many feeds, each centre's own word.
/// </summary>
public class AStory
{
    private static readonly OrganisationId[] invited =
    [
        new("varres"),
        new("bikuben"),
        new("sagatun"),
        new("rom-agder"),
    ];
    private readonly Dictionary<FeedId, FeedByHand> _feeds = [];
    private Update _update = Update.None;
    private long _version;

    public AStory()
    {
        Do(
            _update.CreateDraft(
                Editor(Kbt),
                Written with
                {
                    Invite = [.. invited],
                },
                HashesOf(Content),
                NothingMissing,
                Noon
            )
        );
        Do(_update.Publish(Editor(Kbt), NothingMissing, Noon));
    }

    [Fact]
    public void a_published_update_is_at_once_in_the_all_feed_and_its_owners_feed() =>
        Assert.Equal(
            ["all", "centres/kbt"],
            Showing()
                .Where(feed =>
                    !feed.StartsWith("topics/", StringComparison.Ordinal)
                    && !feed.StartsWith("networks/", StringComparison.Ordinal)
                )
        );

    [Fact]
    public void an_invited_centres_feed_shows_the_update_only_after_accepting()
    {
        Accept("bikuben");
        Assert.Equal(
            ["centres/bikuben", "centres/kbt"],
            Showing().Where(it => it.StartsWith("centres/", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void the_update_joins_the_centres_feeds_in_the_order_of_acceptance()
    {
        Accept("sagatun");
        Accept("varres");
        Assert.Equal(
            ["sagatun", "varres"],
            _feeds
                .Where(it =>
                    it.Value.Joined is not null && invited.Contains(new OrganisationId(it.Key.Value.Split('/')[^1]))
                )
                .OrderBy(it => it.Value.Joined)
                .Select(it => it.Key.Value.Split('/')[^1])
        );
    }

    [Fact]
    public void a_revision_keeps_its_place_in_every_feed_and_gets_a_new_sequence_number()
    {
        Accept("bikuben");
        var before = _feeds.ToDictionary(it => it.Key, it => it.Value.Entry);
        Do(_update.Revise(Editor(Kbt), NoChange with { Tags = ["nytt"] }));
        Assert.All(_feeds, feed =>
            Assert.Equal(
                (before[feed.Key]!.Place, 2, true),
                (feed.Value.Entry!.Place, feed.Value.Entry.Revision, feed.Value.Entry.Seq > before[feed.Key]!.Seq)
            )
        );
    }

    [Fact]
    public void a_withdrawn_consent_removes_the_update_only_from_that_centres_feed()
    {
        Accept("bikuben");
        Accept("varres");
        Do(_update.AnswerInvitation(Editor(new("bikuben")), new("bikuben"), ConsentAnswer.Withdraw));
        Assert.Equal(
            ["centres/kbt", "centres/varres"],
            Showing().Where(it => it.StartsWith("centres/", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void a_withdrawn_update_leaves_every_feed_and_a_tombstone_remains()
    {
        Accept("bikuben");
        Do(_update.AnswerInvitation(Editor(new("bikuben")), new("bikuben"), ConsentAnswer.Withdraw));
        Do(_update.Withdraw(Editor(Kbt), "Feil", Noon));
        Assert.Empty(Showing());
        Assert.All(_feeds.Values, it => Assert.False(it.Known!.IsPresent));
        Assert.Equal(UpdateRefusals.Withdrawn, _update.CheckVisible(As("public")));
    }

    private void Accept(string centre) =>
        Do(_update.AnswerInvitation(Editor(new(centre)), new(centre), ConsentAnswer.Accept));

    private IEnumerable<string> Showing() =>
        _feeds.Where(it => it.Value.Entry is not null).Select(it => it.Key.Value).Order(StringComparer.Ordinal);

    private void Do(Decision<UpdateEvent> decision)
    {
        var before = _update;
        _update = before.After(decision);
        _version += decision.Events.Length;
        foreach (var (feed, change) in FeedChanges.DeriveEvents(new("upd-aaaaaaaa"), before, _update, _version, Noon))
        {
            _feeds.TryAdd(feed, new());
            _feeds[feed].Take(change, _version);
        }
    }

    /// <summary>One feed's word on the one update. Order of joining over feeds is the update's version.</summary>
    private sealed class FeedByHand
    {
        private long _version;

        public EntryPresence? Known { get; private set; }

        public Shown? Entry { get; private set; }

        public long? Joined { get; private set; }

        public void Take(FeedEvent change, long at)
        {
            _version++;
            (Known, Entry) = change switch
            {
                EntryJoined joined => (
                    new EntryPresence(joined.Source, true),
                    new Shown(_version, _version, joined.Revision)
                ),
                EntryChanged changed => (
                    new EntryPresence(changed.Source, true),
                    new Shown(Entry!.Place, _version, changed.Revision)
                ),
                EntryLeft left => (new EntryPresence(left.Source, false), null),
                _ => (Known, Entry),
            };
            Joined ??= at;
        }
    }

    private sealed record Shown(long Place, long Seq, int Revision);
}
