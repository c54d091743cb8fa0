using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class CorrectingCounts(FailingCommands gateway) : IAsyncLifetime
{
    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    private string TodaysField => $"antall-{_day.Today:O}";

    private string? FirstField => Staff.Page.QuerySelector(".visits .answers input")?.GetAttribute("name");

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task an_emptied_field_removes_the_count_unless_a_colleague_has_changed_it()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13);
        await CountGroup(group, _day.Today, 12);
        await Staff.Open($"{_day.Home}/tilbud/{group}");
        await CountGroup(group, _day.Today, 14);

        await Staff.Press("Lagre", (TodaysField, ""));
        Staff.Shows("Noen har nettopp lagret 14");
        await Staff.Press("Lagre", (TodaysField, ""));

        Staff.Shows("Oppmøtet er lagret");
        var stored = await gateway.Operator.Get($"/v1/offerings/{group}");
        Assert.Equal(0, stored.Json.GetProperty("came").GetArrayLength());
    }

    [Fact]
    public async Task a_row_of_the_first_page_leads_to_the_field_of_its_own_day()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.SetClockTo(13, daysLater: 7);
        await CountGroup(group, _day.Today.AddDays(7), 14);
        await _day.FollowFromFirstPage("Kafé");
        Assert.Equal($"antall-{_day.Today.AddDays(7):O}", FirstField);

        await _day.SetClockTo(8, daysLater: 15);
        await CountGroup(group, _day.Today.AddDays(14), 9);
        await Staff.Open($"{_day.Home}/tilbud/{group}?dag={_day.Today.AddDays(14):O}");
        Assert.Equal($"antall-{_day.Today.AddDays(14):O}", FirstField);
    }

    [Fact]
    public async Task a_count_below_the_ticks_is_refused_at_the_desk_and_in_the_api()
    {
        var id = await _day.AddActivity("Kino", 12);
        var path = $"/v1/activities/{id}";
        await RegisterAndTick(path, "Kari", "Per");
        await _day.SetClockTo(15);

        await Hold(path, new { physical = 1 }).IsProblem(409, "activity.count_below_ticks");
        await Staff.Open($"{_day.Home}/aktiviteter/{id}");
        await Staff.Press("Publiser rapporten", ("kom", "1"), ("tekst-tekst", "Fin film."));
        Assert.Contains("krysset av", Staff.Page.QuerySelector(".trouble")!.TextContent, StringComparison.Ordinal);
        Assert.NotEqual("1", Staff.Page.QuerySelector("[name=kom]")!.GetAttribute("value"));

        await Staff.Press("Publiser rapporten", ("kom", "3"), ("tekst-tekst", "Fin film, og god prat."));
        Staff.Shows("Rapporten er publisert");
        var kept = await Hold(path, new { }).IsStatus(200);
        Assert.Equal(3, kept.Json.GetProperty("pools").GetProperty("physical").GetProperty("attended").GetInt32());
        Assert.Contains(
            "god prat",
            (await gateway.Operator.Get($"{path}/minutes")).Text("text"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_running_course_compares_its_count_with_the_ticks_of_that_day()
    {
        var path = $"/v1/activities/{await _day.AddActivity("Kurs", 12, days: [0, 7, 14])}";
        await RegisterAndTick(path, "Kari", "Per");
        await Hold(path, new { physical = 1 }).IsProblem(409, "activity.count_below_ticks");

        await _day.SetClockTo(13, daysLater: 7);

        await Hold(path, new { physical = 1 }).IsStatus(200);
    }

    [Theory, InlineData("leave"), InlineData("remove")]
    public async Task both_centres_keep_a_held_activity_as_a_joint_one_when_they_part(string parting)
    {
        var owner = await gateway.CreateCentre();
        var held = $"/v1/activities/{await _day.AddActivity("Samling", 12, owner: owner, partner: _day.Centre)}";
        var unheld = $"/v1/activities/{await _day.AddActivity("Fagdag", 12, owner: owner, partner: _day.Centre)}";
        await gateway.Operator.Post($"{unheld}/organisers/{_day.Centre}/{parting}", null).IsStatus(200);
        await _day.SetClockTo(15);
        await Hold(held, new { physical = 23 }).IsStatus(200);

        await gateway.Operator.Post($"{held}/organisers/{_day.Centre}/{parting}", null).IsStatus(200);

        await Staff.Open($"{_day.Home}/arets-tall");
        Staff.Shows("Samling");
        Staff.Shows("23");
        Staff.ShowsNo("Fagdag");
        using var ownersStaff = await Visitor.SignInAt(gateway, owner);
        await ownersStaff.Open($"/desk/{owner}/arets-tall");
        var row = ownersStaff
            .Page.QuerySelectorAll(".figures tr")
            .Single(it => it.TextContent.Contains("Samling", StringComparison.Ordinal));
        Assert.Contains(", med ", row.TextContent, StringComparison.Ordinal);
    }

    private async Task RegisterAndTick(string path, params string[] names)
    {
        List<string> registrations = [];
        foreach (var name in names)
        {
            var registered = await gateway.Operator.Post($"{path}/registrations", new { name }).IsStatus(201);
            registrations.Add(registered.Header("Location")!);
        }

        await _day.SetClockTo(13);
        foreach (var registration in registrations)
        {
            await gateway.Operator.Post($"{registration}/attend", null).IsStatus(200);
        }
    }

    private Task<Reply> Hold(string path, object attended) =>
        gateway.Operator.Post($"{path}/hold", new { attended }, IfMatch.Any);

    private Task<Reply> CountGroup(string group, DateOnly day, int came) =>
        gateway.Operator.Put($"/v1/offerings/{group}/dates/{day:O}", new { came }).IsStatus(200);
}
