using NetworkBackend.Feeds;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>No centre's name stands under new content that it did not accept.</summary>
public class AcceptingNewContent
{
    private static readonly Update New = Accepted.Written("Det motsatte.", UpdateChangeKind.NewContent);

    [Fact]
    public void takes_the_name_away_until_the_centre_accepts_again()
    {
        Assert.Equal([new(Varres, ConsentState.Invited) { IsAskedAgain = true }], New.Others.ToArray());
        Assert.DoesNotContain(FeedId.OfCentre(Varres), New.Feeds);
        Assert.Contains(FeedId.OfCentre(Kbt), New.Feeds);

        var accepted = New.Answered(ConsentAnswer.Accept);

        Assert.Equal([new(Varres, ConsentState.Accepted)], accepted.Others.ToArray());
        Assert.Contains(FeedId.OfCentre(Varres), accepted.Feeds);
        Assert.Empty(accepted.Unconfirmed);
    }

    [Fact]
    public void is_needed_for_a_draft_that_was_accepted_before_it_comes_out()
    {
        var draft = Inviting.Answered(ConsentAnswer.Accept).Written("Det motsatte.", UpdateChangeKind.NewContent);
        var published = draft.After(draft.Publish(Editor(Kbt), NothingMissing, Noon));
        Assert.DoesNotContain(FeedId.OfCentre(Varres), published.Feeds);
    }

    [Fact]
    public void is_not_undone_by_a_later_correction()
    {
        var corrected = New.Written("Det motsatte!", UpdateChangeKind.Correction);
        Assert.Empty(corrected.AcceptedCentres);
        Assert.Equal(1, Assert.Single(corrected.Unconfirmed).Writing);
    }

    [Fact]
    public void shows_all_changes_since_the_last_yes()
    {
        var thrice = Accepted
            .Written("A.", UpdateChangeKind.Correction)
            .Written("B.", UpdateChangeKind.NewContent)
            .Written("C.", UpdateChangeKind.NewContent);
        Assert.Equal((1, 1), (Assert.Single(thrice.Unconfirmed).Writing, thrice.Unconfirmed[0].Revision));
    }

    [Fact]
    public void is_refused_for_a_yes_to_the_text_before()
    {
        Assert.Equal(
            UpdateRefusals.HasNewContent,
            New.Answer(Editor(Varres), Varres, ConsentAnswer.Accept, read: 1).Refusal
        );
        var firstAsked = Published.Written("Det motsatte.", UpdateChangeKind.NewContent);
        Assert.Equal(
            UpdateRefusals.HasNewContent,
            firstAsked.Answer(Editor(Varres), Varres, ConsentAnswer.Accept, read: 1).Refusal
        );
        Assert.Equal("yes", Word(New.Answer(Editor(Varres), Varres, ConsentAnswer.Decline, read: 1)));
    }

    [Fact]
    public void counts_a_yes_that_a_correction_overtook_and_shows_the_correction()
    {
        var corrected = Published
            .Written("Velkommen.", UpdateChangeKind.Correction)
            .Written("Velkommen!!", UpdateChangeKind.Correction);
        var accepted = corrected.After(corrected.Answer(Editor(Varres), Varres, ConsentAnswer.Accept, read: 2));
        Assert.Equal([Varres], accepted.AcceptedCentres);
        Assert.Equal([new(Varres, 2) { Writing = 2 }], accepted.Unconfirmed.ToArray());
        Assert.Contains(Varres, accepted.CentresWithUnread.ToArray());
    }

    [Fact]
    public void can_end_with_no_or_without_the_name()
    {
        Assert.Equal(ConsentState.Declined, New.Answered(ConsentAnswer.Decline).Others[0].Consent);
        Assert.Equal(ConsentState.Withdrawn, New.Answered(ConsentAnswer.Withdraw).Others[0].Consent);
    }

    [Fact]
    public void is_not_asked_for_when_an_announcement_follows_its_activity()
    {
        var followed = Accepted
            .After(Accepted.Read(Editor(Kbt), Kbt))
            .Written("Nytt sted.", UpdateChangeKind.Automatic);
        Assert.Equal([Varres], followed.AcceptedCentres);
        Assert.Empty(followed.Unconfirmed);
        Assert.Empty(followed.CentresWithUnread);
    }

    [Fact]
    public void is_not_asked_for_when_only_the_topics_change() =>
        Assert.Equal(
            [Varres],
            Accepted
                .After(
                    Accepted.Revise(
                        Editor(Kbt),
                        NoChange with
                        {
                            Topics = ["meaning"],
                            Kind = UpdateChangeKind.NewContent,
                        }
                    )
                )
                .AcceptedCentres
        );

    [Fact]
    public void tells_the_owner_of_each_answer_until_it_is_read()
    {
        var answered = Published.Answered(ConsentAnswer.Decline);
        Assert.Equal([Kbt], answered.CentresWithUnread.ToArray());
        Assert.Equal(UpdateRefusals.NotYourCentre, answered.Read(Editor(Varres), Kbt).Refusal);

        var read = answered.After(answered.Read(Editor(Kbt), Kbt));

        Assert.Empty(read.CentresWithUnread);
        Assert.Equal("so", Word(read.Read(Editor(Kbt), Kbt)));
    }

    [Fact]
    public void tells_co_publishers_of_a_correction_until_it_is_read()
    {
        var corrected = Accepted
            .After(Accepted.Read(Editor(Kbt), Kbt))
            .Written("Velkommen.", UpdateChangeKind.Correction);
        Assert.Equal([Varres], corrected.CentresWithUnread.ToArray());
        var read = corrected.After(corrected.Read(Editor(Varres), Varres));
        Assert.Empty(read.CentresWithUnread);
        Assert.Equal([Varres], read.Written("Velkommen hit.", UpdateChangeKind.Correction).CentresWithUnread.ToArray());
    }

    [Fact]
    public void keeps_the_words_of_the_last_answer_until_they_are_erased()
    {
        var first = Published.After(Published.Answer(Editor(Varres), Varres, ConsentAnswer.Decline, comment: "one"));
        var second = first.After(first.Answer(Editor(Varres), Varres, ConsentAnswer.Accept, comment: "two"));
        Assert.Equal([new(Varres, "two")], second.Comments.ToArray());
        Assert.Equal(
            UpdateRefusals.WrittenMeanwhile,
            second.RedactComments(Editor(Varres), Varres, ["one"], Noon).Refusal
        );
        Assert.Equal(
            UpdateRefusals.NotTheOwner,
            second.RedactComments(Editor(Bikuben), Varres, ["one", "two"], Noon).Refusal
        );
        Assert.All([Editor(Varres), Editor(Kbt)], by =>
            Assert.Empty(second.After(second.RedactComments(by, Varres, ["one", "two"], Noon)).Comments)
        );
    }

    [Fact]
    public void needs_no_answer_once_the_question_is_taken_back()
    {
        var taken = Inviting.After(Inviting.TakeBack(Editor(Kbt), Varres));
        Assert.Equal((UpdateState.Draft, 0), (taken.State, taken.Others.Length));
        Assert.Equal("so", Word(taken.TakeBack(Editor(Kbt), Varres)));
        Assert.Equal(UpdateRefusals.HasAnswered, Accepted.TakeBack(Editor(Kbt), Varres).Refusal);
        Assert.Equal(UpdateRefusals.NotTheOwner, Published.TakeBack(Editor(Varres), Varres).Refusal);
        Assert.Equal(UpdateState.Published, Published.After(Published.TakeBack(Editor(Kbt), Varres)).State);
    }
}

/// <summary>Steps of the tests above.</summary>
file static class Steps
{
    public static Update Written(this Update update, string text, UpdateChangeKind kind) =>
        update.After(update.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Åpen dag", text)], Kind = kind }));

    public static Update Answered(this Update update, ConsentAnswer answer) =>
        update.After(update.Answer(Editor(Varres), Varres, answer));
}
