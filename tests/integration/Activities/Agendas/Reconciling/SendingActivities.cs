using System.Diagnostics;
using System.Text.Json.Nodes;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>A booking system sends an evening with seats by its own id.</summary>
[Collection("site")]
public sealed class SendingActivities(RunningGateway gateway) : IAsyncLifetime
{
    private const string Evening = """
        { "title": "Spillkveld", "place": "Hamar", "price": "20 kr", "capacity": 10,
          "starts": "2099-05-05T18:00", "ends": "2099-05-05T20:00" }
        """;

    private string _centre = "";
    private string _path = "";
    private Client _program = null!;

    private Client Staff => gateway.Operator;

    private string ListPath => $"/v1/external-activities/{_centre}";

    private ProgrammeRecords Records => new(gateway, _centre);

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(_centre, "editor", "activities.write", "updates.publish");
        _path = (await Send().IsStatus(201)).Header("Location")!;
    }

    public Task DisposeAsync() => Records.EndOfferings();

    [Fact]
    public async Task only_a_request_for_it_announces_an_activity()
    {
        await _program.Put($"{ListPath}/2", Merge("""{ "title": "Quiz", "announce": true }""")).IsStatus(201);

        await Waiting.Until(async () => (await gateway.Public.Get($"/v1/feeds/centres/{_centre}")).Items.Any());
        var entry = Assert.Single((await gateway.Public.Get($"/v1/feeds/centres/{_centre}")).Items);
        Assert.Contains("Quiz", entry.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_return_at_another_time_and_place_notifies_once_and_keeps_the_seat()
    {
        await Staff.Post($"{_path}/registrations", new { name = "Kari Nordmann" }).IsStatus(201);
        await _program.Delete($"{ListPath}/B-17").IsStatus(204);

        await Send("""{ "starts": "2099-05-12T17:00", "ends": "2099-05-12T19:00", "place": "Stange", "price": "" }""")
            .IsStatus(200);

        var activity = JsonNode.Parse((await Read()).Body)!;
        Assert.Equal(
            "open Stange 1",
            $"{activity["state"]} {activity["place"]} {activity["pools"]!["physical"]!["taken"]}"
        );
        Assert.Null(activity["price"]);
        Assert.Equal([2], (await Records.CountNotices()).Values);
    }

    [Theory, InlineData("cancelled"), InlineData("postponed")]
    public async Task a_program_cannot_bring_back_what_staff_have_called_off(string to)
    {
        await Staff.Post($"{_path}/shape", new { to, reason = "Sykdom." }, IfMatch.Any).IsStatus(200);

        await Send("""{ "starts": "2099-05-12T18:00", "ends": "2099-05-12T20:00" }""").IsStatus(200);
        Assert.Equal(to, (await Read()).Text("state"));

        await _program.Delete($"{ListPath}/B-17").IsStatus(204);
        await Send().IsStatus(200);
        Assert.Equal("cancelled", (await Read()).Text("state"));
    }

    [Fact]
    public async Task deleting_an_activity_that_has_begun_changes_nothing()
    {
        var past = Merge("""{ "starts": "2020-05-05T18:00", "ends": "2020-05-05T20:00" }""");
        var created = await _program.Put($"{ListPath}/old", past).IsStatus(201);

        await _program.Delete($"{ListPath}/old").IsStatus(204);

        Assert.Equal("confirmed", (await Staff.Get(created.Header("Location")!)).Text("state"));
        Assert.Single((await _program.Get(ListPath)).Items);
    }

    [Fact]
    public async Task an_evening_that_staff_have_cancelled_stays_out_of_a_longer_course()
    {
        await Send(Course(5, 12, 19)).IsStatus(200);
        var choices = new[] { new { item = _path.Split('/')[^1], goesAhead = false } };
        await Staff
            .Post(
                $"/v1/centres/{_centre}/hours/close",
                new
                {
                    date = "2099-05-12",
                    reason = "Kurs.",
                    choices,
                }
            )
            .IsStatus(200);

        await Send(Course(5, 12, 19, 26)).IsStatus(200);
        var oneTime = await Send("""{ "starts": "2099-06-02T18:00", "ends": "2099-06-02T20:00" }""").IsStatus(200);

        Assert.Equal("""["times"]""", oneTime.Json.GetProperty("waiting").GetRawText());
        Assert.Equal(
            """["2099-05-05","2099-05-19","2099-05-26"]""",
            (await Read()).Json.GetProperty("days").GetRawText()
        );
    }

    [Fact]
    public async Task an_empty_programme_makes_a_course_one_evening()
    {
        await Send(Course(5, 12, 19)).IsStatus(200);

        await Send("""{ "programme": [] }""").IsStatus(200);

        var activity = await Read();
        Assert.Equal(0, activity.Json.GetProperty("programme").GetArrayLength());
        Assert.StartsWith("2099-05-05", activity.Text("ends"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_full_sign_up_elsewhere_invites_nobody_until_it_has_seats_again()
    {
        const string Elsewhere = """ "capacity": null, "signUpUrl": "https://booking.example/17" """;
        var created = await _program.Put($"{ListPath}/2", Merge($$"""{ {{Elsewhere}}, "full": true }""")).IsStatus(201);
        var path = created.Header("Location")!;
        await Staff.Patch(path, new { summary = "Ta med et spill." }, IfMatch.Any).IsStatus(200);
        Assert.True((await gateway.Public.Get(path)).Json.GetProperty("full").GetBoolean());
        var page = (await Staff.Get(path)).Text("page");

        var html = await gateway.Public.Http.GetStringAsync(page);
        Assert.Contains("Fullt", html, StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"https://booking.example", html, StringComparison.Ordinal);

        await _program.Put($"{ListPath}/2", Merge($$"""{ {{Elsewhere}}, "full": false }""")).IsStatus(200);
        Assert.Contains(
            "href=\"https://booking.example",
            await gateway.Public.Http.GetStringAsync(page),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task removing_the_link_to_a_sign_up_opens_one_here_only_with_a_capacity()
    {
        var elsewhere = Merge("""{ "capacity": null, "signUpUrl": "https://booking.example/17" }""");
        var created = await _program.Put($"{ListPath}/2", elsewhere).IsStatus(201);
        var path = created.Header("Location")!;

        await _program.Put($"{ListPath}/2", Merge("""{ "capacity": null, "signUpUrl": "" }""")).IsStatus(200);
        Assert.Equal("confirmed", (await Staff.Get(path)).Text("state"));

        await _program.Put($"{ListPath}/2", Merge("""{ "signUpUrl": "" }""")).IsStatus(200);
        Assert.Equal("open", (await Staff.Get(path)).Text("state"));
    }

    [Fact]
    public async Task a_draft_is_published_when_the_program_says_so_and_never_withdrawn()
    {
        var created = await _program.Put($"{ListPath}/2", Merge("""{ "publish": false }""")).IsStatus(201);
        await gateway.Public.Get(created.Header("Location")!).IsStatus(404);

        await _program.Put($"{ListPath}/2", Merge("""{ "format": "digital" }""")).IsStatus(200);
        await _program.Put($"{ListPath}/2", Merge("""{ "publish": false, "format": "hybrid" }""")).IsStatus(200);

        var activity = await gateway.Public.Get(created.Header("Location")!).IsStatus(200);
        Assert.Equal(("open", "hybrid"), (activity.Text("state"), activity.Text("format")));
    }

    [Fact]
    public async Task unchanged_items_write_nothing()
    {
        var count = Trials.Size(5, 150, 150);
        List<(string Path, object Body, string Location)> items = [];
        for (var number = 0; number < count; number++)
        {
            await Create(
                $"{ListPath}/{number}",
                ApiEntrance.BodyOf(new PlannedEvent($"Kveld {number}", new(2099, 5, 5), 18))
            );
            var group = ApiEntrance.BodyOf(new PlannedGroup($"Gruppe {number}", DayOfWeek.Monday, 18, []));
            await Create($"/v1/external-offerings/{_centre}/{number}", group);
        }

        var events = await Records.CountEvents();
        var sending = await Measure(it => Staff.Put(it.Path, it.Body));
        var reading = await Measure(it => Staff.Get(it.Location));

        Trials.Note(
            $"{items.Count} unchanged items: sent in {sending.TotalMilliseconds:0} ms, read in {reading.TotalMilliseconds:0} ms"
        );
        Assert.Equal(events, await Records.CountEvents());

        async Task Create(string path, object body) =>
            items.Add((path, body, (await Staff.Put(path, body).IsStatus(201)).Header("Location")!));

        async Task<TimeSpan> Measure(Func<(string Path, object Body, string Location), Task<Reply>> request)
        {
            var watch = Stopwatch.StartNew();
            foreach (var item in items)
            {
                await request(item).IsStatus(200);
            }

            return watch.Elapsed;
        }
    }

    private static string Course(params int[] days)
    {
        var sessions = days.Select(it =>
            $$"""{ "title": "Kveld", "starts": "2099-05-{{it:00}}T18:00", "ends": "2099-05-{{it:00}}T20:00" }"""
        );
        return $$"""{ "ends": "2099-05-{{days[^1]}}T20:00", "programme": [{{string.Join(',', sessions)}}] }""";
    }

    private Task<Reply> Send(string changes = "{}") => _program.Put($"{ListPath}/B-17", Merge(changes));

    private Task<Reply> Read() => Staff.Get(_path).IsStatus(200);

    private static JsonObject Merge(string changes) => SentItems.Merge(Evening, changes);
}
