using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class WritingAHearingDown
{
    public static TheoryData<string, string> Wrong =>
        new()
        {
            { "no title", "consultation.no_title" },
            { "a title of two lines", "consultation.no_title" },
            { "no issuer", "consultation.no_issuer" },
            { "an issuer of two lines", "consultation.no_issuer" },
            { "a document without its address", "consultation.document" },
            { "a document that runs", "consultation.document" },
            { "a reminder at the deadline", "consultation.reminders" },
            { "a reminder years before", "consultation.reminders" },
            { "a deadline that has passed", "consultation.deadline_past" },
            { "nothing wrong", "yes" },
        };

    [Theory, MemberData(nameof(Wrong))]
    public void an_invalid_title_issuer_document_reminder_or_deadline_is_refused(string what, string outcome)
    {
        var consultation = what switch
        {
            "no title" => Found with { Profile = Profile with { Title = " " } },
            "a title of two lines" => Found with { Profile = Profile with { Title = "NOU\n2026" } },
            "no issuer" => Found with { Profile = Profile with { Issuer = "" } },
            "an issuer of two lines" => Found with { Profile = Profile with { Issuer = "Helse-\u2028departementet" } },
            "a document without its address" => Found with
            {
                Profile = Profile with { Documents = [new("Notat", "regjeringen.no")] },
            },
            "a document that runs" => Found with
            {
                Profile = Profile with { Documents = [new("Notat", "javascript:alert(1)")] },
            },
            "a reminder at the deadline" => Found with { Rule = new(0, 0, 0, [7, 0]) },
            "a reminder years before" => Found with { Rule = new(0, 0, 0, [1001]) },
            "a deadline that has passed" => Found with { Deadline = new(Noon, null) },
            _ => Found with { Deadline = new(Noon.AddMicroseconds(1), null) },
        };
        Assert.Equal(outcome, OutcomeCode(Consultation.None.Create(Editor(Kbt), consultation, NothingMissing, Noon)));
        Assert.Equal(
            outcome,
            OutcomeCode(
                Discovered.Edit(
                    Editor(Kbt),
                    null,
                    new(
                        consultation.Profile.Title,
                        consultation.Profile.Issuer,
                        null,
                        consultation.Deadline,
                        consultation.Profile.Documents,
                        null,
                        consultation.Rule
                    ),
                    Noon,
                    NothingMissing
                )
            )
        );
    }

    [Fact]
    public void the_operator_can_record_a_consultation_whose_deadline_has_passed() =>
        Assert.Equal(
            "yes",
            OutcomeCode(Consultation.None.Create(Caller.System, Found, NothingMissing, Deadline.AddYears(1)))
        );

    [Fact]
    public void a_duplicate_consultation_or_an_owner_that_is_not_a_centre_is_refused()
    {
        Assert.Equal("consultation.exists", OutcomeCode(Discovered.Create(Editor(Kbt), Found, NothingMissing, Noon)));
        Assert.Equal(
            "consultation.not_a_centre",
            OutcomeCode(Consultation.None.Create(Editor(Kbt), Found, new([Kbt]), Noon))
        );
    }

    [Fact]
    public void commands_on_an_unrecorded_consultation_get_not_found()
    {
        Assert.All(
            [
                Consultation.None.Edit(
                    Editor(Kbt),
                    null,
                    new("Ny", null, null, null, null, null, null),
                    Noon,
                    NothingMissing
                ),
                Consultation.None.Open(Caller.System, Noon, NothingMissing),
                Consultation.None.Close(Editor(Kbt)),
            ],
            it => Assert.Equal("consultation.not_found", OutcomeCode(it))
        );
        Assert.Equal("consultation.not_found", Consultation.None.CheckOpenForWork(Caller.System, Noon)?.Code);
    }

    /// <summary>What centres are writing is not shut away from them.</summary>
    [Theory]
    [InlineData(ResponseState.None, "yes")]
    [InlineData(ResponseState.Drafting, "consultation.response_under_way")]
    [InlineData(ResponseState.Frozen, "consultation.response_under_way")]
    [InlineData(ResponseState.Signing, "consultation.response_under_way")]
    [InlineData(ResponseState.Ready, "consultation.response_under_way")]
    [InlineData(ResponseState.Submitted, "yes")]
    [InlineData(ResponseState.Abandoned, "yes")]
    public void a_consultation_cannot_be_closed_while_its_response_is_under_way(ResponseState state, string outcome) =>
        Assert.Equal(
            outcome,
            OutcomeCode((Begun with { Response = Begun.Response with { State = state } }).Close(Editor(Kbt)))
        );

    [Theory]
    [InlineData("nb", "yes")]
    [InlineData("nn", "yes")]
    [InlineData("en", "yes")]
    [InlineData("se", "response.unknown_language")]
    [InlineData("", "response.unknown_language")]
    public void a_response_must_be_in_bokmal_nynorsk_or_english(string language, string outcome) =>
        Assert.Equal(outcome, Answered(Opened, language));

    [Fact]
    public void a_second_response_or_a_party_that_is_not_a_centre_is_refused()
    {
        Assert.Equal("response.exists", Answered(Begun, "nb"));
        Assert.Equal(
            "response.exists",
            Answered(Begun.After(it => it.Abandon(Editor(Kbt), "Ble for sent", "hash")), "nb")
        );
        NewResponse response = new(Kbt, [new("trondheim")], "nb", TwoOfThree, false, []);
        Assert.Equal(
            "consultation.not_a_centre",
            OutcomeCode(Opened.Response.Begin(Editor(Kbt), Opened, response, new([new("trondheim")]), [], Noon))
        );
    }

    [Fact]
    public void an_empty_response_cannot_be_sent_for_signing()
    {
        NewResponse response = new(Kbt, [Varres, Bikuben], "nb", TwoOfThree, false, []);
        var empty = Opened.After(it => it.Begin(Editor(Kbt), Opened, response, NothingMissing, [], Noon));
        Assert.Equal("response.nothing_written", OutcomeCode(empty.Response.BeginSigning(WorkContext(Editor(Kbt)))));
    }

    [Fact]
    public void a_verdict_of_none_is_refused() =>
        Assert.Equal("verdict.none", OutcomeCode(Signing.Judge(Signing.VerdictOf(Varres, Verdict.None))));

    private static string Answered(Consultation consultation, string language)
    {
        NewResponse response = new(Kbt, [Varres, Bikuben], language, TwoOfThree, false, []);
        return OutcomeCode(
            consultation.Response.Begin(
                Editor(Kbt),
                consultation,
                response,
                NothingMissing,
                [Section(1, "Vi støtter forslaget.")],
                Noon
            )
        );
    }
}
