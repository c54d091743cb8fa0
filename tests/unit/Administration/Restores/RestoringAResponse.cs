using NetworkBackend.Consultations;
using NetworkBackend.Shared.Journals;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Restores;

public class RestoringAResponse
{
    private static readonly Consultation backup = Signing.Signed(Varres);

    [Fact]
    public void asks_again_for_a_signature_that_was_taken_back()
    {
        var response = Restored(backup.Judge(backup.Says(Varres, Verdict.Abstain)));

        Assert.Equal(response.Sections.Length, response.Verdicts.Single().LapsedSections(response.Sections).Length);
    }

    [Fact]
    public void a_signature_whose_reservation_was_lost_does_not_count()
    {
        var reservation = backup.Says(Varres, Verdict.SignExcept) with { TextHash = "hash" };

        Assert.Empty(Restored(backup.Judge(reservation, "Ikke om tvang.")).ValidSignatures);
    }

    [Fact]
    public void abandons_it_again() =>
        Assert.Equal(
            ResponseState.Abandoned,
            Restored(backup.Response.Abandon(Leader(Kbt), "Vi rekker det ikke", "hash")).State
        );

    [Fact]
    public void keeps_out_a_party_that_left() =>
        Assert.DoesNotContain(Varres, Restored(backup.Response.Leave(Leader(Varres), Varres)).Centres);

    [Fact]
    public void hands_the_lead_over_again() =>
        Assert.Equal(Varres, Restored(backup.Response.HandOver(Work(Leader(Kbt)), Varres, isCentre: true)).Lead);

    private static JointResponse Restored(Decision<ConsultationEvent> lost)
    {
        ResponseRemovals removals = new();
        var steps = removals
            .RemovalsIn(new(backup, lost.Events, backup.After(lost), Leader(Varres), Today: default))
            .Where(it => !it.IsReversed);
        return steps
            .Aggregate(backup, (state, step) =>
                state.After(removals.RepeatRemoval(state, step, new("consultation/h:con-1", Noon)))
            )
            .Response;
    }
}
