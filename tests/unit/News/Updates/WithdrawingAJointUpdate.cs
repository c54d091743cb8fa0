using NetworkBackend.Shared.Removals;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class WithdrawingAJointUpdate
{
    [Fact]
    public void a_co_publisher_is_notified_once_even_if_the_reason_is_corrected()
    {
        var withdrawn = Withdraw(Accepted);
        Assert.Equal(Varres, Assert.Single(withdrawn.CentresWithUnreadChanges));

        var read = withdrawn.After(withdrawn.MarkNoticesAsRead(Editor(Varres), Varres));
        var corrected = read.After(read.Withdraw(Editor(Kbt), "Feil bilde", Noon));

        Assert.Empty(corrected.CentresWithUnreadChanges);
    }

    [Fact]
    public void a_co_publisher_that_is_being_asked_about_new_content_is_notified()
    {
        var content = HashesOf(Content with { Texts = [new("nb", "Tur", "Noe helt annet.")] });
        var revised = Accepted.With(new UpdateRevised(2, content, Noon, Kind: UpdateChangeKind.NewContent));

        Assert.Empty(revised.AcceptedCentres);
        Assert.Equal(Varres, Assert.Single(Withdraw(revised).CentresWithUnreadChanges));
    }

    [Fact]
    public void an_unanswered_invitation_and_an_unpublished_draft_give_no_notice()
    {
        var draft = Inviting.After(Inviting.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept));

        Assert.Empty(Withdraw(Published).CentresWithUnreadChanges);
        Assert.Empty(Withdraw(draft).CentresWithUnreadChanges);
    }

    [Theory, InlineData(WithdrawalReasons.AtSource), InlineData(WithdrawalReasons.OfCopy)]
    public void an_automatic_withdrawal_gives_no_notice(string reason) =>
        Assert.Empty(Withdraw(Accepted, reason).CentresWithUnreadChanges);

    [Fact]
    public void a_withdrawal_stored_by_an_earlier_release_gives_no_notice() =>
        Assert.Empty(Accepted.With(new UpdateWithdrawn("hash", Noon)).CentresWithUnreadChanges);

    [Fact]
    public void a_withdrawal_repeated_after_a_restore_gives_no_notice()
    {
        UpdateRemovals removals = new();
        var lost = Accepted.Withdraw(Editor(Kbt), "Feil", Noon).Events;
        var step = removals.RemovalsIn(new(Accepted, lost, Accepted.With(lost), Editor(Kbt), default)).Single();
        RemovalContext context = new("update/u:upd-aaaaaaaa", Noon);

        var restored = Accepted.After(removals.DecideRepeatedRemoval(Accepted, step, context));

        Assert.Equal(UpdateState.Withdrawn, restored.State);
        Assert.Empty(restored.CentresWithUnreadChanges);
    }

    private static Update Withdraw(Update update, string reason = "Feil") =>
        update.After(update.Withdraw(Editor(Kbt), reason, Noon));
}
