using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class BeginningAnAnswer
{
    private static readonly NewResponse response = new(Varres, [Kbt, Bikuben], "nb", TwoOfThree, false, []);

    [Fact]
    public void any_coordinating_centre_can_begin_the_response_and_becomes_the_owner()
    {
        Assert.Equal("consultation.not_owner", OutcomeCode(Discovered.Open(Editor(Varres), Noon, NothingMissing)));
        var opened = Discovered.After(
            Discovered.Open(Editor(Varres), Noon, NothingMissing with { IsNationalCoordinator = true })
        );
        var begun = opened.After(it =>
            it.Begin(Editor(Varres), opened, response, new([], IsNationalCoordinator: true), [Section(1, "Ja.")], Noon)
        );

        Assert.Equal((Varres, Varres), (begun.Owner, begun.Response.Lead));
        Assert.Equal(
            "consultation.not_owner",
            OutcomeCode(
                begun.Edit(
                    Editor(Sagatun),
                    null,
                    new("Ny", null, null, null, null, null, null),
                    Noon,
                    NothingMissing with
                    {
                        IsNationalCoordinator = true,
                    }
                )
            )
        );
    }

    [Fact]
    public void each_centre_can_decline_or_reconsider_a_consultation_only_for_itself()
    {
        Assert.Equal("consultation.not_found", OutcomeCode(Consultation.None.DeclineToRespond(Editor(Kbt), Kbt)));
        Assert.Equal("verdict.not_your_centre", OutcomeCode(Discovered.DeclineToRespond(Editor(Varres), Kbt)));
        Assert.Equal("role.editor_required", OutcomeCode(Discovered.DeclineToRespond(Reader(Kbt), Kbt)));
        var declined = Discovered.After(Discovered.DeclineToRespond(Editor(Kbt), Kbt));
        Assert.Equal("so", OutcomeCode(declined.DeclineToRespond(Editor(Kbt), Kbt)));
        Assert.Equal(
            "yes",
            OutcomeCode(declined.Open(Editor(Varres), Noon, NothingMissing with { IsNationalCoordinator = true }))
        );
        Assert.Empty(declined.After(declined.WithdrawDecline(Editor(Kbt), Kbt)).Declined);
        Assert.Equal("so", OutcomeCode(Discovered.WithdrawDecline(Editor(Kbt), Kbt)));
    }

    [Fact]
    public void a_consultation_closed_without_a_response_can_be_reopened_before_the_deadline()
    {
        var closed = Discovered.After(Discovered.Close(Editor(Kbt)));
        Assert.Equal("consultation.is_closed", OutcomeCode(closed.DeclineToRespond(Editor(Kbt), Kbt)));
        Assert.Equal(
            ConsultationState.Open,
            closed.After(closed.Open(Editor(Varres), Noon, NothingMissing with { IsNationalCoordinator = true })).State
        );
        Assert.Equal(
            "consultation.is_closed",
            OutcomeCode(closed.Open(Editor(Kbt), Deadline.AddDays(1), NothingMissing))
        );
    }

    [Theory, InlineData(false, ConsultationState.Open), InlineData(true, ConsultationState.Closed)]
    public void an_operators_response_reopens_a_closed_consultation_unless_it_is_a_late_import(
        bool isLate,
        ConsultationState expected
    )
    {
        var closed = Discovered.After(Discovered.Close(Editor(Kbt)));
        var now = isLate ? Deadline.AddDays(1) : Noon;

        var decision = closed.BeginResponse(Caller.System, response, NothingMissing, [Section(1, "Ja.")], now);

        Assert.Equal(("yes", expected), (OutcomeCode(decision), closed.After(decision).State));
    }

    [Theory]
    [InlineData("http://regjeringen.no/no/id1/?expand=horingsbrev#svar", null, true)]
    [InlineData("https://www.regjeringen.no/no/id2/", null, false)]
    [InlineData(null, "26 / 4711-3", true)]
    [InlineData(null, "26/47", false)]
    [InlineData(null, " ", false)]
    [InlineData("tull", null, false)]
    public void a_duplicate_consultation_is_detected_by_its_url_or_reference(
        string? url,
        string? reference,
        bool isSame
    ) =>
        Assert.Equal(
            isSame,
            HearingMatcher.IsSameHearing(
                Profile with
                {
                    Reference = "26/4711",
                    Documents = [new("Høringen", "https://www.regjeringen.no/no/id1")],
                },
                url,
                reference
            )
        );
}
