using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class MeetingInAClosedCentre
{
    private static readonly CentreWithHours closed = Centre.With(new(Monday, Monday.AddDays(6), [], Reason: "Oppussing"));

    [Theory]
    [InlineData("Hamar", null, OccurrenceState.Cancelled)]
    [InlineData("hamar", null, OccurrenceState.Cancelled)]
    [InlineData("2317", null, OccurrenceState.Cancelled)]
    [InlineData("Hamar", "Storgata 12B, 2317 Hamar", OccurrenceState.Cancelled)]
    [InlineData("Hamar", "storgata 12 b", OccurrenceState.Cancelled)]
    [InlineData("Hamar", "Storgt. 12B", OccurrenceState.Cancelled)]
    [InlineData("Hamar", "Sagatun, Storgaten 12b (2. etasje)", OccurrenceState.Cancelled)]
    [InlineData("Hamar", "Storgata 12", OccurrenceState.RingFirst)]
    [InlineData("Hamar", "Storgata 120B", OccurrenceState.RingFirst)]
    [InlineData("Hamar", "Parkgata 12B, 2317 Hamar", OccurrenceState.RingFirst)]
    [InlineData("Elverum", "Storgata 12B", OccurrenceState.RingFirst)]
    [InlineData("Elverum", null, OccurrenceState.RingFirst)]
    [InlineData(null, null, OccurrenceState.RingFirst)]
    public void cancels_what_is_in_the_house_and_doubts_the_rest(string? town, string? address, OccurrenceState state)
    {
        var date = OnTuesday(closed, Cafe with { Facts = Cafe.Facts with { Place = new(town, null, address, []) } });
        Assert.Equal((state, OccurrenceCause.CentreClosed, "Oppussing"), (date.State, date.Cause, date.Reason));
    }

    [Fact]
    public void is_not_what_usual_closing_hours_mean()
    {
        var evening = Cafe.With(it => it with { Times = [new([DayOfWeek.Tuesday], new(18, 0), new(20, 0))] });
        Assert.Equal(OccurrenceState.On, OnTuesday(Centre, evening).State);
        Assert.Equal(
            OccurrenceState.On,
            OnTuesday(Centre.With(new(Tuesday, null, [new(new(9, 0), new(10, 0))])), evening).State
        );
    }

    [Theory]
    [InlineData(10, OccurrenceState.RingFirst)]
    [InlineData(12, OccurrenceState.RingFirst)]
    [InlineData(13, OccurrenceState.On)]
    public void is_doubted_if_the_door_closes_before_it_ends(int closes, OccurrenceState state) =>
        Assert.Equal(state, OnTuesday(Centre.With(new(Tuesday, null, [new(new(9, 0), new(closes, 0))])), Cafe).State);

    [Fact]
    public void is_cancelled_although_staff_once_changed_or_confirmed_the_date()
    {
        Assert.True(
            OnTuesday(closed, Cafe.With(it => it.With(new(Tuesday, null, [new(new(12, 0), new(14, 0))])))).IsCancelled
        );
        Assert.True(OnTuesday(closed, Cafe.With(it => it.With(new(Tuesday, null, [], AsUsual: true)))).IsCancelled);
    }

    [Fact]
    public void goes_on_at_its_changed_time_if_staff_say_so()
    {
        var later = Cafe.With(it =>
            it.With(new(Monday, Monday.AddDays(20), [new(new(12, 0), new(14, 0))])).OverruleClosing(Tuesday, goesOn: true)
        );
        var dates = Listed(new(Monday, Monday.AddDays(6)), closed, [later]);
        Assert.Equal(
            [(At(Tuesday, 12), OccurrenceState.On), (At(Tuesday.AddDays(2), 12), OccurrenceState.Cancelled)],
            dates.Select(it => (it.Starts, it.State))
        );
    }

    [Fact]
    public void brings_back_no_date_that_staff_have_cancelled()
    {
        var times = Cafe.Facts.Times.With(new(Monday, Monday.AddDays(40), []));
        Assert.Equal(times, times.OverruleClosing(Tuesday, goesOn: true));
    }

    [Fact]
    public void leaves_no_trace_when_going_on_is_taken_back() =>
        Assert.Equal(
            Cafe.Facts.Times,
            Cafe.Facts.Times.OverruleClosing(Tuesday, goesOn: true)
                .OverruleClosing(Tuesday, goesOn: true)
                .OverruleClosing(Tuesday, goesOn: false)
        );

    [Theory]
    [InlineData(null, ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Storstua", ActivityFormat.Hybrid, OccurrenceState.RingFirst)]
    [InlineData("Rom 12", ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Hamar", ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Storstua, Storgata 12 B, Hamar", ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Torggata 100, 2317 Hamar", ActivityFormat.Physical, OccurrenceState.On)]
    [InlineData("Lillehammer", ActivityFormat.Physical, OccurrenceState.On)]
    [InlineData(null, ActivityFormat.Digital, OccurrenceState.On)]
    public void doubts_an_activity_in_the_house_and_cancels_none(
        string? place,
        ActivityFormat format,
        OccurrenceState state
    ) =>
        Assert.Equal(
            state,
            Assert
                .Single(
                    Listed(
                        new(Tuesday, Tuesday),
                        closed,
                        [],
                        Course with
                        {
                            Format = format,
                            Profile = Course.Profile with { Place = place },
                        }
                    )
                )
                .State
        );

    [Fact]
    public void doubts_an_activity_in_the_daytime_if_the_hours_are_shorter()
    {
        var atNoon = Course with { Starts = At(Tuesday, 12), Ends = At(Tuesday, 14) };
        var occurrence = Assert.Single(
            Listed(new(Tuesday, Tuesday), Centre.With(new(Tuesday, null, [new(new(9, 0), new(10, 0))])), [], atNoon)
        );
        Assert.Equal((OccurrenceState.RingFirst, OccurrenceCause.ShorterHours), (occurrence.State, occurrence.Cause));
    }

    [Theory]
    [InlineData(-9, OccurrenceState.On)]
    [InlineData(9, OccurrenceState.RingFirst)]
    [InlineData(30, OccurrenceState.On)]
    public void doubts_an_activity_over_many_days_until_its_closed_days_have_passed(int closedIn, OccurrenceState state)
    {
        var exhibition = Course with { Starts = At(Monday.AddDays(-20), 10), Ends = At(Monday.AddDays(20), 15) };
        var house = Centre.With(new(Monday.AddDays(closedIn), Monday.AddDays(closedIn + 2), []));
        Assert.Equal(state, Assert.Single(Listed(new(Monday, Monday), house, [], exhibition)).State);
    }

    [Fact]
    public void is_announced_to_its_last_day()
    {
        var (first, last) = (Monday.AddDays(35), Monday.AddDays(100));
        var days = OpeningDays
            .UpcomingExceptions(Centre.With(new(first, last, [], Reason: "Oppussing")).Hours!, Monday)
            .Where(it => it.Reason == "Oppussing");
        Assert.Equal(Enumerable.Range(0, 66).Select(first.AddDays), days.Select(it => it.Date));
    }

    [Fact]
    public void marks_a_group_at_another_address()
    {
        Assert.True(
            OnTuesday(
                Centre,
                Cafe with
                {
                    Facts = Cafe.Facts with { Place = new("Hamar", null, "Skogveien 4", []) },
                }
            ).Place.IsElsewhere
        );
        Assert.False(OnTuesday(Centre, Cafe).Place.IsElsewhere);
    }

    [Fact]
    public void raises_the_sequence_of_its_calendar()
    {
        var calendar = CalendarSeries.BuildCalendar(new(Cafe, closed with { LastChanged = Now.AddHours(1) }), [], Now.AddHours(2));
        Assert.Equal(Now.AddHours(1), calendar.Modified);
        Assert.Equal(
            [Tuesday, Tuesday.AddDays(2)],
            calendar.Series[0].Differing.Where(it => it.IsCancelled).Select(it => it.Day)
        );
    }

    private static Occurrence OnTuesday(CentreWithHours house, OfferingView offering) =>
        Assert.Single(Listed(new(Tuesday, Tuesday), house, [offering]));
}
