using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class OffersRunningOut
{
    private static readonly Activity offered = OpenWith(new(new(1, []), null, null))
        .RegisterEach([1, 2, 3])
        .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
    private static readonly DateTimeOffset end = Noon.AddHours(48);

    [Fact]
    public void an_open_offer_holds_the_seat_and_its_deadline_is_the_next_due_time() =>
        Assert.Equal(
            (end, 1, 0),
            (offered.NextAutomaticChangeAt, offered.Seats.Physical!.Offered, offered.Seats.Physical.Taken)
        );

    [Fact]
    public void an_offer_can_be_accepted_until_its_deadline_and_accepting_is_idempotent()
    {
        var accepted = offered.After(it => it.Bookings.AcceptSeatOffer(Id(2), end.AddTicks(-1)));
        Assert.Equal((RegistrationState.Registered, null), (accepted.Of(2).State, accepted.Of(2).OfferUntil));
        Assert.Equal("so", OutcomeCode(accepted.Bookings.AcceptSeatOffer(Id(2), end)));
        Assert.Equal("so", OutcomeCode(accepted.ApplyDueChanges(end)));
    }

    [Fact]
    public void accepting_after_the_deadline_is_refused_even_before_the_expiry_is_processed()
    {
        Assert.Equal("registration.offer_expired", OutcomeCode(offered.Bookings.AcceptSeatOffer(Id(2), end)));
        Assert.Equal(
            "registration.offer_expired",
            OutcomeCode(offered.After(it => it.ApplyDueChanges(end)).Bookings.AcceptSeatOffer(Id(2), end))
        );
    }

    [Fact]
    public void an_expired_offer_passes_to_the_next_person_with_a_new_deadline()
    {
        Assert.Equal("so", OutcomeCode(offered.ApplyDueChanges(end.AddTicks(-1))));
        Assert.Equal(
            [
                new(
                    Id(2),
                    RegistrationState.Cancelled,
                    AttendanceMode.Physical,
                    SeatCause.OfferExpired,
                    null,
                    null,
                    Left: end
                ),
                new(
                    Id(3),
                    RegistrationState.Offered,
                    AttendanceMode.Physical,
                    SeatCause.OfferExpired,
                    end.AddHours(48),
                    null
                ),
            ],
            offered.ApplyDueChanges(end).SeatChanges()
        );
    }

    [Fact]
    public void only_an_unsent_offer_is_renewed_and_not_after_the_start()
    {
        Assert.Equal(
            end.AddHours(48),
            offered.After(it => it.AnswerDeadlines.RestartUnsentOffers([Id(2)], end)).Of(2).OfferUntil
        );
        Assert.Equal("so", OutcomeCode(offered.AnswerDeadlines.RestartUnsentOffers([Id(3)], end)));
        Assert.Equal("so", OutcomeCode(offered.AnswerDeadlines.RestartUnsentOffers([Id(2)], Starts)));
    }

    [Fact]
    public void a_restarted_offer_gets_the_full_time_to_answer_but_ends_by_the_start()
    {
        Assert.Equal(end.AddHours(47), offered.AnswerDeadlines.RestartedOfferDeadline(Id(2), end.AddHours(-1)));
        Assert.Equal(Starts, offered.AnswerDeadlines.RestartedOfferDeadline(Id(2), Starts.AddHours(-1)));
        Assert.Null(offered.AnswerDeadlines.RestartedOfferDeadline(Id(2), Starts));
        Assert.Null(offered.AnswerDeadlines.RestartedOfferDeadline(Id(3), Noon));
    }

    [Fact]
    public void a_mailed_deadline_extends_an_offer_once_and_never_shortens_it()
    {
        MailedOffer mailed = new(Id(2), end.AddHours(5));

        var extended = offered.After(it => it.AnswerDeadlines.ExtendSeatOffer(mailed, Noon));

        Assert.Equal(mailed.Until, extended.NextAutomaticChangeAt);
        Assert.Equal("so", OutcomeCode(extended.AnswerDeadlines.ExtendSeatOffer(mailed, Noon)));
        Assert.Equal("so", OutcomeCode(extended.AnswerDeadlines.ExtendSeatOffer(mailed with { Until = end }, Noon)));
    }

    [Fact]
    public void a_mailed_deadline_is_ignored_if_the_offer_or_activity_changed_meanwhile()
    {
        Activity[] changed =
        [
            offered.After(it => it.Bookings.AcceptSeatOffer(Id(2), Noon)),
            offered.After(it => it.Bookings.CancelRegistration(Id(2), true, Noon)),
            offered.Halted(ActivityShape.Cancelled),
            offered.Reshaped(To(ActivityShape.Physical).At(Noon.AddHours(10))),
        ];

        Assert.All(changed, it =>
            Assert.Equal("so", OutcomeCode(it.AnswerDeadlines.ExtendSeatOffer(new(Id(2), end.AddHours(5)), Noon)))
        );
    }

    [Fact]
    public void an_offer_expires_only_once_and_cancelling_afterwards_changes_nothing()
    {
        var over = offered.After(it => it.ApplyDueChanges(end));
        Assert.Equal("so", OutcomeCode(over.ApplyDueChanges(end)));
        Assert.Equal("so", OutcomeCode(over.Bookings.CancelRegistration(Id(2), true, end)));
    }

    [Fact]
    public void a_waiting_or_cancelled_registration_has_no_offer_to_accept()
    {
        Assert.Equal("registration.nothing_offered", OutcomeCode(offered.Bookings.AcceptSeatOffer(Id(3), Noon)));
        Assert.Equal("registration.nothing_offered", OutcomeCode(offered.Bookings.AcceptSeatOffer(Id(1), Noon)));
    }

    [Fact]
    public void an_offer_expires_at_the_start_of_the_activity_at_the_latest()
    {
        var late = Starts.AddHours(-1);
        var withOffer = OpenWith(new(new(1, []), null, null))
            .RegisterEach([1, 2, 3])
            .After(activity => activity.Bookings.CancelRegistration(Id(1), true, late));
        Assert.Equal(Starts, withOffer.Of(2).OfferUntil);
        var over = withOffer.After(activity => activity.ApplyDueChanges(Starts));
        Assert.Equal((RegistrationState.Cancelled, RegistrationState.Waitlisted), (over.Of(2).State, over.Of(3).State));
    }

    [Fact]
    public void an_earlier_start_shortens_an_open_offer_and_a_later_start_does_not_extend_the_offer()
    {
        var starts = Noon.AddHours(10);
        Assert.Equal(starts, offered.Reshaped(To(ActivityShape.Physical).At(starts)).Of(2).OfferUntil);
        Assert.Equal(end, offered.Reshaped(To(ActivityShape.Physical).At(Starts.AddDays(1))).Of(2).OfferUntil);
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void postponing_or_cancelling_returns_open_offers_to_the_waiting_list(ActivityShape shape)
    {
        var halted = offered.Halted(shape);
        Assert.Equal(RegistrationIds(2, 3), halted.WaitingList());
        Assert.Equal("registration.nothing_offered", OutcomeCode(halted.Bookings.AcceptSeatOffer(Id(2), Noon)));
        Assert.Equal("so", OutcomeCode(halted.ApplyDueChanges(end)));
    }

    [Fact]
    public void offers_that_are_overdue_together_expire_in_the_order_they_were_made()
    {
        var activity = OpenWith(new(new(2, []), null, null))
            .RegisterEach([1, 2, 3, 4, 5, 6])
            .After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon.AddHours(1)));
        Assert.Equal(
            RegistrationIds(3, 4, 5, 6),
            activity.ApplyDueChanges(end.AddHours(1)).SeatChanges().Select(change => change.Registration)
        );
    }
}
