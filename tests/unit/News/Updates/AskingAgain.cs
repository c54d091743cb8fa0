using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class AskingAgain
{
    private static readonly Update declined = Answered(Published, ConsentAnswer.Decline);

    [Fact]
    public void a_no_holds_for_the_same_text() => Assert.Equal("consent.cannot_ask_again", Asking(declined));

    [Fact]
    public void a_new_tag_is_no_changed_text()
    {
        var tagged = declined.After(declined.Revise(Editor(Kbt), NoChange with { Tags = ["rus"] }));
        Assert.Equal("consent.cannot_ask_again", Asking(tagged));
    }

    [Fact]
    public void a_changed_text_asks_nobody_by_itself() =>
        Assert.Equal(ConsentState.Declined, Assert.Single(Rewritten(declined).Others).Consent);

    [Fact]
    public void a_removed_name_counts_as_a_no() =>
        Assert.Equal("yes", Asking(Rewritten(Answered(Accepted, ConsentAnswer.Withdraw))));

    [Fact]
    public void a_repeated_question_changes_nothing() => Assert.Equal("so", Asking(Asked(Rewritten(declined))));

    [Fact]
    public void a_late_question_keeps_a_yes() =>
        Assert.Equal("so", Asking(Answered(Rewritten(declined), ConsentAnswer.Accept)));

    [Fact]
    public void a_second_no_needs_another_change() =>
        Assert.Equal("consent.cannot_ask_again", Asking(Answered(Asked(Rewritten(declined)), ConsentAnswer.Decline)));

    [Fact]
    public void a_member_is_asked_as_a_member()
    {
        var invited = Draft.With(new CentresInvited([Varres], AreMembers: true));
        var asked = Asked(Rewritten(Answered(invited, ConsentAnswer.Decline)));
        Assert.Equal(new(Varres, ConsentState.Invited) { IsMember = true }, Assert.Single(asked.Others));
    }

    [Fact]
    public void a_centre_that_was_never_asked_is_refused() =>
        Assert.Equal(UpdateRefusals.CannotAskAgain, Rewritten(declined).ReinviteDeclined(Editor(Kbt), [Bikuben]).Refusal);

    [Fact]
    public void only_the_owner_asks() =>
        Assert.Equal(UpdateRefusals.NotTheOwner, Rewritten(declined).ReinviteDeclined(Editor(Varres), [Varres]).Refusal);

    private static string Asking(Update update) => Word(update.ReinviteDeclined(Editor(Kbt), [Varres]));

    private static Update Asked(Update update) => update.After(update.ReinviteDeclined(Editor(Kbt), [Varres]));

    private static Update Answered(Update update, ConsentAnswer answer) =>
        update.After(update.Answer(Editor(Varres), Varres, answer));

    private static Update Rewritten(Update update) =>
        update.After(update.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Åpen dag", "Ta med en venn.")] }));
}
