using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class MeetingInAClosedCentre
{
    private static readonly CentreWithHours closed = Centre.With(
        new(Monday, Monday.AddDays(6), [], Reason: "Oppussing")
    );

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
    public void a_closing_cancels_offerings_on_the_premises_and_marks_the_others_ring_first(
        string? town,
        string? address,
        OccurrenceState state
    )
    {
        var occurrence = OnTuesday(
            closed,
            Cafe with
            {
                Facts = Cafe.Facts with { Place = new(town, null, address, []) },
            }
        );
        Assert.Equal(
            (state, OccurrenceCause.CentreClosed, "Oppussing"),
            (occurrence.State, occurrence.Cause, occurrence.Reason)
        );
    }

    [Fact]
    public void an_evening_offering_outside_the_opening_hours_still_takes_place()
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
    public void an_offering_is_marked_ring_first_if_the_centre_closes_before_the_offering_ends(
        int closes,
        OccurrenceState state
    ) => Assert.Equal(state, OnTuesday(Centre.With(new(Tuesday, null, [new(new(9, 0), new(closes, 0))])), Cafe).State);

    [Fact]
    public void a_closing_cancels_even_a_date_that_staff_changed_or_confirmed()
    {
        Assert.True(
            OnTuesday(closed, Cafe.With(it => it.With(new(Tuesday, null, [new(new(12, 0), new(14, 0))])))).IsCancelled
        );
        Assert.True(OnTuesday(closed, Cafe.With(it => it.With(new(Tuesday, null, [], AsUsual: true)))).IsCancelled);
    }

    [Fact]
    public void a_date_that_staff_keep_despite_the_closing_takes_place_at_its_changed_time()
    {
        var later = Cafe.With(it =>
            it.With(new(Monday, Monday.AddDays(20), [new(new(12, 0), new(14, 0))]))
                .OverruleClosing(Tuesday, goesOn: true)
        );
        var occurrences = Listed(new(Monday, Monday.AddDays(6)), closed, [later]);
        Assert.Equal(
            [(At(Tuesday, 12), OccurrenceState.On), (At(Tuesday.AddDays(2), 12), OccurrenceState.Cancelled)],
            occurrences.Select(it => (it.Starts, it.State))
        );
    }

    [Fact]
    public void keeping_a_date_despite_a_closing_does_not_undo_a_cancellation_by_staff()
    {
        var times = Cafe.Facts.Times.With(new(Monday, Monday.AddDays(40), []));
        Assert.Equal(times, times.OverruleClosing(Tuesday, goesOn: true));
    }

    [Fact]
    public void undoing_the_choice_to_keep_a_date_restores_the_original_times() =>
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
    public void a_closing_marks_activities_on_the_premises_ring_first_and_cancels_none(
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
    public void shorter_opening_hours_mark_a_daytime_activity_ring_first()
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
    public void a_multi_day_activity_is_marked_ring_first_until_the_closed_days_have_passed(
        int closedIn,
        OccurrenceState state
    )
    {
        var exhibition = Course with { Starts = At(Monday.AddDays(-20), 10), Ends = At(Monday.AddDays(20), 15) };
        var centre = Centre.With(new(Monday.AddDays(closedIn), Monday.AddDays(closedIn + 2), []));
        Assert.Equal(state, Assert.Single(Listed(new(Monday, Monday), centre, [], exhibition)).State);
    }

    [Fact]
    public void a_long_closing_is_listed_through_its_last_day()
    {
        var (first, last) = (Monday.AddDays(35), Monday.AddDays(100));
        var days = OpeningDays
            .UpcomingExceptions(Centre.With(new(first, last, [], Reason: "Oppussing")).Hours!, Monday)
            .Where(it => it.Reason == "Oppussing");
        Assert.Equal(Enumerable.Range(0, 66).Select(first.AddDays), days.Select(it => it.Date));
    }

    [Fact]
    public void an_offering_at_another_address_is_marked_as_elsewhere()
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
    public void a_closing_updates_the_modified_time_and_cancels_dates_in_the_offerings_calendar()
    {
        var calendar = CalendarSeries.BuildCalendar(
            new(Cafe, closed with { LastChanged = Now.AddHours(1) }),
            [],
            Now.AddHours(2)
        );
        Assert.Equal(Now.AddHours(1), calendar.Modified);
        Assert.Equal(
            [Tuesday, Tuesday.AddDays(2)],
            calendar.Series[0].Differing.Where(it => it.IsCancelled).Select(it => it.Day)
        );
    }

    private static Occurrence OnTuesday(CentreWithHours centre, OfferingView offering) =>
        Assert.Single(Listed(new(Tuesday, Tuesday), centre, [offering]));
}
