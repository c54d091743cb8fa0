using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class CountingTheYear(FailingCommands gateway) : IAsyncLifetime
{
    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task a_group_asks_for_its_figure_from_its_start_until_a_week_later()
    {
        await _day.AddGroup("Kafé", 12);
        await Staff.Open(_day.Home);
        Staff.ShowsNo("Hvor mange kom?");

        await _day.SetClockTo(12);
        Staff.Shows("Hvor mange kom?");

        await _day.SetClockTo(8, daysLater: 1);
        Staff.Shows("Ingenting på programmet i dag.");
        Staff.Shows("Mangler tall");
        await Staff.Press("Lagre", ("antall", "-1"));
        Staff.Shows("Skriv antallet som et tall");
        await Staff.Press("Lagre", ("antall", "7"));
        Staff.ShowsNo("Mangler tall");
    }

    [Fact]
    public async Task one_button_saves_the_figures_of_all_rows_and_skips_the_empty_ones()
    {
        await _day.AddGroup("Frokost", 9);
        await _day.AddGroup("Tur", 10);
        await _day.AddGroup("Kafé", 11);
        await _day.AddActivity("Kino", 12);
        await _day.SetClockTo(15);

        await Staff.Press("Lagre", ("antall", new object[] { "5", "", "12", "6" }));

        var rows = Staff.Page.QuerySelectorAll(".day > li").Select(it => it.QuerySelector(".by")?.TextContent);
        Assert.Equal(["5 kom", null, "12 kom", "6 kom"], rows);
    }

    [Fact]
    public async Task the_year_names_no_date_from_before_a_group_was_entered()
    {
        await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);
        await Staff.Press("Lagre", ("antall", "5"));

        await Staff.Follow("Årets tall");

        var gaps = Staff.Page.QuerySelector("[aria-labelledby=uke] small")!.TextContent;
        Assert.Matches($@"^Ukjent for tiden før {_day.Today.Day}\. \w+$", gaps);
    }

    [Fact]
    public async Task a_stale_page_replaces_a_colleagues_count_only_after_showing_it()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);
        var firstPage = Staff.Page;
        await Staff.Open($"{_day.Home}/tilbud/{group}");
        var groupsPage = Staff.Page;
        await gateway.Operator.Put($"/v1/offerings/{group}/dates/{_day.Today:O}", new { came = 14 }).IsStatus(200);

        Staff.Page = firstPage;
        await Staff.Press("Lagre", ("antall", "3"));
        Staff.Shows("Noen har nettopp lagret 14 for Kafé");

        Staff.Page = groupsPage;
        await Staff.Press("Lagre", ($"antall-{_day.Today:O}", "3"));
        Staff.Shows("Noen har nettopp lagret 14");

        await Staff.Press("Lagre", ($"antall-{_day.Today:O}", "3"));
        await Staff.Open(_day.Home);
        Staff.Shows("3 kom");
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_groups_count_that_a_colleague_saves_at_the_same_moment_is_kept(bool isOnFirstPage)
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);
        await Staff.Open(isOnFirstPage ? _day.Home : $"{_day.Home}/tilbud/{group}");
        gateway.RunBeforeNextCount(() => CountAsColleague(group, _day.Today, 14));

        await Staff.Press("Lagre", (isOnFirstPage ? "antall" : $"antall-{_day.Today:O}", "3"));

        Staff.Shows("Noen har nettopp lagret 14");
        await Staff.Open(_day.Home);
        Staff.Shows("14 kom");
    }

    [Fact]
    public async Task an_activitys_count_that_a_colleague_saves_at_the_same_moment_is_kept()
    {
        await _day.AddActivity("Kino", 12);
        await _day.SetClockTo(15);
        using var colleague = await Visitor.SignInAt(gateway, _day.Centre);
        gateway.RunBeforeNextCount(() => colleague.Press("Lagre", ("antall", "14")));

        await Staff.Press("Lagre", ("antall", "3"));

        Staff.Shows("Noen har nettopp lagret 14 for Kino");
        await Staff.Open(_day.Home);
        Staff.Shows("14 kom");
    }

    [Theory, InlineData("", false), InlineData("3", true)]
    public async Task a_report_keeps_a_count_that_a_colleague_saves_at_the_same_moment(string typed, bool isConflict)
    {
        var path = $"{_day.Home}/aktiviteter/{await _day.AddActivity("Kino", 12)}";
        await _day.SetClockTo(15);
        using var colleague = await Visitor.SignInAt(gateway, _day.Centre);
        await Staff.Open(path);
        gateway.RunBeforeNextCount(() => colleague.Press("Lagre", ("antall", "14")));

        await Staff.Press("Publiser rapporten", ("kom", typed), ("tekst-tekst", "Fin film."));

        Assert.Equal(isConflict, Staff.Text.Contains("Tallet er endret", StringComparison.Ordinal));
        Staff.ShowsNo("Rapporten er publisert");
        await Staff.Open(path);
        Assert.Contains("Fin film.", Staff.Page.Body!.TextContent, StringComparison.Ordinal);
        await Staff.Open(_day.Home);
        Staff.Shows("14 kom");
    }

    [Fact]
    public async Task the_first_page_names_every_figure_that_was_not_saved()
    {
        var breakfast = await _day.AddGroup("Frokost", 9);
        var cafe = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(15);
        await CountAsColleague(breakfast, _day.Today, 8);
        await CountAsColleague(cafe, _day.Today, 14);

        await Staff.Press("Lagre", ("antall", new object[] { "5", "3" }));

        Staff.Shows("lagret 8 for Frokost");
        Staff.Shows("lagret 14 for Kafé");
    }

    [Fact]
    public async Task a_groups_page_says_that_a_conflict_has_kept_all_figures_from_being_saved()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13, daysLater: 7);
        await Staff.Open($"{_day.Home}/tilbud/{group}");
        await CountAsColleague(group, _day.Today, 14);

        await Staff.Press("Lagre", ($"antall-{_day.Today:O}", "3"), ($"antall-{_day.Today.AddDays(7):O}", "5"));

        Staff.Shows("De andre tallene dine er heller ikke lagret");
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_count_is_saved_while_a_colleague_counts_another_day(bool isOnFirstPage)
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13, daysLater: 7);
        await Staff.Open(isOnFirstPage ? _day.Home : $"{_day.Home}/tilbud/{group}");
        gateway.RunBeforeNextCount(() => CountAsColleague(group, _day.Today, 14));

        await Staff.Press("Lagre", (isOnFirstPage ? "antall" : $"antall-{_day.Today.AddDays(7):O}", "3"));

        await _day.FollowFromFirstPage("Årets tall");
        Staff.Shows("17 besøk");
    }

    [Fact]
    public async Task saving_again_keeps_a_colleagues_correction_of_another_day()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);
        await Staff.Press("Lagre", ("antall", "5"));
        await _day.SetClockTo(13, daysLater: 7);
        await Staff.Open($"{_day.Home}/tilbud/{group}");
        var nextWeek = _day.Today.AddDays(7);
        await gateway.Operator.Put($"/v1/offerings/{group}/dates/{_day.Today:O}", new { came = 8 }).IsStatus(200);
        await gateway.Operator.Put($"/v1/offerings/{group}/dates/{nextWeek:O}", new { came = 14 }).IsStatus(200);

        await Staff.Press("Lagre", ($"antall-{nextWeek:O}", "3"));
        await Staff.Press("Lagre");

        Assert.Equal("3", ShownCount(nextWeek));
        Assert.Equal("8", ShownCount(_day.Today));

        string? ShownCount(DateOnly day) => Staff.Page.QuerySelector($"[name='antall-{day:O}']")?.GetAttribute("value");
    }

    [Fact]
    public async Task moving_a_group_to_a_time_that_has_passed_today_asks_for_no_count()
    {
        var group = await _day.AddGroup("Kafé", 16);
        await _day.SetClockTo(15);

        await MoveGroup(group, starts: "10:00", ends: "12:00", daysFromToday: [0]);

        await Staff.Open($"{_day.Home}/tilbud/{group}");
        Assert.Empty(DaysAskedAbout());
    }

    [Fact]
    public async Task a_group_that_meets_daily_can_be_counted_for_every_day_that_the_year_lacks()
    {
        var group = await _day.AddGroup("Frokost", 9);
        await MoveGroup(group, starts: "09:00", ends: "10:00", daysFromToday: [0, 1, 2, 3, 4, 5, 6]);
        await _day.SetClockTo(13, daysLater: 9);

        await Staff.Open($"{_day.Home}/tilbud/{group}");

        Assert.Equal(Enumerable.Range(0, 10), DaysAskedAbout());
    }

    [Fact]
    public async Task a_closed_day_needs_no_count_after_a_change_of_weekday()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press("Steng");
        await _day.SetClockTo(8, daysLater: 10);

        await MoveGroup(group, starts: "12:00", ends: "14:00", daysFromToday: [1]);

        await Staff.Open($"{_day.Home}/tilbud/{group}");
        Assert.Equal([7], DaysAskedAbout());
    }

    [Fact]
    public async Task a_new_weekday_neither_invents_nor_hides_past_dates()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);
        await Staff.Press("Lagre", ("antall", "5"));
        await _day.SetClockTo(8, daysLater: 10);

        await MoveGroup(group, starts: "12:00", ends: "14:00", daysFromToday: [1]);

        await Staff.Open(_day.Home);
        Staff.ShowsNo("Mangler tall");
        await Staff.Follow("Årets tall");
        Staff.Shows($"Ukjent for {_day.Today.AddDays(7).Day}. ");
        await Staff.Open($"{_day.Home}/tilbud/{group}");
        Assert.Equal([0, 7], DaysAskedAbout());
    }

    [Fact]
    public async Task a_reader_sees_the_programme_without_buttons_or_names()
    {
        await _day.AddGroup("Kafé", 7);
        await _day.AddParticipant(await _day.AddActivity("Kurs", 18, [-7, 0, 7]), "Per Prøve", "400 00 010");

        using var reader = await Visitor.SignInAt(gateway, _day.Centre, "reader");

        reader.Shows("2. gang · 1 påmeldt");
        reader.ShowsNo("Per Prøve");
        Assert.Empty(reader.Page.QuerySelectorAll(":is(.day, .hours) :is(.button, button)"));
    }

    [Fact]
    public async Task ticks_count_without_a_report_and_unknown_is_not_zero()
    {
        var group = await _day.AddGroup("Matgruppe", 12);
        var withSignUp = await _day.AddActivity("Matgruppe med påmelding", 12, group: group);
        var ticked = await _day.AddActivity("Felleskveld", 13, partner: await gateway.CreateCentre());
        await _day.AddActivity("Tom kino", 14);
        await _day.AddActivity("Ukjent tur", 15);
        var cancelled = await _day.AddActivity("Avlyst fest", 16);
        await gateway
            .Operator.Post($"/v1/activities/{cancelled}/shape", new { to = "cancelled", reason = "Regn" }, IfMatch.Any)
            .IsStatus(200);
        await _day.SetClockTo(13);
        foreach (var activity in new[] { withSignUp, ticked })
        {
            await _day.AddParticipant(activity, "Per Prøve", "", hasCome: true);
            await _day.AddParticipant(activity, "Liv Prøve", "", hasCome: true);
        }

        await _day.SetClockTo(20);
        Staff.Shows("Tallet er offentlig");
        await Staff.Press("Lagre", ("antall", "0"));
        await Staff.Open($"{_day.Home}/tilbud/{group}");
        await Staff.Press("Lagre", (Staff.Page.QuerySelector(".visits [type=number]")!.GetAttribute("name")!, "3"));
        await _day.SetClockTo(8, daysLater: 8);

        await Staff.Follow("Årets tall");

        var rows = Staff
            .Page.QuerySelectorAll(".figures:not([aria-labelledby=huset]) tr:has(a)")
            .Select(it => $"{it.QuerySelector("a")!.TextContent}: {it.LastElementChild!.TextContent}");
        Assert.Equal(["Matgruppe: 3", "Tom kino: 0", "Ukjent tur: Ukjent", "Felleskveld: 2"], rows);
        Staff.Shows("Faste grupper: minst 3 besøk");
        var gaps = Staff.Page.QuerySelector("[aria-labelledby=uke] small")!.TextContent;
        Assert.Contains($" {_day.Today.AddDays(7).Day}. ", gaps, StringComparison.Ordinal);

        await Staff.Follow("Last ned for Excel");
        var sheet = Staff.Page.Body!.TextContent;
        Assert.Contains($"\"Matgruppe\";1;\"\";3;\"\";\"{gaps}\"", sheet, StringComparison.Ordinal);
        Assert.Contains("\"Ukjent tur\";\"\";\"\";\"\";\"Ukjent\"", sheet, StringComparison.Ordinal);
        Assert.Contains("ikke lagt sammen", sheet, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_group_is_missing_from_the_years_before_it_was_entered()
    {
        await _day.AddGroup("Kafé", 12);

        await Staff.Open($"{_day.Home}/arets-tall?ar={_day.Today.Year - 1}");

        Staff.Shows($"Årets tall for {_day.Today.Year - 1}");
        Staff.ShowsNo("Kafé");
    }

    [Fact]
    public async Task an_activity_that_is_over_offers_no_cancellation_beside_its_date()
    {
        var path = $"{_day.Home}/aktiviteter/{await _day.AddActivity("Kino", 12)}";
        await Staff.Open(path);
        Assert.NotNull(Staff.Page.QuerySelector(".facts [value=avlys]"));

        await _day.SetClockTo(15);
        await Staff.Open(path);

        Assert.Null(Staff.Page.QuerySelector(".facts [value=avlys]"));
    }

    [Fact]
    public async Task moving_a_running_groups_first_day_names_the_lost_dates_before_saving()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await Staff.Open($"{_day.Home}/tilbud/{group}");

        await Staff.Press("Lagre", ("forste-dag", $"{_day.Today.AddDays(14):O}"));

        Assert.Equal(2, Staff.Page.QuerySelectorAll("main li").Length);
        Staff.Shows($" {_day.Today.AddDays(7).Day}. ");
        Assert.Equal("on", await _day.StateOf(group, 7));
        await Staff.Press("Lagre, og ta dem bort");
        Assert.Equal(("cancelled", "on"), (await _day.StateOf(group, 7), await _day.StateOf(group, 14)));
    }

    private Task<Reply> CountAsColleague(string group, DateOnly day, int people) =>
        gateway.Operator.Put($"/v1/offerings/{group}/dates/{day:O}", new { came = people }).IsStatus(200);

    private async Task MoveGroup(string group, string starts, string ends, int[] daysFromToday)
    {
        var days = daysFromToday.Select(it => $"{_day.Today.AddDays(it).DayOfWeek}"[..3].ToLowerInvariant());
        var times = new[]
        {
            new
            {
                days,
                starts,
                ends,
            },
        };
        await gateway.Operator.Patch($"/v1/offerings/{group}", new { times }, IfMatch.Any).IsStatus(200);
    }

    /// <summary>The days with a field on a group's page, counted from the staged day.</summary>
    private IEnumerable<int> DaysAskedAbout() =>
        Enumerable
            .Range(0, 10)
            .Where(it => Staff.Page.QuerySelector($"[name='antall-{_day.Today.AddDays(it):O}']") is not null);
}
