using NetworkBackend.Consultations;
using NetworkBackend.PersonalData;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class LookingForPersonalData
{
    private const string Called = "Ring 22 33 44 55.";
    private const string AboutTwo = "Torunn Vik og Per Holm har vært innlagt.";
    private const string AboutOne = "Per Holm har vært innlagt.";
    private static readonly Consultation found = Begun.After(Begun.Write(Kbt, 1, Called));
    private static readonly FindingId finding = found.Response.Sections[0].Findings.Single().Id;

    [Fact]
    public void a_finding_names_its_section_and_keeps_its_id_only_within_that_section()
    {
        var (placedFinding, at) = (
            found.Response.PersonalDataFindings.Single(),
            Findings.Scan(new("con-aaaaaaaaaaaa"), 1, "Del 1", $"{Called}\n").Single()
        );
        Assert.Equal(
            (FindingKind.TelephoneNumber, 1, ResponseFindings.IdOf(at), "22 33 44 55"),
            (placedFinding.Finding.Kind, placedFinding.SectionNumber!.Value, placedFinding.Finding.Id, at.Excerpt)
        );
        Assert.NotEqual(placedFinding.Finding.Id, Section(2, Called).Findings.Single().Id);
        Assert.Equal(placedFinding.Finding.Id, Section(1, $"Velkommen. {Called}").Findings.Single().Id);
    }

    [Fact]
    public void an_open_finding_blocks_submission_until_a_person_confirms_the_finding()
    {
        var signed = Sign(found).Signed(Kbt, Varres, Bikuben);
        Assert.Equal(ResponseState.Signing, signed.Response.State);
        Assert.Equal("response.findings_open", OutcomeCode(signed.Submit()));
        Assert.Equal(
            "finding.person_required",
            OutcomeCode(signed.Response.ApproveFindingForPublication(WorkContext(Editor(Kbt)), finding))
        );
        Assert.Equal(
            "finding.not_found",
            OutcomeCode(signed.Response.ApproveFindingForPublication(WorkContext(Person(Kbt)), new("fnd-aaaaaaaaaaaa")))
        );
        Assert.Equal(
            "response.not_found",
            OutcomeCode(signed.Response.ApproveFindingForPublication(WorkContext(Person(Sagatun)), finding))
        );
        var confirmed = signed.After(it => it.ApproveFindingForPublication(WorkContext(Person(Kbt)), finding));
        Assert.Equal(ResponseState.Ready, confirmed.Response.State);
        Assert.Equal(
            "so",
            OutcomeCode(confirmed.Response.ApproveFindingForPublication(WorkContext(Person(Varres)), finding))
        );
    }

    [Fact]
    public void only_the_sections_contributors_and_the_lead_can_confirm_a_finding()
    {
        var narrow = Begun.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 1, Section(1, Called, Bikuben)));
        var id = narrow.Response.PersonalDataFindings.Single().Finding.Id;
        Assert.Equal(
            "section.not_contributor",
            OutcomeCode(narrow.Response.ApproveFindingForPublication(WorkContext(Person(Varres)), id))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(narrow.Response.ApproveFindingForPublication(WorkContext(Person(Bikuben)), id))
        );
        Assert.Equal("yes", OutcomeCode(narrow.Response.ApproveFindingForPublication(WorkContext(Person(Kbt)), id)));
    }

    [Fact]
    public void a_finding_in_a_dissent_is_confirmed_by_the_dissenting_centre_or_the_lead()
    {
        var signing = Signing.Signed(Kbt, Varres);
        var dissent = signing.VerdictOf(Bikuben, Verdict.Dissent) with
        {
            Findings = KnownFindings(Findings.Scan(new("con-aaaaaaaaaaaa"), Bikuben, Called)),
        };
        var answered = signing.After(signing.Judge(dissent, Called));
        var id = answered.Response.PersonalDataFindings.Single().Finding.Id;
        Assert.Equal(ResponseState.Signing, answered.Response.State);
        Assert.Equal(
            "finding.others_words",
            OutcomeCode(answered.Response.ApproveFindingForPublication(WorkContext(Person(Varres)), id))
        );
        Assert.Equal("yes", OutcomeCode(answered.Response.ApproveFindingForPublication(WorkContext(Person(Kbt)), id)));
        Assert.Equal(
            ResponseState.Ready,
            answered.After(it => it.ApproveFindingForPublication(WorkContext(Person(Bikuben)), id)).Response.State
        );
    }

    [Fact]
    public void an_open_finding_blocks_submission_even_after_the_quorum_is_met()
    {
        var signed = Sign(found).Signed(Kbt, Varres);

        Assert.Equal("response.findings_open", OutcomeCode(signed.Submit()));
        Assert.Equal(
            "yes",
            OutcomeCode(signed.After(it => it.ApproveFindingForPublication(WorkContext(Person(Kbt)), finding)).Submit())
        );
    }

    [Theory]
    [InlineData("draft", TaskTypes.Signing), InlineData("late", TaskTypes.Finishing)]
    [InlineData("statement", TaskTypes.Finishing)]
    public void the_lead_has_a_task_for_as_long_as_a_finding_holds_the_text(string stage, string nextTask)
    {
        var dissent = Signing.VerdictOf(Bikuben, Verdict.Dissent) with
        {
            Findings = KnownFindings(Findings.Scan(new("con-aaaaaaaaaaaa"), Bikuben, Called)),
        };
        var quorumOfOne = Sign(Begin(new(1, [], IfMissed.DoNotSubmit))).Signed(Kbt);
        var held = stage switch
        {
            "draft" => found,
            "late" => found.After(found.ApplyDueSteps(Deadline.AddDays(1))),
            _ => quorumOfOne.After(quorumOfOne.Judge(dissent, Called)),
        };

        var confirmed = held.After(it =>
            it.ApproveFindingForPublication(WorkContext(Person(Kbt)), it.PersonalDataFindings.Single().Finding.Id)
        );

        Assert.Contains(TaskTypes.Findings, TasksOfLead(held));
        Assert.DoesNotContain(TaskTypes.Findings, TasksOfLead(confirmed));
        Assert.Contains(nextTask, TasksOfLead(confirmed));

        static IEnumerable<string> TasksOfLead(Consultation jointText) =>
            ResponseTasks.ForParty(jointText, Kbt, PartyDiscussion.None, Noon).Select(it => it.Type);
    }

    [Fact]
    public void a_section_with_more_than_500_findings_is_refused()
    {
        var many = string.Join('\n', Enumerable.Range(0, 501).Select(it => $"kari{it}@example.org"));
        Assert.Equal("finding.too_many", OutcomeCode(Begun.Write(Kbt, 1, many)));
    }

    [Fact]
    public void the_lead_can_confirm_findings_and_begin_signing_in_one_decision()
    {
        Assert.Equal("response.findings_open", OutcomeCode(Ask(found, Person(Kbt))));
        Assert.Equal("response.not_lead", OutcomeCode(Ask(found, Person(Varres), finding)));
        Assert.Equal("finding.person_required", OutcomeCode(Ask(found, Editor(Kbt), finding)));

        var after = found.After(Ask(found, Person(Kbt), finding, finding, new("fnd-aaaaaaaaaaaa")));

        Assert.Equal(
            (ResponseState.Signing, finding),
            (after.Response.State, after.Response.ConfirmedFindings.Single())
        );
        Assert.Equal("so", OutcomeCode(Ask(after, Person(Kbt), finding)));
    }

    [Fact]
    public void a_finding_written_meanwhile_stops_the_signing_but_confirmations_are_kept()
    {
        var written = found.After(found.Write(Kbt, 2, Called));
        var after = written.After(Ask(written, Person(Kbt), finding));
        Assert.Equal(
            (ResponseState.Drafting, finding),
            (after.Response.State, after.Response.ConfirmedFindings.Single())
        );
    }

    [Fact]
    public void a_finding_in_another_centres_dissent_does_not_block_asking_again()
    {
        var dissent = Signing.VerdictOf(Bikuben, Verdict.Dissent) with
        {
            Findings = KnownFindings(Findings.Scan(new("con-aaaaaaaaaaaa"), Bikuben, Called)),
        };
        var reopened = Signing
            .After(Signing.Judge(dissent, Called))
            .After(it => it.Reopen(WorkContext(Editor(Kbt)), "Uenighet", "hash"));
        Assert.Equal(ResponseState.Signing, reopened.After(Ask(reopened, Person(Kbt))).Response.State);
    }

    [Fact]
    public void a_correction_that_removes_a_name_keeps_the_confirmation_and_one_that_adds_a_name_is_refused()
    {
        var written = Begun.After(Begun.Write(Kbt, 1, AboutTwo));
        var signing = written.After(Ask(written, Person(Kbt), written.Response.Sections[0].Findings.Single().Id));

        var corrected = signing.After(Correct(signing, AboutTwo, AboutOne));

        Assert.Null(corrected.Response.CheckSectionFindingsConfirmed());
        Assert.Equal("response.findings_open", OutcomeCode(Correct(corrected, AboutOne, $"Kari og {AboutOne}")));
    }

    [Fact]
    public void a_passage_that_an_earlier_release_missed_holds_no_correction_but_waits_for_a_person()
    {
        var missed = Section(1, AboutTwo) with { Findings = [] };
        var written = Begun.After(it => it.WriteSection(WorkContext(Editor(Kbt)), it.Sections[0].Version, missed));
        var signing = Sign(written);

        var corrected = signing.After(Correct(signing, AboutTwo, AboutOne));

        Assert.Equal("response.findings_open", OutcomeCode(corrected.Signed(Kbt, Varres, Bikuben).Submit()));
    }

    /// <summary>Replaces the text of the first section, as the grain does.</summary>
    private static Decision<ConsultationEvent> Correct(Consultation state, string before, string after)
    {
        ConsultationId id = new("con-aaaaaaaaaaaa");
        ReplacedFindings replaced = new(Findings.Scan(id, 1, "Del 1", before), state.Response.ConfirmedFindings);
        var section = Section(1, after) with { Findings = replaced.Compare(Findings.Scan(id, 1, "Del 1", after)) };
        return state.Response.WriteSection(WorkContext(Editor(Kbt)), state.Response.Sections[0].Version, section);
    }

    private static Decision<ConsultationEvent> Ask(Consultation state, Caller by, params FindingId[] confirmed) =>
        state.Response.ConfirmFindingsAndBeginSigning(WorkContext(by), new([.. confirmed]));

    private static Consultation Sign(Consultation begun) =>
        begun.After(it => it.BeginSigning(WorkContext(Editor(Kbt))));
}
