using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class ClosingByAProgram(FailingCommands gateway) : IAsyncLifetime
{
    private StagedDay _day = null!;

    private string Hours => $"/v1/centres/{_day.Centre}/hours";

    private string Today => $"{_day.Today:O}";

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task each_item_follows_its_choice_and_an_activity_without_one_says_to_ring_first()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var course = await _day.AddActivity("Kurs", 18, [0, 7]);
        var film = await _day.AddActivity("Kino", 20);

        var closed = await Close(Choice(group, goesAhead: true), Choice(course, goesAhead: false)).IsStatus(200);

        var listed = closed.Json.GetProperty("occurrences").EnumerateArray();
        Assert.Equal(["on", "cancelled"], listed.Select(it => it.GetProperty("state").GetString()));
        Assert.Equal(("ring-first", "on"), (await _day.StateOf(film), await _day.StateOf(course, 7)));
    }

    [Fact]
    public async Task an_interrupted_closing_finishes_without_repeating_a_step_that_was_undone()
    {
        var film = await _day.AddActivity("Kino", 20, isOnline: true);
        var group = await _day.AddGroup("Kafé", 12);
        gateway.FailCommand(1, afterCommit: true);
        var accepted = await Close(Choice(film, goesAhead: false)).IsStatus(200);
        Assert.False(accepted.Json.GetProperty("finished").GetBoolean());
        Assert.Equal(("cancelled", "on"), (await _day.StateOf(film), await _day.StateOf(group)));
        var resumed = new { to = "digital", reason = "Likevel" };
        await gateway.Operator.Post($"/v1/activities/{film}/shape", resumed, IfMatch.Any).IsStatus(200);

        await gateway.FinishClosingsOf(_day.Centre);

        Assert.Equal(("on", "cancelled"), (await _day.StateOf(film), await _day.StateOf(group)));
    }

    [Fact]
    public async Task a_choice_to_go_ahead_survives_the_same_closing_and_lapses_with_another()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var film = await _day.AddActivity("Kino", 20);
        await Close(Choice(group, goesAhead: true), Choice(film, goesAhead: true)).IsStatus(200);
        await Close().IsStatus(200);
        Assert.Equal(("on", "on"), (await _day.StateOf(group), await _day.StateOf(film)));
        var longer = new
        {
            date = Today,
            until = $"{_day.Today.AddDays(2):O}",
            reason = "Brann i huset",
            reasonIsPublic = true,
        };

        await gateway.Operator.Post($"{Hours}/close", longer).IsStatus(200);

        Assert.Equal(("cancelled", "ring-first"), (await _day.StateOf(group), await _day.StateOf(film)));
    }

    [Fact]
    public async Task a_repeated_request_does_not_close_a_reopened_day()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var key = ("Idempotency-Key", gateway.UniqueName("key"));
        await gateway.Operator.Post($"{Hours}/close", new { date = Today }, key).IsStatus(200);
        await gateway.Operator.Post($"{Hours}/reopen", new { date = Today }).IsStatus(200);

        await gateway.Operator.Post($"{Hours}/close", new { date = Today }, key).IsStatus(200);

        Assert.Equal("on", await _day.StateOf(group));
    }

    [Fact]
    public async Task a_choice_that_cannot_be_followed_refuses_the_whole_closing()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var film = await _day.AddActivity("Kino", 20);
        var guests = await _day.AddActivity("Gjestekveld", 19, owner: await gateway.CreateCentre());
        var withoutReason = new { date = Today, choices = new[] { Choice(film, goesAhead: false) } };
        var key = new
        {
            label = "Åpningstider",
            organisation = _day.Centre,
            role = "editor",
            scopes = new[] { "centres.write" },
        };
        var issued = await gateway.Operator.Post("/v1/keys", key).IsStatus(201);

        await Close(Choice(guests, goesAhead: false)).IsProblem(422, "closing.unknown_item");
        await gateway.Operator.Post($"{Hours}/close", withoutReason).IsProblem(422, "closing.no_reason");
        await gateway
            .Operator.With(issued.Text("key"))
            .Post($"{Hours}/close", withoutReason)
            .IsProblem(403, "closing.out_of_scope");
        var cancelled = new { to = "cancelled", reason = "Regn" };
        await gateway.Operator.Post($"/v1/activities/{film}/shape", cancelled, IfMatch.Any).IsStatus(200);
        await Close(Choice(film, goesAhead: true)).IsProblem(409, "closing.choice_impossible");

        Assert.Equal("on", await _day.StateOf(group));
    }

    [Fact]
    public async Task a_closing_in_the_hours_cancels_nothing_that_has_ended_or_has_people_in_it()
    {
        var twice = await _day.AddGroup("Kafé", 10);
        await _day.AddTimeToGroup(twice, 10, 18);
        var visited = await _day.AddGroup("Strikk", 12);
        var empty = await _day.AddGroup("Sjakk", 12);
        var ended = await _day.AddActivity("Frokost", 9);
        var attended = await _day.AddActivity("Kurs", 12, [0, 7]);
        await _day.AddParticipant(attended, "Per Prøve", "400 00 010");
        await _day.SetClockTo(13);
        await _day.OpenList(attended);
        await _day.Staff.Press("Kryss av");
        await gateway
            .Operator.Put($"/v1/offerings/{visited}/dates/{Today}", new { came = 4 }, IfMatch.Any)
            .IsStatus(200);

        await gateway
            .Operator.Patch(Hours, new { exceptions = new[] { new { date = Today } } }, IfMatch.Any)
            .IsStatus(200);
        await _day.SetClockTo(21);
        var explained = new { exceptions = new[] { new { date = Today, reason = "Sykdom" } } };
        await gateway.Operator.Patch(Hours, explained, IfMatch.Any).IsStatus(200);

        Assert.Equal(["on", "cancelled"], await _day.StatesOf(twice));
        Assert.Equal(("on", "cancelled"), (await _day.StateOf(visited), await _day.StateOf(empty)));
        Assert.Equal(("on", "on"), (await _day.StateOf(ended), await _day.StateOf(attended)));
    }

    [Fact]
    public async Task shorter_hours_cancel_only_the_time_in_the_closed_hours_also_after_the_offering_is_sent_back()
    {
        var group = await _day.AddGroup("Kafé", 10);
        await _day.AddTimeToGroup(group, 10, 18);
        var shorter = new
        {
            date = Today,
            times = new[] { new { starts = "12:00", ends = "21:00" } },
            reason = "Personalmøte",
            reasonIsPublic = true,
            choices = new[] { Choice(group, goesAhead: false) },
        };

        await gateway.Operator.Post($"{Hours}/close", shorter).IsStatus(200);
        var read = await gateway.Operator.Get($"/v1/offerings/{group}");
        var exceptions = read.Json.GetProperty("exceptions");
        await gateway.Operator.Patch($"/v1/offerings/{group}", new { exceptions }, IfMatch.Any).IsStatus(200);

        var agenda = await gateway.Public.Get($"/v1/agenda?centre={_day.Centre}&from={Today}&to={Today}");
        Assert.Equal(
            [("cancelled", "Personalmøte"), ("on", null)],
            agenda.Items.Select(it => (it.GetProperty("state").GetString(), it.GetProperty("reason").GetString()))
        );
    }

    private static object Choice(string item, bool goesAhead) => new { item, goesAhead };

    private Task<Reply> Close(params object[] choices) =>
        gateway.Operator.Post(
            $"{Hours}/close",
            new
            {
                date = Today,
                reason = "Sykdom",
                reasonIsPublic = true,
                choices,
            }
        );
}
