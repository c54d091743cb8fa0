using NetworkBackend.Tests.Agendas.Desk;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.VisitCounts;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class CountingVisits(FailingCommands gateway) : IAsyncLifetime
{
    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    private string Visits => $"/v1/centres/{_day.Centre}/visits";

    private string TodaysField => $"besok_{_day.Today:O}_";

    private string LastMonth => FormattableString.Invariant($"{_day.Today.AddMonths(-1):yyyy-MM}");

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task the_hours_line_takes_visits_from_opening_time_and_says_when_the_house_has_closed()
    {
        await Staff.Open(_day.Home);
        Staff.ShowsNo("Hvor mange var innom?");

        await _day.SetClockTo(11);
        Staff.Shows("Åpent 10–15");
        await Staff.Press("Lagre", (TodaysField, "23"));

        await _day.SetClockTo(18);
        Staff.Shows("Stengt nå");
        Staff.Shows("Åpner i morgen");
        Staff.ShowsNo("Steng i dag");
        await Staff.Follow("Årets tall");
        Staff.Shows("Huset: minst 23 besøk");

        await Staff.Open(_day.Home);
        await Staff.Press("Lagre", (TodaysField, ""));
        await Staff.Follow("Årets tall");
        Staff.Shows("Huset: ukjent antall besøk");
    }

    [Fact]
    public async Task one_button_saves_both_the_visits_and_a_groups_figure()
    {
        await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);

        await Staff.Press("Lagre", (TodaysField, "23"), ("antall", "7"));

        Staff.Shows("7 kom");
        var year = await gateway.Operator.Get(Visits).IsStatus(200);
        Assert.Equal(23, year.Json.GetProperty("visits").GetInt32());
    }

    [Fact]
    public async Task refused_visits_do_not_stop_a_groups_figure()
    {
        await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);

        await Staff.Press("Lagre", (TodaysField, "-1"), ("antall", "7"));

        Staff.Shows("Besøkene er ikke lagret.");
        Staff.Shows("7 kom");
    }

    [Fact]
    public async Task a_colleagues_number_is_replaced_only_after_it_was_shown()
    {
        await _day.SetClockTo(11);
        await Send(new { period = $"{_day.Today:O}", visits = 14 }).IsStatus(200);

        await Staff.Press("Lagre", (TodaysField, "3"));
        Staff.Shows("Noen har lagret 14");
        await Staff.Press("Lagre");

        var year = await gateway.Operator.Get(Visits).IsStatus(200);
        Assert.Equal(3, year.Json.GetProperty("visits").GetInt32());
    }

    [Fact]
    public async Task totals_from_paper_replace_a_months_days_and_the_house_is_not_added_to_the_groups()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await gateway.Operator.Put($"/v1/offerings/{group}/dates/{LastMonth}-10", new { came = 7 }).IsStatus(200);
        await Send(new { period = $"{LastMonth}-10", visits = 20 }).IsStatus(200);

        await Staff.Open($"{_day.Home}/arets-tall/besok?maned={LastMonth}");
        await Staff.Press("Lagre", ($"besok_{LastMonth}_", "400"), ($"besok_{LastMonth}_{group}", "31"));

        Staff.Shows("Huset: minst 400 besøk");
        Staff.Shows("Faste grupper: minst 31 besøk");
        Staff.Shows("i stedet for dagene som er talt");
        Staff.Shows("Sum for hele måneden i stedet for ganger");
        await Staff.Follow("Last ned for Excel");
        Assert.Contains(";\"\";400;\"\";", Staff.Page.Body!.TextContent, StringComparison.Ordinal);

        var without = await gateway.Operator.Post(Visits, new { remove = new[] { new { period = LastMonth } } });
        Assert.Equal(20, without.Json.GetProperty("visits").GetInt32());
    }

    [Theory, InlineData(56), InlineData(30), InlineData(300)]
    public async Task a_groups_count_can_be_entered_and_corrected_long_afterwards(int daysAgo)
    {
        var page = $"{_day.Home}/tilbud/{await _day.AddGroup("Kafé", 12)}";
        var day = $"{_day.Today.AddDays(-daysAgo):O}";
        await _day.SetClockTo(13);
        await Staff.Open(page);

        foreach (var people in new[] { "9", "11" })
        {
            await Staff.Press("Vis datoen", ("dag", day));
            await Staff.Press("Lagre", ($"antall-{day}", people));
        }

        await Staff.Open($"{_day.Home}/arets-tall?ar={day[..4]}");
        Staff.Shows("Faste grupper: minst 11 besøk");
    }

    [Fact]
    public async Task a_courses_ticks_are_shown_as_visits()
    {
        var course = await _day.AddActivity("Kurs", 9, [0, 1, 2]);
        await _day.SetClockTo(10);
        await _day.AddParticipant(course, "Per Prøve", "", hasCome: true);
        await _day.SetClockTo(10, daysLater: 1);
        await _day.AddParticipant(course, "Liv Prøve", "", hasCome: true);
        var registrations = await gateway.Operator.Get($"/v1/activities/{course}/registrations").IsStatus(200);
        foreach (var id in registrations.Items.Select(it => it.GetProperty("id").GetString()))
        {
            await gateway.Operator.Post($"/v1/activities/{course}/registrations/{id}/attend", null).IsStatus(200);
        }

        await _day.FollowFromFirstPage("Årets tall");

        Staff.Shows("3 besøk til sammen");
    }

    [Fact]
    public async Task only_the_centres_staff_and_programs_read_and_send_visits()
    {
        var own = await gateway.IssueKeyFor(_day.Centre, "editor", "offerings.write");
        var other = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        var reader = await gateway.IssueKeyFor(_day.Centre, "reader");
        var body = new { counts = new[] { new { period = LastMonth, visits = 412 } } };

        await own.Post(Visits, body).IsStatus(200);
        await reader.Get(Visits).IsStatus(200);
        await reader.Post(Visits, body).IsStatus(403);
        await other.Post(Visits, body).IsProblem(403, "visits.not_editor");
        await other.Get(Visits).IsProblem(403, "visits.not_staff");
        await gateway.Public.Get(Visits).IsStatus(401);
        await gateway.Operator.Get("/v1/centres/finnes-ikke/visits").IsProblem(404, "visits.no_such_centre");
    }

    [Fact]
    public async Task a_wrong_period_or_another_centres_group_is_refused()
    {
        using var elsewhere = await StagedDay.Create(gateway, gateway.Clock);
        var offering = await elsewhere.AddGroup("Kafé", 12);

        await Send(
                new
                {
                    period = LastMonth,
                    offering,
                    visits = 5,
                }
            )
            .IsProblem(422, "visits.no_such_offering");
        await Send(new { period = $"{_day.Today.Year}-02-31", visits = 5 }).IsProblem(422, "visits.no_such_period");
        await Send(new { period = "2099-01-01", visits = 5 }).IsProblem(422, "visits.too_early");
        await Send(new { period = "2019-01", visits = 5 }).IsProblem(422, "visits.too_old");
    }

    private Task<Reply> Send(object count) => gateway.Operator.Post(Visits, new { counts = new[] { count } });
}
