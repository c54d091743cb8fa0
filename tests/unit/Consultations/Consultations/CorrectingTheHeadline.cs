using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class CorrectingTheHeadline
{
    private static readonly ConsultationChange renumbering = ConsultationChange.None with { Reference = "26/2" };
    private static readonly DateTimeOffset dayAfter = Deadline.AddDays(1);

    [Theory]
    [InlineData(null, "26/2", true), InlineData("", "26/2", true), InlineData(null, "", true)]
    [InlineData("26/1", "26/2", false), InlineData("26/1", "", false)]
    public void changing_the_reference_keeps_signatures_only_if_the_old_reference_was_empty(
        string? read,
        string printed,
        bool staysSigned
    )
    {
        GivenVerdict fromOldPage = new(Verdict.Sign, Except: [], Text: null, Hashes: []) { Reference = read ?? "" };
        var jointText = Reopened() with { Profile = Profile with { Reference = read } };

        var changed = jointText.After(
            jointText.Edit(Editor(Kbt), null, renumbering with { Reference = printed }, Noon, NothingMissing)
        );

        Assert.Equal(staysSigned, changed.Response.ValidSignatures.Any());
        Assert.Equal(staysSigned, changed.CheckHeadlineUnchanged(fromOldPage) is null);
    }

    [Fact]
    public void a_title_change_stored_by_an_earlier_release_keeps_the_signatures()
    {
        ConsultationChanged stored = new(Profile with { Title = "Mer tvang" }, Deadline, PlanRule.Usual);

        Assert.Single(Reopened().With(stored).Response.ValidSignatures);
    }

    [Fact]
    public void a_correction_after_the_deadline_clears_signatures_and_leaves_the_consultation_closed()
    {
        var late = Late();

        var changed = late.After(late.Edit(Editor(Kbt), null, renumbering, dayAfter, NothingMissing));

        Assert.Equal(("26/2", ConsultationState.Closed), (changed.Profile.Reference, changed.State));
        Assert.Empty(changed.Response.ValidSignatures);
    }

    [Fact]
    public void a_correction_after_the_deadline_is_refused_if_the_text_cannot_be_corrected()
    {
        var abandoned = Late().After(it => it.Abandon(Editor(Kbt), "For sent", "hash"));
        var handedOver = Late().After(it => it.HandOverLead(WorkContext(Editor(Kbt)), Varres, isCentre: true));

        Assert.All([abandoned, handedOver], it =>
            Assert.Equal(
                "consultation.is_closed",
                OutcomeCode(it.Edit(Editor(Kbt), null, renumbering, dayAfter, NothingMissing))
            )
        );
    }

    private static Consultation Late()
    {
        var jointText = Reopened();
        return jointText.After(jointText.ApplyDueSteps(dayAfter));
    }

    private static Consultation Reopened() =>
        Signing.Signed(Varres).After(it => it.Reopen(WorkContext(Editor(Kbt)), "Feil sak", "hash"));
}
