using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class ListingWhatIsOn
{
    [Fact]
    public void the_agenda_omits_public_holidays_and_flags_christmas_eve_as_uncertain()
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
    public void an_occurrence_keeps_its_id_when_rescheduled_or_cancelled() =>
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
    public void an_overnight_occurrence_is_listed_on_the_next_day_unless_ending_at_midnight(int ends, int dates) =>
        Assert.Equal(
            dates,
            Listed(
                new(Tuesday.AddDays(1), Tuesday.AddDays(1)),
                Centre,
                [Cafe.With(it => it with { Times = [new([DayOfWeek.Tuesday], new(22, 0), new(ends, 0))] })]
            ).Length
        );

    [Fact]
    public void each_day_of_a_programme_is_a_separate_occurrence()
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
    public void a_multi_day_activity_without_a_programme_is_one_occurrence()
    {
        var exhibition = Course with { Ends = At(new(2027, 2, 2), 19) };
        var entry = Assert.Single(Listed(new(new(2027, 1, 1), new(2027, 1, 31)), Centre, [], exhibition));
        Assert.Equal((exhibition.Starts, exhibition.Ends), (entry.Starts, entry.Ends));
    }

    [Fact]
    public void only_the_centres_own_activity_replaces_an_occurrence_of_its_offering()
    {
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        Assert.Equal(["act-aaaaaaaa"], Listed(new(Tuesday, Tuesday), Centre, [Cafe], standIn).Select(it => it.Id));
        Assert.Equal(
            2,
            Listed(new(Tuesday, Tuesday), Centre, [Cafe], standIn with { Owner = new("kbt"), Organisers = [] }).Length
        );
    }

    [Fact]
    public void an_activity_replaces_only_one_of_an_offerings_two_times_on_the_same_day()
    {
        var twice = Cafe.With(it => it with { Times = it.Times.Add(new([DayOfWeek.Tuesday], new(18, 0), new(20, 0))) });
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        Assert.Equal(
            [At(Tuesday, 11), At(Tuesday, 17)],
            Listed(new(Tuesday, Tuesday), Centre, [twice], standIn).Select(it => it.Starts)
        );
    }

    [Fact]
    public void an_activity_on_a_cancelled_date_of_its_offering_is_marked_ring_first()
    {
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        var occurrence = Assert.Single(
            Listed(
                new(Tuesday, Tuesday),
                Centre,
                [Cafe.With(it => it.With(new(Tuesday, null, [], Reason: "Sykdom")))],
                standIn
            )
        );
        Assert.Equal(
            (OccurrenceState.RingFirst, OccurrenceCause.CalledOff, "Sykdom"),
            (occurrence.State, occurrence.Cause, occurrence.Reason)
        );
    }

    [Fact]
    public void an_activity_is_marked_ring_first_while_its_offering_is_unconfirmed()
    {
        var standIn = Course with { Profile = Course.Profile with { Offering = Cafe.Id } };
        var unconfirmed = Cafe with { IsUnconfirmed = true };

        var occurrence = Assert.Single(Listed(new(Tuesday, Tuesday), Centre, [unconfirmed], standIn));

        Assert.Equal((OccurrenceState.RingFirst, OccurrenceCause.Unconfirmed), (occurrence.State, occurrence.Cause));
    }

    [Fact]
    public void the_next_date_is_found_for_an_offering_that_begins_in_two_years()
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
    public void an_ambiguous_town_name_of_an_offering_means_the_town_of_its_centre(string? address)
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
    public void the_calendar_includes_an_extra_date_after_the_offerings_last_day()
    {
        var extra = Cafe.With(times =>
            (times with { From = Monday, Until = Monday.AddDays(13) }).With(
                new(new(2027, 2, 1), null, [new(new(18, 0), new(20, 0))])
            )
        );
        Assert.Equal(
            new(2027, 2, 1),
            Assert.Single(CalendarSeries.BuildCalendar(new(extra, Centre), [], Now).Others).Day
        );
    }

    [Fact]
    public void cached_dates_equal_freshly_computed_dates_as_the_days_pass()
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
    public void an_offerings_calendar_includes_its_activity_outside_the_offerings_period(int firstDay, int lastDay)
    {
        var cafe = Cafe.With(it => it with { From = Tuesday.AddDays(firstDay), Until = Tuesday.AddDays(lastDay) });
        var evening = Course with { Profile = Course.Profile with { Offering = cafe.Id } };
        AgendaSources sources = new([Centre], [cafe], [evening]);

        var calendar = CalendarSeries.BuildCalendar(sources.Offerings[0], sources.Activities, Now);

        Assert.Equal(evening.Starts, Assert.Single(calendar.Others).Starts);
    }

    [Fact]
    public void a_calendars_first_date_and_modified_time_stay_stable_until_its_state_changes()
    {
        var (first, later, doubted) = (Calendar(0), Calendar(100), Calendar(200));
        Assert.Equal((first.Series[0].Starts, first.Modified), (later.Series[0].Starts, later.Modified));
        Assert.Equal(OccurrenceState.RingFirst, doubted.State);
        Assert.True(doubted.Modified > first.Modified);

        static OfferingCalendar Calendar(int days) =>
            CalendarSeries.BuildCalendar(new(Cafe, Centre), [], Now.AddDays(days));
    }

    [Fact]
    public void paging_the_agenda_returns_every_occurrence_once_and_in_order()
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
