using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

public class FollowingASource
{
    private static readonly DateTimeOffset now = new(2026, 11, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly OrganisationId owner = new("sagatun"),
        partner = new("kbt");
    private static readonly NetworkId own = new("eget"),
        added = new("annet");
    private static readonly TextHash edit = new("nb", "edited");

    private static readonly Announcement invitation = new(owner, new("nb", "Middag", "Kom."))
    {
        State = UpdateState.Published,
        Labels = new(["hope"], ["mat"], [own]),
        Parties = [partner],
        ReplacesEdits = true,
    };

    private static readonly Announcement cancellation = invitation with
    {
        Text = new("nb", "Avlyst: Middag", "Sykdom."),
    };
    private static readonly Update published = Follow(Update.None, invitation);

    [Fact]
    public void a_cancelled_announcement_stays_in_the_feeds_that_staff_added()
    {
        var labelled = published with
        {
            Hashes = published.Hashes with { Networks = [own, added], Topics = ["hope", "x"] },
        };
        var cancelled = Follow(labelled, cancellation);
        Assert.Equal(HashOf(cancellation), cancelled.UnredactedTexts.Single());
        Assert.True(cancelled.Feeds.SetEquals(labelled.Feeds));
    }

    [Fact]
    public void an_announcement_loses_only_the_labels_that_its_source_dropped()
    {
        var labelled = published with { Hashes = published.Hashes with { Tags = ["mat", "jul"] } };
        var content = Follow(
            labelled,
            invitation with
            {
                Labels = SourceLabels.None,
                Dropped = invitation.Labels,
            }
        ).Hashes;
        Assert.Equal(("jul", 0, 0), (content.Tags.Single(), content.Topics.Length, content.Networks.Length));
    }

    [Fact]
    public void a_members_announcement_is_withdrawn_only_when_removed_from_its_last_network()
    {
        var ofMember = Follow(Update.None, invitation with { Members = [owner] });
        var removal = cancellation with { RemovedFrom = [own], Members = [owner] };
        var inTwo = Follow(ofMember with { Hashes = ofMember.Hashes with { Networks = [own, added] } }, removal);

        Assert.Contains(FeedId.OfNetwork(added), inTwo.Feeds);
        Assert.Equal(HashOf(cancellation), inTwo.UnredactedTexts.Single());
        Assert.Equal(UpdateState.Withdrawn, Follow(ofMember, removal).State);
        Assert.Equal(UpdateState.Unknown, Follow(Update.None, removal).State);
    }

    [Fact]
    public void an_announcement_removed_from_a_network_does_not_return_with_the_next_change() =>
        Assert.Empty(Follow(published.With(new UpdateNetworkRemoved(own, null)), cancellation).Hashes.Networks);

    [Fact]
    public void a_withdrawn_announcement_ignores_changes_and_stores_no_text()
    {
        var withdrawn = published.With(new UpdateWithdrawn("reason", now));
        Assert.Same(withdrawn, Follow(withdrawn, cancellation));
        Assert.Empty(new AnnouncementDecision(cancellation, [], now).Decide(withdrawn).Texts);
    }

    [Fact]
    public void a_withdrawn_consent_stays_until_the_party_joins_again()
    {
        var refused = published.With(new ConsentGiven(partner, ConsentState.Withdrawn));
        Assert.Empty(Follow(refused, cancellation).AcceptedCentres);
        Assert.Single(Follow(refused, cancellation with { Joined = [partner] }).AcceptedCentres);
    }

    [Theory, InlineData(false, false, true), InlineData(true, false, false), InlineData(false, true, false)]
    public void a_staff_edit_is_kept_unless_the_source_replaces_or_erases_the_text(
        bool replaces,
        bool erases,
        bool stays
    )
    {
        var edited = published with { Hashes = published.Hashes with { Texts = [edit] } };
        var after = Follow(edited, cancellation with { ReplacesEdits = replaces, ErasesEarlier = erases });
        Assert.Equal(stays ? edit : HashOf(cancellation), after.UnredactedTexts.Single());
    }

    [Fact]
    public void an_announcement_can_return_to_the_text_of_an_erased_revision()
    {
        TextsRedacted erasure = new(1, ["nb"], [HashOf(invitation).Hash], "reason", now);
        var resumed = Follow(Follow(published, cancellation).With(erasure), invitation);
        Assert.NotEqual(HashOf(cancellation), Assert.Single(resumed.UnredactedTexts));
    }

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public void an_announcement_left_half_created_by_an_earlier_release_is_completed(int steps)
    {
        var events = new AnnouncementDecision(invitation, [], now).Decide(Update.None).Events;
        var completed = Follow(Update.None.With(events[..steps]), invitation);
        Assert.Equal(
            (UpdateState.Published, ConsentState.Accepted),
            (completed.State, completed.CoPublisherConsents.ConsentOf(partner))
        );
    }

    private static TextHash HashOf(Announcement wantedAnnouncement) =>
        new("nb", StoredTextFactory.Hash(wantedAnnouncement.Text.Title, wantedAnnouncement.Text.Body));

    /// <summary>Also checks that a repetition changes nothing.</summary>
    private static Update Follow(Update update, Announcement wantedAnnouncement)
    {
        AnnouncementDecision decision = new(wantedAnnouncement, [HashOf(invitation)], now);
        var after = update.With(decision.Decide(update).Events);
        Assert.Empty(decision.Decide(after).Events);
        return after;
    }
}
