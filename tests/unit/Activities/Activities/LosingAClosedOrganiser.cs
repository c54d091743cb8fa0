using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class LosingAClosedOrganiser
{
    [Fact]
    public void a_co_organiser_leaves_with_the_door_link_and_the_seats_stay()
    {
        var before = Opened.RegisterEach(1).After(it => it.CheckIn.CreateCheckInLink(Editor(Kbt), "door", Noon));

        var after = before.After(Leave(before, Kbt));

        Assert.Equal([Sagatun], after.OwnerAndAcceptedCentres);
        Assert.Null(after.DoorLinkKey);
        Assert.Same(before.Seats, after.Seats);
        Assert.Equal("so", OutcomeCode(Leave(after, Kbt)));
    }

    [Fact]
    public void an_invited_centre_declines() =>
        Assert.Equal(ConsentState.Declined, Proposed.After(Leave(Proposed, Varres)).OrganiserList.ConsentOf(Varres));

    [Fact]
    public void a_partner_that_registers_its_own_people_leaves()
    {
        var profile = Profile with { Partners = [new(Bikuben, PartnerRole.CoOrganiser)] };
        var shared = Opened.After(it => it.Change(ActivityChange.None with { Profile = profile }));

        Assert.False(shared.After(Leave(shared, Bikuben)).IsCoOrganiser(Editor(Bikuben)));
    }

    [Fact]
    public void a_postponed_activity_is_left_even_after_its_former_date()
    {
        var postponed = Opened.Halted();

        Assert.Equal([Sagatun], postponed.After(Leave(postponed, Kbt, Ends.AddDays(1))).OwnerAndAcceptedCentres);
    }

    [Fact]
    public void past_held_and_cancelled_activities_keep_their_organisers()
    {
        Assert.Equal("so", OutcomeCode(Leave(Opened, Kbt, Ends)));
        Assert.Equal("so", OutcomeCode(Leave(Opened.Held(), Kbt)));
        Assert.Equal("so", OutcomeCode(Leave(Opened.Halted(ActivityShape.Cancelled), Kbt)));
    }

    [Fact]
    public void a_closed_centre_leaves_a_cancelled_activity_that_is_resumed()
    {
        var cancelled = Opened.Halted(ActivityShape.Cancelled);
        OrganiserCommandChecks checks = new(Editor(Sagatun), [Kbt], [], VenueLookup.None);

        var resuming = checks.EnforceAndAddNotifications(
            cancelled,
            cancelled.Reshape(To(ActivityShape.Physical)),
            Noon
        );

        Assert.Equal([Sagatun], cancelled.After(resuming).OwnerAndAcceptedCentres);
    }

    [Fact]
    public void the_owner_closes_the_sign_up_and_the_seats_stay()
    {
        var before = Opened.RegisterEach(1);

        var after = before.After(Leave(before, Sagatun));

        Assert.Equal(
            "registration.not_open",
            OutcomeCode(after.SignUps.Register(Person(2), Id(2), SeatRequest(), [], Noon))
        );
        Assert.Same(before.Seats, after.Seats);
        Assert.Equal("so", OutcomeCode(Leave(after, Sagatun)));
    }

    [Fact]
    public void a_closed_owner_can_still_add_somebody_who_came_to_a_past_activity() =>
        Assert.Null(ClosedOrganisers.CheckTakesParticipants(Confirmed, isOwnerClosed: true, Ends));

    private static Decision<ActivityEvent> Leave(
        Activity activity,
        OrganisationId centre,
        DateTimeOffset? now = null
    ) => ClosedOrganisers.Leave(activity, centre, VenueLookup.None, now ?? Noon);
}
