using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class ConfirmingAndOpening
{
    /// <summary>Every state, and what each step comes to in it.</summary>
    [Theory]
    [InlineData("unknown", "activity.not_found", "activity.not_found")]
    [InlineData("proposed", "yes", "activity.not_confirmed")]
    [InlineData("proposed, postponed", "activity.is_halted", "activity.not_confirmed")]
    [InlineData("confirmed", "activity.not_proposed", "yes")]
    [InlineData("confirmed, cancelled", "activity.not_proposed", "activity.is_halted")]
    [InlineData("open", "activity.not_proposed", "so")]
    [InlineData("open, postponed", "activity.not_proposed", "activity.is_halted")]
    [InlineData("held", "activity.not_proposed", "activity.is_over")]
    [InlineData("reported", "activity.not_proposed", "activity.is_over")]
    public void confirming_and_opening_are_each_allowed_only_in_the_right_state(
        string state,
        string confirmed,
        string opened
    )
    {
        var activity = At(state);
        Assert.Equal(confirmed, OutcomeCode(activity.ConfirmAndPublish(Editor(Sagatun), null, Noon)));
        Assert.Equal(opened, OutcomeCode(activity.OpenRegistration(Editor(Sagatun), null, Noon)));
    }

    [Fact]
    public void confirming_and_opening_need_an_organisers_editor_and_the_current_revision()
    {
        Assert.Equal("activity.not_organiser", OutcomeCode(Proposed.ConfirmAndPublish(Editor(Kbt), null, Noon)));
        Assert.Equal("activity.not_organiser", OutcomeCode(Confirmed.OpenRegistration(Editor(Bikuben), null, Noon)));
        Assert.Equal("role.editor_required", OutcomeCode(Confirmed.OpenRegistration(Reader(Kbt), null, Noon)));
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(Proposed.ConfirmAndPublish(Editor(Sagatun), Proposed.Revision + 1, Noon))
        );
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(Confirmed.OpenRegistration(Editor(Kbt), Confirmed.Revision - 1, Noon))
        );
        Assert.Equal("yes", OutcomeCode(Confirmed.OpenRegistration(Editor(Kbt), Confirmed.Revision, Noon)));
    }

    [Fact]
    public void confirming_needs_a_date_unless_the_period_is_past_and_opening_needs_exact_times()
    {
        Assert.Equal(
            "activity.needs_times",
            OutcomeCode(InPeriod("2026-09").ConfirmAndPublish(Editor(Sagatun), null, Noon))
        );
        Assert.Equal(
            "activity.needs_times",
            OutcomeCode(InPeriod("2026").ConfirmAndPublish(Editor(Sagatun), null, Noon))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(InPeriod("2026-09-15/2026-09-16").ConfirmAndPublish(Editor(Sagatun), null, Noon))
        );
        var past = InPeriod("2022-09").After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));
        Assert.Equal("activity.needs_times", OutcomeCode(past.OpenRegistration(Editor(Sagatun), null, Noon)));
    }

    [Fact]
    public void registration_cannot_be_opened_once_the_activity_has_begun()
    {
        Assert.Equal("activity.has_begun", OutcomeCode(Confirmed.OpenRegistration(Editor(Sagatun), null, Starts)));
        Assert.Equal("yes", OutcomeCode(Confirmed.OpenRegistration(Editor(Sagatun), null, Starts.AddTicks(-1))));
    }

    [Fact]
    public void an_activity_is_full_without_free_seats_and_reopens_after_a_cancellation()
    {
        var full = OpenWith(new(new(1, []), null, null)).RegisterEach(1);
        Assert.Equal(ActivityState.Full, full.State);
        Assert.Equal(ActivityState.Open, full.After(full.Bookings.CancelRegistration(Id(1), true, Noon)).State);
        Assert.Equal("so", OutcomeCode(full.OpenRegistration(Editor(Sagatun), null, Noon)));
    }

    /// <summary>A seat that is kept for those who wait is none for whoever comes.</summary>
    [Fact]
    public void an_activity_is_full_while_its_free_seats_are_kept_for_a_large_party()
    {
        var kept = OpenWith(new(new(3, []), null, null), rules: SeatRules.Usual with { MostPasses = 0 })
            .RegisterEach(1)
            .RegisterEach(2)
            .RegisterEach(3, party: 2);
        Assert.Equal(ActivityState.Full, kept.State);
        Assert.Equal(1, kept.Seats.Physical!.FreeSeatsFor(kept.Of(3)));
    }

    private static Activity InPeriod(string period) => Propose(Conference with { Time = new(null, null, period) });

    private static Activity At(string state) =>
        state switch
        {
            "unknown" => Activity.None,
            "proposed" => Proposed,
            "proposed, postponed" => Proposed.Halted(),
            "confirmed" => Confirmed,
            "confirmed, cancelled" => Confirmed.Halted(ActivityShape.Cancelled),
            "open" => Opened,
            "open, postponed" => Opened.Halted(),
            "held" => Opened.Held(),
            _ => Opened.Held().After(it => it.MarkAsReported(Editor(Sagatun), null, Ends)),
        };
}
