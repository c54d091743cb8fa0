using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Cluster;

/// <summary>Every gateway keeps copies of feeds, and none of them is ever old.</summary>
[Collection("cluster")]
[Trait("Size", "long")]
public class ReadingWhatWasJustPublished
{
    private const int Writers = 6;
    private const string Page = "/v1/feeds/all?limit=50";

    [PostgresFact]
    public async Task a_publication_is_visible_on_every_gateway_once_the_request_returns()
    {
        var each = Trials.Size(8, 50, 300);
        await using var cluster = await Cluster.Begin(silos: 3, gateways: 2);
        await cluster.StartAll();
        // 503 as long as a busy silo does not respond in time
        await Waiting.Until(async () =>
            (await Story.PutCentre(cluster.Operator, "kbt")).StatusCode
                is HttpStatusCode.Created
                    or HttpStatusCode.PreconditionFailed
        );
        HttpClient[] gateways =
        [
            .. cluster.GatewayPorts.Select(port => new HttpClient(new Patient([port], cluster.Outages))
            {
                BaseAddress = new($"http://127.0.0.1:{port}"),
                Timeout = Timeout.InfiniteTimeSpan,
            }),
        ];
        using CancellationTokenSource enough = new();
        var reading = Task.WhenAll(gateways.Select(gateway => PollFeedUntilCancelled(gateway, enough.Token)));

        var staleReads = await Task.WhenAll(
            Enumerable.Range(0, Writers).Select(writer => WriteAndFindStaleReads(cluster, gateways, writer, each))
        );
        await enough.CancelAsync();
        var reads = (await reading).Sum();

        Assert.Empty(staleReads.SelectMany(it => it));
        Trials.Note(
            $"cluster: three silos and two gateways, {Writers * each} updates published and withdrawn, each looked for at once on both gateways while they served {reads} pages"
        );
        Array.ForEach(gateways, it => it.Dispose());
    }

    /// <summary>Publishes and withdraws, and gives what a gateway showed otherwise.</summary>
    private static async Task<List<string>> WriteAndFindStaleReads(
        Cluster cluster,
        HttpClient[] gateways,
        int writer,
        int count
    )
    {
        List<string> staleReads = [];
        for (var i = 0; i < count; i++)
        {
            var written = await Post(
                cluster,
                gateways[i % 2],
                "/v1/updates",
                null,
                ExampleItems.Update("kbt", $"Nytt {writer}-{i}", body: "Les mer.")
            );
            var id = written.Body.GetProperty("id").GetString()!;
            var published = await Post(cluster, gateways[i % 2], $"/v1/updates/{id}/publish", written.Tag, null);
            staleReads.AddRange(
                (await Task.WhenAll(gateways.Select(it => IsShown(it, id))))
                    .Select(
                        (isShown, gateway) =>
                            isShown ? null : $"{id} was published, and gateway {gateway} did not show it"
                    )
                    .OfType<string>()
            );
            await Post(
                cluster,
                gateways[(i + 1) % 2],
                $"/v1/updates/{id}/withdraw",
                published.Tag,
                new { reason = "Feil" }
            );
            staleReads.AddRange(
                (await Task.WhenAll(gateways.Select(it => IsShown(it, id))))
                    .Select(
                        (isShown, gateway) =>
                            isShown ? $"{id} was withdrawn, and gateway {gateway} still showed it" : null
                    )
                    .OfType<string>()
            );
        }

        return staleReads;
    }

    private static async Task<(JsonElement Body, string? Tag)> Post(
        Cluster cluster,
        HttpClient gateway,
        string path,
        string? ifMatch,
        object? body
    )
    {
        using HttpRequestMessage request = new(HttpMethod.Post, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        request.Headers.Authorization = new("Bearer", cluster.OperatorKey);
        request.Headers.TryAddWithoutValidation("Idempotency-Key", Guid.NewGuid().ToString("N"));
        request.Headers.TryAddWithoutValidation("If-Match", ifMatch is null ? [] : [ifMatch]);
        using var response = await gateway.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        return (JsonSerializer.Deserialize<JsonElement>(text), response.Headers.ETag?.ToString());
    }

    private static async Task<bool> IsShown(HttpClient gateway, string update) =>
        (await gateway.GetStringAsync(Page)).Contains(update, StringComparison.Ordinal);

    /// <summary>Keeps a gateway's copy in use.</summary>
    private static async Task<int> PollFeedUntilCancelled(HttpClient gateway, CancellationToken enough)
    {
        var pages = 0;
        for (; !enough.IsCancellationRequested; pages++)
        {
            await gateway.GetStringAsync(Page, CancellationToken.None);
            await Trials.Pause();
        }

        return pages;
    }
}
