using System.Globalization;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

public class SayingWhetherADoorIsOpen
{
    private static readonly DayOfWeek[] workdays =
    [
        DayOfWeek.Monday,
        DayOfWeek.Tuesday,
        DayOfWeek.Wednesday,
        DayOfWeek.Thursday,
        DayOfWeek.Friday,
    ];
    private static readonly CentreHours hours = new(
        WeeklyTimes.None with
        {
            Times = [new([.. workdays], new(8, 0), new(15, 30))],
        },
        Visits.WalkIn,
        Checked: new(2026, 12, 1)
    );

    [Theory]
    [InlineData("2026-12-21T07:59+01:00", DoorState.OpensLater, "2026-12-21T08:00+01:00")]
    [InlineData("2026-12-21T08:00+01:00", DoorState.Open, "2026-12-21T15:30+01:00")]
    [InlineData("2026-12-21T15:30+01:00", DoorState.HasClosed, "2026-12-22T00:00+01:00")]
    [InlineData("2026-12-20T12:00+01:00", DoorState.ClosedToday, "2026-12-21T00:00+01:00")]
    public void the_opening_status_and_its_next_change_follow_the_hours_of_the_day(
        string now,
        DoorState state,
        string changesAt
    )
    {
        var door = OpeningDays.StateAt(hours, Time(now));
        Assert.Equal((state, Time(changesAt)), (door.State, door.ChangesAt));
    }

    [Fact]
    public void opening_times_are_in_norwegian_local_time() =>
        Assert.Equal(
            new TimeSpan(8, 0, 0),
            OpeningDays.StateAt(hours, Time("2026-12-21T09:00Z")).Opening!.Opens.TimeOfDay
        );

    /// <summary>25 December 2026 is a Friday.</summary>
    [Fact]
    public void a_centre_is_closed_on_christmas_day()
    {
        var door = OpeningDays.StateAt(hours, Time("2026-12-25T10:00+01:00"));
        Assert.Equal(DoorState.ClosedToday, door.State);
        Assert.Equal(Time("2026-12-28T08:00+01:00"), door.Next!.Opens);
    }

    [Theory]
    [InlineData("2026-12-24T10:00+01:00", DoorState.RingFirst)]
    [InlineData("2026-12-31T10:00+01:00", DoorState.RingFirst)]
    [InlineData("2027-01-04T10:00+01:00", DoorState.Open)]
    public void a_holiday_eve_shows_ring_first_until_staff_give_its_hours(string now, DoorState state) =>
        Assert.Equal(state, OpeningDays.StateAt(hours, Time(now)).State);

    [Fact]
    public void easter_saturday_shows_ring_first()
    {
        var saturdays = hours with
        {
            Week = WeeklyTimes.None with { Times = [new([DayOfWeek.Saturday], new(10, 0), new(14, 0))] },
            Checked = new(2027, 3, 1),
        };
        Assert.Equal(DoorState.RingFirst, OpeningDays.StateAt(saturdays, Time("2027-03-27T11:00+01:00")).State);
        Assert.Equal(DoorState.Open, OpeningDays.StateAt(saturdays, Time("2027-03-20T11:00+01:00")).State);
    }

    [Fact]
    public void hours_that_staff_gave_for_christmas_eve_are_used()
    {
        DateOnly eve = new(2026, 12, 24);
        Assert.Equal(DoorState.Open, On(new(eve, null, [], AsUsual: true)));
        Assert.Equal(DoorState.ClosedToday, On(new(eve, new(2027, 1, 1), [])));
        Assert.Equal(DoorState.HasClosed, On(new(eve, null, [new(new(8, 0), new(9, 0))])));

        DoorState On(WeeklyException answer) =>
            OpeningDays.StateAt(hours with { Week = hours.Week.With(answer) }, Time("2026-12-24T10:00+01:00")).State;
    }

    [Theory]
    [InlineData("2027-01-29T10:00+01:00", DoorState.Open)]
    [InlineData("2027-02-01T10:00+01:00", DoorState.RingFirst)]
    public void hours_unchecked_for_60_days_show_ring_first(string now, DoorState state) =>
        Assert.Equal(state, OpeningDays.StateAt(hours with { Checked = new(2026, 12, 3) }, Time(now)).State);

    [Fact]
    public void a_closing_is_shown_even_when_the_hours_are_unchecked() =>
        Assert.Equal(
            DoorState.ClosedToday,
            OpeningDays
                .StateAt(
                    hours with
                    {
                        Week = hours.Week.With(new(new(2027, 3, 1), null, [])),
                    },
                    Time("2027-03-01T10:00+01:00")
                )
                .State
        );

    [Fact]
    public void no_next_opening_is_shown_beyond_60_days_after_the_last_check() =>
        Assert.Null(
            OpeningDays.StateAt(hours with { Checked = new(2026, 12, 1) }, Time("2027-01-29T16:00+01:00")).Next
        );

    [Fact]
    public void missing_unchecked_or_expired_hours_show_ring_first()
    {
        var now = Time("2026-12-21T10:00+01:00");
        Assert.Equal(DoorState.RingFirst, OpeningDays.StateAt(null, now).State);
        Assert.Equal(DoorState.RingFirst, OpeningDays.StateAt(hours with { Week = WeeklyTimes.None }, now).State);
        Assert.Equal(DoorState.RingFirst, OpeningDays.StateAt(hours with { Checked = null }, now).State);
        Assert.Equal(DoorState.RingFirst, OpeningDays.StateAt(hours with { Visits = Visits.RingFirst }, now).State);
        Assert.Equal(
            DoorState.RingFirst,
            OpeningDays.StateAt(hours with { Week = hours.Week with { Until = new(2026, 12, 18) } }, now).State
        );
        Assert.Equal(DoorState.NoVisits, OpeningDays.StateAt(hours with { Visits = Visits.NoVisits }, now).State);
    }

    [Fact]
    public void the_reason_for_changed_hours_is_shown_only_on_days_with_hours()
    {
        var shorter = hours with
        {
            Week = hours.Week.With(
                new(new(2027, 1, 8), new(2027, 1, 10), [new(new(10, 0), new(13, 0))], Reason: "Kort dag")
            ),
        };
        Assert.Equal(
            ["Kort dag", null, null],
            OpeningDays.HoursForSevenDaysFrom(shorter, new(2027, 1, 8)).Take(3).Select(it => it.Reason)
        );
    }

    [Fact]
    public void holidays_eves_and_closed_days_are_listed_with_their_reasons()
    {
        var closed = hours with
        {
            Week = hours.Week.With(new(new(2026, 12, 28), new(2027, 1, 3), [], Reason: "Stengt i romjula")),
        };
        var days = OpeningDays.UpcomingExceptions(closed, new(2026, 12, 21));
        Assert.Equal([24, 25, 28, 29, 30, 31, 1, 2, 3], days.Select(it => it.Date.Day));
        Assert.Equal(["Julaften", "1. juledag", "Stengt i romjula"], days.Select(it => it.Reason).Distinct());
        Assert.True(days[0].IsUncertain);
        Assert.Equal("Julaftan", days[0].ReasonInNynorsk);
        Assert.Null(days[2].ReasonInNynorsk);
    }

    private static DateTimeOffset Time(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);
}
