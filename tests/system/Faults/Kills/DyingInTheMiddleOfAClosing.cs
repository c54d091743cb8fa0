using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>
/// Two staff send their own random choices at once, the process dies before a random step, and the next start finishes
/// the form that was accepted.
/// </summary>
[Trait("Size", "long")]
public class DyingInTheMiddleOfAClosing
{
    private const string Day = "2099-09-15";
    private const string Hours = "/v1/centres/kbt/hours";
    private const int ActivityCount = 4;

    private static readonly string[] weekdays = ["mon", "tue", "wed", "thu", "fri"];

    private readonly Random _random = new(Trials.Seed);

    public static TheoryData<DatabaseKind> Kinds() => [.. Databases.OfThisRun];

    [Theory, MemberData(nameof(Kinds))]
    public async Task one_form_is_carried_out_whole_and_each_sign_up_gets_one_message(DatabaseKind kind)
    {
        for (var trial = 0; trial < Trials.Size(1, 1, 18); trial++)
        {
            await using var database = await Databases.CreateWithSchema(kind);
            var activities = await Arrange(database);

            // Each activity is one step of the closing, and the house is the last.
            var closings = ChooseTwice(activities);
            await SubmitAtOnce(database, OpenClosingForm, closings, fatalStep: _random.Next(1, ActivityCount + 2));
            var closed = await RestartAndRead(database);
            var cancelled = activities.Except(closed.GoingAhead).ToArray();
            Assert.True(closed.IsClosed, $"seed {Trials.Seed}");
            Assert.Contains(closings, it => it.GoingAhead.ToHashSet().SetEquals(closed.GoingAhead));
            Assert.Equal(cancelled.Order(), closed.Notified.Order());

            // The house is the first step of the reopening, and each activity that returns is one more.
            var reopenings = ChooseTwice(cancelled);
            var steps = 1 + reopenings.Min(it => it.GoingAhead.Length);
            await SubmitAtOnce(database, OpenReopeningForm, reopenings, fatalStep: _random.Next(1, steps + 1));
            var reopened = await RestartAndRead(database);
            var restored = cancelled.Intersect(reopened.GoingAhead).ToArray();
            Assert.False(reopened.IsClosed, $"seed {Trials.Seed}");
            Assert.Contains(reopenings, it => it.GoingAhead.ToHashSet().SetEquals(restored));
            Assert.Subset(reopened.GoingAhead.ToHashSet(), closed.GoingAhead.ToHashSet());
            Assert.Equal(cancelled.Concat(restored).Order(), reopened.Notified.Order());
        }
    }

    /// <summary>The first activity never goes ahead, so that the reopening has something to ask.</summary>
    private Choices[] ChooseTwice(string[] activities)
    {
        return [Choose(), Choose()];

        Choices Choose() => new(activities, GoingAhead: [.. activities.Skip(1).Where(_ => _random.Next(2) == 0)]);
    }

    private static async Task OpenClosingForm(Visitor staff)
    {
        await staff.Open("/desk/kbt/apningstider");
        await staff.Press("Stengt", ("dag-fra", Day), ("dag-til", Day));
    }

    private static async Task OpenReopeningForm(Visitor staff)
    {
        await staff.Open("/desk/kbt/apningstider");
        await staff.Press("Ta bort");
    }

    private static async Task SubmitAtOnce(
        FreshDatabase database,
        Func<Visitor, Task> openForm,
        Choices[] choices,
        int fatalStep
    )
    {
        Dictionary<string, string> settings = new() { ["NETWORK_FAILURE_POINT"] = $"closing-step:kill:{fatalStep}" };
        await using var dying = await Server.StartOn(database, settings);
        using var first = await SignIn(dying, "Kari Prøve");
        using var second = await SignIn(dying, "Ola Prøve");
        await openForm(first);
        await openForm(second);

        await dying.SendAndWaitForCrash(() => Task.WhenAll(choices[0].Submit(first), choices[1].Submit(second)));
    }

    private static async Task<DayState> RestartAndRead(FreshDatabase database)
    {
        await using var server = await Server.StartOn(database);
        await database.WaitForEmptyOutbox();
        Client visitor = new(server.Client, key: null);
        var agenda = await visitor.Get($"/v1/agenda?centre=kbt&from={Day}&to={Day}").IsStatus(200);
        var byState = agenda.Items.ToLookup(it => it.GetProperty("state").GetString());
        Assert.Empty(byState["ring-first"]);
        var hours = await visitor.Get(Hours);
        await using var storage = OpenStorage.Connect(database.Options);
        var notified = await storage.Read(
            Statement.Of($"SELECT stream FROM journal WHERE type = 'activity.participants_notified'"),
            row => row.Text("stream"),
            CancellationToken.None
        );
        return new(
            IsClosed: hours.Json.GetProperty("exceptions").GetArrayLength() > 0,
            GoingAhead: [.. byState["on"].Select(it => it.GetProperty("activity").GetString()!)],
            Notified: [.. notified.Select(it => it[it.IndexOf("act-", StringComparison.Ordinal)..])]
        );
    }

    /// <summary>Activities in the house, with one participant each. Every second one is a course.</summary>
    private static async Task<string[]> Arrange(FreshDatabase database)
    {
        await using var server = await Server.StartOn(database);
        Client client = new(server.Client, server.OperatorKey);
        var isNew = ("If-None-Match", "*");
        await client.Put("/v1/centres/kbt", new { kind = "local", name = "KBT" }, isNew).IsStatus(201);
        var times = new[]
        {
            new
            {
                days = weekdays,
                starts = "10:00",
                ends = "15:00",
            },
        };
        var hours = new
        {
            visits = "walk-in",
            address = "Storgata 1, 2317 Hamar",
            times,
        };
        await client.Put(Hours, hours, isNew).IsStatus(201);
        List<string> activities = [];
        for (var number = 0; number < ActivityCount; number++)
        {
            activities.Add(await AddActivity(client, number % 2 == 0 ? [Day] : [Day, "2099-09-22", "2099-09-29"]));
        }

        await database.WaitForEmptyOutbox();
        return [.. activities];
    }

    private static async Task<string> AddActivity(Client client, string[] days)
    {
        var sessions = days.Select(day => new
        {
            starts = $"{day}T18:00",
            ends = $"{day}T20:00",
            title = "Samling",
        });
        var activity = ExampleItems.Activity(
            "kbt",
            $"{days[0]}T18:00",
            $"{days[^1]}T20:00",
            seats: 8,
            location: new { kind = "house", centre = "kbt" },
            programme: days.Length > 1 ? sessions : null
        );
        var created = await client.Post("/v1/activities", activity).IsStatus(201);
        var path = $"/v1/activities/{created.Text("id")}";
        await client.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await client.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await client.Post($"{path}/registrations", new { mode = "physical", name = "Per Prøve" }).IsStatus(201);
        return created.Text("id");
    }

    private static async Task<Visitor> SignIn(Server server, string name)
    {
        const string role = "editor";
        Client client = new(server.Client, server.OperatorKey);
        var created = await client.Post("/v1/persons", new { name }).IsStatus(201);
        var person = created.Text("id");
        await client.Put($"/v1/centres/kbt/staff/{person}", new { role }).IsStatus(200);
        var key = new
        {
            label = name,
            organisation = "kbt",
            role,
            person,
            purpose = "sign-in-link",
        };
        var link = await client.Post("/v1/keys", key).IsStatus(201);

        Visitor staff = new(server.Address);
        await staff.Open($"/logg-inn?kode={link.Text("key")}");
        await staff.Press("Logg inn");
        return staff;
    }

    private sealed record Choices(string[] Activities, string[] GoingAhead)
    {
        public Task Submit(Visitor staff)
        {
            var button = staff.Page.QuerySelector("main .send button")!.TextContent.Trim();
            var ticks = Activities.Select(id =>
                ($"valg-{id}", (object?)(GoingAhead.Contains(id) ? "likevel" : "avlys"))
            );
            return staff.Press(button, [.. ticks]);
        }
    }

    /// <param name="Notified">An activity's id for each message to its participant.</param>
    private sealed record DayState(bool IsClosed, string[] GoingAhead, string[] Notified);
}
