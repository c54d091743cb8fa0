using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications.Desk;

namespace NetworkBackend.Tests.ExternalCalendars.Desk;

/// <summary>An editor pastes the address of a calendar, and colleagues go on changing that calendar.</summary>
[Collection("sources")]
public sealed class FollowingACalendar(RunningGateway gateway) : IAsyncLifetime
{
    private CalendarAtDesk _desk = null!;

    private DateOnly Monday => _desk.Monday;

    private CalendarEventLines Walk => new("walk", "Turgruppe", Monday, 11);

    private CalendarEventLines Quiz => new("quiz", "Quiz", Monday.AddDays(2), 18);

    public async Task InitializeAsync() => _desk = await CalendarAtDesk.Open(gateway);

    public async Task DisposeAsync() => await _desk.DisposeAsync();

    [Fact]
    public async Task only_ticked_entries_are_published_and_nothing_else_is_stored()
    {
        CalendarEventLines talk = new("Samtalenøkkel", "Samtale med Olavus", Monday, 13);
        var hidden = (talk with { Uid = "2", Title = "Legetime Berntine" }).With("CLASS:PRIVATE");
        _desk.Serve(Walk.Weekly().At("Storstua"), Quiz, talk.At("Bakrommet"), hidden);
        await _desk.Paste();
        _desk.Staff.ShowsNo("Berntine");
        Assert.Empty(_desk.Staff.Page.QuerySelectorAll("[name=valgt][checked]"));
        Assert.Empty(await _desk.ReadAgenda());
        Assert.Equal(["calendar.review: 3 oppføringer"], await _desk.ReadTasks());

        await _desk.Save(row => !row.Contains("Samtale", StringComparison.Ordinal));

        Assert.Equal(
            ["Turgruppe 0 11 on", "Quiz 2 18 on", "Turgruppe 7 11 on", "Turgruppe 14 11 on"],
            await _desk.ReadAgenda()
        );
        Assert.Empty(await _desk.ReadTasks());
        _desk.Staff.Shows("Valgt bort før (1)");
        Assert.DoesNotContain(_desk.Secret, _desk.Staff.Page.DocumentElement.OuterHtml);
        Assert.Empty(
            await _desk.FindTablesWith(
                _desk.Secret,
                "Olavus",
                "Samtalenøkkel",
                "Bakrommet",
                "Berntine",
                "Hemmelige Nabo"
            )
        );
        Assert.All(_desk.Server.Requests, it => Assert.Contains("User-Agent: Mozilla/5.0 ", it));
    }

    [Fact]
    public async Task new_times_and_cancellations_follow_without_a_task()
    {
        await _desk.FollowAll(Walk.Weekly(), Quiz);
        var later = Walk with { Hour = 12 };

        await _desk.Change(
            later.Weekly().Except(Monday.AddDays(7)),
            later.Moving(Monday.AddDays(14), Monday.AddDays(15), 9),
            Quiz.With("STATUS:CANCELLED")
        );

        string[] expected =
        [
            "Turgruppe 0 12 on",
            "Quiz 2 18 cancelled",
            "Turgruppe 7 12 cancelled",
            "Turgruppe 14 12 cancelled",
            "Turgruppe 15 9 on",
        ];
        Assert.Equal(expected, await _desk.ReadAgenda());
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact]
    public async Task a_cancellation_by_staff_moves_to_the_new_weekday()
    {
        await _desk.FollowAll(Walk.Weekly());
        var date = $"/v1/offerings/{await _desk.FindItem("Turgruppe")}/dates/{Monday.AddDays(7):O}";
        await gateway.Operator.Put(date, new { reason = "Ferie" }).IsStatus(200);

        await _desk.Change(new CalendarEventLines("walk", "Turgruppe", Monday.AddDays(2), 11).Weekly());

        Assert.Equal(["Turgruppe 2 11 on", "Turgruppe 9 11 cancelled", "Turgruppe 16 11 on"], await _desk.ReadAgenda());
    }

    [Fact]
    public async Task a_missing_entry_cancels_nothing_and_asks_visitors_to_ring_until_it_returns()
    {
        string[] events = [Walk.Weekly(until: Monday), Quiz];
        await _desk.FollowAll(events);

        await _desk.Change();
        Assert.Equal(["Turgruppe 0 11 ring-first", "Quiz 2 18 ring-first"], await _desk.ReadAgenda());
        Assert.Equal(["calendar.review: 2 oppføringer"], await _desk.ReadTasks());

        await _desk.Change(events);
        Assert.Equal(["Turgruppe 0 11 on", "Quiz 2 18 on"], await _desk.ReadAgenda());
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact, Trait("Size", "rest")]
    public async Task staff_end_a_missing_entry_or_let_it_stay()
    {
        await _desk.FollowAll(Walk.Weekly(until: Monday), Quiz);
        await _desk.Change();

        await _desk.Save(row => row.Contains("Quiz", StringComparison.Ordinal));

        Assert.Equal(["Turgruppe 0 11 on", "Quiz 2 18 cancelled"], await _desk.ReadAgenda());
        Assert.Empty(await _desk.ReadTasks());
    }

    [Theory, InlineData(true, "Fottur"), InlineData(false, "Turgruppe"), Trait("Size", "rest")]
    public async Task a_new_title_waits_for_staff_while_new_times_follow(bool isTicked, string title)
    {
        await _desk.FollowAll(Walk.Weekly(until: Monday));

        await _desk.Change((Walk with { Title = "Fottur", Hour = 12 }).Weekly(until: Monday));
        Assert.Equal(["Turgruppe 0 12 ring-first"], await _desk.ReadAgenda());
        await _desk.Save(_ => isTicked);

        Assert.Equal([$"{title} 0 12 on"], await _desk.ReadAgenda());
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_change_with_sign_ups_waits_and_starts_unticked()
    {
        await _desk.FollowAll(Quiz);
        await SignUpFor("Quiz");

        await _desk.Change(Quiz with { Hour = 19 });
        Assert.Equal(["Quiz 2 18 ring-first"], await _desk.ReadAgenda());
        _desk.Staff.Shows("Én påmeldt må få beskjed");
        Assert.Empty(_desk.Staff.Page.QuerySelectorAll("[name=valgt][checked]"));
        await _desk.Save(_ => false);
        Assert.Equal(["Quiz 2 18 ring-first"], await _desk.ReadAgenda());
        await _desk.Save(_ => true);

        Assert.Equal(["Quiz 2 19 on"], await _desk.ReadAgenda());
    }

    [Fact]
    public async Task an_entry_that_turns_private_leaves_the_site_and_the_database_with_its_title()
    {
        var series = (Walk with { Title = "Tur med Gudrunde" }).Weekly().At("Hos Gudrunde");
        var single = (Quiz with { Title = "Besøk hos Torvaldur" }).At("Hos Torvaldur");
        await _desk.FollowAll(series, single);
        Assert.NotEmpty(await _desk.FindTablesWith("Gudrunde"));

        await _desk.Change(series.With("CLASS:PRIVATE"), single.With("CLASS:PRIVATE"));

        Assert.Empty(await _desk.ReadAgenda());
        Assert.Empty(await _desk.FindTablesWith("Gudrunde", "Torvaldur"));
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact, Trait("Size", "rest")]
    public async Task moving_a_group_with_seats_says_that_participants_are_notified()
    {
        await _desk.FollowAll(Walk.Weekly());
        var date = ExampleItems.Activity(
            _desk.Centre,
            $"{Monday:O}T11:00",
            $"{Monday:O}T12:00",
            "Fjellvandring",
            kind: "gathering",
            seats: 10,
            place: "Hamar",
            offering: await _desk.FindItem("Turgruppe")
        );
        var created = await gateway.Operator.Post("/v1/activities", date).IsStatus(201);
        var path = $"/v1/activities/{created.Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/registrations", new { name = "Liv Prøve" }).IsStatus(201);

        await _desk.Change((Walk with { Hour = 14 }).Weekly());

        Assert.Contains("Fjellvandring 0 11 ring-first", await _desk.ReadAgenda());
        _desk.Staff.Shows("de påmeldte skal få beskjed");
        _desk.Staff.ShowsNo("Ingen får e-post");
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_missing_one_of_two_series_starts_unticked_and_keeps_its_times()
    {
        var friday = new CalendarEventLines("friday", "Turgruppe", Monday.AddDays(4), 11);
        await _desk.FollowAll(Walk.Weekly(until: Monday), friday.Weekly(until: friday.Day));
        await _desk.Change(Walk.Weekly(until: Monday));

        await _desk.Staff.Press("Oppdater programmet");

        Assert.Equal(["Turgruppe 0 11 on", "Turgruppe 4 11 on"], await _desk.ReadAgenda());
    }

    [Fact, Trait("Size", "rest")]
    public async Task an_entry_with_a_groups_name_is_offered_as_that_group_and_keeps_its_cancelled_date()
    {
        var times = new[]
        {
            new
            {
                days = new[] { "mon" },
                starts = "10:00",
                ends = "11:00",
            },
        };
        var group = new
        {
            owner = _desk.Centre,
            kind = "open-group",
            texts = ExampleItems.InBokmal("turgruppe!", "Vi går."),
            town = "Hamar",
            access = "walk-in",
            price = "20 kr",
            times,
            publish = true,
        };
        var id = (await gateway.Operator.Post("/v1/offerings", group).IsStatus(201)).Text("id");
        await gateway
            .Operator.Put($"/v1/offerings/{id}/dates/{Monday:O}", new { times = Array.Empty<object>() })
            .IsStatus(200);
        _desk.Serve(Walk.Weekly(until: Monday.AddDays(7)));

        await _desk.Paste();
        _desk.Staff.Shows("Dette har dere fra før");
        await _desk.Save(_ => true);

        Assert.Equal(["turgruppe! 0 11 cancelled", "turgruppe! 7 11 on"], await _desk.ReadAgenda());
        Assert.Equal(id, await _desk.FindItem("turgruppe!"));
        Assert.Equal("20 kr", (await gateway.Public.Get($"/v1/offerings/{id}")).Text("price"));
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_group_that_withholds_its_address_follows_without_the_calendars_place()
    {
        var group = new
        {
            owner = _desk.Centre,
            kind = "open-group",
            texts = ExampleItems.InBokmal("Turgruppe", "Vi går."),
            town = "Elverum",
            access = "contact-first",
            publish = true,
        };
        await gateway.Operator.Post("/v1/offerings", group).IsStatus(201);

        await _desk.FollowAll(Walk.Weekly(until: Monday).At("Skjulestedsveien 1"));

        Assert.Equal(["Turgruppe 0 11 on"], await _desk.ReadAgenda());
        Assert.Empty(await _desk.FindTablesWith("Skjulestedsveien"));
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_split_series_stays_one_group()
    {
        await _desk.FollowAll(Walk.Weekly());
        var second = new CalendarEventLines("walk_R2", "Turgruppe", Monday.AddDays(8), 14);

        await _desk.Change(Walk.Weekly(until: Monday.AddDays(6)), second.Weekly());

        var held = (await _desk.ReadAgenda()).Where(it => it.EndsWith(" on", StringComparison.Ordinal));
        Assert.Equal(["Turgruppe 0 11 on", "Turgruppe 8 14 on", "Turgruppe 15 14 on"], held);
        Assert.Single((await gateway.Public.Get($"/v1/offerings?centre={_desk.Centre}")).Items);
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact, Trait("Size", "rest")]
    public async Task another_series_and_whole_days_become_activities_and_the_series_grows()
    {
        var trip = FormattableString.Invariant(
            $"UID:trip\nSUMMARY:Hyttetur\nDTSTART;VALUE=DATE:{Monday.AddDays(4):yyyyMMdd}\nDURATION:P2D"
        );
        await _desk.FollowAll(Walk.With("RRULE:FREQ=DAILY;INTERVAL=9;COUNT=2"), trip);

        await _desk.Change(Walk.With("RRULE:FREQ=DAILY;INTERVAL=9;COUNT=3"), trip);

        Assert.Equal(
            ["Turgruppe 0 11 on", "Hyttetur 4 0 on", "Turgruppe 9 11 on", "Turgruppe 18 11 on"],
            await _desk.ReadAgenda()
        );
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact, Trait("Size", "rest")]
    public async Task one_dates_own_place_becomes_its_public_line_after_a_tick()
    {
        await _desk.FollowAll(Walk.Weekly(until: Monday));

        await _desk.Change(Walk.Weekly(until: Monday), Walk.Moving(Monday, Monday, 11).At("Jernbanestasjonen"));
        Assert.Equal(["Turgruppe 0 11 ring-first"], await _desk.ReadAgenda());
        await _desk.Save(_ => true);

        Assert.Equal(["Turgruppe 0 11 on"], await _desk.ReadAgenda());
        Assert.Contains(
            "Jernbanestasjonen",
            (await gateway.Public.Get($"/v1/agenda?centre={_desk.Centre}&from={Monday:O}")).Said()
        );
    }

    [Fact, Trait("Size", "rest")]
    public async Task one_dates_own_place_is_in_the_groups_calendar_without_its_title_until_it_is_taken_back()
    {
        var special = (Walk.Moving(Monday, Monday, 11) with { Title = "Tur for pårørende" }).At("Stasjonen");
        await _desk.FollowAll(Walk.Weekly(), special);
        var path = $"/calendars/offerings/{await _desk.FindItem("Turgruppe")}.ics";

        var calendar = await gateway.Public.Http.GetStringAsync(new Uri(path, UriKind.Relative));
        Assert.Contains("Oppmøte: Stasjonen", calendar, StringComparison.Ordinal);
        Assert.DoesNotContain("pårørende", calendar, StringComparison.Ordinal);

        await _desk.Change(Walk.Weekly());

        calendar = await gateway.Public.Http.GetStringAsync(new Uri(path, UriKind.Relative));
        Assert.DoesNotContain("Stasjonen", calendar, StringComparison.Ordinal);
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_title_that_says_cancelled_cancels_a_date_and_an_appointment_until_it_is_changed_back()
    {
        await _desk.FollowAll(Walk.Weekly(until: Monday.AddDays(7)), Quiz);

        await _desk.Change(
            Walk.Weekly(until: Monday.AddDays(7)),
            Walk.Moving(Monday, Monday, 11) with
            {
                Title = "Avlyst: Turgruppe",
            },
            Quiz with
            {
                Title = "Quiz (avlyst)",
            }
        );
        Assert.Equal(
            ["Turgruppe 0 11 cancelled", "Quiz 2 18 cancelled", "Turgruppe 7 11 on"],
            await _desk.ReadAgenda()
        );
        Assert.Empty(await _desk.ReadTasks());

        await _desk.Change(Walk.Weekly(until: Monday.AddDays(7)), Quiz);
        Assert.Equal(["Turgruppe 0 11 on", "Quiz 2 18 on", "Turgruppe 7 11 on"], await _desk.ReadAgenda());
    }

    [Fact, Trait("Size", "rest")]
    public async Task the_preview_shows_that_the_cancellations_and_notes_of_staff_stay()
    {
        await _desk.FollowAll(Walk.Weekly());
        var dates = $"/v1/offerings/{await _desk.FindItem("Turgruppe")}/dates";
        await gateway
            .Operator.Put($"{dates}/{Monday.AddDays(7):O}", new { times = Array.Empty<object>() })
            .IsStatus(200);
        await gateway.Operator.Put($"{dates}/{Monday.AddDays(14):O}", new { note = "Ta med niste" }).IsStatus(200);

        await _desk.Change(Walk.Weekly(), Walk.Moving(Monday, Monday, 11).At("Stasjonen"));

        Assert.Matches("Stasjonen.*Avlyst.*Ta med niste", _desk.Staff.Page.QuerySelector("ins")!.TextContent);
        await _desk.Save(_ => true);
        Assert.Equal(["Turgruppe 0 11 on", "Turgruppe 7 11 cancelled", "Turgruppe 14 11 on"], await _desk.ReadAgenda());
    }

    [Fact, Trait("Size", "rest")]
    public async Task an_unknown_place_needs_an_answer_and_one_elsewhere_gets_its_town()
    {
        _desk.Serve(Walk.Weekly().At("Kjeglehallen"));
        await _desk.Paste();
        var page = _desk.Staff.Page;
        var row = page.QuerySelector("[name=valgt]")!.GetAttribute("value");
        var answer = page.QuerySelector("[type=radio]")!.GetAttribute("name")!;
        var address = page.QuerySelector("[name^=adresse-]")!.GetAttribute("name")!;

        await _desk.Staff.Press("Oppdater programmet", ("valgt", row));
        _desk.Staff.Shows("Er «Kjeglehallen» i huset?");
        await _desk.Staff.Press("Oppdater programmet", (answer, "nei"), (address, "Storgata 9, Elverum"));

        var offering = await gateway.Public.Get($"/v1/offerings/{await _desk.FindItem("Turgruppe")}");
        Assert.Equal(("Elverum", "Storgata 9, Elverum"), (offering.Text("town"), offering.Text("address")));
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_ticked_title_passes_the_check_for_personal_data()
    {
        _desk.Serve(Quiz with { Title = "Quiz, fødselsnummer 01019012480" });
        await _desk.Paste();

        await _desk.Staff.Press(
            "Oppdater programmet",
            ("valgt", _desk.Staff.Page.QuerySelector("[name=valgt]")!.GetAttribute("value"))
        );

        _desk.Staff.Shows("01019012480");
        Assert.Empty(await _desk.ReadAgenda());
    }

    [Fact, Trait("Size", "rest")]
    public async Task an_unreadable_entry_is_a_question_and_is_offered_once_it_is_mended()
    {
        _desk.Serve(Quiz.With("RRULE:FREQ=MINUTELY"));
        await _desk.Paste();
        await new TaskFollower(gateway).Follow(_desk.Centre, TaskTypes.CalendarReview, "Vi forstår ikke tidene");
        await _desk.Save(_ => false);
        Assert.Empty(await _desk.ReadTasks());

        await _desk.Change(Quiz);

        Assert.Equal(["calendar.review: 1 oppføring"], await _desk.ReadTasks());
    }

    [Theory, Trait("Size", "rest")]
    [InlineData("200 OK", "<html>Kalender</html>", "ICS eller iCal")]
    [InlineData(
        "200 OK",
        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nSUMMARY:Busy\nEND:VEVENT\nEND:VCALENDAR",
        "bare «Opptatt»"
    )]
    [InlineData("200 OK\nContent-Length: 21000000", "", "opptil 20 MB")]
    [InlineData("404 Not Found", "", "ingen publisert kalender")]
    [InlineData("500 Internal Server Error", "", "får ikke hentet kalenderen")]
    public async Task an_address_that_gives_no_calendar_is_refused_and_neither_stored_nor_shown(
        string head,
        string body,
        string message
    )
    {
        _desk.Respond(head, body);

        await _desk.Paste();

        _desk.Staff.Shows(message);
        _desk.Staff.Shows("Les kalenderen");
        Assert.DoesNotContain(_desk.Secret, _desk.Staff.Page.DocumentElement.OuterHtml);
        Assert.Empty(await _desk.FindTablesWith(_desk.Secret));
    }

    [Fact, Trait("Size", "rest")]
    public async Task stopping_erases_the_address_and_leaves_the_programme_without_doubts()
    {
        await _desk.FollowAll(Quiz);
        await _desk.Change();

        await _desk.Staff.Press("Slutt, og slett adressen");

        Assert.Equal(["Quiz 2 18 on"], await _desk.ReadAgenda());
        Assert.Empty(await _desk.ReadTasks());
        Assert.DoesNotContain("calendar_poll", await _desk.FindTablesWith($"{_desk.Centre}"));
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_reader_sees_no_entry()
    {
        _desk.Serve(Quiz);
        await _desk.Paste();
        using var reader = await Visitor.SignInAt(gateway, _desk.Centre, "reader");

        await reader.Open(_desk.Staff.Path);

        Assert.Equal(403, reader.Status);
    }

    private async Task SignUpFor(string title) =>
        await gateway
            .Operator.Post($"/v1/activities/{await _desk.FindItem(title)}/registrations", new { name = "Liv Prøve" })
            .IsStatus(201);
}
