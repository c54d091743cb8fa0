using NetworkBackend.Feeds;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class AnsweringAnInvitation
{
    private static readonly Update Declined = Published.After(
        Published.Answer(Editor(Varres), Varres, ConsentAnswer.Decline)
    );
    private static readonly Update NameTaken = Accepted.After(
        Accepted.Answer(Editor(Varres), Varres, ConsentAnswer.Withdraw)
    );

    //                              accept  decline              withdraw
    [Theory]
    [InlineData("invited", "yes", "yes", "consent.not_accepted")]
    [InlineData("accepted", "so", "consent.accepted", "yes")]
    [InlineData("declined", "yes", "so", "consent.not_accepted")]
    [InlineData("withdrawn", "yes", "yes", "so")]
    public void follows_from_the_answer_before(string before, params string[] expected)
    {
        var update = before switch
        {
            "invited" => Published,
            "accepted" => Accepted,
            "declined" => Declined,
            _ => NameTaken,
        };
        Assert.Equal(
            expected,
            Enum.GetValues<ConsentAnswer>().Select(it => Word(update.Answer(Editor(Varres), Varres, it)))
        );
    }

    [Theory]
    [InlineData(ConsentAnswer.Accept)]
    [InlineData(ConsentAnswer.Decline)]
    public void twice_is_harmless(ConsentAnswer answer)
    {
        var once = Published.After(Published.Answer(Editor(Varres), Varres, answer));
        Assert.Equal("so", Word(once.Answer(Editor(Varres), Varres, answer)));
    }

    [Fact]
    public void stays_after_a_correction_which_the_centre_can_confirm()
    {
        var changed = Accepted.After(
            Accepted.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Noe annet", "Helt annet.")] })
        );
        Assert.Equal([new(Varres, 1) { Writing = 1 }], changed.Unconfirmed.ToArray());
        Assert.Contains(FeedId.OfCentre(Varres), changed.Feeds);
        var confirmed = changed.After(changed.Answer(Editor(Varres), Varres, ConsentAnswer.Accept));
        Assert.Empty(confirmed.Unconfirmed);
        Assert.Equal("so", Word(confirmed.Answer(Editor(Varres), Varres, ConsentAnswer.Accept)));
        Assert.Empty(changed.After(changed.Answer(Editor(Varres), Varres, ConsentAnswer.Withdraw)).Unconfirmed);
    }

    [Fact]
    public void puts_it_into_the_centres_feed_and_the_joint_one() =>
        Assert.Empty(new[] { FeedId.OfCentre(Varres), FeedId.Joint }.Except(Accepted.Feeds));

    [Fact]
    public void with_no_keeps_it_out() => Assert.DoesNotContain(FeedId.OfCentre(Varres), Declined.Feeds);

    [Fact]
    public void by_taking_the_name_away_takes_it_out() =>
        Assert.DoesNotContain(FeedId.OfCentre(Varres), NameTaken.Feeds);

    [Fact]
    public void by_taking_the_name_away_leaves_the_item_published() =>
        Assert.Equal((UpdateState.Published, true), (NameTaken.State, NameTaken.Feeds.Contains(FeedId.OfCentre(Kbt))));

    [Fact]
    public void by_taking_the_last_name_away_takes_it_out_of_the_joint_feed() =>
        Assert.DoesNotContain(FeedId.Joint, NameTaken.Feeds);

    [Fact]
    public void by_one_leaves_the_others_as_they_are()
    {
        var two = Accepted.After(Accepted.Revise(Editor(Kbt), NoChange with { Invite = [Bikuben] }));
        Assert.Equal(
            [new(Varres, ConsentState.Accepted), new(Bikuben, ConsentState.Declined)],
            two.After(two.Answer(Editor(Bikuben), Bikuben, ConsentAnswer.Decline)).Others.ToArray()
        );
    }

    [Fact]
    public void is_no_new_revision() => Assert.Equal(Published.Revision, Accepted.Revision);

    [Fact]
    public void is_the_centres_own_business() =>
        Assert.Equal(UpdateRefusals.NotYourCentre, Published.Answer(Editor(Kbt), Varres, ConsentAnswer.Accept).Refusal);

    [Fact]
    public void needs_an_editor() =>
        Assert.Equal(
            CommonRefusals.NotAnEditor,
            Published.Answer(Reader(Varres), Varres, ConsentAnswer.Accept).Refusal
        );

    [Fact]
    public void needs_an_invitation() =>
        Assert.Equal(
            UpdateRefusals.NotInvited,
            Published.Answer(Editor(Bikuben), Bikuben, ConsentAnswer.Accept).Refusal
        );

    [Fact]
    public void is_not_for_the_owner() =>
        Assert.Equal(UpdateRefusals.OwnerStands, Published.Answer(Editor(Kbt), Kbt, ConsentAnswer.Withdraw).Refusal);

    [Fact]
    public void is_refused_once_withdrawn() =>
        Assert.Equal(
            UpdateRefusals.IsWithdrawn,
            Withdrawn.Answer(Editor(Varres), Varres, ConsentAnswer.Accept).Refusal
        );
}
