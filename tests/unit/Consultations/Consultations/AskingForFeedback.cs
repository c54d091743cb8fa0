using NetworkBackend.Consultations;
using NetworkBackend.Formats.OsloTime;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class AskingForFeedback
{
    private static readonly Consultation draft = Begin(TwoOfThree);
    private static readonly DateOnly today = Oslo.DayOf(Noon);

    [Fact]
    public void only_the_lead_sets_a_reply_date_and_not_in_the_past()
    {
        Assert.Equal("yes", OutcomeCode(DecisionsOf(Kbt, draft).SetReplyDate(today)));
        Assert.Equal("response.not_lead", OutcomeCode(DecisionsOf(Varres, draft).SetReplyDate(today)));
        Assert.Equal(
            "response.reply_date_invalid",
            OutcomeCode(DecisionsOf(Kbt, draft).SetReplyDate(today.AddDays(-1)))
        );
    }

    [Fact]
    public void written_notes_that_are_due_earlier_overrule_the_reply_date()
    {
        var due = Noon.AddDays(5);
        var consultation = draft with { Profile = Profile with { Kind = JointTextKind.OralHearing, NotesDue = due } };

        var jointText = consultation.After(DecisionsOf(Kbt, consultation).SetReplyDate(today.AddDays(10)));

        var task = ResponseTasks.ForParty(jointText, Varres, PartyDiscussion.None, Noon).Single();
        Assert.Equal((due, due, 0), (jointText.AnswersDueAt, task.Until, task.TimesMovedEarlier));
    }

    [Fact]
    public void a_party_replies_once_for_itself_and_only_to_a_draft()
    {
        var replied = draft.After(DecisionsOf(Varres, draft).ReplyNothingToAdd(Varres));
        var signing = draft.After(it => it.BeginSigning(WorkContext(Editor(Kbt))));

        Assert.Equal("so", OutcomeCode(DecisionsOf(Varres, replied).ReplyNothingToAdd(Varres)));
        Assert.Equal("response.not_your_reply", OutcomeCode(DecisionsOf(Kbt, draft).ReplyNothingToAdd(Varres)));
        Assert.Equal("response.no_feedback_asked", OutcomeCode(DecisionsOf(Varres, signing).ReplyNothingToAdd(Varres)));
    }

    private static FeedbackDecisions DecisionsOf(OrganisationId party, Consultation jointText) =>
        new(jointText, Editor(party), Noon);
}
