using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Two Tuesdays and one seat, which is offered to number 2 while number 3 waits.</summary>
public class HoldingAnUnreachedOffer
{
    private static readonly DateTimeOffset usualEnd = Noon.AddHours(48);
    private static readonly DateTimeOffset secondDay = Starts.AddDays(7);

    [Fact]
    public void an_unreached_offer_is_held_once_until_the_start_without_a_notification()
    {
        var offered = OfferSeat(Noon);
        var decision = offered.AnswerDeadlines.HoldUnreachedOffers([Id(2)], usualEnd);
        var held = offered.After(decision);

        Assert.Empty(offered.AnswerDeadlines.HoldUnreachedOffers([Id(2)], usualEnd.AddTicks(-1)).Events);
        Assert.True(Assert.IsType<SeatsChanged>(Assert.Single(decision.Events)).IsMailed);
        Assert.Equal(Starts, held.Of(2).OfferUntil);
        Assert.Empty(held.AnswerDeadlines.HoldUnreachedOffers([Id(2)], usualEnd).Events);
    }

    [Fact]
    public void a_held_offer_expires_at_the_start_and_does_not_move_on_to_the_second_day()
    {
        var ended = PassTime(PassTime(OfferSeat(Noon), usualEnd), Starts);

        Assert.Equal((RegistrationState.Cancelled, RegistrationState.Offered), (ended.Of(2).State, ended.Of(3).State));
    }

    [Fact]
    public void an_offer_between_two_days_is_held_until_the_next_one() =>
        Assert.Equal(secondDay, PassTime(OfferSeat(Ends), Ends.AddHours(48)).Of(2).OfferUntil);

    [Theory, InlineData(-14), InlineData(14)]
    public void a_held_offer_follows_a_moved_start(int days)
    {
        var starts = Starts.AddDays(days);
        var moved = PassTime(OfferSeat(Noon), usualEnd).Reshaped(To(ActivityShape.Physical).At(starts), usualEnd);

        Assert.Equal(starts, PassTime(moved, starts.AddHours(-1)).Of(2).OfferUntil);
    }

    [Fact]
    public void an_offer_that_an_email_has_reached_is_not_held() =>
        Assert.Empty(OfferSeat(Noon).AnswerDeadlines.HoldUnreachedOffers([Id(3)], usualEnd).Events);

    [Fact]
    public void an_unreached_offer_can_be_accepted_before_its_extension_is_recorded()
    {
        Assert.Null(OfferSeat(Noon).Bookings.AcceptSeatOffer(Id(2), usualEnd, waitsForCall: true).Refusal);
        Assert.Equal(
            ActivityRefusals.OfferExpired,
            OfferSeat(Noon).Bookings.AcceptSeatOffer(Id(2), Starts, waitsForCall: true).Refusal
        );
    }

    [Fact]
    public void a_no_to_an_offer_is_refused_after_a_yes_and_can_be_repeated()
    {
        ShownRegistration shown = new(Id(2), RegistrationState.Offered);
        var accepted = OfferSeat(Noon).After(it => it.Bookings.AcceptSeatOffer(Id(2), Noon, waitsForCall: true));
        var declined = OfferSeat(Noon).After(it => it.Bookings.CancelIfUnchanged(shown, isOwn: false, Noon));

        Assert.Equal(
            "registration.changed",
            accepted.Bookings.CancelIfUnchanged(shown, isOwn: false, Noon).Refusal?.Code
        );
        Assert.Equal(RegistrationState.Cancelled, declined.Of(2).State);
        Assert.Null(declined.Bookings.CancelIfUnchanged(shown, isOwn: false, Noon).Refusal);
    }

    private static Activity PassTime(Activity activity, DateTimeOffset now) =>
        activity.After(it => it.AnswerDeadlines.HoldUnreachedOffers([Id(2)], now)).After(it => it.ApplyDueChanges(now));

    private static Activity OfferSeat(DateTimeOffset now)
    {
        var course = Conference with
        {
            Time = new(new(Starts, null), new(Ends.AddDays(7), null), null),
            Programme = [SessionAt(Starts), SessionAt(secondDay)],
            Pools = new(new(1, []), null, null),
            Then = ActivityStep.Open,
        };
        return Propose(course)
            .RegisterEach([1, 2, 3])
            .After(it => it.Bookings.CancelRegistration(Id(1), isOwn: true, now));
    }

    private static ProgrammeSession SessionAt(DateTimeOffset starts) =>
        new(new(starts, null), new(starts.AddHours(7), null), "Kursdag", null, null, []);
}
