using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class MeetingInAClosedCentre
{
    private static readonly House closed = Centre.With(new(Monday, Monday.AddDays(6), [], Reason: "Oppussing"));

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
        Assert.Equal(OccurrenceState.On, OnTuesday(Centre.With(new(Tuesday, null, [new(new(9, 0), new(10, 0))])), evening).State);
    }

    [Theory]
    [InlineData(10, OccurrenceState.RingFirst)]
    [InlineData(14, OccurrenceState.On)]
    public void is_doubted_if_the_door_closes_earlier_than_it_starts(int closes, OccurrenceState state) =>
        Assert.Equal(state, OnTuesday(Centre.With(new(Tuesday, null, [new(new(9, 0), new(closes, 0))])), Cafe).State);

    [Fact]
    public void is_cancelled_although_staff_once_changed_or_confirmed_the_date()
    {
        Assert.True(OnTuesday(closed, Cafe.With(it => it.With(new(Tuesday, null, [new(new(12, 0), new(14, 0))])))).IsCancelled);
        Assert.True(OnTuesday(closed, Cafe.With(it => it.With(new(Tuesday, null, [], AsUsual: true)))).IsCancelled);
    }

    [Fact]
    public void goes_on_at_its_changed_time_if_staff_say_so()
    {
        var later = Cafe.With(it => it.With(new(Monday, Monday.AddDays(20), [new(new(12, 0), new(14, 0))])).GoingOn(Tuesday, goesOn: true));
        var dates = Listed(new(Monday, Monday.AddDays(6)), closed, [later]);
        Assert.Equal(
            [(At(Tuesday, 12), OccurrenceState.On), (At(Tuesday.AddDays(2), 12), OccurrenceState.Cancelled)], dates.Select(it => (it.Starts, it.State)));
    }

    [Fact]
    public void brings_back_no_date_that_staff_have_cancelled()
    {
        var times = Cafe.Facts.Times.With(new(Monday, Monday.AddDays(40), []));
        Assert.Equal(times, times.GoingOn(Tuesday, goesOn: true));
    }

    [Fact]
    public void leaves_no_trace_when_going_on_is_taken_back() =>
        Assert.Equal(Cafe.Facts.Times, Cafe.Facts.Times.GoingOn(Tuesday, goesOn: true).GoingOn(Tuesday, goesOn: true).GoingOn(Tuesday, goesOn: false));

    [Theory]
    [InlineData(null, ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Storstua", ActivityFormat.Hybrid, OccurrenceState.RingFirst)]
    [InlineData("Rom 12", ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Hamar", ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Storstua, Storgata 12 B, Hamar", ActivityFormat.Physical, OccurrenceState.RingFirst)]
    [InlineData("Torggata 100, 2317 Hamar", ActivityFormat.Physical, OccurrenceState.On)]
    [InlineData("Lillehammer", ActivityFormat.Physical, OccurrenceState.On)]
    [InlineData(null, ActivityFormat.Digital, OccurrenceState.On)]
    public void doubts_an_activity_in_the_house_and_cancels_none(string? place, ActivityFormat format, OccurrenceState state) => Assert.Equal(
        state, Assert.Single(Listed(new(Tuesday, Tuesday), closed, [], Course with { Format = format, Profile = Course.Profile with { Place = place } }))
            .State);

    [Fact]
    public void raises_the_sequence_of_its_calendar()
    {
        var calendar = CalendarSeries.Of(new(Cafe, closed with { Changed = Now.AddHours(1) }), [], Now.AddHours(2));
        Assert.Equal(Now.AddHours(1), calendar.Modified);
        Assert.Equal([Tuesday, Tuesday.AddDays(2)], calendar.Series[0].Differing.Where(it => it.IsCancelled).Select(it => it.Day));
    }

    private static Occurrence OnTuesday(House house, OfferingView offering) => Assert.Single(Listed(new(Tuesday, Tuesday), house, [offering]));
}
