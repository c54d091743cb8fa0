using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class ExtendingTheSignOff
{
    private static readonly DateTimeOffset lastEvening = Deadline.AddHours(-15);
    private static readonly ConsultationChange laterStop = ConsultationChange.None with { Rule = new(21, 10, 0, [1]) };

    [Theory, InlineData(0), InlineData(1), InlineData(2)]
    public void a_later_sign_off_stop_resumes_signing_for_a_late_party(int signers)
    {
        var resumed = Changed(Signing.Signed(new[] { Kbt, Varres }[..signers]), laterStop, lastEvening);

        Assert.Equal(
            (ResponseState.Signing, signers),
            (resumed.Response.State, resumed.Response.ValidSignatures.Count())
        );
        Assert.Equal("yes", OutcomeCode(resumed.Judge(resumed.VerdictOf(Bikuben), now: lastEvening)));
    }

    [Theory, InlineData(2, ResponseState.Abandoned), InlineData(14, ResponseState.Signing)]
    public void a_later_deadline_resumes_signing_only_if_the_new_sign_off_stop_is_in_the_future(
        int days,
        ResponseState state
    )
    {
        var later = ConsultationChange.None with { Deadline = new(Deadline.AddDays(days), null) };

        Assert.Equal(state, Changed(Signing, later, Deadline.AddDays(1)).Response.State);
    }

    [Fact]
    public void a_text_that_nobody_was_asked_to_sign_resumes_as_frozen() =>
        Assert.Equal(ResponseState.Frozen, Changed(Begun, laterStop, lastEvening).Response.State);

    [Fact]
    public void a_sign_off_that_the_lead_ended_stays_over()
    {
        var ended = Signing.Signed(Kbt, Varres).After(it => it.EndSigning(WorkContext(Editor(Kbt))));

        Assert.False(Changed(ended, laterStop, lastEvening).Response.AcceptsVerdicts);
    }

    [Fact]
    public void a_text_that_the_lead_abandoned_after_the_stop_stays_abandoned()
    {
        var signed = Signing.Signed(Kbt, Varres);
        var givenUp = signed
            .After(signed.ApplyDueSteps(lastEvening))
            .After(it => it.Abandon(Editor(Kbt), "Nei", "hash"));

        Assert.Equal(ResponseState.Abandoned, Changed(givenUp, laterStop, lastEvening).Response.State);
    }

    private static Consultation Changed(Consultation jointText, ConsultationChange change, DateTimeOffset now)
    {
        var stopped = jointText.After(jointText.ApplyDueSteps(now));
        return stopped.After(stopped.ChangeAndResumeSignOff(Editor(Kbt), basedOn: null, change, now, NothingMissing));
    }
}
