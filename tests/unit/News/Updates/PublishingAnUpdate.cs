using NetworkBackend.Feeds;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class PublishingAnUpdate
{
    [Fact]
    public void publishing_a_draft_makes_its_state_published() =>
        Assert.Equal(UpdateState.Published, Draft.After(Draft.Publish(Editor(Kbt), NothingMissing, Noon)).State);

    [Fact]
    public void an_update_can_be_published_with_unanswered_invitations() =>
        Assert.Equal(
            (UpdateState.Published, ConsentState.Invited),
            (Published.State, Published.CoPublisherConsents[0].Consent)
        );

    [Fact]
    public void publishing_records_the_publication_time() => Assert.Equal(Noon, Published.Published);

    [Fact]
    public void a_backdated_update_keeps_its_original_publication_time()
    {
        var imported = Draft with { FirstPublished = Noon.AddYears(-1) };
        Assert.Equal(Noon.AddYears(-1), imported.After(imported.Publish(Editor(Kbt), NothingMissing, Noon)).Published);
    }

    [Fact]
    public void publishing_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Published.Publish(Editor(Kbt), NothingMissing, Noon.AddDays(1))));

    [Fact]
    public void a_withdrawn_update_cannot_be_published() =>
        Assert.Equal(UpdateRefusals.IsWithdrawn, Withdrawn.Publish(Editor(Kbt), NothingMissing, Noon).Refusal);

    [Fact]
    public void publishing_to_a_closed_or_foreign_network_is_refused_except_for_the_operator()
    {
        UpdateContext closed = NothingMissing with { ClosedNetworks = [new("knutepunkt")] },
            foreign = NothingMissing with { NetworksOwnerHasNotJoined = [new("knutepunkt")] };
        Assert.Equal("network.closed", Draft.Publish(Editor(Kbt), closed, Noon).Refusal?.Code);
        Assert.Equal("update.not_a_member", Draft.Publish(Editor(Kbt), foreign, Noon).Refusal?.Code);
        Assert.Null(
            Draft
                .Publish(
                    As("operator"),
                    closed with
                    {
                        NetworksOwnerHasNotJoined = foreign.NetworksOwnerHasNotJoined,
                    },
                    Noon
                )
                .Refusal
        );
    }

    [Fact]
    public void a_published_update_is_in_the_all_owner_network_and_topic_feeds() =>
        Assert.Equal(
            ["all", "centres/kbt", "networks/knutepunkt", "topics/hope"],
            Draft.After(Draft.Publish(Editor(Kbt), NothingMissing, Noon)).Feeds.Select(it => it.Value).Order()
        );

    [Fact]
    public void an_update_stays_out_of_the_joint_feed_until_a_centre_accepts() =>
        Assert.DoesNotContain(FeedId.Joint, Published.Feeds);

    [Fact]
    public void an_update_stays_out_of_the_feed_of_a_centre_that_has_not_answered() =>
        Assert.DoesNotContain(FeedId.OfCentre(Varres), Published.Feeds);

    [Fact]
    public void a_published_update_joins_the_feed_of_a_centre_that_accepted_the_draft()
    {
        var agreed = Inviting.After(Inviting.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept));
        Assert.Contains(FeedId.OfCentre(Varres), agreed.After(agreed.Publish(Editor(Kbt), NothingMissing, Noon)).Feeds);
    }
}

public class WithdrawingAnUpdate
{
    [Theory]
    [InlineData("draft")]
    [InlineData("inviting")]
    [InlineData("published")]
    public void a_draft_or_published_update_can_be_withdrawn(string state) =>
        Assert.Equal(UpdateState.Withdrawn, In(state).After(In(state).Withdraw(Editor(Kbt), "Feil", Noon)).State);

    [Fact]
    public void a_withdrawn_update_is_in_no_feed() => Assert.Empty(Withdrawn.Feeds);

    [Fact]
    public void a_withdrawn_update_keeps_its_publication_time_and_the_reason_hash() =>
        Assert.Equal((Noon, StoredTextFactory.FromBody("Feil").Hash), (Withdrawn.Published, Withdrawn.ReasonHash));

    [Fact]
    public void withdrawing_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Withdrawn.Withdraw(Editor(Kbt), "Feil", Noon.AddDays(1))));

    [Theory]
    [InlineData("")]
    [InlineData("  \n")]
    public void withdrawing_without_a_reason_is_refused(string reason) =>
        Assert.Equal(UpdateRefusals.NoReason, Published.Withdraw(Editor(Kbt), reason, Noon).Refusal);

    [Fact]
    public void the_public_sees_a_tombstone_for_a_withdrawn_update() =>
        Assert.Equal(UpdateRefusals.Withdrawn, Withdrawn.CheckVisible(As("public")));

    [Fact]
    public void the_public_gets_not_found_for_a_withdrawn_draft() =>
        Assert.Equal(UpdateRefusals.NotFound, Dropped.CheckVisible(As("public")));
}
