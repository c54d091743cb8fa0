using NetworkBackend.Consultations;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class TellingTheLead
{
    private static readonly Consultation asked = Begin(TwoOfThree)
        .After(it => it.BeginSigning(WorkContext(Editor(Kbt))));

    [Theory]
    [InlineData(Verdict.Dissent, "Nei.", TaskEventKind.Declined)]
    [InlineData(Verdict.Abstain, null, TaskEventKind.Declined)]
    [InlineData(Verdict.SignExcept, "Ikke alt.", TaskEventKind.Commented)]
    [InlineData(Verdict.Sign, null, null), InlineData(Verdict.NoComment, null, null)]
    public void a_no_or_reservation_is_a_notice_also_after_the_deadline(
        Verdict verdict,
        string? words,
        TaskEventKind? kind
    )
    {
        var answered = asked.After(asked.Judge(asked.VerdictOf(Varres, verdict), words));
        var late = answered.After(answered.ApplyDueSteps(Deadline.AddDays(1)));

        Assert.All([answered, late], it => Assert.Equal(kind, AnswersToLead(it).SingleOrDefault()?.Kind));
    }

    [Theory]
    [InlineData("no", "submitted"), InlineData("no", "abandoned")]
    [InlineData("reservation", "submitted"), InlineData("reservation", "abandoned")]
    [InlineData("leaving", "submitted"), InlineData("leaving", "abandoned"), InlineData("leaving", "deadline")]
    public void an_unread_answer_outlasts_the_work_until_it_is_dismissed(string answer, string end)
    {
        var signed = asked.Signed(Kbt, Bikuben);
        var answered = answer switch
        {
            "no" => Declined(signed, Varres),
            "reservation" => signed.After(signed.Judge(signed.VerdictOf(Varres, Verdict.SignExcept), "Ikke alt.")),
            _ => signed.After(it => it.Leave(Leader(Varres), Varres)),
        };

        var ended = end switch
        {
            "submitted" => answered.After(answered.Submit(Noon)),
            "abandoned" => answered.After(it => it.Abandon(Editor(Kbt), "For sent", "hash")),
            _ => answered.After(answered.ApplyDueSteps(Deadline.AddDays(1))),
        };

        Assert.Equal(Varres, AnswersToLead(ended).Single().From);
        Assert.Empty(AnswersToLead(ended.After(it => it.AcknowledgePartyChanges(Editor(Kbt), Kbt, 1))));
    }

    [Fact]
    public void a_withdrawal_from_an_earlier_release_ends_with_the_work()
    {
        var signed = asked.Signed(Kbt, Bikuben);
        var events = signed.Leave(Leader(Varres), Varres).Events;
        var left = signed.With([.. events.Select(it => it is PartyLeft ? new PartyLeft(Varres) : it)]);
        Consultation[] ended =
        [
            left.After(left.Submit(Noon)),
            left.After(it => it.Abandon(Editor(Kbt), "For sent", "hash")),
            left.After(left.ApplyDueSteps(Deadline.AddDays(1))),
        ];

        Assert.Contains(StepsOf(Kbt, left), it => it.Type == TaskTypes.Parties);
        Assert.All(ended, jointText =>
            Assert.DoesNotContain(StepsOf(Kbt, jointText), it => it.Type == TaskTypes.Parties)
        );
    }

    [Fact]
    public void the_leads_own_no_and_a_no_that_became_a_yes_give_no_notice()
    {
        Assert.Empty(AnswersToLead(Declined(asked, Kbt)));
        Assert.Empty(AnswersToLead(Declined(asked, Varres).Signed(Varres)));
    }

    [Fact]
    public void further_decisions_are_the_same_task_until_it_is_dismissed()
    {
        ThreadResolved resolved = new(1) { Notice = new(Kbt, [Varres]) };
        var first = asked.Response.With(resolved);
        var second = first.With(resolved);
        var third = second.With(new PartyChangesSeen(Varres, 2)).With(resolved);

        Assert.Equal([1, 1, 3], new[] { first, second, third }.Select(NumberOfNotice));

        static int NumberOfNotice(JointResponse response) =>
            StepsOf(Varres, asked with { Response = response }).Single(it => it.Type == TaskTypes.Decided).Change ?? 0;
    }

    [Theory, InlineData(1, 0), InlineData(2, 1)]
    public void reopening_a_thread_withdraws_only_the_notice_of_its_own_end(int reopened, int remainingNotices)
    {
        var resolved = asked.Response.With(new ThreadResolved(1) { Notice = new(Kbt, [Varres]) });

        var replied = resolved.With(new Commented(Id: 3, Section: 1, reopened, "hash") { ReopensThread = true });

        Assert.Equal(remainingNotices, replied.ChangesUnseenBy(Varres).Length);
    }

    [Theory]
    [InlineData(TaskTypes.Signature, "", TaskOrigin.OwnStep)]
    [InlineData(TaskTypes.Finishing, "verdict_given commented", TaskOrigin.OwnStep)]
    [InlineData(TaskTypes.Finishing, "centres_reminded verdict_given", TaskOrigin.Reminder)]
    [InlineData(TaskTypes.Sending, "closed", TaskOrigin.Reminder)]
    [InlineData(TaskTypes.Submission, "", TaskOrigin.OwnStep)]
    [InlineData(TaskTypes.Submission, "centres_reminded verdict_given", TaskOrigin.Elsewhere)]
    [InlineData(TaskTypes.Signing, "section_written", TaskOrigin.Elsewhere)]
    [InlineData(TaskTypes.Signing, "response_frozen", TaskOrigin.Reminder)]
    [InlineData(TaskTypes.Signing, "lead_changed", TaskOrigin.Elsewhere)]
    [InlineData(TaskTypes.HearingMoved, "", TaskOrigin.OwnStep)]
    [InlineData(TaskTypes.HearingMoved, "changed", TaskOrigin.Elsewhere)]
    [InlineData(TaskTypes.Discussion, "", TaskOrigin.Elsewhere)]
    public void the_origin_of_a_step_follows_from_the_events_since_the_lead_acted(
        string type,
        string events,
        TaskOrigin origin
    )
    {
        var types = events.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        EventsSinceLeadActed since = new([.. types.Select((name, index) => ($"consultation.{name}", index + 9))]);

        Assert.Equal(origin, since.WithCauseOfStep(new ResponseStep(type, Deadline)).Origin);
    }

    private static Consultation Declined(Consultation jointText, OrganisationId party) =>
        jointText.After(jointText.Judge(jointText.VerdictOf(party, Verdict.Dissent), "Nei."));

    private static IEnumerable<TaskEvent> AnswersToLead(Consultation jointText) =>
        StepsOf(Kbt, jointText).SelectMany(it => it.Events);

    private static ResponseStep[] StepsOf(OrganisationId party, Consultation jointText) =>
        [.. ResponseTasks.ForParty(jointText, party, PartyDiscussion.None, Noon)];
}
