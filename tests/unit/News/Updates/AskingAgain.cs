using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class AskingAgain
{
    private static readonly Update declined = Answered(Published, ConsentAnswer.Decline);

    [Fact]
    public void a_centre_that_declined_cannot_be_asked_again_about_the_same_text() =>
        Assert.Equal("consent.cannot_ask_again", Asking(declined));

    [Fact]
    public void a_new_tag_does_not_allow_asking_a_declining_centre_again()
    {
        var tagged = declined.After(declined.Revise(Editor(Kbt), NoChange with { Tags = ["rus"] }));
        Assert.Equal("consent.cannot_ask_again", Asking(tagged));
    }

    [Fact]
    public void a_changed_text_does_not_invite_a_declining_centre_automatically() =>
        Assert.Equal(ConsentState.Declined, Assert.Single(Rewritten(declined).CoPublisherConsents).Consent);

    [Fact]
    public void a_centre_that_withdrew_its_consent_can_be_asked_again_after_a_text_change() =>
        Assert.Equal("yes", Asking(Rewritten(Answered(Accepted, ConsentAnswer.Withdraw))));

    [Fact]
    public void asking_again_twice_changes_nothing() => Assert.Equal("so", Asking(Asked(Rewritten(declined))));

    [Fact]
    public void asking_a_centre_that_accepted_meanwhile_changes_nothing() =>
        Assert.Equal("so", Asking(Answered(Rewritten(declined), ConsentAnswer.Accept)));

    [Fact]
    public void a_centre_that_declined_twice_cannot_be_asked_without_another_text_change() =>
        Assert.Equal("consent.cannot_ask_again", Asking(Answered(Asked(Rewritten(declined)), ConsentAnswer.Decline)));

    [Fact]
    public void a_member_organisation_asked_again_stays_marked_as_a_member()
    {
        var invited = Draft.With(new CentresInvited([Varres], AreMembers: true));
        var asked = Asked(Rewritten(Answered(invited, ConsentAnswer.Decline)));
        Assert.Equal(new(Varres, ConsentState.Invited) { IsMember = true }, Assert.Single(asked.CoPublisherConsents));
    }

    [Fact]
    public void a_centre_that_was_never_invited_cannot_be_asked_again() =>
        Assert.Equal(
            UpdateRefusals.CannotAskAgain,
            Rewritten(declined).ReinviteDeclined(Editor(Kbt), [Bikuben]).Refusal
        );

    [Fact]
    public void only_the_owner_can_ask_again() =>
        Assert.Equal(
            UpdateRefusals.NotTheOwner,
            Rewritten(declined).ReinviteDeclined(Editor(Varres), [Varres]).Refusal
        );

    private static string Asking(Update update) => OutcomeCode(update.ReinviteDeclined(Editor(Kbt), [Varres]));

    private static Update Asked(Update update) => update.After(update.ReinviteDeclined(Editor(Kbt), [Varres]));

    private static Update Answered(Update update, ConsentAnswer answer) =>
        update.After(update.AnswerInvitation(Editor(Varres), Varres, answer));

    private static Update Rewritten(Update update) =>
        update.After(update.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Åpen dag", "Ta med en venn.")] }));
}
