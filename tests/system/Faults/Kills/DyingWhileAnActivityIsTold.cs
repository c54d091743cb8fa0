using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>
/// The process dies when an activity was confirmed or became something else, and the update does not say so yet: the
/// next start has it say so, once.
/// </summary>
[Trait("Size", "long")]
public class DyingWhileAnActivityIsTold
{
    private static readonly string[] feeds = ["joint", "all", "centres/kbt", "centres/varres"];

    public static TheoryData<string, DatabaseKind> Places() =>
        FailurePoints.OnDatabasesInTurn("before-tell", "after-tell");

    [Theory, MemberData(nameof(Places))]
    public async Task an_activity_announcement_reaches_each_feed_once_and_up_to_date_after_a_kill(
        string place,
        DatabaseKind kind
    )
    {
        await using var database = await Databases.CreateWithSchema(kind);
        (string Key, string Address) there;
        await using (var first = await Server.StartOn(database))
        {
            there = await Arranged(first);
            await database.WaitForEmptyOutbox();
        }

        await Dies(database, $"{place}:kill:1", there.Key, $"{there.Address}/confirm", null);
        await using (var between = await Server.StartOn(database))
        {
            await database.WaitForEmptyOutbox();
            Assert.Equal([1, 1, 1, 1], await Revisions(between));
        }

        await Dies(
            database,
            "before-tell:kill:1",
            there.Key,
            $"{there.Address}/shape",
            new { to = "cancelled", reason = "Ingen penger" }
        );
        await using var last = await Server.StartOn(database);
        await database.WaitForEmptyOutbox();
        Assert.Equal([2, 2, 2, 2], await Revisions(last));
        Assert.Contains(
            "Avlyst: Fagdag",
            await last.Client.GetStringAsync("/v1/feeds/centres/varres"),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "Fagdag",
            await last.Client.GetStringAsync("/v1/feeds/centres/bikuben"),
            StringComparison.Ordinal
        );
    }

    private static async Task Dies(FreshDatabase database, string place, string key, string address, object? body)
    {
        await using var dying = await Server.StartOn(
            database,
            new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = place }
        );
        using var by = dying.CreateClient(key);
        await dying.SendAndWaitForCrash(() => Post(by, address, body));
    }

    /// <summary>The revision in each feed; each has one item.</summary>
    private static async Task<IEnumerable<int>> Revisions(Server server) =>
        await Task.WhenAll(feeds.Select(it => Revision(server, it)));

    private static async Task<int> Revision(Server server, string feed) =>
        Assert
            .Single(
                JsonDocument
                    .Parse(await server.Client.GetStringAsync($"/v1/feeds/{feed}"))
                    .RootElement.GetProperty("items")
                    .EnumerateArray()
            )
            .GetProperty("revision")
            .GetInt32();

    /// <summary>
    /// A day of kbt that varres takes part in and bikuben does not; gives a key of kbt and the address.
    /// </summary>
    private static async Task<(string Key, string Address)> Arranged(Server server)
    {
        Dictionary<string, string> keys = [];
        foreach (var centre in new[] { "kbt", "varres", "bikuben" })
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, centre)).StatusCode);
            keys[centre] = (
                await Post(
                    server.Operator,
                    "/v1/keys",
                    new
                    {
                        label = "leader",
                        organisation = centre,
                        role = "leader",
                    }
                )
            ).GetProperty("key").GetString()!;
        }

        using HttpClient kbt = server.CreateClient(keys["kbt"]),
            varres = server.CreateClient(keys["varres"]),
            bikuben = server.CreateClient(keys["bikuben"]);
        var day = await Post(
            kbt,
            "/v1/activities",
            ExampleItems.Activity(
                "kbt",
                "2099-09-15T09:00",
                "2099-09-15T16:00",
                "Fagdag",
                kind: "seminar",
                format: "digital",
                organisers: ["varres", "bikuben"]
            )
        );
        var path = $"/v1/activities/{day.GetProperty("id").GetString()}";
        await Post(varres, $"{path}/organisers/varres/accept", null);
        await Post(bikuben, $"{path}/organisers/bikuben/leave", null);
        return (keys["kbt"], path);
    }

    private static async Task<JsonElement> Post(HttpClient by, string address, object? body)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, address)
        {
            Content = body is null ? null : JsonContent.Create(body, body.GetType()),
            Headers = { { "If-Match", "*" } },
        };
        using var answer = await by.SendAsync(request);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
    }
}
