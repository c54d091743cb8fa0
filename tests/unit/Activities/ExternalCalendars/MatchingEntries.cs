using System.Text;
using NetworkBackend.ExternalCalendars;
using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Tests.ExternalCalendars;

public class MatchingEntries
{
    private static readonly DateOnly today = new(2026, 11, 3);
    private static readonly DateOnly thursday = new(2026, 11, 5);
    private static readonly CalendarEventLines walk = new("walk", "Turgruppe", thursday, 11);
    private static readonly CalendarEventLines later = new("walk_R20261119", "Turgruppe", thursday.AddDays(14), 12);

    [Fact]
    public void a_split_series_continues_its_offering_with_a_period_for_each_part()
    {
        var calendar = Following(walk.Weekly());
        var split = Read(walk.Weekly(until: thursday.AddDays(13)), later.Weekly());

        var link = Assert.Single(Continuations.Find(calendar, split));

        Assert.Equal(
            [(11, thursday, thursday.AddDays(7)), (12, later.Day, (DateOnly?)null)],
            LinkReading.Of(link, split).Week.Times.Select(it => (it.Starts.Hour, it.From!.Value, it.Until))
        );
    }

    [Fact]
    public void a_series_that_is_typed_again_replaces_the_vanished_one()
    {
        var retyped = Read(later.Weekly());

        var link = Assert.Single(Continuations.Find(Following(walk.Weekly()), retyped));

        Assert.Equal(LinkPresence.Present, LinkReading.Of(link, retyped).Presence);
    }

    [Fact]
    public void a_namesake_beside_a_running_series_continues_nothing() =>
        Assert.Empty(Continuations.Find(Following(walk.Weekly()), Read(walk.Weekly(), later.Weekly())));

    [Fact]
    public void an_ended_series_is_continued_only_once()
    {
        var parallel = later with { Uid = "third", Day = later.Day.AddDays(1) };
        var split = Read(walk.Weekly(until: thursday.AddDays(13)), later.Weekly(), parallel.Weekly());

        Assert.Equal(2, Assert.Single(Continuations.Find(Following(walk.Weekly()), split)).Keys.Length);
    }

    [Fact]
    public void a_declined_entry_continues_nothing()
    {
        var retyped = Read(later.Weekly());
        var calendar = Following(walk.Weekly()) with { Declined = [retyped.Coming.Single().Key] };

        Assert.Empty(Continuations.Find(calendar, retyped));
    }

    [Fact]
    public void an_offering_that_staff_have_ended_is_not_continued()
    {
        var calendar = Following(walk.Weekly());
        var ended = calendar with { Links = [calendar.Links[0] with { IsOff = true }] };

        Assert.Empty(Continuations.Find(ended, Read(later.Weekly())));
    }

    [Fact]
    public void an_appointment_is_continued_only_while_it_lies_ahead()
    {
        var calendar = Following(walk);

        Assert.Single(Continuations.Find(calendar, Read(later)));
        Assert.Empty(Continuations.Find(calendar, ReadOn(thursday.AddDays(1), later)));
    }

    [Fact]
    public void a_series_that_has_ended_is_not_missed_when_the_calendar_drops_it()
    {
        var link = Following(walk.Weekly()).Links[0];
        var december = new DateOnly(2026, 12, 1);

        var followed = LinkReading.Of(link, ReadOn(december, walk.Weekly(until: thursday))).Followed().Link;

        Assert.Equal(LinkPresence.Missing, LinkReading.Of(link, ReadOn(december)).Presence);
        Assert.Equal(LinkPresence.Present, LinkReading.Of(followed, ReadOn(december)).Presence);
    }

    [Fact]
    public void a_date_that_moves_to_another_day_is_cancelled_on_its_usual_one()
    {
        var link = Following(walk.Weekly()).Links[0];
        var contents = Read(walk.Weekly().Except(later.Day), walk.Moving(thursday, thursday.AddDays(1), 15));

        var exceptions = LinkReading.Of(link, contents).Week.Exceptions;

        Assert.Equal(
            ["5: ", "6: 15", "19: "],
            exceptions.Select(it => $"{it.Date.Day}: {string.Concat(it.Times.Select(time => time.Starts.Hour))}")
        );
    }

    [Theory, InlineData(true, "Oppmøte: Stasjonen"), InlineData(false, null)]
    public void one_dates_own_place_waits_and_is_sent_only_after_a_tick(bool isTicked, string? sent)
    {
        var contents = Read(walk.Weekly(), walk.Moving(thursday, thursday, 11).At("Stasjonen"));
        var reading = LinkReading.Of(Following(walk.Weekly()).Links[0], contents);
        Assert.Single(reading.UnansweredTexts);
        Assert.Empty(reading.PlaceNotes);

        var answered = reading.Answered(isTicked);

        Assert.Empty(answered.UnansweredTexts);
        Assert.Equal(sent, answered.PlaceNotes.SingleOrDefault()?.Text);
    }

    [Fact]
    public void a_long_note_is_shortened_to_the_length_of_a_public_line()
    {
        var contents = Read(walk.Weekly(), walk.Moving(thursday, thursday, 11).At(new('a', 300)));

        var notes = Offers(ExternalCalendar.None, contents).Single().Row.InCalendar!.Notes;

        Assert.Equal($"Oppmøte: {new string('a', 190)}…", notes.Single().Text);
    }

    [Theory]
    [InlineData("Avlyst: Turgruppe", true), InlineData("TURGRUPPE UTGÅR", true), InlineData("Turgruppe (pause)", true)]
    [InlineData("Turen er avlyst pga. sykdom", true), InlineData("Stengt i dag", true)]
    [InlineData("Turgruppe (avlyst ved regn)", false), InlineData("Turgruppe er ikke avlyst", false)]
    [InlineData("Turgruppe utgår fra stasjonen", false), InlineData("Når livet er på pause", false)]
    public void a_dates_title_cancels_it_only_if_it_says_so(string title, bool isCancelled)
    {
        var contents = Read(walk.Weekly(), walk.Moving(thursday, thursday, 11) with { Title = title });

        var week = LinkReading.Of(Following(walk.Weekly()).Links[0], contents).Week;

        Assert.Equal(isCancelled, week.Exceptions.Any(it => it.IsClosing));
    }

    [Theory]
    [
        InlineData("Avlyst: Turgruppe", true),
        InlineData("AVLYST Turgruppe", true),
        InlineData("Turgruppe (avlyst)", true)
    ]
    [InlineData("Turgruppe (avlyst 12. november)", false), InlineData("Turgruppe (utgår i ferien)", false)]
    public void a_series_is_cancelled_only_by_a_title_about_all_of_it(string title, bool isCancelled)
    {
        var contents = Read((walk with { Title = title }).Weekly());

        var reading = LinkReading.Of(Following(walk.Weekly()).Links[0], contents);

        Assert.Equal((isCancelled, isCancelled), (reading.IsCancelled, reading.Series[0].Dates[0].IsCancelled));
    }

    [Fact]
    public void a_restore_stops_a_calendar_again_and_erases_its_address()
    {
        ExternalCalendarRemovals removals = new();
        var followed = ExternalCalendar.None.With(new CalendarFollowed());
        var stopped = followed.With(new CalendarStopped());
        var removal = removals
            .RemovalsIn(new(followed, followed.StopFollowing().Events, stopped, Caller.System, today))
            .Single();

        var repeated = removals.DecideRepeatedRemoval(
            followed,
            removal,
            new("calendar/k:kbt", DateTimeOffset.UnixEpoch)
        );

        Assert.IsType<CalendarStopped>(Assert.Single(repeated.Events));
        Assert.True(Assert.Single(repeated.Statements).IsErasure);
    }

    [Fact]
    public void series_with_one_title_and_place_are_offered_as_one_group()
    {
        var elsewhere = (later with { Uid = "other" }).At("Skogen");

        var offers = Offers(ExternalCalendar.None, Read(walk.Weekly(), later.Weekly(), elsewhere.Weekly()));

        Assert.Equal([2, 1], offers.Select(it => it.Row.InCalendar!.Week!.Times.Length));
    }

    [Fact]
    public void a_followed_series_gets_the_dates_that_come_into_view_but_none_with_a_title_of_its_own()
    {
        var monthly = walk.With("RRULE:FREQ=MONTHLY");
        var renamed = walk.Moving(new(2027, 6, 5), new(2027, 6, 5), 11) with { Title = "Tur med Ola" };
        var calendar = Following(monthly);

        var added = new UnfollowedEntries(calendar, ReadOn(new(2026, 12, 10), monthly, renamed), []).AddedDates();

        Assert.Equal(6, calendar.Links.Length);
        Assert.Equal([new DateOnly(2027, 5, 5)], added.Select(it => it.Reading.Date!.Day));
    }

    [Fact]
    public void a_series_of_dates_that_moves_to_other_days_adds_none_by_itself()
    {
        var calendar = Following(walk.With("RRULE:FREQ=MONTHLY"));
        var moved = Read((walk with { Day = thursday.AddDays(1) }).With("RRULE:FREQ=MONTHLY"));

        Assert.Empty(new UnfollowedEntries(calendar, moved, []).AddedDates());
        Assert.Equal(6, Assert.Single(Offers(calendar, moved)).Readings.Length);
    }

    [Fact]
    public void a_series_whose_activities_staff_have_cancelled_adds_no_more()
    {
        var monthly = walk.With("RRULE:FREQ=MONTHLY");
        var calendar = Following(monthly);
        var cancelled = calendar with { Links = [.. calendar.Links.Select(it => it with { IsOff = true })] };

        Assert.Empty(new UnfollowedEntries(cancelled, ReadOn(new(2026, 12, 10), monthly), []).AddedDates());
    }

    [Fact]
    public void an_appointment_that_staff_let_stay_is_not_moved_by_a_namesake()
    {
        var calendar = Following(walk);
        var kept = calendar with { Links = [calendar.Links[0] with { IsKept = true }] };

        Assert.Empty(Continuations.Find(kept, Read(later)));
    }

    [Fact]
    public void a_cancelled_series_beside_another_leaves_the_weekly_times()
    {
        var link = Following(walk.Weekly(), later.Weekly()).Links[0];

        var week = LinkReading.Of(link, Read(walk.Weekly(), later.Weekly().With("STATUS:CANCELLED"))).Week;

        Assert.Equal(11, Assert.Single(week.Times).Starts.Hour);
        Assert.Empty(week.Exceptions);
    }

    [Fact]
    public void a_restore_erases_a_replaced_address_but_goes_on_polling()
    {
        ExternalCalendarRemovals removals = new();
        var followed = ExternalCalendar.None.With(new CalendarFollowed());
        var removal = removals
            .RemovalsIn(new(followed, [new CalendarFollowed()], followed, Caller.System, today))
            .Single();

        var repeated = removals.DecideRepeatedRemoval(
            followed,
            removal,
            new("calendar/k:kbt", DateTimeOffset.UnixEpoch)
        );

        Assert.Empty(repeated.Events);
        Assert.True(Assert.Single(repeated.Statements).IsErasure);
    }

    [Fact]
    public void a_split_series_of_dates_keeps_its_activities()
    {
        var calendar = Following(walk.With("RRULE:FREQ=MONTHLY"));
        var second = later with { Day = new(2027, 1, 5) };
        var split = Read(walk.With("RRULE:FREQ=MONTHLY;COUNT=2"), second.With("RRULE:FREQ=MONTHLY"));

        var hours = Continuations.Find(calendar, split).Select(it => LinkReading.Of(it, split).Date!.Starts.Hour);

        Assert.Equal([11, 11, 12, 12, 12, 12], hours);
    }

    [Theory]
    [InlineData("webcal://p1-caldav.example.org/published/2/abc", "https://p1-caldav.example.org/published/2/abc")]
    [InlineData(" WEBCALS://example.org:8443/a%40b/basic.ics ", "https://example.org:8443/a%40b/basic.ics")]
    [InlineData("https://kari:passord@example.org/kalender.ics", null)]
    [InlineData("ftp://example.org/kalender.ics", null)]
    [InlineData("kalender.ics", null)]
    [InlineData("https://", null)]
    public void an_address_is_a_web_or_webcal_url_without_a_password(string pasted, string? expected) =>
        Assert.Equal(expected, CalendarFetcher.ParseAddress(pasted)?.AbsoluteUri);

    /// <summary>A calendar in which staff have ticked everything.</summary>
    private static ExternalCalendar Following(params string[] events)
    {
        var readings = Offers(ExternalCalendar.None, Read(events)).SelectMany(it => it.Readings);
        return ExternalCalendar.None with
        {
            Links = [.. readings.Select((it, index) => it.Link with { Item = $"{index}" })],
        };
    }

    private static IEnumerable<CalendarProposal> Offers(ExternalCalendar calendar, CalendarContents contents) =>
        new UnfollowedEntries(calendar, contents, []).Offers();

    private static CalendarContents Read(params string[] events) => ReadOn(today, events);

    private static CalendarContents ReadOn(DateOnly day, params string[] events)
    {
        var entries = CalendarReader.Read(Encoding.UTF8.GetBytes(PublishedCalendars.Google(events)), day, default);
        return new(entries.Value, Oslo.InstantOfLocalTime(day.ToDateTime(new(8, 0))));
    }
}
