using NetworkBackend.Deadlines;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Feeds;

public class PinningAnEntry
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly UpdateId update = new("upd-aaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly FeedId centre = FeedId.OfCentre(kbt);
    private static readonly FeedId network = FeedId.OfNetwork(new NetworkId("knutepunkt"));
    private static readonly FeedId members = FeedId.OfMembers(new NetworkId("knutepunkt"));
    private static readonly Moment tomorrow = new(noon.AddDays(1), null);
    private static readonly EntryPresence there = new(3, true);
    private static readonly PinContext editor = new(
        TestCaller.Editor(kbt),
        centre,
        MayReadFeed: true,
        IsCoordinator: false,
        IsNetworkClosed: false
    );
    private static readonly Feed pinned = Feed.Empty.With(new EntryPinned(update, noon.AddDays(1)));

    private static Refusal? Pin(PinContext context) => Feed.Empty.Pin(context, update, there, tomorrow, noon).Refusal;

    [Fact]
    public void a_pin_lasts_until_the_given_time() =>
        Assert.Equal(
            [new EntryPinned(update, noon.AddDays(1))],
            Feed.Empty.Pin(editor, update, there, tomorrow, noon).Events.AsEnumerable()
        );

    [Fact]
    public void an_end_time_without_an_offset_is_read_as_norwegian_time() =>
        Assert.Equal(
            [new EntryPinned(update, new(2026, 12, 1, 8, 0, 0, TimeSpan.Zero))],
            Feed.Empty.Pin(editor, update, there, new(null, new DateTime(2026, 12, 1, 9, 0, 0)), noon)
                .Events.AsEnumerable()
        );

    [Fact]
    public void an_end_time_skipped_by_summer_time_is_refused() =>
        Assert.Equal(
            "time.skipped_hour",
            Feed.Empty.Pin(editor, update, there, new(null, new DateTime(2026, 3, 29, 2, 30, 0)), noon).Refusal?.Code
        );

    [Fact]
    public void an_end_time_that_is_not_in_the_future_is_refused() =>
        Assert.Equal(FeedRefusals.PinPast, Feed.Empty.Pin(editor, update, there, new(noon, null), noon).Refusal);

    [Fact]
    public void repeating_the_same_pin_changes_nothing()
    {
        var again = pinned.Pin(editor, update, there, tomorrow, noon);
        Assert.Empty(again.Events);
        Assert.Null(again.Refusal);
    }

    [Fact]
    public void pinning_again_with_another_end_replaces_the_pin() =>
        Assert.Equal(
            [new Pin(update, noon.AddDays(2))],
            pinned
                .With(pinned.Pin(editor, update, there, new(noon.AddDays(2), null), noon).Events[0])
                .Pins.AsEnumerable()
        );

    [Theory]
    [InlineData(false)]
    [InlineData(null)]
    public void pinning_an_update_that_is_not_in_the_feed_is_refused(bool? present) =>
        Assert.Equal(
            FeedRefusals.NoEntry,
            Feed.Empty.Pin(
                editor,
                update,
                present is { } isPresent ? new EntryPresence(3, isPresent) : null,
                tomorrow,
                noon
            ).Refusal
        );

    [Fact]
    public void a_feed_holds_at_most_ten_pins()
    {
        var full = Enumerable
            .Range(0, 10)
            .Aggregate(Feed.Empty, (feed, i) => feed.With(new EntryPinned(new($"upd-bbbbbbb{i}"), noon.AddDays(1))));
        Assert.Equal(FeedRefusals.TooManyPins, full.Pin(editor, update, there, tomorrow, noon).Refusal);
        Assert.Null(full.Pin(editor, new("upd-bbbbbbb3"), there, new(noon.AddDays(3), null), noon).Refusal);
        Assert.Null(
            full.With(new EntryLeft(new("upd-bbbbbbb3"), 4)).Pin(editor, update, there, tomorrow, noon).Refusal
        );
    }

    [Fact]
    public void a_pin_ends_when_its_entry_leaves_the_feed() => Assert.Empty(pinned.With(new EntryLeft(update, 4)).Pins);

    [Fact]
    public void a_pin_stays_when_its_entry_is_revised() =>
        Assert.Single(pinned.With(new EntryChanged(update, 4, 2)).Pins);

    [Fact]
    public void a_pin_expires_exactly_at_its_end_time()
    {
        Assert.Empty(pinned.RemoveExpiredPins(noon.AddDays(1).AddTicks(-1)).Events);
        Assert.Equal([new EntryUnpinned(update)], pinned.RemoveExpiredPins(noon.AddDays(1)).Events.AsEnumerable());
        Assert.Equal(noon.AddDays(1), pinned.NextPinExpiry);
        Assert.Null(pinned.With(new EntryUnpinned(update)).NextPinExpiry);
    }

    [Fact]
    public void unpinning_removes_the_pin_and_is_idempotent()
    {
        Assert.Equal([new EntryUnpinned(update)], pinned.Unpin(editor, update).Events.AsEnumerable());
        Assert.Empty(Feed.Empty.Unpin(editor, update).Events);
        Assert.Null(Feed.Empty.Unpin(editor, update).Refusal);
    }

    [Fact]
    public void only_a_centres_own_editors_can_pin_in_its_feed()
    {
        Assert.Null(Pin(editor));
        Assert.Equal(FeedRefusals.NotYours, Pin(editor with { Feed = FeedId.OfCentre(new OrganisationId("sagatun")) }));
        Assert.Equal(CommonRefusals.NotAnEditor, Pin(editor with { By = editor.By with { Role = Role.Reader } }));
        Assert.Equal(FeedRefusals.NotYours, Pin(editor with { By = Caller.Public }));
        Assert.Equal(
            FeedRefusals.NotYours,
            pinned.Unpin(editor with { Feed = FeedId.OfCentre(new OrganisationId("sagatun")) }, update).Refusal
        );
    }

    [Fact]
    public void only_editors_of_coordinators_can_pin_in_an_open_networks_feed()
    {
        foreach (var feed in new[] { network, members })
        {
            Assert.Null(Pin(editor with { Feed = feed, IsCoordinator = true }));
            Assert.Equal(FeedRefusals.NotYours, Pin(editor with { Feed = feed }));
            Assert.Equal(
                CommonRefusals.NotAnEditor,
                Pin(editor with { Feed = feed, IsCoordinator = true, By = editor.By with { Role = Role.Reader } })
            );
            Assert.Equal(
                MembershipRefusals.Closed,
                Pin(editor with { Feed = feed, IsCoordinator = true, IsNetworkClosed = true })
            );
            Assert.Null(
                pinned.Unpin(editor with { Feed = feed, IsCoordinator = true, IsNetworkClosed = true }, update).Refusal
            );
        }
    }

    [Fact]
    public void operators_can_pin_anywhere_and_nobody_else_in_the_joint_all_and_topic_feeds()
    {
        foreach (var feed in new[] { FeedId.Joint, FeedId.All, FeedId.OfTopic("hope") })
        {
            Assert.Equal(
                FeedRefusals.NotTheOperator,
                Pin(editor with { Feed = feed, IsCoordinator = true, By = editor.By with { Role = Role.Leader } })
            );
            Assert.Null(Pin(editor with { Feed = feed, By = Caller.System }));
        }

        Assert.Null(Pin(editor with { Feed = members, By = Caller.System }));
    }

    [Fact]
    public void pinning_in_a_feed_that_the_caller_cannot_read_gets_not_found()
    {
        Assert.Equal(FeedRefusals.NotFound, Pin(editor with { Feed = members, MayReadFeed = false }));
        Assert.Equal(FeedRefusals.NotFound, Pin(editor with { By = Caller.System, MayReadFeed = false }));
        Assert.Equal(
            FeedRefusals.NotFound,
            pinned.Unpin(editor with { Feed = members, MayReadFeed = false }, update).Refusal
        );
    }

    [Fact]
    public void a_pin_in_a_centres_feed_appears_in_that_centres_history()
    {
        FeedDefinition definition = new();
        Assert.Equal(
            [kbt],
            definition.AffectedOrganisations(
                new(centre.Value, new EntryPinned(update, noon), Feed.Empty, Feed.Empty, 7, noon)
            )
        );
        Assert.Equal(
            [kbt],
            definition.AffectedOrganisations(
                new(centre.Value, new EntryUnpinned(update), Feed.Empty, Feed.Empty, 7, noon)
            )
        );
        Assert.Empty(
            definition.AffectedOrganisations(
                new(centre.Value, new EntryLeft(update, 2), Feed.Empty, Feed.Empty, 7, noon)
            )
        );
        Assert.Empty(
            definition.AffectedOrganisations(
                new(network.Value, new EntryPinned(update, noon), Feed.Empty, Feed.Empty, 7, noon)
            )
        );
    }

    [Fact]
    public void pinning_and_unpinning_require_the_entrys_database_row() =>
        Assert.All(new FeedEvent[] { new EntryPinned(update, noon), new EntryUnpinned(update) }, change =>
            Assert.Single(
                new FeedDefinition().ReadModelRows(new("all", change, Feed.Empty, Feed.Empty, 7, noon)),
                row => row.ConstraintName == FeedDefinition.NoSuchEntry
            )
        );
}
