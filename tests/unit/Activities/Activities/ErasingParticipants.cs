using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>People are told on the form when their details are erased, and that holds.</summary>
public class ErasingParticipants
{
    private static readonly Activity one = OpenWith(new(new(1, []), null, null));
    private static readonly DateTimeOffset inAWeek = Noon.AddDays(7);

    private static ActivityChange Keep(int days) =>
        new(null, null, null, null, null, SeatRules.Usual with { RetentionDays = days });

    [Fact]
    public void the_retention_period_cannot_be_extended_once_somebody_has_registered()
    {
        Assert.Equal("yes", OutcomeCode(one.Change(Keep(730))));
        Assert.Equal("activity.retention_longer", OutcomeCode(one.RegisterEach(1).Change(Keep(91))));
        Assert.Equal("yes", OutcomeCode(one.RegisterEach(1).Change(Keep(7))));
        Assert.Equal(
            "activity.retention_longer",
            OutcomeCode(one.RegisterEach(1).After(it => it.Change(Keep(7))).Change(Keep(90)))
        );
    }

    [Fact]
    public void a_participant_is_erased_a_week_after_cancelling()
    {
        var left = one.RegisterEach(1).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal((inAWeek, inAWeek), (left.NextAutomaticChangeAt, left.Retention.ErasureTimeOf(left.Of(1))));
        Assert.Equal("so", OutcomeCode(left.ApplyDueChanges(inAWeek.AddTicks(-1))));

        var due = left.ApplyDueChanges(inAWeek);
        Assert.Equal(RegistrationIds(1), RegistrantErasure.Of(due).RegistrantsToErase);
        var after = left.After(due);
        Assert.Equal((RegistrationState.Cancelled, SeatCause.Erased), (after.Of(1).State, after.Of(1).Cause));
        Assert.Equal(
            (Ends.AddDays(90), null),
            (after.NextAutomaticChangeAt, after.Retention.ErasureTimeOf(after.Of(1)))
        );
    }

    [Fact]
    public void a_cancellation_without_a_recorded_time_is_erased_after_the_usual_retention_period()
    {
        SeatChange earlier = new(
            Id(1),
            RegistrationState.Cancelled,
            AttendanceMode.Physical,
            SeatCause.Withdrawal,
            null,
            null
        );
        var left = one.RegisterEach([1, 2]).With(new SeatsChanged([earlier]));
        Assert.Equal(
            (Ends.AddDays(90), Ends.AddDays(90)),
            (left.NextAutomaticChangeAt, left.Retention.ErasureTimeOf(left.Of(1)))
        );
    }

    [Fact]
    public void a_cancelled_participant_is_never_erased_later_than_the_other_participants()
    {
        var left = one.RegisterEach(1)
            .After(it => it.Change(Keep(0)))
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Starts.AddHours(-1)));
        Assert.Equal((Ends, Ends), (left.NextAutomaticChangeAt, left.Retention.ErasureTimeOf(left.Of(1))));
    }

    [Fact]
    public void an_expired_offer_erases_the_participants_notes_but_not_yet_the_participant()
    {
        var offered = one.RegisterEach([1, 2]).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        var expired = RegistrantErasure.Of(offered.ApplyDueChanges(Noon.AddHours(SeatRules.Usual.OfferHours)));
        Assert.Equal(RegistrationIds(2), expired.RegistrationsWithNotesToErase);
        Assert.Empty(expired.RegistrantsToErase);
    }

    [Fact]
    public void the_seat_of_an_erased_colleague_is_offered_to_the_waiting_list()
    {
        var released = one.RegisterEach([1, 2]).After(it => it.Bookings.ReleaseSeatsOfErased([Id(1)], Noon));
        Assert.Equal(
            (RegistrationState.Cancelled, RegistrationState.Offered),
            (released.Of(1).State, released.Of(2).State)
        );
        Assert.Equal("so", OutcomeCode(released.Bookings.ReleaseSeatsOfErased([Id(1)], Noon)));
        Assert.Equal("so", OutcomeCode(one.RegisterEach(1).Bookings.ReleaseSeatsOfErased([Id(1)], Starts)));
    }

    [Fact]
    public void the_erasure_time_of_a_cancelled_participant_survives_a_snapshot()
    {
        var left = one.RegisterEach(1).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(
            inAWeek,
            Shared.Journals.JournalJson.Read<Activity>(Shared.Journals.JournalJson.Write(left)).NextAutomaticChangeAt
        );
    }
}
