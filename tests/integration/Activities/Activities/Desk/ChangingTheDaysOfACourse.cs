using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>
/// Three Thursdays from 19 March 2099, 18 to 20. The clocks change on the 29th, and Easter is on 12 April.
/// </summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class ChangingTheDaysOfACourse(RunningGateway gateway) : IDisposable
{
    private const string Unchanged = "19.3 18-20, 26.3 18-20, 2.4 18-20";

    private Visitor _staff = null!;
    private string _centre = "";

    public void Dispose() => _staff?.Dispose();

    [Theory]
    [InlineData("start-2099-03-19=17:00&senere-dager=on", "19.3 17-20, 26.3 17-20, 2.4 17-20")]
    [InlineData("start-2099-03-19=17:00&slutt-2099-03-19=19:00&senere-dager=on", "19.3 17-19, 26.3 17-19, 2.4 17-19")]
    [InlineData("start-2099-03-26=21:00&slutt-2099-03-26=01:00&senere-dager=on", "19.3 18-20, 26.3 21-1, 2.4 21-1")]
    [InlineData("slutt-2099-03-19=21:00", "19.3 18-21, 26.3 18-20, 2.4 18-20")]
    [InlineData(
        "dag-2099-03-19=2099-03-24&slutt-2099-03-26=19:00&senere-dager=on",
        "24.3 18-20, 31.3 18-19, 7.4 18-19"
    )]
    [InlineData("dag-ny=2099-04-09&slutt-2099-04-02=21:00", "19.3 18-20, 26.3 18-20, 2.4 18-21, 9.4 18-21")]
    [InlineData("dag-ny=2099-03-12&start-ny=19:00", $"12.3 19-20, {Unchanged}")]
    [InlineData("program=19.3. 17–19 A\n26.3. 17–19 B\n2.4. 17–19 C", "19.3 17-19, 26.3 17-19, 2.4 17-19")]
    [InlineData(
        "program=19.3. 17–20 A\n26.3. 18–20 B&start-2099-03-19=17:00&senere-dager=on",
        "19.3 17-20, 26.3 17-20"
    )]
    [InlineData("program=19.3. 18–20 A\n27.3. 18–20 B&dag-2099-03-26=2099-03-27", "19.3 18-20, 27.3 18-20")]
    public async Task one_save_stores_all_edited_course_days(string typed, string days)
    {
        await Publish();
        Assert.Null(_staff.Page.QuerySelector("[name=til]"));

        await _staff.Press("Lagre", Fields(typed));

        AssertPageShows("Aktiviteten er oppdatert.");
        Assert.Equal(days, await Agenda());
    }

    [Theory]
    [InlineData("dag-2099-03-26=2020-03-26", "se på årstallet"), InlineData("dag-2099-03-26=", "trykk «Avlys»")]
    [InlineData("start-2099-03-26=21:00", "etter starttiden"), InlineData("dag-ny=2099-03-26", "sin egen dato")]
    [InlineData("dag-2099-03-19=9999-12-31&senere-dager=on", "Skriv dato"), InlineData("program=", "minst én")]
    public async Task an_invalid_course_day_is_explained_and_stays_in_the_form(string typed, string message)
    {
        await Publish();

        await _staff.Press("Lagre", Fields(typed));

        AssertPageShows(message);
        Assert.Equal(Fields(typed)[0].Value, Typist.ValueOf(_staff, Fields(typed)[0].Name)?.Trim());
        Assert.Equal(Unchanged, await Agenda());
    }

    [Theory]
    [InlineData(false, "dag-ny=2099-03-12")]
    [InlineData(false, "dag-2099-03-26=2099-03-17")]
    [InlineData(false, "program=26.3. 18–20 B\n2.4. 18–20 C")]
    [InlineData(false, "dag-2099-03-19=2099-03-17", "dag-ny=2099-03-19")]
    [InlineData(false, "dag-2099-03-19=2099-03-17", "dag-2099-03-17=2099-03-19")]
    [InlineData(true, "dag-2099-03-19=2099-03-17", "dag-ny=2099-03-10")]
    [InlineData(true, "dag-2099-03-19=2099-03-12&senere-dager=on")]
    [InlineData(true, "start-2099-03-19=17:00")]
    public async Task the_page_says_moved_only_if_the_first_day_has_moved(bool isMoved, params string[] saves)
    {
        await Publish();
        foreach (var typed in saves)
        {
            await _staff.Press("Lagre", Fields(typed));
            AssertPageShows("Aktiviteten er oppdatert.");
        }

        await _staff.Follow("Vis på nettstedet");

        Assert.Equal(isMoved, _staff.Text.Contains("Flyttet fra"));
        Assert.Equal(isMoved, _staff.Text.Contains("Flyttet fra torsdag 19. mars 2099 kl. 18."));
    }

    [Fact]
    public async Task a_course_in_the_past_needs_confirmation_and_is_shown_as_over()
    {
        await Publish(("fra", "2020-03-05T18:00"), ("adgang", "WalkIn"));
        AssertPageShows("Starten har allerede vært");

        await _staff.Press("Ja, det stemmer");
        await _staff.Follow("Vis på nettstedet");

        AssertPageShows("Dette er over");
        _staff.ShowsNo("Bare kom");
    }

    [Theory, InlineData("Ja, det stemmer", "9.4"), InlineData("Nei, hopp over fridagene", "16.4")]
    public async Task staff_choose_whether_a_new_course_keeps_a_day_on_a_public_holiday(string answer, string lastDay)
    {
        await Publish(("ganger", "4"));
        AssertPageShows("torsdag 9. april 2099 (Skjærtorsdag)");

        await _staff.Press(answer);

        Assert.Equal($"{Unchanged}, {lastDay} 18-20", await Agenda());
    }

    [Fact]
    public async Task skipping_holidays_also_skips_christmas_eve_and_new_years_eve()
    {
        await Publish(("fra", "2099-12-10T18:00"));

        await _staff.Press("Nei, hopp over fridagene");

        Assert.Equal("10.12 18-20, 17.12 18-20, 7.1 18-20", await Agenda("from=2099-12-01&to=2100-02-01"));
    }

    [Fact]
    public async Task a_move_onto_a_public_holiday_needs_confirmation()
    {
        await Publish();

        await _staff.Press("Lagre", Fields("dag-2099-03-19=2099-03-26&senere-dager=on"));

        AssertPageShows("(Skjærtorsdag)");
        await _staff.Press("Ja, det stemmer");
        Assert.Equal("26.3 18-20, 2.4 18-20, 9.4 18-20", await Agenda());
    }

    [Fact]
    public async Task a_copied_course_warns_of_a_public_holiday_and_staff_can_remove_that_day()
    {
        await Publish();
        await _staff.Press("Lag den", ("dag", "2099-05-07"));

        await _staff.Press("Publiser");

        AssertPageShows("holder stengt: torsdag 21. mai 2099 (Kristi himmelfartsdag)");
        await _staff.Press("Tilbake til skjemaet");
        await _staff.Press("Publiser", ("dag-2099-05-21", ""));
        Assert.Equal($"{Unchanged}, 7.5 18-20, 14.5 18-20", await Agenda());
    }

    [Fact]
    public async Task choosing_a_proposed_start_date_moves_all_days_of_a_draft()
    {
        await Publish();
        await _staff.Press("Lag den", ("dag", "2099-09-03"));

        await _staff.PressEnter(("dato-fra", "2099-10-15T17:00"));
        await _staff.Press("Velg torsdag 15. oktober 2099 kl. 17");

        Assert.Equal("19:00", Typist.ValueOf(_staff, "slutt-2099-10-29"));
    }

    [Fact]
    public async Task a_cancelled_day_stays_on_the_page_until_it_is_added_again()
    {
        await Publish();
        var form = _staff.Address;
        await _staff.Press("Avlys");
        await _staff.Press("Gå videre", ("avlyst-dag", "2099-03-26"));
        await _staff.PressEnter(("grunn", "Snøstorm"));

        await _staff.Follow("Vis på nettstedet");

        AssertPageShows("Avlyst: torsdag 26. mars 2099 kl. 18–20");
        AssertPageShows("Snøstorm");
        await _staff.Open(form);
        await _staff.Press("Lagre", ("dag-ny", "2099-03-26"));
        await _staff.Follow("Vis på nettstedet");
        _staff.ShowsNo("Avlyst");
    }

    [Fact]
    public async Task a_programme_shorter_than_the_course_day_does_not_change_the_hours()
    {
        await Publish(("program", "19.00–19.30 Te"));

        Assert.Equal(Unchanged, await Agenda());
    }

    [Theory]
    [InlineData("start-2099-03-19=17:00", "Aktiviteten er oppdatert.", "19.3 17-20, 27.3 18-20, 2.4 18-20")]
    [InlineData("start-2099-03-26=17:00", "lista over dager er endret", "19.3 18-20, 27.3 18-20, 2.4 18-20")]
    public async Task an_outdated_form_keeps_a_colleagues_move_and_drops_no_input_silently(
        string typed,
        string message,
        string days
    )
    {
        await Publish();
        using var colleague = await Visitor.SignInAt(gateway, _centre);
        await colleague.Open(_staff.Address);
        await colleague.Press("Lagre", ("dag-2099-03-26", "2099-03-27"));

        await _staff.Press("Lagre", Fields(typed));

        AssertPageShows(message);
        Assert.Equal(days, await Agenda());
    }

    [Fact]
    public async Task hours_that_exclude_a_session_are_refused_and_the_programme_field_opens()
    {
        await Publish(
            ("ganger", ""),
            ("til", "2099-03-20T15:00"),
            ("program", "19.3. 18–19 A\n19.3. 20–21 B\n20.3. 9–12 C")
        );

        await _staff.Press("Lagre", ("slutt-2099-03-19", "19:00"));

        AssertPageShows("rett programmet");
        Assert.True(_staff.Page.QuerySelector("[name=program]")!.Closest("details")!.HasAttribute("open"));
        await _staff.Press("Lagre", ("program", "18–19 A"));
        Assert.Equal("19.3 18-19", await Agenda());
    }

    private static (string Name, object? Value)[] Fields(string typed) =>
        [.. typed.Split('&').Select(it => it.Split('=')).Select(it => (it[0], (object?)it[1]))];

    private async Task Publish(params (string, object?)[] typed)
    {
        _centre = await gateway.CreateCentre();
        _staff = await Visitor.SignInAt(gateway, _centre);
        await _staff.Open($"/desk/{_centre}/aktiviteter/ny");
        await _staff.PublishActivity([("tittel", "Mestring"), ("fra", "2099-03-19T18:00"), ("ganger", "3"), .. typed]);
    }

    private async Task<string> Agenda(string period = "from=2099-01-01&to=2099-12-01")
    {
        var agenda = await gateway.Public.Get($"/v1/agenda?centre={_centre}&{period}");
        var days =
            from day in agenda.IsStatus(200).Items
            where !day.GetProperty("state").ValueEquals("cancelled")
            let starts = Oslo.ToLocalTime(day.GetProperty("starts").GetDateTimeOffset())
            select $"{starts:d.M H}-{Oslo.ToLocalTime(day.GetProperty("ends").GetDateTimeOffset()).Hour}";
        return string.Join(", ", days);
    }

    private void AssertPageShows(string text) => _staff.Shows(text);
}
