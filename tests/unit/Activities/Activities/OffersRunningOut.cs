using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class OffersRunningOut
{
    private static readonly Activity offered = OpenWith(new(new(1, []), null, null))
        .Come([1, 2, 3])
        .After(it => it.CancelRegistration(Id(1), true, Noon));
    private static readonly DateTimeOffset end = Noon.AddHours(48);

    [Fact]
    public void are_waited_for() =>
        Assert.Equal((end, 1, 0), (offered.NextAutomaticChangeAt, offered.Seats.Physical!.Offered, offered.Seats.Physical.Taken));

    [Fact]
    public void are_taken_before_that_and_once()
    {
        var accepted = offered.After(it => it.AcceptSeatOffer(Id(2), end.AddTicks(-1)));
        Assert.Equal((RegistrationState.Registered, null), (accepted.Of(2).State, accepted.Of(2).OfferUntil));
        Assert.Equal("so", Word(accepted.AcceptSeatOffer(Id(2), end)));
        Assert.Equal("so", Word(accepted.ApplyDueChanges(end)));
    }

    [Fact]
    public void are_not_taken_afterwards_whether_the_clock_has_been_there_or_not()
    {
        Assert.Equal("registration.offer_expired", Word(offered.AcceptSeatOffer(Id(2), end)));
        Assert.Equal("registration.offer_expired", Word(offered.After(it => it.ApplyDueChanges(end)).AcceptSeatOffer(Id(2), end)));
    }

    [Fact]
    public void go_to_the_next_whose_time_begins_then()
    {
        Assert.Equal("so", Word(offered.ApplyDueChanges(end.AddTicks(-1))));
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
            offered.ApplyDueChanges(end).Seated()
        );
    }

    [Fact]
    public void only_an_unsent_offer_is_renewed_and_not_after_the_start()
    {
        Assert.Equal(end.AddHours(48), offered.After(it => it.RestartUnsentOffers([Id(2)], end)).Of(2).OfferUntil);
        Assert.Equal("so", Word(offered.RestartUnsentOffers([Id(3)], end)));
        Assert.Equal("so", Word(offered.RestartUnsentOffers([Id(2)], Starts)));
    }

    [Fact]
    public void a_restarted_deadline_is_the_whole_time_to_answer_or_the_start()
    {
        Assert.Equal(end.AddHours(47), offered.RestartedOfferDeadline(Id(2), end.AddHours(-1)));
        Assert.Equal(Starts, offered.RestartedOfferDeadline(Id(2), Starts.AddHours(-1)));
        Assert.Null(offered.RestartedOfferDeadline(Id(2), Starts));
        Assert.Null(offered.RestartedOfferDeadline(Id(3), Noon));
    }

    [Fact]
    public void a_mailed_deadline_extends_an_offer_once_and_never_shortens_it()
    {
        MailedOffer mailed = new(Id(2), end.AddHours(5));

        var extended = offered.After(it => it.ExtendSeatOffer(mailed, Noon));

        Assert.Equal(mailed.Until, extended.NextAutomaticChangeAt);
        Assert.Equal("so", Word(extended.ExtendSeatOffer(mailed, Noon)));
        Assert.Equal("so", Word(extended.ExtendSeatOffer(mailed with { Until = end }, Noon)));
    }

    [Fact]
    public void a_change_while_the_mail_is_sent_overrules_the_mailed_deadline()
    {
        Activity[] changed =
        [
            offered.After(it => it.AcceptSeatOffer(Id(2), Noon)),
            offered.After(it => it.CancelRegistration(Id(2), true, Noon)),
            offered.Halted(ActivityShape.Cancelled),
            offered.Reshaped(To(ActivityShape.Physical).At(Noon.AddHours(10))),
        ];

        Assert.All(changed, it => Assert.Equal("so", Word(it.ExtendSeatOffer(new(Id(2), end.AddHours(5)), Noon))));
    }

    [Fact]
    public void run_out_once()
    {
        var over = offered.After(it => it.ApplyDueChanges(end));
        Assert.Equal("so", Word(over.ApplyDueChanges(end)));
        Assert.Equal("so", Word(over.CancelRegistration(Id(2), true, end)));
    }

    [Fact]
    public void are_nothing_to_those_who_wait_or_left()
    {
        Assert.Equal("registration.nothing_offered", Word(offered.AcceptSeatOffer(Id(3), Noon)));
        Assert.Equal("registration.nothing_offered", Word(offered.AcceptSeatOffer(Id(1), Noon)));
    }

    [Fact]
    public void never_outlast_the_beginning()
    {
        var late = Starts.AddHours(-1);
        var withOffer = OpenWith(new(new(1, []), null, null))
            .Come([1, 2, 3])
            .After(activity => activity.CancelRegistration(Id(1), true, late));
        Assert.Equal(Starts, withOffer.Of(2).OfferUntil);
        var over = withOffer.After(activity => activity.ApplyDueChanges(Starts));
        Assert.Equal((RegistrationState.Cancelled, RegistrationState.Waitlisted), (over.Of(2).State, over.Of(3).State));
    }

    [Fact]
    public void never_outlast_a_beginning_that_is_earlier_than_it_was()
    {
        var starts = Noon.AddHours(10);
        Assert.Equal(starts, offered.Reshaped(To(ActivityShape.Physical).At(starts)).Of(2).OfferUntil);
        Assert.Equal(end, offered.Reshaped(To(ActivityShape.Physical).At(Starts.AddDays(1))).Of(2).OfferUntil);
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void go_back_to_the_line_when_it_is_called_off(ActivityShape shape)
    {
        var halted = offered.Halted(shape);
        Assert.Equal(Those(2, 3), halted.Line());
        Assert.Equal("registration.nothing_offered", Word(halted.AcceptSeatOffer(Id(2), Noon)));
        Assert.Equal("so", Word(halted.ApplyDueChanges(end)));
    }

    [Fact]
    public void run_out_together_in_the_order_in_which_they_were_made()
    {
        var activity = OpenWith(new(new(2, []), null, null))
            .Come([1, 2, 3, 4, 5, 6])
            .After(it => it.CancelRegistration(Id(2), true, Noon))
            .After(it => it.CancelRegistration(Id(1), true, Noon.AddHours(1)));
        Assert.Equal(Those(3, 4, 5, 6), activity.ApplyDueChanges(end.AddHours(1)).Seated().Select(change => change.Registration));
    }
}
