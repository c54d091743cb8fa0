using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

/// <summary>A program changes an item that staff have cancelled for a closed day, a week from today.</summary>
[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class SendingChangesDuringAClosing(FailingCommands gateway) : IAsyncLifetime
{
    private const int ClosedDay = 7;

    private StagedDay _day = null!;

    private string Hours => $"/v1/centres/{_day.Centre}/hours";

    private string ActivityPath => $"/v1/external-activities/{_day.Centre}/8";

    private string Date => $"{_day.Today.AddDays(ClosedDay):O}";

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task a_deleted_activity_cannot_return_until_the_program_sends_it_again()
    {
        var id = await CloseAndCancel(SendCourse((ClosedDay, 10)));

        await gateway.Operator.Delete(ActivityPath).IsStatus(204);

        await Reopen(id).IsProblem(409, "closing.choice_impossible");
        await SendCourse((ClosedDay, 10)).IsStatus(200);
        await Reopen(id).IsStatus(200);
        Assert.Equal("on", await _day.StateOf(id, ClosedDay));
    }

    [Fact]
    public async Task a_dropped_session_needs_no_choice_and_returns_only_with_the_programme()
    {
        var id = await CloseAndCancel(SendCourse((1, 10), (ClosedDay, 10), (14, 10)));

        await SendCourse((1, 10), (14, 10)).IsStatus(200);

        await Reopen(id).IsProblem(409, "closing.choice_impossible");
        await gateway.Operator.Post($"{Hours}/reopen", new { date = Date }).IsStatus(200);
        Assert.Equal("cancelled", await _day.StateOf(id, ClosedDay));
        await SendCourse((1, 10), (ClosedDay, 10), (14, 10)).IsStatus(200);
        Assert.Equal("on", await _day.StateOf(id, ClosedDay));
    }

    [Fact]
    public async Task a_wholly_cancelled_course_returns_without_a_dropped_session()
    {
        var last = $"{_day.Today.AddDays(14):O}";
        var id = await CloseAndCancel(SendCourse((ClosedDay, 10), (10, 10), (14, 10)), until: last);

        await SendCourse((ClosedDay, 10), (14, 10)).IsStatus(200);
        await Reopen(id, until: last).IsStatus(200);

        Assert.Equal(("on", "cancelled"), (await _day.StateOf(id, ClosedDay), await _day.StateOf(id, 10)));
    }

    [Fact]
    public async Task new_hours_of_a_cancelled_session_wait_and_hold_up_no_other_session()
    {
        var id = await CloseAndCancel(SendCourse((1, 10), (ClosedDay, 10), (14, 10)));
        (int, int)[] changed = [(1, 10), (ClosedDay, 14), (14, 12)];

        var during = await SendCourse(changed).IsStatus(200);

        Assert.Equal("""["times"]""", during.Json.GetProperty("waiting").GetRawText());
        Assert.Equal(12, await ReadStartHour(14));
        await Reopen(id).IsStatus(200);
        var after = await SendCourse(changed).IsStatus(200);
        Assert.Empty(after.Json.GetProperty("waiting").EnumerateArray());
        Assert.Equal(14, await ReadStartHour(ClosedDay));
    }

    [Theory, InlineData("Avslutning", null), InlineData("Kveld", "Storsalen")]
    public async Task a_new_title_or_room_of_a_cancelled_session_waits_until_it_is_back(string title, string? room)
    {
        (int, int)[] days = [(1, 10), (ClosedDay, 10), (14, 10)];
        var id = await CloseAndCancel(SendCourse(days));

        await SendCourse(days, title, room).IsStatus(200);
        var repeated = await SendCourse(days, title, room).IsStatus(200);

        Assert.Equal("""["times"]""", repeated.Json.GetProperty("waiting").GetRawText());
        await Reopen(id).IsStatus(200);
        var after = await SendCourse(days, title, room).IsStatus(200);
        Assert.Empty(after.Json.GetProperty("waiting").EnumerateArray());
        var course = await gateway.Operator.Get($"/v1/activities/{id}").IsStatus(200);
        Assert.Contains(room ?? title, course.Json.GetProperty("programme")[1].GetRawText());
    }

    [Fact]
    public async Task a_change_that_waits_in_part_can_be_taken_back()
    {
        (int, int)[] days = [(1, 10), (ClosedDay, 10), (14, 10)];
        await CloseAndCancel(SendCourse(days));
        await SendCourse((1, 10), (ClosedDay, 14), (14, 12)).IsStatus(200);

        var reverted = await SendCourse(days).IsStatus(200);

        Assert.Empty(reverted.Json.GetProperty("waiting").EnumerateArray());
        Assert.Equal(10, await ReadStartHour(14));
    }

    [Fact]
    public async Task a_date_that_the_program_has_cancelled_cannot_return()
    {
        var id = await CloseAndCancel(SendOnlineGroup());

        await SendOnlineGroup(new { date = Date, reason = "Sykdom" }).IsStatus(200);

        await Reopen(id).IsProblem(409, "closing.choice_impossible");
        await gateway.Operator.Post($"{Hours}/reopen", new { date = Date }).IsStatus(200);
        Assert.Equal("cancelled", await _day.StateOf(id, ClosedDay));
    }

    [Fact]
    public async Task new_hours_of_a_cancelled_date_wait_until_it_is_back()
    {
        var id = await CloseAndCancel(SendOnlineGroup());
        var moved = new { date = Date, times = new[] { new { starts = "14:00", ends = "15:00" } } };

        var during = await SendOnlineGroup(moved).IsStatus(200);

        Assert.Single(during.Json.GetProperty("waiting").EnumerateArray());
        await Reopen(id).IsStatus(200);
        await SendOnlineGroup(moved).IsStatus(200);
        Assert.Equal(14, await ReadStartHour(ClosedDay));
    }

    private Task<Reply> SendCourse(params (int Day, int Hour)[] days) => SendCourse(days, "Kveld", room: null);

    /// <summary>The title and the room are those of the closed day's session.</summary>
    private Task<Reply> SendCourse((int Day, int Hour)[] days, string title, string? room)
    {
        var sessions = days.Select(it => new
            {
                title = it.Day == ClosedDay ? title : "Kveld",
                room = it.Day == ClosedDay ? room : null,
                starts = _day.TimeOn(it.Day, it.Hour),
                ends = _day.TimeOn(it.Day, it.Hour + 1),
            })
            .ToArray();
        var course = new
        {
            title = "Kurs",
            place = "Hamar",
            sessions[0].starts,
            sessions[^1].ends,
            programme = sessions,
        };
        return gateway.Operator.Put(ActivityPath, course);
    }

    private Task<Reply> SendOnlineGroup(params object[] exceptions)
    {
        string[] days = [$"{_day.Today.DayOfWeek}"[..3].ToLowerInvariant()];
        var group = new
        {
            texts = ExampleItems.InBokmal("Nettgruppe", "Velkommen."),
            times = new[]
            {
                new
                {
                    days,
                    starts = "10:00",
                    ends = "11:00",
                },
            },
            exceptions,
        };
        return gateway.Operator.Put($"/v1/external-offerings/{_day.Centre}/4", group);
    }

    /// <summary>Returns the id of the new item.</summary>
    private async Task<string> CloseAndCancel(Task<Reply> sending, string? until = null)
    {
        var created = await sending.IsStatus(201);
        var item = created.Text("id");
        var choices = new[] { new { item, goesAhead = false } };
        var closing = new
        {
            date = Date,
            until = until ?? Date,
            reason = "Oppussing",
            choices,
        };
        await gateway.Operator.Post($"{Hours}/close", closing).IsStatus(200);
        return item;
    }

    private Task<Reply> Reopen(string item, string? until = null)
    {
        var choices = new[] { new { item, goesAhead = true } };
        return gateway.Operator.Post(
            $"{Hours}/reopen",
            new
            {
                date = Date,
                until = until ?? Date,
                choices,
            }
        );
    }

    private async Task<int> ReadStartHour(int daysLater)
    {
        var date = $"{_day.Today.AddDays(daysLater):O}";
        var agenda = await gateway.Public.Get($"/v1/agenda?centre={_day.Centre}&from={date}&to={date}");
        return Oslo.ToLocalTime(Assert.Single(agenda.Items).GetProperty("starts").GetDateTimeOffset()).Hour;
    }
}
