using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Who says and suggests what, when. The first section is varres's, with an amendment and a comment.</summary>
public class DiscussingAResponse
{
    private static readonly Consultation discussed = Begun
        .After(it => it.WriteSection(WorkContext(Editor(Kbt)), 1, Section(1, "Vi støtter forslaget.", Varres)))
        .After(it => it.ProposeAmendment(WorkContext(Editor(Bikuben)), new(0, 1, 1, 0, 2, "stored")))
        .With(new Commented(Id: 1, Section: 1, Thread: null, "stored") { HasOwnMail = true });

    [Theory]
    [InlineData("public", "response.not_found", "response.not_found")]
    [InlineData("stranger", "response.not_found", "response.not_found")]
    [InlineData("reader", "role.editor_required", "role.editor_required")]
    [InlineData("reader of the lead", "role.editor_required", "role.editor_required")]
    [InlineData("editor", "yes", "section.not_contributor")]
    [InlineData("leader", "yes", "section.not_contributor")]
    [InlineData("contributor", "yes", "yes")]
    [InlineData("lead", "yes", "yes")]
    [InlineData("operator", "yes", "yes")]
    public void editors_of_parties_can_discuss_and_only_contributors_lead_or_operator_decide_amendments(
        string who,
        string says,
        string decides
    ) =>
        Assert.Equal(
            [("propose", says), ("comment", says), ("resolve", says), ("accept", decides), ("reject", decides)],
            steps.Select(it => (it, OutcomeCode(Step(discussed, it, Who(who), Noon))))
        );

    [Theory]
    [InlineData(ResponseState.None, "response.not_found", "response.not_found")]
    [InlineData(ResponseState.Drafting, "yes", "yes")]
    [InlineData(ResponseState.Signing, "yes", "yes")]
    [InlineData(ResponseState.Ready, "yes", "yes")]
    [InlineData(ResponseState.Submitted, "response.not_discussed", "response.not_under_way")]
    [InlineData(ResponseState.Abandoned, "response.not_discussed", "response.not_under_way")]
    public void discussion_goes_on_until_the_response_is_submitted_or_abandoned(
        ResponseState state,
        string says,
        string resolves
    )
    {
        var consultation = discussed with { Response = discussed.Response with { State = state } };
        foreach (var who in new[] { "lead", "operator" })
        {
            Assert.Equal(
                [("propose", says), ("comment", says), ("resolve", resolves), ("accept", says), ("reject", says)],
                steps.Select(step =>
                    (
                        step,
                        OutcomeCode(Step(consultation, step, Who(state == ResponseState.None ? "public" : who), Noon))
                    )
                )
            );
        }
    }

    [Theory]
    [InlineData(ConsultationState.Discovered, "consultation.not_open")]
    [InlineData(ConsultationState.Open, "yes")]
    [InlineData(ConsultationState.Closed, "consultation.is_closed")]
    public void discussion_needs_an_open_consultation_except_for_the_operator(ConsultationState state, string outcome)
    {
        var consultation = discussed with { State = state };
        Assert.All(steps, step =>
            Assert.Equal((step, outcome), (step, OutcomeCode(Step(consultation, step, Editor(Varres), Noon))))
        );
        Assert.All(steps, step =>
            Assert.Equal((step, "yes"), (step, OutcomeCode(Step(consultation, step, Caller.System, Noon))))
        );
        Assert.All(steps, step =>
            Assert.Equal(
                (step, "response.not_found"),
                (step, OutcomeCode(Step(consultation, step, Editor(Sagatun), Noon)))
            )
        );
    }

    [Theory]
    [InlineData(0, 1, "section.not_found")]
    [InlineData(3, 1, "section.not_found")]
    [InlineData(1, 0, "section.no_version")]
    [InlineData(1, 3, "section.no_version")]
    [InlineData(1, 2, "yes")]
    public void an_amendment_needs_an_existing_section_and_version(int section, int version, string outcome) =>
        Assert.Equal(
            outcome,
            OutcomeCode(
                discussed.Response.ProposeAmendment(
                    WorkContext(Editor(Varres)),
                    new(0, section, version, 0, 2, "stored")
                )
            )
        );

    [Theory]
    [InlineData(1, null, "Ja.", "yes")]
    [InlineData(2, 1, "Ja.", "yes")]
    [InlineData(3, null, "Ja.", "section.not_found")]
    [InlineData(1, null, " \n", "comment.no_text")]
    [InlineData(1, 2, "Ja.", "comment.not_found")]
    public void a_comment_needs_a_text_and_an_existing_section_and_thread(
        int section,
        int? thread,
        string text,
        string outcome
    ) => Assert.Equal(outcome, OutcomeCode(discussed.Comment(Editor(Varres), new(section, thread, text))));

    [Theory]
    [InlineData(0, "comment.not_found")]
    [InlineData(1, "yes")]
    [InlineData(2, "comment.not_found")]
    public void only_an_existing_comment_can_be_resolved(int comment, string outcome) =>
        Assert.Equal(outcome, OutcomeCode(discussed.ResolveThread(Editor(Varres), comment)));

    [Theory]
    [InlineData("accept")]
    [InlineData("reject")]
    public void an_amendment_can_be_accepted_or_rejected_only_once(string first)
    {
        var decided = discussed.After(Step(discussed, first, Editor(Varres), Noon));
        Assert.Empty(decided.Response.Amendments.Open);
        foreach (var again in new[] { "accept", "reject" })
        {
            Assert.Equal("amendment.decided", OutcomeCode(Step(decided, again, Editor(Varres), Noon)));
            Assert.Equal(
                "amendment.not_found",
                OutcomeCode(
                    Step(
                        discussed with
                        {
                            Response = discussed.Response with { Amendments = Amendments.None },
                        },
                        again,
                        Editor(Varres),
                        Noon
                    )
                )
            );
        }
    }

    [Fact]
    public void rejecting_an_amendment_without_a_reason_is_refused() =>
        Assert.Equal(
            "response.no_reason",
            OutcomeCode(discussed.Response.RejectAmendment(WorkContext(Editor(Varres)), 1, " "))
        );

    [Fact]
    public void accepting_an_amendment_writes_a_new_version_unless_the_section_changed_meanwhile()
    {
        var carried = Section(1, "Ni støtter forslaget.") with { Title = "En annen" };
        Assert.Equal(
            "section.written_meanwhile",
            OutcomeCode(discussed.Response.AcceptAmendment(WorkContext(Editor(Varres)), 1, 1, carried))
        );
        var accepted = discussed.After(it => it.AcceptAmendment(WorkContext(Editor(Varres)), 1, 2, carried)).Response;
        Assert.Equal(
            (3, carried.Hash, "Del 1"),
            (accepted.Sections[0].Version, accepted.Sections[0].Hash, accepted.Sections[0].Title)
        );
        Assert.Equal([Varres], accepted.Sections[0].Contributors.AsEnumerable());
        var already = Assert.Single(discussed.Response.AcceptAmendment(WorkContext(Editor(Varres)), 1, 2, null).Events);
        Assert.Equal(new AmendmentAccepted(1), already);
    }

    private static readonly string[] steps = ["propose", "comment", "resolve", "accept", "reject"];

    private static Caller Who(string who) =>
        who switch
        {
            "public" => Caller.Public,
            "stranger" => Leader(Sagatun),
            "reader" => Reader(Varres),
            "reader of the lead" => Reader(Kbt),
            "editor" => Editor(Bikuben),
            "leader" => Leader(Bikuben),
            "contributor" => Editor(Varres),
            "lead" => Editor(Kbt),
            _ => Caller.System,
        };

    private static Decision<ConsultationEvent> Step(
        Consultation consultation,
        string step,
        Caller by,
        DateTimeOffset now
    )
    {
        var notOpen = consultation.CheckOpenForWork(by, now);
        return step switch
        {
            "propose" => consultation.Response.ProposeAmendment(
                WorkContext(by, now, notOpen),
                new(0, 1, 2, 0, 2, "stored")
            ),
            "comment" => consultation.Comment(by, new(Section: 1, Thread: 1, "Ja."), now),
            "resolve" => consultation.ResolveThread(by, 1),
            "accept" => consultation.Response.AcceptAmendment(
                WorkContext(by, notOpen: notOpen),
                1,
                2,
                Section(1, "Ni støtter forslaget.")
            ),
            _ => consultation.Response.RejectAmendment(WorkContext(by, notOpen: notOpen), 1, "Nei"),
        };
    }
}
