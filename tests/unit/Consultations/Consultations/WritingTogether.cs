using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class WritingTogether
{
    [Fact]
    public void a_write_needs_the_sections_current_version_or_the_next_section_number()
    {
        var once = Begun.After(Begun.Write(Varres, 1, "Vi støtter det meste."));
        Assert.Equal(2, once.Response.Sections[0].Version);
        var stale = once.Response.WriteSection(WorkContext(Editor(Bikuben)), 1, Section(1, "Vi støtter lite.")).Refusal;
        Assert.Equal((RefusalKind.Stale, 2L), (stale!.Kind, stale.CurrentVersion!.Value));
        Assert.Equal(
            "precondition.exists",
            OutcomeCode(once.Response.WriteSection(WorkContext(Editor(Kbt)), 0, Section(1, "Nytt")))
        );
        Assert.Equal(
            "section.not_found",
            OutcomeCode(once.Response.WriteSection(WorkContext(Editor(Kbt)), 1, Section(3, "Nytt")))
        );
        Assert.Equal(
            "section.not_next",
            OutcomeCode(once.Response.WriteSection(WorkContext(Editor(Kbt)), 0, Section(4, "Nytt")))
        );
    }

    [Fact]
    public void writing_the_same_text_again_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Begun.Write(Varres, 1, "Vi støtter forslaget.\r\n")));

    [Fact]
    public void only_contributors_write_a_section_and_only_the_lead_adds_sections_or_contributors()
    {
        var mine = Begun.After(it =>
            it.WriteSection(WorkContext(Editor(Kbt)), 1, Section(1, "Vi støtter forslaget.", Kbt, Varres))
        );
        Assert.Equal("yes", OutcomeCode(mine.Write(Varres, 1, "Ja.")));
        Assert.Equal("section.not_contributor", OutcomeCode(mine.Write(Bikuben, 1, "Nei.")));
        Assert.Equal(
            "section.contributors",
            OutcomeCode(mine.Response.WriteSection(WorkContext(Editor(Varres)), 2, Section(1, "Ja.", Varres)))
        );
        Assert.Equal(
            "section.contributor_not_there",
            OutcomeCode(mine.Response.WriteSection(WorkContext(Editor(Kbt)), 2, Section(1, "Ja.", Sagatun)))
        );
        Assert.Equal(
            "response.not_lead",
            OutcomeCode(mine.Response.WriteSection(WorkContext(Editor(Varres)), 0, Section(3, "Ny.")))
        );
    }

    [Theory]
    [InlineData("public", "response.not_found")]
    [InlineData("other", "response.not_found")]
    [InlineData("reader", "role.editor_required")]
    [InlineData("editor", "yes")]
    [InlineData("operator", "yes")]
    public void only_editors_of_the_parties_and_the_operator_can_write(string who, string outcome)
    {
        var by = who switch
        {
            "public" => Caller.Public,
            "other" => Leader(Sagatun),
            "reader" => Reader(Varres),
            "editor" => Editor(Varres),
            _ => Caller.System,
        };
        Assert.Equal(outcome, OutcomeCode(Begun.Response.WriteSection(WorkContext(by), 1, Section(1, "Nytt."))));
    }

    [Fact]
    public void only_the_lead_writes_once_the_parties_are_asked()
    {
        Assert.Equal("response.not_drafting", OutcomeCode(Signing.Write(Varres, 1, "For sent.")));
        Assert.Equal("yes", OutcomeCode(Signing.Write(Kbt, 1, "En retting.")));
    }

    [Fact]
    public void a_section_above_the_size_limit_or_the_section_count_limit_is_refused()
    {
        Assert.Equal("yes", OutcomeCode(Begun.Write(Kbt, 1, new string('a', JointResponse.MaxBytes - 1))));
        Assert.Equal("section.too_long", OutcomeCode(Begun.Write(Kbt, 1, new string('å', JointResponse.MaxBytes / 2))));
        var full = Enumerable
            .Range(3, JointResponse.MaxSections - 2)
            .Aggregate(Begun, (it, number) =>
                it.After(one => one.WriteSection(WorkContext(Editor(Kbt)), 0, Section(number, "Tekst.")))
            );
        Assert.Equal(
            "section.too_many",
            OutcomeCode(
                full.Response.WriteSection(
                    WorkContext(Editor(Kbt)),
                    0,
                    Section(JointResponse.MaxSections + 1, "Tekst.")
                )
            )
        );
    }
}

public class TheStatesOfAResponse
{
    /// <summary>Each step in each state: <c>yes</c>, <c>so</c>, or why not.</summary>
    [Theory]
    [InlineData("drafting", "sign", "yes")]
    [InlineData("drafting", "reopen", "so")]
    [InlineData("drafting", "abandon", "yes")]
    [InlineData("signing", "sign", "so")]
    [InlineData("signing", "reopen", "yes")]
    [InlineData("signing", "abandon", "yes")]
    [InlineData("ready", "sign", "so")]
    [InlineData("ready", "reopen", "yes")]
    [InlineData("ready", "abandon", "yes")]
    [InlineData("abandoned", "sign", "response.not_under_way")]
    [InlineData("abandoned", "reopen", "yes")]
    [InlineData("abandoned", "abandon", "so")]
    public void each_state_allows_only_its_listed_steps_and_only_for_the_lead(string state, string step, string outcome)
    {
        var consultation = state switch
        {
            "drafting" => Begun,
            "signing" => Signing,
            "ready" => Signing.Signed(Kbt, Varres, Bikuben),
            _ => Begun.After(response => response.Abandon(Editor(Kbt), "Ble for sent", "hash")),
        };
        Assert.Equal(outcome, OutcomeCode(Step(consultation, step, Editor(Kbt))));
        Assert.Equal("response.not_lead", OutcomeCode(Step(consultation, step, Editor(Varres))));
        Assert.Equal("response.not_found", OutcomeCode(Step(consultation, step, Leader(Sagatun))));
    }

    [Fact]
    public void reopening_without_a_reason_is_refused() =>
        Assert.Equal("response.no_reason", OutcomeCode(Signing.Response.Reopen(WorkContext(Editor(Kbt)), " ", "hash")));

    [Theory]
    [InlineData(ConsultationState.Discovered, "consultation.not_open")]
    [InlineData(ConsultationState.Open, "yes")]
    [InlineData(ConsultationState.Closed, "consultation.is_closed")]
    public void a_response_begins_only_in_an_open_consultation_except_by_the_operator(
        ConsultationState state,
        string outcome
    )
    {
        NewResponse response = new(Kbt, [Varres], "nb", new(1, [], IfMissed.DoNotSubmit), false, []);
        var consultation = Opened with { State = state };
        Assert.Equal(
            outcome,
            OutcomeCode(consultation.Response.Begin(Editor(Kbt), consultation, response, NothingMissing, [], Noon))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(
                consultation.Response.Begin(
                    Caller.System,
                    consultation,
                    response,
                    NothingMissing,
                    [],
                    Deadline.AddYears(1)
                )
            )
        );
    }

    /// <summary>Nobody takes another's hearing over by answering it first.</summary>
    [Fact]
    public void only_the_owners_staff_can_begin_a_response_even_with_another_lead()
    {
        NewResponse response = new(Varres, [Kbt], "nb", new(1, [], IfMissed.DoNotSubmit), false, []);
        Assert.Equal(
            "consultation.not_owner",
            OutcomeCode(Opened.Response.Begin(Leader(Varres), Opened, response, NothingMissing, [], Noon))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(Opened.Response.Begin(Editor(Kbt), Opened, response, NothingMissing, [], Noon))
        );
        Assert.Equal(
            "consultation.not_owner",
            OutcomeCode(Begun.Response.Begin(Leader(Sagatun), Begun, response, NothingMissing, [], Noon))
        );
    }

    [Fact]
    public void work_is_accepted_at_the_deadline_and_refused_just_after()
    {
        Assert.Null(Opened.CheckOpenForWork(Editor(Kbt), Deadline));
        Assert.Equal(
            "consultation.deadline_passed",
            Opened.CheckOpenForWork(Editor(Kbt), Deadline.AddMicroseconds(1))?.Code
        );
    }

    private static NetworkBackend.Shared.Journals.Decision<ConsultationEvent> Step(
        Consultation consultation,
        string step,
        Caller by
    ) =>
        step switch
        {
            "sign" => consultation.Response.BeginSigning(WorkContext(by)),
            "reopen" => consultation.Response.Reopen(WorkContext(by), "Ny kunnskap", "hash"),
            _ => consultation.Response.Abandon(by, "Ble for sent", "hash"),
        };
}
