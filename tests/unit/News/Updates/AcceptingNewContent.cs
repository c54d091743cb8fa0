using NetworkBackend.Feeds;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>No centre's name stands under new content that it did not accept.</summary>
public class AcceptingNewContent
{
    private static readonly Update withNewContent = Accepted.Written("Det motsatte.", UpdateChangeKind.NewContent);

    [Fact]
    public void new_content_removes_a_co_publisher_until_the_centre_accepts_again()
    {
        Assert.Equal(
            [new(Varres, ConsentState.Invited) { IsAskedAgain = true }],
            withNewContent.CoPublisherConsents.ToArray()
        );
        Assert.DoesNotContain(FeedId.OfCentre(Varres), withNewContent.Feeds);
        Assert.Contains(FeedId.OfCentre(Kbt), withNewContent.Feeds);

        var accepted = withNewContent.Answered(ConsentAnswer.Accept);

        Assert.Equal([new(Varres, ConsentState.Accepted)], accepted.CoPublisherConsents.ToArray());
        Assert.Contains(FeedId.OfCentre(Varres), accepted.Feeds);
        Assert.Empty(accepted.OutdatedConsents);
    }

    [Fact]
    public void new_content_in_an_accepted_draft_needs_a_new_acceptance()
    {
        var draft = Inviting.Answered(ConsentAnswer.Accept).Written("Det motsatte.", UpdateChangeKind.NewContent);
        var published = draft.After(draft.Publish(Editor(Kbt), NothingMissing, Noon));
        Assert.DoesNotContain(FeedId.OfCentre(Varres), published.Feeds);
    }

    [Fact]
    public void a_later_correction_does_not_restore_the_acceptance()
    {
        var corrected = withNewContent.Written("Det motsatte!", UpdateChangeKind.Correction);
        Assert.Empty(corrected.AcceptedCentres);
        Assert.Equal(1, Assert.Single(corrected.OutdatedConsents).Writing);
    }

    [Fact]
    public void unconfirmed_changes_count_from_the_last_accepted_text()
    {
        var thrice = Accepted
            .Written("A.", UpdateChangeKind.Correction)
            .Written("B.", UpdateChangeKind.NewContent)
            .Written("C.", UpdateChangeKind.NewContent);
        Assert.Equal((1, 1), (Assert.Single(thrice.OutdatedConsents).Writing, thrice.OutdatedConsents[0].Revision));
    }

    [Fact]
    public void accepting_a_text_that_new_content_has_replaced_is_refused()
    {
        Assert.Equal(
            UpdateRefusals.HasNewContent,
            withNewContent.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept, read: 1).Refusal
        );
        var firstAsked = Published.Written("Det motsatte.", UpdateChangeKind.NewContent);
        Assert.Equal(
            UpdateRefusals.HasNewContent,
            firstAsked.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept, read: 1).Refusal
        );
        Assert.Equal(
            "yes",
            OutcomeCode(withNewContent.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Decline, read: 1))
        );
    }

    [Fact]
    public void an_acceptance_overtaken_by_a_correction_counts_and_the_centre_is_notified()
    {
        var corrected = Published
            .Written("Velkommen.", UpdateChangeKind.Correction)
            .Written("Velkommen!!", UpdateChangeKind.Correction);
        var accepted = corrected.After(
            corrected.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept, read: 2)
        );
        Assert.Equal([Varres], accepted.AcceptedCentres);
        Assert.Equal([new(Varres, 2) { Writing = 2 }], accepted.OutdatedConsents.ToArray());
        Assert.Contains(Varres, accepted.CentresWithUnreadChanges.ToArray());
    }

    [Fact]
    public void a_centre_that_is_asked_again_can_decline_or_withdraw()
    {
        Assert.Equal(
            ConsentState.Declined,
            withNewContent.Answered(ConsentAnswer.Decline).CoPublisherConsents[0].Consent
        );
        Assert.Equal(
            ConsentState.Withdrawn,
            withNewContent.Answered(ConsentAnswer.Withdraw).CoPublisherConsents[0].Consent
        );
    }

    [Fact]
    public void an_automatic_change_of_an_announcement_keeps_acceptances_and_notifies_nobody()
    {
        var followed = Accepted
            .After(Accepted.MarkNoticesAsRead(Editor(Kbt), Kbt))
            .Written("Nytt sted.", UpdateChangeKind.Automatic);
        Assert.Equal([Varres], followed.AcceptedCentres);
        Assert.Empty(followed.OutdatedConsents);
        Assert.Empty(followed.CentresWithUnreadChanges);
    }

    [Fact]
    public void a_change_of_topics_alone_keeps_acceptances() =>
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
    public void an_answer_is_unread_for_the_owner_until_marked_as_read()
    {
        var answered = Published.Answered(ConsentAnswer.Decline);
        Assert.Equal([Kbt], answered.CentresWithUnreadChanges.ToArray());
        Assert.Equal(UpdateRefusals.NotYourCentre, answered.MarkNoticesAsRead(Editor(Varres), Kbt).Refusal);

        var read = answered.After(answered.MarkNoticesAsRead(Editor(Kbt), Kbt));

        Assert.Empty(read.CentresWithUnreadChanges);
        Assert.Equal("so", OutcomeCode(read.MarkNoticesAsRead(Editor(Kbt), Kbt)));
    }

    [Fact]
    public void a_correction_is_unread_for_co_publishers_until_marked_as_read()
    {
        var corrected = Accepted
            .After(Accepted.MarkNoticesAsRead(Editor(Kbt), Kbt))
            .Written("Velkommen.", UpdateChangeKind.Correction);
        Assert.Equal([Varres], corrected.CentresWithUnreadChanges.ToArray());
        var read = corrected.After(corrected.MarkNoticesAsRead(Editor(Varres), Varres));
        Assert.Empty(read.CentresWithUnreadChanges);
        Assert.Equal(
            [Varres],
            read.Written("Velkommen hit.", UpdateChangeKind.Correction).CentresWithUnreadChanges.ToArray()
        );
    }

    [Fact]
    public void only_the_latest_answers_comment_is_kept_and_its_author_or_the_owner_can_erase_comments()
    {
        var first = Published.After(
            Published.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Decline, comment: "one")
        );
        var second = first.After(first.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept, comment: "two"));
        Assert.Equal([new(Varres, "two")], second.AnswerComments.ToArray());
        Assert.Equal(
            UpdateRefusals.WrittenMeanwhile,
            second.RedactComments(Editor(Varres), Varres, ["one"], Noon).Refusal
        );
        Assert.Equal(
            UpdateRefusals.NotTheOwner,
            second.RedactComments(Editor(Bikuben), Varres, ["one", "two"], Noon).Refusal
        );
        Assert.All([Editor(Varres), Editor(Kbt)], by =>
            Assert.Empty(second.After(second.RedactComments(by, Varres, ["one", "two"], Noon)).AnswerComments)
        );
    }

    [Fact]
    public void only_the_owner_can_revoke_an_invitation_and_only_before_an_answer()
    {
        var taken = Inviting.After(Inviting.RevokeInvitation(Editor(Kbt), Varres, Noon));
        Assert.Equal((UpdateState.Draft, 0), (taken.State, taken.CoPublisherConsents.Length));
        Assert.Equal("so", OutcomeCode(taken.RevokeInvitation(Editor(Kbt), Varres, Noon)));
        Assert.Equal(UpdateRefusals.HasAnswered, Accepted.RevokeInvitation(Editor(Kbt), Varres, Noon).Refusal);
        Assert.Equal(UpdateRefusals.NotTheOwner, Published.RevokeInvitation(Editor(Varres), Varres, Noon).Refusal);
        Assert.Equal(
            UpdateState.Published,
            Published.After(Published.RevokeInvitation(Editor(Kbt), Varres, Noon)).State
        );
    }
}

/// <summary>Steps of the tests above.</summary>
file static class Steps
{
    public static Update Written(this Update update, string text, UpdateChangeKind kind) =>
        update.After(update.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Åpen dag", text)], Kind = kind }));

    public static Update Answered(this Update update, ConsentAnswer answer) =>
        update.After(update.AnswerInvitation(Editor(Varres), Varres, answer));
}
