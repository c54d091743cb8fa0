using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>What an activity tells what hangs on it about who asks.</summary>
public class AskingWhereItStands
{
    private static readonly Activity opened = Opened.RegisterEach([1, 2]);

    [Fact]
    public void a_persons_seat_is_the_active_one_among_all_their_registrations()
    {
        var again = opened
            .After(it => it.Bookings.CancelRegistration(Id(1), isOwn: true, Noon))
            .After(it => it.SignUps.Register(Person(1), Id(3), SeatRequest(), [Id(1)], Noon));
        Assert.Equal(Id(3), again.StatusForCaller(Person(1), [Id(1), Id(3)], Noon).Seat);
        Assert.Null(again.StatusForCaller(Person(1), [Id(1)], Noon).Seat);
        Assert.Null(again.StatusForCaller(Person(9), [], Noon).Seat);
    }

    [Fact]
    public void a_person_on_the_waiting_list_has_no_seat() =>
        Assert.Null(
            Opened
                .Reshaped(To(ActivityShape.Physical, 1))
                .RegisterEach([1, 2])
                .StatusForCaller(Person(2), [Id(2)], Noon)
                .Seat
        );

    [Fact]
    public void only_editors_of_an_organiser_may_manage_the_activity()
    {
        Assert.Null(opened.StatusForCaller(Editor(Kbt), [], Noon).NotArranging);
        Assert.Equal("role.editor_required", opened.StatusForCaller(Reader(Sagatun), [], Noon).NotArranging?.Code);
        Assert.Equal("activity.not_organiser", opened.StatusForCaller(Editor(Bikuben), [], Noon).NotArranging?.Code);
    }

    /// <summary>
    /// What people wrote in an evaluation, and a report that grows, are not for a centre that was asked once and never
    /// answered.
    /// </summary>
    [Fact]
    public void only_the_owner_and_accepting_centres_count_as_organisers()
    {
        Assert.All([Reader(Sagatun), Reader(Kbt)], it => Assert.True(opened.StatusForCaller(it, [], Noon).IsOrganiser));
        Assert.All([Editor(Varres), Editor(Bikuben), Person(1)], it =>
            Assert.False(opened.StatusForCaller(it, [], Noon).IsOrganiser)
        );
    }

    [Fact]
    public void an_activity_has_begun_from_its_start_time_unless_postponed()
    {
        Assert.False(opened.StatusForCaller(Person(1), [], Starts.AddTicks(-1)).HasBegun);
        Assert.True(opened.StatusForCaller(Person(1), [], Starts).HasBegun);
        Assert.False(opened.Halted().StatusForCaller(Person(1), [], Starts).HasBegun);
    }
}
