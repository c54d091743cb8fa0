using NetworkBackend.Consultations;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class FixingTheFile
{
    private const string Stream = "consultation/h:con-1";
    private static readonly Caller lead = Editor(Kbt);
    private static readonly DateTimeOffset nextYear = Deadline.AddYears(1);
    private static readonly Consultation signed = Begin(TwoOfThree)
        .After(it => it.BeginSigning(WorkContext(lead)))
        .Signed(Kbt, Varres);

    private static readonly Consultation finished = signed.After(signed.FixFile());

    [Fact]
    public void the_lead_keeps_its_role_and_own_sections_but_cannot_write_once_the_file_is_fixed()
    {
        AllowedActions ofLead = new(finished, lead, Noon);
        AllowedActions ofReader = new(finished, lead with { Role = Role.Reader }, Noon);

        Assert.True(ofLead.IsCallerLead);
        Assert.Empty(ofLead.WritableSectionNumbers());
        Assert.Contains(1, ofLead.SectionNumbersAsContributor());
        Assert.False(ofReader.IsCallerLead);
        Assert.Empty(ofReader.SectionNumbersAsContributor());
        Assert.False(new AllowedActions(finished, Leader(Varres), Noon).IsCallerLead);
    }

    [Fact]
    public void nobody_can_change_the_response_once_the_file_is_fixed()
    {
        Assert.Equal(
            [ResponseAction.Reopen, ResponseAction.Abandon, ResponseAction.Redact],
            ActionsBesideSending(Leader(Kbt))
        );
        Assert.Equal(ActionsBesideSending(Leader(Kbt)), ActionsBesideSending(Caller.System));
        Assert.Empty(ActionsBesideSending(Leader(Varres)));
        var none = ConsultationChange.None;
        Assert.All([none with { Title = "Ny" }, none with { Issuer = "Ny" }, none with { Reference = "Ny" }], it =>
            Assert.Equal(
                "response.file_fixed",
                OutcomeCode(finished.Edit(Caller.System, null, it, Noon, NothingMissing))
            )
        );

        static IEnumerable<ResponseAction> ActionsBesideSending(Caller by) =>
            new AllowedActions(finished, by, Noon).ForResponse().Where(it => it != ResponseAction.ConfirmSending);
    }

    [Fact]
    public void a_year_later_the_lead_still_has_the_sending_task_and_can_confirm_sending()
    {
        var late = finished.After(finished.ApplyDueSteps(nextYear));
        Assert.Null(late.Response.Submission);
        Assert.Equal(TaskTypes.Sending, TasksOf(Kbt, late, nextYear).Single().Type);

        var sent = late.After(late.ConfirmFileWasSent(lead, sentFile: null, nextYear));

        Assert.Equal((nextYear, Noon), (sent.Response.Submission!.At, sent.Response.Submission.FixedAt));
        Assert.Empty(TasksOf(Kbt, sent, nextYear));
        Assert.Equal("so", OutcomeCode(sent.ConfirmFileWasSent(lead, sentFile: null, nextYear)));
        Assert.Equal("response.is_submitted", OutcomeCode(sent.Response.DiscardUnsentFile(lead, nextYear)));
    }

    [Theory]
    [InlineData("lead", false), InlineData("operator", false), InlineData("unsent import", false)]
    [InlineData("op-ed", true), InlineData("backdated", true), InlineData("past consultation", true)]
    public void only_an_op_ed_or_an_import_is_public_before_it_is_marked_as_sent(string submitter, bool isPublic)
    {
        var jointText = submitter switch
        {
            "op-ed" => signed with { Profile = Profile with { Kind = JointTextKind.OpEd } },
            "past consultation" => signed with { LeftToOperator = true },
            _ => signed,
        };
        var by = submitter is "lead" or "op-ed" ? lead : Caller.System;
        var request = Sent with
        {
            At = submitter is "backdated" or "unsent import" ? Noon : null,
            IsUnsent = submitter == "unsent import",
        };

        var after = jointText.After(
            jointText.SubmitResponse(by, request, jointText, jointText.BuildSubmission(), Noon)
        );

        Assert.Equal(isPublic, SubmissionOutbox.OutboxMessageForChange(jointText, after) is not null);
        Assert.Equal(isPublic, after.Response.FixedFile is null);
    }

    [Fact]
    public void only_the_lead_can_confirm_sending_and_only_of_the_current_file()
    {
        Assert.Equal(
            "response.not_lead",
            OutcomeCode(finished.ConfirmFileWasSent(Leader(Varres), sentFile: null, Noon))
        );
        Assert.Equal("response.not_lead", OutcomeCode(finished.Response.DiscardUnsentFile(Leader(Varres), Noon)));
        Assert.Equal(
            "response.not_found",
            OutcomeCode(finished.ConfirmFileWasSent(Leader(Sagatun), sentFile: null, Noon))
        );
        Assert.Equal(
            "submission.file_discarded",
            OutcomeCode(finished.ConfirmFileWasSent(lead, new FileHash(new('b', 64)), Noon))
        );
    }

    [Fact]
    public void discarding_the_file_gives_no_party_a_new_task_or_a_missed_reminder()
    {
        var lastHour = Deadline.AddHours(-1);
        var waiting = finished.After(finished.ApplyDueSteps(lastHour));

        var opened = waiting.After(it => it.DiscardUnsentFile(lead, lastHour));

        Assert.Equal("so", OutcomeCode(opened.ApplyDueSteps(lastHour)));
        Assert.Equal("so", OutcomeCode(opened.Response.DiscardUnsentFile(lead, lastHour)));
        Assert.Empty(TasksOf(Varres, opened, lastHour));
        Assert.All([waiting, opened], it =>
            Assert.Equal(
                TasksOf(Bikuben, signed, Noon),
                TasksOf(Bikuben, it, lastHour).Select(task => task with { IsPaused = false })
            )
        );
    }

    [Theory, InlineData(-1, 0), InlineData(1, 5), InlineData(6, 9), InlineData(10, 9)]
    public void the_task_to_send_notes_names_the_earliest_coming_date(int today, int due)
    {
        var oral = Profile with
        {
            Kind = JointTextKind.OralHearing,
            NotesDue = Deadline.AddDays(5),
            HeldAt = Deadline.AddDays(9),
        };

        var task = TasksOf(Kbt, finished with { Profile = oral }, Deadline.AddDays(today)).Single();

        Assert.Equal(Deadline.AddDays(due), task.Until);
    }

    [Theory]
    [InlineData("signature-withdrawn", "varres,1", false), InlineData("party-left", "varres", false)]
    [InlineData("lead-handed-over", "varres", false), InlineData("abandoned", "", false)]
    [InlineData("party-left", "sagatun", true), InlineData("signature-withdrawn", "bikuben,1", true)]
    public void a_restore_discards_the_file_if_it_repeats_a_withdrawal(string step, string subject, bool staysFixed)
    {
        var repeated = new ResponseRemovals().DecideRepeatedRemoval(finished, new(step, subject), new(Stream, Noon));

        Assert.Equal(staysFixed, StaysFixed(repeated));
    }

    [Fact]
    public void the_fixed_file_is_discarded_when_a_successor_inherits_the_lead() =>
        Assert.False(StaysFixed(finished.Response.InheritLead(Kbt, Varres)));

    private static bool StaysFixed(Decision<ConsultationEvent> decision) =>
        finished.After(finished.DiscardFileIfOutdated(decision, Stream, Noon)).Response.FixedFile is not null;

    private static ResponseStep[] TasksOf(OrganisationId party, Consultation jointText, DateTimeOffset now) =>
        [.. ResponseTasks.ForParty(jointText, party, PartyDiscussion.None, now)];
}
