using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>A group meets on Tuesdays from 18 to 20. One person has a seat on 15 September 2026.</summary>
public class FollowingAnOffering
{
    private const string Cancelled = "cancelled";

    private static readonly OfferingId group = new("off-aaaaaaaa");
    private static readonly WeeklyTimes tuesdays = Week("Tue 18-20");
    private static readonly Activity evening = WithSeat("15 18-20");

    [Theory]
    [InlineData("Tue 12-14", "15 12-14")]
    [InlineData("Tue 18-21", "15 18-21")]
    [InlineData("Wed 18-20", "16 18-20")]
    [InlineData("Mon 10-11", "14 10-11")]
    [InlineData("Tue 9-10,Tue 17-19", "15 17-19")]
    [InlineData("Mon 18-20,Wed 18-20", Cancelled)]
    [InlineData("", Cancelled)]
    public void new_weekly_times_move_or_cancel_the_day_and_notify_once(string week, string expected)
    {
        var decision = Decide(evening, Facts(tuesdays), Facts(Week(week)));

        Assert.Equal(expected, Describe(evening.After(decision)));
        Assert.Single(decision.Events.OfType<ParticipantsNotified>());
    }

    [Theory]
    [InlineData("15 18-20", "Tue 18-20,Thu 18-20")]
    [InlineData("15 12-14", "Tue 12-14")]
    [InlineData("15 19-21", "Tue 19-21")]
    [InlineData("15 9-11", "Tue 17-19")]
    [InlineData("17 18-20", "")]
    public void a_day_whose_time_still_holds_records_nothing(string day, string week) =>
        Assert.Empty(Decide(WithSeat(day), Facts(tuesdays), Facts(Week(week))).Events);

    [Theory, InlineData("15 17-20", "16 11-14"), InlineData("15 9-11", "16 9-11")]
    public void a_day_with_other_hours_than_its_date_keeps_the_difference(string day, string expected) =>
        Assert.Equal(expected, Describe(Follow(WithSeat(day), tuesdays, Week("Wed 12-14"))));

    [Fact]
    public void a_cancelled_date_cancels_the_activity_and_brings_it_back_at_its_new_time()
    {
        var cancelled = Follow(evening, tuesdays, Without(15));

        var restoration = Decide(cancelled, Facts(Without(15)), Facts(Week("Tue 12-14")));

        Assert.Equal(Cancelled, Describe(cancelled));
        Assert.Equal("15 12-14", Describe(cancelled.After(restoration)));
        Assert.Single(restoration.Events.OfType<ParticipantsNotified>());
        Assert.Null(cancelled.After(restoration).ScheduleDoubts.CancelledWithOffering);
    }

    [Fact]
    public void a_cancelled_date_moves_to_the_new_weekday_without_a_notice_and_returns_there()
    {
        var wednesdays = Week("Wed 12-14");
        var withoutWednesday = wednesdays.With(new(Day(16), Until: null, Times: []));
        var cancelled = Follow(evening, tuesdays, Without(15));

        var move = Decide(cancelled, Facts(Without(15)), Facts(withoutWednesday));

        var moved = cancelled.After(move);
        Assert.IsType<ActivityReshaped>(Assert.Single(move.Events));
        Assert.Equal((Cancelled, Day(16)), (Describe(moved), moved.Schedule.MeetingDays[0].Day));
        Assert.Empty(Decide(moved, Facts(Without(15)), Facts(withoutWednesday)).Events);
        Assert.Equal("16 12-14", Describe(Follow(moved, withoutWednesday, wednesdays)));
    }

    [Fact]
    public void a_cancelled_date_returns_if_its_new_weekday_is_not_cancelled()
    {
        var cancelled = Follow(evening, tuesdays, Without(15));

        var decision = Decide(cancelled, Facts(Without(15)), Facts(Week("Wed 18-20")));

        Assert.Equal("16 18-20", Describe(cancelled.After(decision)));
        Assert.Single(decision.Events.OfType<ParticipantsNotified>());
    }

    [Theory, InlineData(true), InlineData(false)]
    public void a_preview_moves_a_cancellation_unless_the_centre_is_closed_on_its_day(bool isClosed)
    {
        var centre = Facts(isClosed ? Without(15) : tuesdays).AsCentreWithHours();
        var offering = Facts(Without(15)).AsOffering(group);
        PlannedChange planned = new(Sagatun, group, Without(15) with { Times = Week("Wed 18-20").Times });

        var change = PlannedChangePreview.ToWatchedChange(planned, new([centre], [], []), offering, Day(1));

        Assert.Equal(!isClosed, change!.After!.Times!.IsClosedOn(Day(16)));
    }

    [Fact]
    public void a_cancellation_by_staff_does_not_end_when_the_date_returns()
    {
        var byStaff = Follow(evening, tuesdays, Without(15))
            .Reshaped(To(ActivityShape.Physical))
            .Halted(ActivityShape.Cancelled);

        Assert.Equal(Cancelled, Describe(Follow(byStaff, Without(15), tuesdays)));
    }

    [Fact]
    public void a_date_that_its_program_has_removed_meanwhile_does_not_return()
    {
        var cancelled = Follow(evening, tuesdays, Without(15));
        var removed = cancelled with { Sent = [SentProgramme.AfterEnding(ProgrammeSender.Program, [])] };

        Assert.Equal(Cancelled, Describe(Follow(removed, Without(15), tuesdays)));
    }

    [Fact]
    public void a_session_that_its_program_has_removed_does_not_return_with_a_paused_course()
    {
        var paused = Follow(WithSeat("15 18-20", "22 18-20", "29 18-20"), tuesdays, WeeklyTimes.None);
        var shortened = paused with { Sent = [new(ProgrammeSender.Program) { WithdrawnDays = [Day(22)] }] };

        Assert.Equal("15 18-20, 29 18-20", Describe(Follow(shortened, WeeklyTimes.None, tuesdays)));
    }

    [Fact]
    public void an_activity_that_staff_have_resumed_no_longer_counts_as_removed()
    {
        var resumed = evening with { Sent = [SentProgramme.AfterEnding(ProgrammeSender.Program, [])] };

        Assert.False(resumed.IsWithdrawnBySender(Day(15)));
    }

    [Fact]
    public void a_lost_time_does_not_return_as_another_time_of_its_day()
    {
        var cancelled = Follow(evening, Week("Tue 10-12,Tue 18-20"), Week("Tue 10-12"));

        Assert.Equal(Cancelled, Describe(Follow(cancelled, Week("Tue 10-12"), Week("Tue 10-12,Fri 10-12"))));
    }

    [Fact]
    public void a_course_follows_only_from_the_day_of_the_change()
    {
        var old = tuesdays.Times[0] with { Until = Day(20) };
        var later = Week("Thu 12-14").Times[0] with { From = Day(21) };

        var course = Follow(
            WithSeat("15 18-20", "22 18-20", "29 18-20"),
            tuesdays,
            tuesdays with
            {
                Times = [old, later],
            }
        );

        Assert.Equal("15 18-20, 24 12-14, 1 12-14", Describe(course));
    }

    [Fact]
    public void a_paused_course_returns_without_the_date_that_is_cancelled()
    {
        var paused = Follow(WithSeat("15 18-20", "22 18-20", "29 18-20"), tuesdays, WeeklyTimes.None);

        Assert.Equal(Cancelled, Describe(paused));
        Assert.Equal("15 18-20, 29 18-20", Describe(Follow(paused, WeeklyTimes.None, Without(22))));
    }

    [Theory, InlineData(15, "22 18-20, 29 18-20"), InlineData(22, "29 18-20"), InlineData(29, Cancelled)]
    public void a_course_that_was_paused_before_its_start_returns_without_the_missed_days(int today, string expected)
    {
        var paused = Follow(WithSeat("15 18-20", "22 18-20", "29 18-20"), tuesdays, WeeklyTimes.None);

        var decision = Decide(paused, Facts(WeeklyTimes.None), Facts(tuesdays), At(today, 21));

        Assert.Equal(expected, Describe(paused.After(decision)));
        Assert.Equal(expected != Cancelled, decision.Events.OfType<ParticipantsNotified>().Any());
    }

    [Theory]
    [InlineData(13, false), InlineData(14, false), InlineData(15, false), InlineData(16, false)]
    [InlineData(14, true), InlineData(15, true), InlineData(16, true)]
    public void the_second_date_of_a_week_has_the_same_successor_on_any_night(int today, bool keepsEarlierDays)
    {
        var before = Week("Mon 18-20,Thu 18-20");
        var wanted = Week("Tue 18-20,Fri 18-20");
        var after = keepsEarlierDays ? WeeklyChanges.ChangeFrom(before, wanted, Day(today)) : wanted;
        var thursday = WithSeat("17 18-20");

        var decision = Decide(thursday, Facts(before), Facts(after), At(today, 22));

        Assert.Equal("18 18-20", Describe(thursday.After(decision)));
    }

    [Fact]
    public void a_restore_puts_the_day_in_doubt_instead_of_cancelling_it()
    {
        WatchedChange change = new(Sagatun, group, Facts(tuesdays), Facts(Without(15)));
        OfferingFollower follower = new(change, StoredTextFactory.FromBody("Endret"), droppedDays: [], Noon)
        {
            IsDuringRestore = true,
        };

        Assert.IsType<ScheduleLost>(Assert.Single(follower.Decide(evening)));
    }

    [Fact]
    public void a_cancellation_that_a_restore_repeats_ends_when_the_date_returns()
    {
        var restored = RepeatAfterRestore(evening, Decide(evening, Facts(tuesdays), Facts(Without(15))));

        Assert.Equal(Cancelled, Describe(restored));
        Assert.Equal("15 18-20", Describe(Follow(restored, Without(15), tuesdays)));
    }

    [Fact]
    public void a_restore_remembers_which_day_of_a_course_was_cancelled_with_the_offering()
    {
        var course = WithSeat("15 18-20", "22 18-20", "29 18-20");

        var restored = RepeatAfterRestore(course, Decide(course, Facts(tuesdays), Facts(Without(22))));

        var lost = Assert.Single(restored.ScheduleDoubts.CancelledWithOffering ?? []);
        Assert.Equal("15 18-20, 29 18-20", Describe(restored));
        Assert.Equal(new DroppedDate(Day(22), At(22, 18), At(22, 20)), lost);
        Assert.Empty(restored.RepeatLossWithOffering(lost, Noon).Events);
    }

    [Fact]
    public void a_staff_cancellation_that_a_restore_repeats_does_not_end_when_the_date_returns()
    {
        var byStaff = evening.CancelDays(Editor(Sagatun), [Day(15)], StoredTextFactory.FromBody("Sykdom"), Noon);

        var restored = RepeatAfterRestore(evening, byStaff);

        Assert.Equal(Cancelled, Describe(Follow(restored, Without(15), tuesdays)));
    }

    [Theory, InlineData("50 kr", false), InlineData("80 kr", true)]
    public void an_offering_that_becomes_public_notifies_only_of_a_real_rise(string price, bool notifies)
    {
        var before = Facts(tuesdays) with { Price = "50 kr", IsForMembers = true };

        var decision = Decide(evening, before, Facts(tuesdays) with { Price = price });

        Assert.Equal(notifies, decision.Events.OfType<ParticipantsNotified>().Any());
    }

    [Fact]
    public void a_day_that_has_begun_stays_when_the_offering_ends() =>
        Assert.Empty(Decide(evening, Facts(tuesdays), Facts(WeeklyTimes.None), At(15, 19)).Events);

    [Theory, InlineData("Tue 16-19", "15 18-19"), InlineData("Tue 12-14", Cancelled)]
    public void a_day_never_moves_into_the_past(string week, string expected) =>
        Assert.Equal(
            expected,
            Describe(evening.After(Decide(evening, Facts(tuesdays), Facts(Week(week)), At(15, 17))))
        );

    [Fact]
    public void the_offering_of_a_centre_that_does_not_organise_changes_nothing()
    {
        var before = Facts(tuesdays) with { Centre = Bikuben };

        Assert.Empty(Decide(evening, before, before with { Times = WeeklyTimes.None }).Events);
    }

    [Theory]
    [InlineData("50 kr", "80 kr til Kari", true)]
    [InlineData("", "80 kr", true)]
    [InlineData("50 kr", "40 kr", false)]
    [InlineData(null, "80 kr", false)]
    public void only_a_rise_from_a_known_price_notifies(string? before, string after, bool notifies)
    {
        var later = Facts(tuesdays) with { Price = PriceComparison.KeepOnlyAmounts(after) };

        var notices = Decide(evening, Facts(tuesdays) with { Price = before }, later)
            .Events.OfType<ParticipantsNotified>();

        Assert.Equal(notifies, notices.Any(it => it.Aspects == ScheduleAspects.Price));
        Assert.DoesNotContain("Kari", later.Price, StringComparison.Ordinal);
    }

    private static DateOnly Day(int day) => new(2026, 9, day);

    private static DateTimeOffset At(int day, int hour) => Oslo.InstantOfLocalTime(Day(day).ToDateTime(new(hour, 0)));

    private static int Number(string text) => int.Parse(text, System.Globalization.CultureInfo.InvariantCulture);

    private static WeeklyTimes Without(int day) => tuesdays.With(new(Day(day), Until: null, Times: []));

    private static WatchedFacts Facts(WeeklyTimes times) => new(Sagatun, times) { Price = "" };

    /// <summary>Reads times such as "Tue 18-20,Thu 9-11".</summary>
    private static WeeklyTimes Week(string text)
    {
        var times =
            from time in text.Split(',', StringSplitOptions.RemoveEmptyEntries)
            let parts = time.Split(' ', '-')
            let day = Enum.GetValues<DayOfWeek>().Single(it => $"{it}".StartsWith(parts[0], StringComparison.Ordinal))
            select new WeeklyTime([day], new(Number(parts[1]), 0), new(Number(parts[2]), 0));
        return new([.. times], Exceptions: []);
    }

    /// <summary>An activity on days of September such as "15 18-20".</summary>
    private static Activity WithSeat(params string[] days)
    {
        ImmutableArray<ProgrammeSession> sessions =
        [
            .. from day in days
            let numbers = day.Split(' ', '-').Select(Number).ToArray()
            let starts = new Moment(At(numbers[0], numbers[1]), Local: null)
            let ends = new Moment(At(numbers[0], numbers[2]), Local: null)
            select new ProgrammeSession(starts, ends, "Kveld", null, null, []),
        ];
        var plan = Conference with
        {
            Profile = Profile with { Offering = group },
            Time = new(sessions[0].Starts, sessions[^1].Ends, Period: null),
            Programme = days.Length > 1 ? sessions : [],
        };
        return Propose(plan)
            .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon))
            .After(it => it.OpenRegistration(Editor(Sagatun), null, Noon))
            .RegisterEach(1);
    }

    private static Decision<ActivityEvent> Decide(
        Activity activity,
        WatchedFacts before,
        WatchedFacts after,
        DateTimeOffset? now = null
    )
    {
        WatchedChange change = new(before.Centre, group, before, after);
        OfferingFollower follower = new(change, StoredTextFactory.FromBody("Endret"), droppedDays: [], now ?? Noon);
        return activity.OnVenueOrOfferingChanged(change, VenueLookup.None, now ?? Noon, follower);
    }

    private static Activity Follow(Activity activity, WeeklyTimes before, WeeklyTimes after) =>
        activity.After(Decide(activity, Facts(before), Facts(after)));

    /// <summary>The backup after the steps that a lost decision has logged.</summary>
    private static Activity RepeatAfterRestore(Activity backup, Decision<ActivityEvent> lost)
    {
        ActivityRemovals removals = new();
        RemovalContext context = new("activity/a:act-00000000", Noon);
        var steps = removals.RemovalsIn(new(backup, lost.Events, backup.After(lost), Editor(Sagatun), Day(1)));
        var restored = backup;
        foreach (var step in steps.Select(it => Removal.Parse(it.ErasureLogKey)))
        {
            restored = restored.After(removals.DecideRepeatedRemoval(restored, step, context));
        }

        return restored;
    }

    private static string Describe(Activity activity)
    {
        var days = activity.Schedule.MeetingDays.Select(it =>
            $"{it.Day.Day} {Oslo.TimeOf(it.Starts).Hour}-{Oslo.TimeOf(it.Ends).Hour}"
        );
        return activity.State == ActivityState.Cancelled ? Cancelled : string.Join(", ", days);
    }
}
