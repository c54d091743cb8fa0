using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Organisers add people while the public cannot sign up.</summary>
public class KeepingTheList
{
    private static readonly Activity callFirst = Propose(Conference with { Pools = new(new(2, []), null, null) })
        .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));

    private static readonly DateTimeOffset nextDay = Ends.AddDays(1);

    private static Decision<ActivityEvent> Add(Activity activity, int number, DateTimeOffset now) =>
        activity.SignUps.Register(
            Editor(Sagatun),
            Id(number),
            SeatRequest() with
            {
                Person = Person(number).Person,
            },
            [],
            now
        );

    private static Activity WithCallers(params int[] numbers) =>
        numbers.Aggregate(callFirst, (activity, number) => activity.After(Add(activity, number, Noon)));

    [Theory, InlineData(-1, "yes"), InlineData(0, "registration.not_open")]
    public void a_write_only_key_adds_people_until_the_start(int minutes, string expected)
    {
        var form = Editor(Sagatun) with { Scopes = ["registrations.write"] };
        var request = SeatRequest() with { Person = Person(1).Person };

        Assert.Equal(
            expected,
            OutcomeCode(Opened.SignUps.Register(form, Id(1), request, [], Starts.AddMinutes(minutes)))
        );
    }

    [Fact]
    public void a_late_caller_does_not_pass_somebody_who_waits_for_a_free_seat()
    {
        var offerExpired = OpenWith(new(new(1, []), null, null))
            .RegisterEach([1, 2, 3])
            .After(it => it.Bookings.CancelRegistration(Id(1), isOwn: true, Starts.AddHours(-1)))
            .After(it => it.ApplyDueChanges(Starts));

        var added = offerExpired.After(Add(offerExpired, 4, Starts.AddMinutes(10)));

        Assert.Equal(RegistrationIds(3, 4), added.WaitingList());
    }

    [Fact]
    public void organisers_add_people_before_and_after_a_published_activity()
    {
        var reported = callFirst.Held().After(it => it.MarkAsReported(Editor(Sagatun), null, Ends));

        Assert.Equal("yes", OutcomeCode(Add(callFirst, 1, Noon)));
        Assert.All([callFirst, callFirst.Held(), reported], it =>
            Assert.Equal("yes", OutcomeCode(Add(it, 1, nextDay)))
        );
    }

    [Fact]
    public void nobody_is_added_to_a_draft_or_to_a_postponed_or_cancelled_activity() =>
        Assert.All([Proposed, callFirst.Halted(), callFirst.Halted(ActivityShape.Cancelled)], it =>
            Assert.Equal("registration.not_open", OutcomeCode(Add(it, 1, Noon)))
        );

    [Fact]
    public void the_list_closes_when_the_retention_period_ends()
    {
        var end = Ends.AddDays(SeatRules.Usual.RetentionDays);

        Assert.Equal("yes", OutcomeCode(Add(callFirst.Held(), 1, end.AddTicks(-1))));
        Assert.Equal("registration.not_open", OutcomeCode(Add(callFirst.Held(), 1, end)));
    }

    [Fact]
    public void a_freed_seat_is_offered_and_the_offer_expires_while_sign_up_is_closed()
    {
        var offered = WithCallers(1, 2, 3, 4).After(it => it.Bookings.CancelRegistration(Id(1), false, Noon));
        Assert.Equal(RegistrationState.Offered, offered.Of(3).State);

        var expired = offered.After(it => it.ApplyDueChanges(it.NextAutomaticChangeAt!.Value));

        Assert.Equal(RegistrationState.Offered, expired.Of(4).State);
        Assert.Equal(ActivityState.Confirmed, expired.State);
    }

    [Fact]
    public void a_group_can_grow_while_sign_up_is_closed() =>
        Assert.Equal(2, WithCallers(1).After(it => it.Bookings.ResizeParty(Id(1), 2, Noon)).Of(1).Party);

    [Fact]
    public void only_a_late_entry_can_be_undone_afterwards_and_erasing_it_keeps_the_count()
    {
        var held = WithCallers(1)
            .Held()
            .After(it => Add(it, 2, nextDay))
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(2), nextDay));

        Assert.Equal(
            ActivityRefusals.CountsStay,
            held.Bookings.CancelOrUndoRegistration(Id(1), false, nextDay).Refusal
        );
        Assert.Equal(ActivityRefusals.CountsStay, held.Bookings.CancelRegistration(Id(2), false, nextDay).Refusal);
        var undone = held.After(it => it.Bookings.CancelOrUndoRegistration(Id(2), false, nextDay));
        Assert.Equal((1, 0), (undone.Seats.Physical!.Taken, undone.Seats.Physical.Attended));
    }
}
