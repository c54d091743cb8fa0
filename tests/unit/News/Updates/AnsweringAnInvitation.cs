using NetworkBackend.Feeds;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class AnsweringAnInvitation
{
    private static readonly Update declined = Published.After(
        Published.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Decline)
    );
    private static readonly Update nameTaken = Accepted.After(
        Accepted.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Withdraw)
    );

    //                              accept  decline              withdraw  comment
    [Theory]
    [InlineData("invited", "yes", "yes", "consent.not_accepted", "consent.not_accepted")]
    [InlineData("accepted", "so", "consent.accepted", "yes", "so")]
    [InlineData("declined", "yes", "so", "consent.not_accepted", "consent.not_accepted")]
    [InlineData("withdrawn", "yes", "yes", "so", "consent.not_accepted")]
    public void the_allowed_answers_depend_on_the_previous_answer(string before, params string[] expected)
    {
        var update = before switch
        {
            "invited" => Published,
            "accepted" => Accepted,
            "declined" => declined,
            _ => nameTaken,
        };
        Assert.Equal(
            expected,
            Enum.GetValues<ConsentAnswer>()
                .Select(it => OutcomeCode(update.AnswerInvitation(Editor(Varres), Varres, it)))
        );
    }

    [Theory]
    [InlineData(ConsentAnswer.Accept)]
    [InlineData(ConsentAnswer.Decline)]
    public void giving_the_same_answer_twice_changes_nothing(ConsentAnswer answer)
    {
        var once = Published.After(Published.AnswerInvitation(Editor(Varres), Varres, answer));
        Assert.Equal("so", OutcomeCode(once.AnswerInvitation(Editor(Varres), Varres, answer)));
    }

    [Fact]
    public void an_acceptance_survives_a_correction_and_the_centre_can_confirm_the_correction()
    {
        var changed = Accepted.After(
            Accepted.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Noe annet", "Helt annet.")] })
        );
        Assert.Equal([new(Varres, 1) { Writing = 1 }], changed.OutdatedConsents.ToArray());
        Assert.Contains(FeedId.OfCentre(Varres), changed.Feeds);
        var confirmed = changed.After(changed.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept));
        Assert.Empty(confirmed.OutdatedConsents);
        Assert.Equal("so", OutcomeCode(confirmed.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept)));
        Assert.Empty(
            changed.After(changed.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Withdraw)).OutdatedConsents
        );
    }

    [Fact]
    public void accepting_adds_the_update_to_the_centres_feed_and_the_joint_feed() =>
        Assert.Empty(new[] { FeedId.OfCentre(Varres), FeedId.Joint }.Except(Accepted.Feeds));

    [Fact]
    public void declining_keeps_the_update_out_of_the_centres_feed() =>
        Assert.DoesNotContain(FeedId.OfCentre(Varres), declined.Feeds);

    [Fact]
    public void withdrawing_consent_removes_the_update_from_the_centres_feed() =>
        Assert.DoesNotContain(FeedId.OfCentre(Varres), nameTaken.Feeds);

    [Fact]
    public void withdrawing_consent_leaves_the_update_published() =>
        Assert.Equal((UpdateState.Published, true), (nameTaken.State, nameTaken.Feeds.Contains(FeedId.OfCentre(Kbt))));

    [Fact]
    public void withdrawing_the_last_consent_removes_the_update_from_the_joint_feed() =>
        Assert.DoesNotContain(FeedId.Joint, nameTaken.Feeds);

    [Fact]
    public void one_centres_answer_leaves_the_other_consents_unchanged()
    {
        var two = Accepted.After(Accepted.Revise(Editor(Kbt), NoChange with { Invite = [Bikuben] }));
        Assert.Equal(
            [new(Varres, ConsentState.Accepted), new(Bikuben, ConsentState.Declined)],
            two.After(two.AnswerInvitation(Editor(Bikuben), Bikuben, ConsentAnswer.Decline))
                .CoPublisherConsents.ToArray()
        );
    }

    [Fact]
    public void an_answer_creates_no_new_revision() => Assert.Equal(Published.Revision, Accepted.Revision);

    [Fact]
    public void the_owner_cannot_answer_for_an_invited_centre() =>
        Assert.Equal(
            UpdateRefusals.NotYourCentre,
            Published.AnswerInvitation(Editor(Kbt), Varres, ConsentAnswer.Accept).Refusal
        );

    [Fact]
    public void a_reader_cannot_answer_an_invitation() =>
        Assert.Equal(
            CommonRefusals.NotAnEditor,
            Published.AnswerInvitation(Reader(Varres), Varres, ConsentAnswer.Accept).Refusal
        );

    [Fact]
    public void a_centre_that_was_not_invited_cannot_answer() =>
        Assert.Equal(
            UpdateRefusals.NotInvited,
            Published.AnswerInvitation(Editor(Bikuben), Bikuben, ConsentAnswer.Accept).Refusal
        );

    [Fact]
    public void the_owner_cannot_withdraw_its_own_consent() =>
        Assert.Equal(
            UpdateRefusals.OwnerStands,
            Published.AnswerInvitation(Editor(Kbt), Kbt, ConsentAnswer.Withdraw).Refusal
        );

    [Fact]
    public void answering_is_refused_once_the_update_is_withdrawn() =>
        Assert.Equal(
            UpdateRefusals.IsWithdrawn,
            Withdrawn.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept).Refusal
        );
}
