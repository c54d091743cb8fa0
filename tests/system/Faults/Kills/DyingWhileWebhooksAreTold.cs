using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Start;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>
/// The process dies once a server has taken what it was told and before that is written down, or before it was told at
/// all: the next one tells it.
/// </summary>
[Trait("Size", "long")]
public class DyingWhileWebhooksAreTold
{
    private static readonly string[] loopback = ["--sources-allow-loopback"];

    [Theory, OnDatabases]
    public async Task a_webhook_delivery_interrupted_by_a_kill_is_repeated_and_the_rest_follow(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        await using var database = await Databases.CreateWithSchema(kind);
        await using (
            var dying = await Server.StartOn(
                database,
                new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = "before-webhook-recorded:kill:3" },
                loopback
            )
        )
        {
            await Begin(dying, receiver);
            await Assert.ThrowsAnyAsync<HttpRequestException>(async () =>
            {
                for (var i = 0; i < 1000; i++)
                {
                    await Published(dying.Operator, $"Nr. {i}");
                }
            });
            Assert.NotEqual(0, await dying.WaitForExit());
        }

        await using var next = await Server.StartOn(database, loopback);
        await Complete(next, receiver);
        Assert.Contains(receiver.Told.GroupBy(it => it.Id), it => it.Count() > 1);
    }

    [Theory, OnDatabases]
    public async Task changes_made_before_a_kill_reach_the_webhook_after_the_restart(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(503);
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var first = await Server.StartOn(database, loopback))
        {
            await Begin(first, receiver);
            for (var i = 0; i < 20; i++)
            {
                await Published(first.Operator, $"Nr. {i}");
            }

            await first.Kill();
        }

        receiver.Answers = _ => Task.FromResult(204);
        await using var next = await Server.StartOn(database, loopback);
        await Complete(next, receiver);
    }

    /// <summary>Everything public that changed since is told, and each the first time in its order.</summary>
    private static async Task Complete(Server next, Receiver receiver)
    {
        List<long> wanted = [];
        for (var path = "/v1/changes?types=update.published&limit=100"; ; )
        {
            var page = await next.Client.GetFromJsonAsync<JsonElement>(path);
            var items = page.GetProperty("items")
                .EnumerateArray()
                .Select(it => it.GetProperty("seq").GetInt64())
                .ToArray();
            if (items.Length == 0)
            {
                break;
            }

            wanted.AddRange(items);
            path = page.GetProperty("next").GetString()!;
        }

        Assert.True(wanted.Count > 1);
        await Waiting.Until(() => wanted.All(it => receiver.Told.Any(told => told.Seq == it)));
    }

    private static async Task Begin(Server server, Receiver receiver)
    {
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        using var answer = await server.Operator.PostAsJsonAsync(
            "/v1/webhooks",
            new
            {
                url = receiver.Address(),
                organisation = "kbt",
                types = new[] { "update.published" },
            }
        );
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
    }

    private static async Task Published(HttpClient by, string title)
    {
        using var drafted = await by.PostAsJsonAsync(
            "/v1/updates",
            ExampleItems.Update("kbt", title, body: "Kom innom.")
        );
        using HttpRequestMessage publish = new(HttpMethod.Post, $"{drafted.Headers.Location!.OriginalString}/publish");
        publish.Headers.TryAddWithoutValidation("If-Match", drafted.Headers.ETag!.ToString());
        using var published = await by.SendAsync(publish);
        Assert.True(published.IsSuccessStatusCode);
    }
}
