using NetworkBackend.Consultations;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class FinishingByTheLead
{
    private static readonly Consultation asked = Asked(new(1, [], IfMissed.SubmitForSigners));
    private static readonly DateTimeOffset dayAfter = Deadline.AddDays(1);

    [Fact]
    public void each_reminder_is_a_new_task_only_for_parties_that_have_not_answered()
    {
        var jointText = asked.Signed(Varres);
        List<ResponseStep> tasks = [];
        foreach (var days in new[] { 8, 7, 2, 1 })
        {
            jointText = jointText.After(jointText.ApplyDueSteps(Deadline.AddDays(-days)));
            tasks.Add(TasksOf(Bikuben, jointText).Single());
            Assert.Empty(TasksOf(Varres, jointText));
        }

        Assert.Distinct(tasks.Select(it => it.Change));
        Assert.All(tasks, it => Assert.Equal((TaskTypes.Signature, Deadline), (it.Type, it.Until)));
    }

    [Fact]
    public void the_deadline_closes_the_consultation_and_leaves_only_the_leads_task()
    {
        var late = asked.After(asked.ApplyDueSteps(dayAfter));

        Assert.Equal((ConsultationState.Closed, null), (late.State, late.NextDueAt));
        Assert.Empty(TasksOf(Varres, late));
        Assert.Equal(TaskTypes.Finishing, TasksOf(Kbt, late).Single().Type);
        Assert.Empty(TasksOf(Kbt, late.After(it => it.Abandon(Editor(Kbt), "For sent", "hash"))));
    }

    [Theory]
    [InlineData(Verdict.Sign, null, false), InlineData(Verdict.SignExcept, "Ikke alt.", false)]
    [InlineData(Verdict.Dissent, "Nei.", true), InlineData(Verdict.Abstain, null, true)]
    public void a_correction_asks_all_parties_again_and_keeps_only_dissents_and_abstentions_named(
        Verdict verdict,
        string? words,
        bool isNamed
    )
    {
        var ready = asked.After(asked.Judge(asked.VerdictOf(Varres, verdict), words)).Signed(Kbt, Bikuben);

        var corrected = ready.After(ready.Write(Kbt, 1, "Vi støtter forslagene."));

        Assert.Equal((ResponseState.Ready, ResponseState.Signing), (ready.Response.State, corrected.Response.State));
        Assert.NotEqual(TasksOf(Varres, asked).Single().Change, TasksOf(Varres, corrected).Single().Change);
        Assert.Equal(isNamed, corrected.Response.Named.Any());
        Assert.Equal("response.not_ready", OutcomeCode(corrected.Submit()));
    }

    [Fact]
    public void an_abstention_without_section_hashes_counts_as_an_answer()
    {
        var answered = asked.After(asked.Judge(asked.VerdictOf(Varres, Verdict.Abstain) with { Read = [] }));

        Assert.DoesNotContain(Varres, answered.Response.PartiesWithPendingVerdict);
    }

    [Fact]
    public void a_party_other_than_the_lead_cannot_correct_the_text_during_signing() =>
        Assert.Equal("response.not_drafting", OutcomeCode(asked.Write(Varres, 1, "Nei.")));

    [Fact]
    public void a_correction_with_personal_data_needs_a_persons_confirmation()
    {
        var writtenSection = Section(1, "Ring 22 33 44 55.");
        var finding = writtenSection.Findings.Single().Id;

        Assert.Equal("response.findings_open", Correct(Person(Kbt)));
        Assert.Equal("finding.person_required", Correct(Editor(Kbt), finding));
        Assert.Equal("yes", Correct(Person(Kbt), finding));

        string Correct(Caller by, params FindingId[] confirmed) =>
            OutcomeCode(asked.Response.WriteSection(WorkContext(by), 1, writtenSection, confirmed: confirmed));
    }

    [Theory, InlineData(IfMissed.DoNotSubmit, "response.not_ready"), InlineData(IfMissed.SubmitForSigners, "yes")]
    public void the_chosen_quorum_rule_decides_whether_too_few_signatures_allow_submission(
        IfMissed rule,
        string result
    ) => Assert.Equal(result, OutcomeCode(Asked(new(2, [], rule)).Signed(Varres).Submit()));

    [Theory, InlineData(1, "Høringssvar: NOU 2026: 1"), InlineData(2, "Felles høringssvar: NOU 2026: 1")]
    public void a_submission_is_announced_as_joint_only_with_several_signers(int signers, string title)
    {
        var signed = asked.Signed(new[] { Varres, Bikuben }[..signers]);

        Assert.Equal(title, SubmissionAnnouncement.Compose(signed, signed.BuildSubmission()).Title);
    }

    [Fact]
    public void a_draft_gives_the_parties_a_reading_task() =>
        Assert.Equal(TaskTypes.Reading, TasksOf(Varres, Begun).Single().Type);

    [Theory, InlineData("reservation", false), InlineData("earlier words", true)]
    public void reopening_drops_a_signature_whose_reservation_was_erased(string erased, bool isSigned)
    {
        var verdict = asked.VerdictOf(Varres, Verdict.SignExcept) with { TextHash = "reservation" };
        ResponseRedaction redaction = new(ResponsePart.Verdict, Number: null, Version: null, Varres, "Et navn");

        var resumed = asked
            .After(asked.Judge(verdict, "Ikke alt."))
            .After(it => it.Abandon(Editor(Kbt), "For sent", "hash"))
            .After(it => it.Redact(Editor(Kbt), redaction, [erased]))
            .After(it => it.Reopen(WorkContext(Editor(Kbt)), "Likevel", "hash"));

        Assert.Equal(isSigned, resumed.Response.ValidSignatures.Any());
    }

    [Fact]
    public void reopening_drops_a_signature_on_an_erased_section()
    {
        var section = asked.Response.Sections[0];
        ResponseRedaction redaction = new(ResponsePart.Section, section.Number, section.Version, null, "Et navn");
        var texts = asked.Response with { Sections = [section] };

        var resumed = (asked with { Response = texts })
            .Signed(Varres)
            .After(it => it.Abandon(Editor(Kbt), "For sent", "hash"))
            .After(it => it.Redact(Editor(Kbt), redaction, [section.Stored]))
            .After(it => it.Reopen(WorkContext(Editor(Kbt)), "Likevel", "hash"));

        Assert.Empty(resumed.Response.ValidSignatures);
    }

    [Fact]
    public void the_tasks_of_an_oral_hearing_are_due_with_the_written_notes()
    {
        var due = Deadline.AddDays(-7);
        var draft = Begin(TwoOfThree) with
        {
            Profile = Profile with { Kind = JointTextKind.OralHearing, NotesDue = due },
        };

        Assert.Equal(due, TasksOf(Varres, draft).Single().Until);
        Assert.Equal(due, TasksOf(Kbt, draft).Single().Until);
        PartyDiscussion commented = new([new(Section: 1, Varres, Number: 7)], HasReplied: false);
        Assert.Equal([due, due], ResponseTasks.ForParty(draft, Kbt, commented, Noon).Select(it => it.Until));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void a_new_title_issuer_or_reference_clears_signatures_and_a_later_deadline_does_not(bool isLate)
    {
        var now = isLate ? dayAfter : Noon;
        var signed = asked.Signed(Varres);
        var jointText = signed.After(signed.ApplyDueSteps(now));
        var later = ConsultationChange.None with { Deadline = new(Deadline.AddDays(7), null) };

        Assert.True(StaysSigned(later));
        Assert.False(StaysSigned(later with { Title = "Mer tvang" }));
        Assert.False(StaysSigned(later with { Issuer = "Stortinget" }));
        Assert.False(StaysSigned(later with { Reference = "27/999" }));

        bool StaysSigned(ConsultationChange change) =>
            jointText
                .After(jointText.Edit(Editor(Kbt), basedOn: null, change, now, NothingMissing))
                .Response.ValidSignatures.Any();
    }

    [Theory, InlineData(Verdict.Dissent, "Nei."), InlineData(Verdict.Abstain, null)]
    public void a_dissent_or_abstention_stays_named_when_the_quorum_is_missed(Verdict verdict, string? words)
    {
        var signed = Asked(new(3, [], IfMissed.SubmitForSigners)).Signed(Kbt);

        var answered = signed.After(signed.Judge(signed.VerdictOf(Varres, verdict), words));

        Assert.True(answered.Response.IsForSignersOnly);
        Assert.Equal([Kbt, Varres], answered.Response.Named.Select(it => it.Centre));
    }

    [Fact]
    public void a_new_title_and_a_later_correction_each_give_the_party_a_new_task()
    {
        var signed = asked.Signed(Varres);
        var change = ConsultationChange.None with { Title = "Mer tvang" };
        var renamed = signed.After(signed.Edit(Editor(Kbt), basedOn: null, change, Noon, NothingMissing));

        var corrected = Corrected(renamed.Signed(Varres), "Vi avviser forslaget.");

        Assert.Distinct(new[] { asked, renamed, corrected }.Select(it => TasksOf(Varres, it).Single().Change));
    }

    [Fact]
    public void a_correction_after_the_deadline_asks_only_the_parties_whose_answer_lapses()
    {
        var jointText = Corrected(asked.Signed(Bikuben), "Vi avviser forslaget.").Signed(Varres);
        var late = jointText.After(jointText.ApplyDueSteps(dayAfter));

        var corrected = Corrected(late, "Vi avviser alt.");

        Assert.True(TasksOf(Varres, corrected).Single().IsAskedAgain);
        Assert.Empty(TasksOf(Bikuben, corrected));
        Assert.Single(TasksOf(Bikuben, Corrected(late.Signed(Bikuben), "Vi avviser alt.")));
    }

    private static Consultation Corrected(Consultation jointText, string words) =>
        jointText.After(jointText.Write(Kbt, 1, words));

    private static Consultation Asked(Quorum quorum) =>
        Begin(quorum).After(it => it.BeginSigning(WorkContext(Editor(Kbt))));

    private static ResponseStep[] TasksOf(OrganisationId party, Consultation jointText) =>
        [.. ResponseTasks.ForParty(jointText, party, PartyDiscussion.None, Noon)];
}
