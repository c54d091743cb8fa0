using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.OpenDoors;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class ListingWhatIsOn
{
    [Fact]
    public void leaves_out_holidays_and_doubts_eves()
    {
        var daily = Cafe.With(times =>
            times with
            {
                Times = [new([.. Enum.GetValues<DayOfWeek>()], new(11, 0), new(13, 0))],
            }
        );
        Assert.Equal(
            [(23, null), (24, OccurrenceCause.Eve), (27, (OccurrenceCause?)null)],
            Listed(new(new(2026, 12, 23), new(2026, 12, 27)), Centre, [daily]).Select(it => (it.Day.Day, it.Cause))
        );
    }

    [Fact]
    public void keeps_the_id_of_a_date_that_gets_another_time_or_is_cancelled() =>
        Assert.All(
            new WeeklyException[] { new(Tuesday, null, []), new(Tuesday, null, [new(new(19, 0), new(21, 0))]) },
            change =>
                Assert.Equal(
                    "off-aaaaaaaa-20261208",
                    Assert.Single(Listed(new(Tuesday, Tuesday), Centre, [Cafe.With(it => it.With(change))])).Id
                )
        );

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    public void has_a_night_on_the_next_day_too_unless_it_ends_at_midnight(int ends, int dates) =>
        Assert.Equal(
            dates,
            Listed(
                new(Tuesday.AddDays(1), Tuesday.AddDays(1)),
                Centre,
                [Cafe.With(it => it with { Times = [new([DayOfWeek.Tuesday], new(22, 0), new(ends, 0))] })]
            ).Length
        );

    [Fact]
    public void has_each_day_of_a_programme()
    {
        DateOnly[] days = [Tuesday, Tuesday.AddDays(7), Tuesday.AddDays(14)];
        var course = Course with
        {
            Ends = At(days[^1], 19),
            Programme = [.. days.Select(it => new ShownSession(At(it, 17), At(it, 19), "Samling", null, null, []))],
        };
        var second = Assert.Single(Listed(new(Monday.AddDays(7), Monday.AddDays(13)), Centre, [], course));
        Assert.Equal(
            ("act-aaaaaaaa-20261215", At(days[1], 17), At(days[1], 19)),
            (second.Id, second.Starts, second.Ends)
        );
    }

    [Fact]
    public void has_one_entry_for_many_days_without_a_programme()
    {
        var exhibition = Course with { Ends = At(new(2027, 2, 2), 19) };
        var entry = Assert.Single(Listed(new(new(2027, 1, 1), new(2027, 1, 31)), Centre, [], exhibition));
        Assert.Equal((exhibition.Starts, exhibition.Ends), (entry.Starts, entry.Ends));
    }

    [Fact]
    public void lets_no_other_centre_stand_in_for_a_date()
    {
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        Assert.Equal(["act-aaaaaaaa"], Listed(new(Tuesday, Tuesday), Centre, [Cafe], standIn).Select(it => it.Id));
        Assert.Equal(
            2,
            Listed(new(Tuesday, Tuesday), Centre, [Cafe], standIn with { Owner = new("kbt"), Organisers = [] }).Length
        );
    }

    [Fact]
    public void keeps_the_other_time_of_a_day_with_seats()
    {
        var twice = Cafe.With(it => it with { Times = it.Times.Add(new([DayOfWeek.Tuesday], new(18, 0), new(20, 0))) });
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        Assert.Equal(
            [At(Tuesday, 11), At(Tuesday, 17)],
            Listed(new(Tuesday, Tuesday), Centre, [twice], standIn).Select(it => it.Starts)
        );
    }

    [Fact]
    public void doubts_the_seats_of_a_date_that_is_cancelled()
    {
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        var date = Assert.Single(
            Listed(
                new(Tuesday, Tuesday),
                Centre,
                [Cafe.With(it => it.With(new(Tuesday, null, [], Reason: "Sykdom")))],
                standIn
            )
        );
        Assert.Equal(
            (OccurrenceState.RingFirst, OccurrenceCause.CalledOff, "Sykdom"),
            (date.State, date.Cause, date.Reason)
        );
    }

    [Fact]
    public void finds_the_next_date_of_what_begins_in_two_years()
    {
        var later = Cafe.With(it => it with { From = new(2029, 1, 2) });
        Assert.Equal(
            new(2029, 1, 2),
            Assert.Single(Listed(AgendaSelection.Coming(Monday) with { IsFirstOfEach = true }, Centre, [later])).Day
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData("Prøvegata 3")]
    public void finds_an_offering_in_the_place_of_that_name_where_its_centre_is(string? address)
    {
        CentreWithHours north = new(
            Centre.Id,
            Centre.Profile with
            {
                Place = "Bø",
                Region = null,
                Contact = Centre.Profile.Contact! with { Address = "Prøvegata 1, 8469 Bø" },
            },
            null
        );
        var cafe = Cafe with { Facts = Cafe.Facts with { Place = new("Bø", null, address, []) } };
        Assert.Single(Listed(new(Tuesday, Tuesday) { Place = "8469" }, north, [cafe]));
        Assert.Empty(Listed(new(Tuesday, Tuesday) { Place = "3800" }, north, [cafe]));
    }

    [Fact]
    public void gives_a_calendar_an_extra_date_after_the_last_one()
    {
        var extra = Cafe.With(times =>
            (times with { From = Monday, Until = Monday.AddDays(13) }).With(
                new(new(2027, 2, 1), null, [new(new(18, 0), new(20, 0))])
            )
        );
        Assert.Equal(new(2027, 2, 1), Assert.Single(CalendarSeries.BuildCalendar(new(extra, Centre), [], Now).Others).Day);
    }

    [Fact]
    public void gives_the_same_dates_from_memory_as_the_days_pass()
    {
        PlacedOffering offering = new(Cafe, Centre);
        foreach (var today in Enumerable.Range(0, 400).Select(Tuesday.AddDays))
        {
            Assert.All(Enumerable.Range(-2, 11).Select(today.AddDays), day =>
                Assert.Equal(
                    OfferingOccurrences.DatesOn(offering, day, today).Select(it => (it.Id, it.State)),
                    offering.OccurrencesStartingOn(day, today).Select(it => (it.Id, it.State))
                )
            );
        }
    }

    [Theory, InlineData(1, 30), InlineData(20, 30), InlineData(-30, -1), InlineData(-30, 30)]
    public void has_an_activity_in_its_offerings_calendar_also_outside_the_period(int firstDay, int lastDay)
    {
        var cafe = Cafe.With(it => it with { From = Tuesday.AddDays(firstDay), Until = Tuesday.AddDays(lastDay) });
        var evening = Course with { Profile = Course.Profile with { Offering = cafe.Id } };
        AgendaSources sources = new([Centre], [cafe], [evening]);

        var calendar = CalendarSeries.BuildCalendar(sources.Offerings[0], sources.Activities, Now);

        Assert.Equal(evening.Starts, Assert.Single(calendar.Others).Starts);
    }

    [Fact]
    public void keeps_the_first_date_of_a_calendar_until_its_sequence_grows()
    {
        var (first, later, doubted) = (Calendar(0), Calendar(100), Calendar(200));
        Assert.Equal((first.Series[0].Starts, first.Modified), (later.Series[0].Starts, later.Modified));
        Assert.Equal(OccurrenceState.RingFirst, doubted.State);
        Assert.True(doubted.Modified > first.Modified);

        static OfferingCalendar Calendar(int days) => CalendarSeries.BuildCalendar(new(Cafe, Centre), [], Now.AddDays(days));
    }

    [Fact]
    public void pages_through_everything_once()
    {
        AgendaSources sources = new(
            [Centre],
            [Cafe, Cafe with { Id = new("off-bbbbbbbb") }],
            [Course with { Starts = At(Monday.AddDays(-9), 17), Ends = At(Tuesday, 12) }]
        );
        SelectedAgenda agenda = new(sources, new(Monday, Monday.AddDays(13)), Now);
        List<string> ids = [];
        for (
            var page = agenda.UpcomingPage(null, 1);
            page is not null;
            page = page.Next is { } next ? agenda.UpcomingPage(next, 1) : null
        )
        {
            ids.AddRange(page.Items.Select(it => it.Id));
        }

        Assert.Equal(9, ids.Count);
        Assert.Equal(agenda.UpcomingPage(null, 100).Items.Select(it => it.Id), ids);
    }
}
