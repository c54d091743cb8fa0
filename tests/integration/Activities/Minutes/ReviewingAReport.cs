using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Minutes;

/// <summary>A program publishes a report whose minutes or group work name people.</summary>
[Collection("desk")]
public sealed class ReviewingAReport(RunningGateway gateway) : IAsyncLifetime
{
    private const string Present = "Til stede: Torunn Vikesland.";
    private const string Harmless = "Vi snakket om håp.";

    private static readonly (string, string) isNew = ("If-None-Match", "*");

    private string _centre = "";
    private string _id = "";
    private Client _program = null!;

    private string Path => $"/v1/activities/{_id}";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(_centre, "editor");
        var plan = ExampleItems.Activity(_centre, format: "digital", period: "2020-01");
        _id = (await _program.Post("/v1/activities", plan).IsStatus(201)).Text("id");
        await _program.Post($"{Path}/confirm", null, IfMatch.Any).IsStatus(200);
        await _program.Post($"{Path}/hold", null, IfMatch.Any).IsStatus(200);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task findings_hold_the_report_until_a_person_confirms_them_all_with_her_own_key()
    {
        await WriteMinutes(Present).IsStatus(201);
        var notes = new { question = "Hva gir håp?", summary = "Ring meg på 912 34 567." };
        await _program.Put($"{Path}/groupwork/1", notes, isNew).IsStatus(201);
        Assert.False(await HasTask());

        var held = await Report(_program).IsProblem(409, "report.findings_open");

        Assert.Contains("the task `activity.findings`", held.Text("detail"), StringComparison.Ordinal);
        Assert.True(await HasTask());
        var findings = (await _program.Get($"{Path}/findings").IsStatus(200)).Items;
        Assert.Equal(
            ["groupwork/1: 912 34 567", "minutes: Torunn Vikesland"],
            findings.Select(it => $"{it.GetProperty("part")}: {it.GetProperty("excerpt")}")
        );
        string[] ids = [.. findings.Select(it => $"{it.GetProperty("id")}")];
        var person = await gateway.CreatePersonFor(_centre, "editor");
        await Report(_program, ids).IsProblem(409, "report.findings_open");
        await Report(person, ids[0]).IsProblem(409, "report.findings_open");
        await gateway.Public.Get($"{Path}/minutes").IsStatus(404);

        await Report(person, ids).IsStatus(200);

        await gateway.Public.Get($"{Path}/minutes").IsStatus(200);
        Assert.False(await HasTask());
        await Report(_program).IsStatus(200);
    }

    [Fact]
    public async Task a_co_organisers_held_report_leaves_the_owner_its_task()
    {
        var partner = await gateway.CreateCentre();
        var partnersProgram = await gateway.IssueKeyFor(partner, "editor");
        var plan = ExampleItems.Activity(_centre, format: "digital", period: "2020-01", organisers: [partner]);
        _id = (await _program.Post("/v1/activities", plan).IsStatus(201)).Text("id");
        await partnersProgram.Post($"{Path}/organisers/{partner}/accept", null).IsStatus(200);
        await _program.Post($"{Path}/confirm", null, IfMatch.Any).IsStatus(200);
        await _program.Post($"{Path}/hold", null, IfMatch.Any).IsStatus(200);
        await WriteMinutes(Present).IsStatus(201);
        await Report(_program).IsProblem(409, "report.findings_open");

        await Report(partnersProgram).IsProblem(409, "report.findings_open");

        Assert.True(await HasTask());
    }

    [Fact]
    public async Task staff_confirm_a_held_report_at_the_desk()
    {
        await WriteMinutes(Present).IsStatus(201);
        await Report(gateway.Operator).IsProblem(409, "report.findings_open");
        Assert.True(await HasTask());
        using var staff = await Visitor.SignInAt(gateway, _centre);
        await staff.Open($"/desk/{_centre}/aktiviteter/{_id}");

        await staff.Press("Publiser rapporten");
        await staff.Press("Dette kan stå, publiser");

        await gateway.Public.Get($"{Path}/minutes").IsStatus(200);
        Assert.False(await HasTask());
    }

    [Fact]
    public async Task removing_the_passages_ends_the_task_and_lets_the_program_publish()
    {
        await WriteMinutes(Present).IsStatus(201);
        await Report(_program).IsProblem(409, "report.findings_open");

        await WriteMinutes(Harmless, replacesFirst: true).IsStatus(200);

        Assert.False(await HasTask());
        await Report(_program).IsStatus(200);
    }

    [Fact]
    public async Task a_program_can_correct_a_public_report_but_add_no_finding_to_it()
    {
        await WriteMinutes(Present).IsStatus(201);
        var finding = Assert.Single((await _program.Get($"{Path}/findings")).Items).GetProperty("id");
        await Report(await gateway.CreatePersonFor(_centre, "editor"), $"{finding}").IsStatus(200);

        await WriteMinutes($"{Present} Ring 912 34 567.", replacesFirst: true)
            .IsProblem(409, "proceedings.findings_open");
        var notes = new { question = "Hvem kom?", summary = "Til stede: Kari Hansen." };
        await _program.Put($"{Path}/groupwork/1", notes, isNew).IsProblem(409, "proceedings.findings_open");

        await WriteMinutes($"{Present} {Harmless}", replacesFirst: true).IsStatus(200);
    }

    [Fact]
    public async Task a_program_can_remove_one_of_two_names_from_a_public_statement()
    {
        await WriteMinutes("Torunn Vik og Per Holm har vært innlagt.").IsStatus(201);
        var finding = Assert.Single((await _program.Get($"{Path}/findings")).Items).GetProperty("id");
        await Report(await gateway.CreatePersonFor(_centre, "editor"), $"{finding}").IsStatus(200);

        await WriteMinutes("Per har vært innlagt.", replacesFirst: true).IsStatus(200);
    }

    [Fact]
    public async Task only_organisers_read_findings_or_cause_the_task()
    {
        await WriteMinutes(Present).IsStatus(201);
        var stranger = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");

        await Report(stranger).IsStatus(403);

        Assert.Empty((await stranger.Get($"{Path}/findings").IsStatus(200)).Items);
        Assert.Empty((await gateway.Public.Get($"{Path}/findings").IsStatus(200)).Items);
        Assert.False(await HasTask());
    }

    private Task<Reply> WriteMinutes(string text, bool replacesFirst = false)
    {
        var condition = replacesFirst ? ("If-Match", "\"1\"") : isNew;
        return _program.Put($"{Path}/minutes", new { title = "Referat", text }, condition);
    }

    private Task<Reply> Report(Client caller, params string[] confirmedFindings) =>
        caller.Post($"{Path}/report", new { confirmedFindings }, IfMatch.Any);

    private async Task<bool> HasTask()
    {
        var tasks = await _program.Get($"/v1/centres/{_centre}/waiting").IsStatus(200);
        return tasks.Items.Any(it => it.GetProperty("type").GetString() == "activity.findings");
    }
}
