using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>The process dies before a step of a closing or reopening, and the next start finishes it.</summary>
[Trait("Size", "long")]
public class DyingInTheMiddleOfAClosing
{
    private const string Day = "2099-09-15";
    private const string Hours = "/v1/centres/kbt/hours";

    /// <summary>Both have two steps: the activity and the house.</summary>
    public static TheoryData<int, DatabaseKind> Steps()
    {
        TheoryData<int, DatabaseKind> steps = [];
        foreach (var kind in Databases.OfThisRun)
        {
            steps.Add(1, kind);
            steps.Add(2, kind);
        }

        return steps;
    }

    [Theory, MemberData(nameof(Steps))]
    public async Task a_closing_and_a_reopening_finish_after_a_kill_with_one_message_each(int step, DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        string key;
        string item;
        await using (var first = await Server.StartOn(database))
        {
            (key, item) = await Arrange(first);
            await database.WaitForEmptyOutbox();
        }

        var cancel = new[] { new { item, goesAhead = false } };
        await Kill(
            database,
            step,
            key,
            $"{Hours}/close",
            new
            {
                date = Day,
                reason = "Sykdom",
                choices = cancel,
            }
        );
        Assert.Equal(("cancelled", 1, 1L), await RestartAndRead(database));

        var restore = new[] { new { item, goesAhead = true } };
        await Kill(database, step, key, $"{Hours}/reopen", new { date = Day, choices = restore });
        Assert.Equal(("on", 0, 2L), await RestartAndRead(database));
    }

    private static async Task Kill(FreshDatabase database, int step, string key, string address, object body)
    {
        Dictionary<string, string> settings = new() { ["NETWORK_FAILURE_POINT"] = $"closing-step:kill:{step}" };
        await using var dying = await Server.StartOn(database, settings);
        using var client = dying.CreateClient(key);
        await dying.SendAndWaitForCrash(() => Post(client, address, body));
    }

    private static async Task<(string? State, int Closings, long Messages)> RestartAndRead(FreshDatabase database)
    {
        await using var server = await Server.StartOn(database);
        await database.WaitForEmptyOutbox();
        var agenda = await server.Client.GetFromJsonAsync<JsonElement>($"/v1/agenda?centre=kbt&from={Day}&to={Day}");
        var hours = await server.Client.GetFromJsonAsync<JsonElement>(Hours);
        await using var storage = OpenStorage.Connect(database.Options);
        var messages = await storage.Read(
            Statement.Of($"SELECT count(*) AS number FROM journal WHERE type = 'activity.participants_notified'"),
            row => row.Long("number"),
            CancellationToken.None
        );
        var state = agenda.GetProperty("items")[0].GetProperty("state").GetString();
        return (state, hours.GetProperty("exceptions").GetArrayLength(), messages[0]);
    }

    /// <summary>An activity in the house of kbt, with one participant. Returns a key and the activity's id.</summary>
    private static async Task<(string Key, string Activity)> Arrange(Server server)
    {
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        var issued = await Post(
            server.Operator,
            "/v1/keys",
            new
            {
                label = "leader",
                organisation = "kbt",
                role = "leader",
            }
        );
        var key = issued.GetProperty("key").GetString()!;
        using var client = server.CreateClient(key);
        var house = new { kind = "house", centre = "kbt" };
        var activity = ExampleItems.Activity("kbt", $"{Day}T18:00", $"{Day}T20:00", seats: 8, location: house);
        var created = await Post(client, "/v1/activities", activity);
        var id = created.GetProperty("id").GetString()!;
        await Post(client, $"/v1/activities/{id}/confirm", body: null);
        await Post(client, $"/v1/activities/{id}/open", body: null);
        await Post(client, $"/v1/activities/{id}/registrations", new { mode = "physical", name = "Per Prøve" });
        return (key, id);
    }

    private static async Task<JsonElement> Post(HttpClient client, string address, object? body)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, address)
        {
            Content = body is null ? null : JsonContent.Create(body, body.GetType()),
            Headers = { { "If-Match", "*" } },
        };
        using var answer = await client.SendAsync(request);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
    }
}
