using System.Globalization;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

/// <summary>5 February 2027 is a Friday. The clocks go forward on 28 March 2027, and back on 25 October 2026.</summary>
public class PassingMidnight
{
    [Theory]
    [InlineData("18:00-00:00", true)]
    [InlineData("00:00-00:00", true)]
    [InlineData("10:00-02:00", true)]
    [InlineData("20:00-08:00", true)]
    [InlineData("15:00-09:00", false)]
    [InlineData("16:00-08:00", false)]
    [InlineData("22:00-10:00", false)]
    [InlineData("09:00-03:00", false)]
    [InlineData("10:00-10:00", false)]
    public void only_an_overnight_time_that_looks_like_a_typo_needs_confirmation(string times, bool isPlain)
    {
        var week = Daily(times);
        Assert.Equal(isPlain ? null : "weekly.ends", week.Check()?.Code);
        Assert.Null((week with { Times = [week.Times[0] with { Overnight = true }] }).Check());
    }

    [Theory]
    [InlineData("18:00-23:00 22:00-02:00", "18:00-02:00")]
    [InlineData("18:00-02:00 19:00-21:00", "18:00-02:00")]
    [InlineData("00:00-02:00 22:00-02:00", "00:00-02:00 22:00-02:00")]
    [InlineData("00:00-12:00 12:00-00:00", "00:00-00:00")]
    [InlineData("00:00-00:00 09:00-15:00", "00:00-00:00")]
    [InlineData("00:00-00:00 22:00-02:00", "00:00-22:00 22:00-02:00")]
    public void overlapping_times_that_start_on_the_same_day_are_joined(string times, string joined) =>
        Assert.Equal(joined.Split(' ').Select(Time), Daily(times).ScheduleOn(new(2027, 2, 5)).Times);

    [Theory]
    [InlineData("2027-02-05", "22:00-06:00", 8)]
    [InlineData("2027-03-27", "22:00-06:00", 7)]
    [InlineData("2026-10-24", "22:00-06:00", 9)]
    [InlineData("2027-03-28", "00:00-00:00", 23)]
    [InlineData("2026-10-25", "00:00-00:00", 25)]
    [InlineData("2027-03-28", "02:30-03:00", 0.5)]
    public void the_length_of_an_overnight_time_follows_clock_changes(string day, string time, double hours)
    {
        var (starts, ends) = WeeklyDates.StartAndEndInstants(
            DateOnly.Parse(day, CultureInfo.InvariantCulture),
            Time(time)
        );
        Assert.Equal(hours, (ends - starts).TotalHours);
    }

    [Theory]
    [InlineData("2027-02-05T19:00", DoorState.OpensLater, "2027-02-05T20:00")]
    [InlineData("2027-02-05T23:00", DoorState.Open, "2027-02-06T00:00")]
    [InlineData("2027-02-06T01:59", DoorState.Open, "2027-02-06T02:00")]
    [InlineData("2027-02-06T02:00", DoorState.HasClosed, "2027-02-07T00:00")]
    [InlineData("2027-02-07T01:00", DoorState.ClosedToday, "2027-02-08T00:00")]
    public void a_centre_that_opened_yesterday_evening_is_open_after_midnight(
        string now,
        DoorState state,
        string changesAt
    )
    {
        var week = Daily("20:00-02:00");
        var door = DoorAt(week with { Times = [week.Times[0] with { Days = [DayOfWeek.Friday] }] }, now);
        Assert.Equal((state, Winter(changesAt)), (door.State, door.ChangesAt));
    }

    [Fact]
    public void hours_that_end_and_resume_at_midnight_count_as_one_opening()
    {
        var door = DoorAt(Daily("00:00-03:00 18:00-00:00"), "2027-02-05T23:00");
        Assert.Equal(
            (Winter("2027-02-06T03:00"), Winter("2027-02-06T18:00")),
            (door.Opening!.Closes, door.Next!.Opens)
        );
    }

    [Fact]
    public void a_24_hour_centre_stays_open_until_the_next_closed_day()
    {
        var door = DoorAt(Daily("00:00-00:00").With(new(new(2027, 2, 8), null, [])), "2027-02-05T00:00");
        Assert.Equal(
            (DoorState.Open, Winter("2027-02-08T00:00"), Winter("2027-02-09T00:00")),
            (door.State, door.Opening!.Closes, door.Next!.Opens)
        );
    }

    [Theory]
    [InlineData("2026-12-31T01:00", DoorState.Open)]
    [InlineData("2026-12-31T23:00", DoorState.RingFirst)]
    [InlineData("2027-01-01T01:00", DoorState.RingFirst)]
    [InlineData("2027-01-01T03:00", DoorState.ClosedToday)]
    public void the_whole_night_of_new_years_eve_shows_ring_first(string now, DoorState state) =>
        Assert.Equal(state, DoorAt(Daily("20:00-02:00"), now).State);

    private static (DoorState State, Opening? Opening, Opening? Next, DateTimeOffset ChangesAt) DoorAt(
        WeeklyTimes week,
        string now
    ) => OpeningDays.StateAt(new(week, Visits.WalkIn, Checked: new(2026, 12, 30)), Winter(now));

    private static WeeklyTimes Daily(string times) =>
        new(
            [
                .. times
                    .Split(' ')
                    .Select(Time)
                    .Select(it => new WeeklyTime([.. Enum.GetValues<DayOfWeek>()], it.Starts, it.Ends)),
            ],
            []
        );

    private static TimeOfDay Time(string text) =>
        new(
            TimeOnly.Parse(text[..5], CultureInfo.InvariantCulture),
            TimeOnly.Parse(text[6..], CultureInfo.InvariantCulture)
        );

    private static DateTimeOffset Winter(string local) =>
        DateTimeOffset.Parse($"{local}+01:00", CultureInfo.InvariantCulture);
}
