using NetworkBackend.Consultations;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class TellingThePartiesOfTheEnd
{
    private static readonly DateTimeOffset dayAfter = Deadline.AddDays(1);

    private static readonly Consultation asked = Begin(TwoOfThree)
        .After(it => it.BeginSigning(WorkContext(Editor(Kbt))))
        .Signed(Kbt, Varres);

    [Theory]
    [InlineData(TaskTypes.Sent, false), InlineData(TaskTypes.Sent, true)]
    [InlineData(TaskTypes.GivenUp, false), InlineData(TaskTypes.GivenUp, true)]
    public void each_other_party_has_one_notice_of_the_submission_or_abandonment_until_marked_as_seen(
        string type,
        bool isLate
    )
    {
        var now = isLate ? dayAfter : Noon;
        var jointText = asked.After(asked.ApplyDueSteps(now));

        var ended = type == TaskTypes.Sent ? jointText.After(jointText.Submit(now)) : GivenUp(jointText);

        Assert.All([Varres, Bikuben], party => Assert.Equal(type, TasksOf(party, ended).Single().Type));
        Assert.Equal(Kbt, TasksOf(Varres, ended).Single().By);
        Assert.Empty(TasksOf(Kbt, ended));
        Assert.Equal(TasksOf(Varres, ended), TasksOf(Varres, ended.After(ended.ApplyDueSteps(dayAfter))));
        Assert.Empty(TasksOf(Varres, ended.After(it => it.AcknowledgePartyChanges(Editor(Varres), Varres, 1))));
    }

    [Fact]
    public void a_party_is_notified_when_its_published_statement_is_erased()
    {
        var dissent = asked.VerdictOf(Bikuben, Verdict.Dissent) with { TextHash = "statement" };
        var answered = asked.After(asked.Judge(dissent, "Vi er uenige."));
        var sent = answered.After(answered.Submit());
        ResponseRedaction redaction = new(ResponsePart.Verdict, Number: null, Version: null, Bikuben, "Et navn");

        var erased = sent.After(it => it.Redact(Editor(Kbt), redaction, ["statement"]));

        Assert.Contains(TasksOf(Bikuben, erased), it => it.Type == TaskTypes.StatementErased);
        Assert.DoesNotContain(TasksOf(Varres, erased), it => it.Type == TaskTypes.StatementErased);
    }

    [Fact]
    public void a_submission_or_abandonment_stored_by_an_earlier_release_notifies_nobody()
    {
        Assert.Empty(TasksOf(Bikuben, asked.With(new ResponseSubmitted(asked.BuildSubmission()))));
        Assert.Empty(TasksOf(Bikuben, asked.With(new ResponseAbandoned("hash"))));
    }

    [Theory, InlineData(true, 1), InlineData(false, 0)]
    public void an_unsent_submission_notifies_nobody_until_sending_is_confirmed(bool tellsParties, int notices)
    {
        var file = asked.BuildSubmission();
        var unsent = file.Facts with { IsUnsent = true };
        var waiting = asked
            .With(new ResponseSubmitted(file with { Facts = unsent }) { TellsParties = tellsParties })
            .With(new SubmissionChanged(unsent with { Reference = "hash" }));
        Assert.Empty(TasksOf(Varres, waiting));

        var sent = waiting
            .With(new SubmissionChanged(file.Facts))
            .With(new SubmissionChanged(file.Facts with { Receipt = "hash" }));

        Assert.Equal(notices, sent.Response.ChangesUnseenBy(Varres).Count(it => it.Kind == PartyChangeKind.Sent));
    }

    [Fact]
    public void reopening_replaces_the_abandonment_notice_with_a_resumed_notice()
    {
        var ended = GivenUp(asked);

        var resumed = ended.After(ended.Reopen(Editor(Kbt), "Likevel", "hash", Noon));

        Assert.Equal(TaskTypes.Resumed, TasksOf(Varres, resumed).Single().Type);
    }

    [Theory, InlineData("sagatun"), InlineData("bikuben")]
    public void a_party_added_after_the_deadline_is_asked_to_sign(string id)
    {
        OrganisationId party = new(id);
        var late = asked.After(asked.ApplyDueSteps(dayAfter)).After(it => it.Leave(Leader(Bikuben), Bikuben));

        var joined = late.After(it => it.AddParty(WorkContext(Editor(Kbt), dayAfter), party));

        var task = TasksOf(party, joined).Single();
        Assert.Equal((TaskTypes.Signature, Kbt), (task.Type, task.By));
        Assert.Empty(TasksOf(party, joined.Signed(party)));
    }

    private static Consultation GivenUp(Consultation jointText) =>
        jointText.After(it => it.Abandon(Editor(Kbt), "For sent", "hash"));

    private static ResponseStep[] TasksOf(OrganisationId party, Consultation jointText) =>
        [.. ResponseTasks.ForParty(jointText, party, PartyDiscussion.None, Noon)];
}
