using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class TickingOffWithALink
{
    private static readonly Caller organiser = Editor(Sagatun) with { Person = new("per-00000009") };
    private static readonly Activity come = Opened
        .RegisterEach(1)
        .After(it => it.CheckIn.CreateCheckInLink(organiser, "one", Noon));

    [Theory]
    [InlineData(Role.Editor, 2, 1, true)]
    [InlineData(Role.Leader, 2, 1, true)]
    [InlineData(Role.Reader, 2, 1, false)]
    [InlineData(Role.Editor, 3, 1, false)]
    [InlineData(Role.Editor, 2, 2, false)]
    public void a_link_works_only_in_the_unbroken_role_in_which_it_was_made(
        Role role,
        int generation,
        int demotions,
        bool works
    )
    {
        var link = Opened
            .After(it => it.CheckIn.CreateCheckInLink(organiser with { Generation = 2 }, "one", Noon, demotions: 1))
            .DoorLinkKey!;

        Assert.Equal(works, link.IsBackedBy(new(role, generation, OldestGeneration: 0) { Demotions = demotions }));
    }

    [Fact]
    public void a_link_of_an_earlier_release_outlasts_the_demotions_before_the_upgrade() =>
        Assert.True(
            come.DoorLinkKey!.IsBackedBy(new(Role.Editor, Generation: 0, OldestGeneration: 0) { Demotions = 1 })
        );

    [Fact]
    public void the_check_in_link_records_attendance_and_can_undo_the_check_in()
    {
        var attended = come.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts);
        Assert.Equal(
            "recorded the attendance of reg-00000001 at the activity act-1, with the link for the door that per-00000009 made",
            new ActivityDefinition().AuditSentence("act-1", attended.Events.Single())
        );
        Assert.Equal(RegistrationState.Attended, come.After(attended).Of(1).State);
        Assert.Equal(
            RegistrationState.Registered,
            come.After(attended)
                .After(it => it.CheckIn.SetAttendanceByCheckInLink(it.DoorLinkKey!, Id(1), isHere: false, Starts))
                .Of(1)
                .State
        );
        Assert.Equal(
            "so",
            OutcomeCode(
                come.After(attended).CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts)
            )
        );
    }

    [Fact]
    public void only_the_latest_check_in_link_works_and_only_organisers_manage_links()
    {
        var later = come.After(it => it.CheckIn.CreateCheckInLink(Editor(Kbt), "two", Noon));
        Assert.Equal(
            "activity.no_door_link",
            OutcomeCode(later.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(later.CheckIn.SetAttendanceByCheckInLink(later.DoorLinkKey!, Id(1), isHere: true, Starts))
        );
        Assert.Equal(
            "activity.no_door_link",
            OutcomeCode(
                later
                    .After(it => it.CheckIn.RevokeCheckInLink(organiser))
                    .CheckIn.SetAttendanceByCheckInLink(later.DoorLinkKey!, Id(1), isHere: true, Starts)
            )
        );
        Assert.Equal("activity.not_organiser", OutcomeCode(later.CheckIn.RevokeCheckInLink(Editor(Bikuben))));
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(later.CheckIn.CreateCheckInLink(Editor(Bikuben), "three", Noon))
        );
    }

    [Fact]
    public void the_check_in_link_stops_working_when_an_organiser_leaves()
    {
        var left = come.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));

        Assert.Equal(
            "activity.no_door_link",
            OutcomeCode(left.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts))
        );
    }

    [Fact]
    public void the_check_in_link_keeps_working_when_an_invited_centre_declines()
    {
        var declined = come.After(it => it.Change(new(null, null, null, [Bikuben], null, null)))
            .After(it => it.DeclineOrWithdraw(Editor(Bikuben), Bikuben));

        Assert.Equal(
            "yes",
            OutcomeCode(declined.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts))
        );
    }

    [Fact]
    public void the_check_in_link_works_until_the_end_of_the_day_after_the_activity()
    {
        DateTimeOffset midnight = new(2026, 9, 16, 22, 0, 0, TimeSpan.Zero);
        Assert.Equal(midnight, come.CheckIn.LinkExpiresAt);
        Assert.Equal(
            "yes",
            OutcomeCode(
                come.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, midnight.AddTicks(-1))
            )
        );
        Assert.Equal(
            "activity.no_door_link",
            OutcomeCode(come.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, midnight))
        );
        Assert.Equal("activity.is_over", OutcomeCode(come.CheckIn.CreateCheckInLink(organiser, "two", midnight)));
        DateTimeOffset opens = Starts.AddHours(-3);
        Assert.Equal(
            [false, true, true, false],
            new[] { opens.AddTicks(-1), opens, midnight.AddTicks(-1), midnight }.Select(come.CheckIn.IsCheckInOpen)
        );
    }

    /// <summary>The code is printed, or in everybody's messages.</summary>
    [Fact]
    public void the_check_in_link_pauses_during_a_postponement_and_works_on_the_new_date()
    {
        var postponed = come.Halted();
        Assert.Null(postponed.CheckIn.LinkExpiresAt);
        Assert.False(postponed.CheckIn.IsCheckInOpen(Starts));
        Assert.Equal(
            "activity.is_halted",
            OutcomeCode(postponed.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts))
        );

        var moved = postponed.Reshaped(To(ActivityShape.Physical).At(Starts.AddDays(30)), Starts.AddDays(5));

        Assert.Equal(
            "yes",
            OutcomeCode(
                moved.CheckIn.SetAttendanceByCheckInLink(come.DoorLinkKey!, Id(1), isHere: true, Starts.AddDays(30))
            )
        );
        Assert.True(moved.CheckIn.IsCheckInOpen(Starts.AddDays(30)));
    }
}
