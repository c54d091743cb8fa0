using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class RemovingACoPublisher
{
    private static readonly Update removed = Remove(Accepted);

    [Theory, InlineData(ConsentAnswer.Accept), InlineData(ConsentAnswer.Decline), InlineData(ConsentAnswer.Withdraw)]
    public void every_answer_of_a_removed_centre_is_refused(ConsentAnswer answer) =>
        Assert.Equal(UpdateRefusals.WasRemoved, removed.AnswerInvitation(Editor(Varres), Varres, answer).Refusal);

    [Fact]
    public void the_update_leaves_the_removed_centres_feeds() => Assert.True(Published.Feeds.SetEquals(removed.Feeds));

    [Fact]
    public void only_the_removed_centre_has_a_notice() =>
        Assert.Equal(Varres, Assert.Single(removed.CentresWithUnreadChanges));

    [Fact]
    public void a_new_invitation_replaces_the_notice() => Assert.Empty(Reinvite(removed).CentresWithUnreadChanges);

    [Fact]
    public void a_centre_that_has_not_accepted_loses_its_invitation() =>
        Assert.Empty(Remove(Published).CoPublisherConsents);

    [Fact]
    public void removing_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(removed.RemoveCoPublisher(Editor(Kbt), Varres, Noon)));

    [Fact]
    public void inviting_again_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Reinvite(removed).ReinviteCoPublisher(Editor(Kbt), Varres, closed: [])));

    [Fact]
    public void only_the_owner_removes_and_invites_again()
    {
        Assert.Equal(UpdateRefusals.NotTheOwner, Accepted.RemoveCoPublisher(Editor(Varres), Varres, Noon).Refusal);
        Assert.Equal(
            UpdateRefusals.NotTheOwner,
            removed.ReinviteCoPublisher(Editor(Varres), Varres, closed: []).Refusal
        );
    }

    [Fact]
    public void a_closed_centre_is_not_invited_again() =>
        Assert.Equal("centre.closed", OutcomeCode(removed.ReinviteCoPublisher(Editor(Kbt), Varres, closed: [Varres])));

    [Fact]
    public void a_centre_without_an_invitation_is_not_invited_again() =>
        Assert.Equal(UpdateRefusals.NotAsked, removed.ReinviteCoPublisher(Editor(Kbt), Bikuben, closed: []).Refusal);

    private static Update Remove(Update update) => update.After(update.RemoveCoPublisher(Editor(Kbt), Varres, Noon));

    private static Update Reinvite(Update update) =>
        update.After(update.ReinviteCoPublisher(Editor(Kbt), Varres, closed: []));
}
