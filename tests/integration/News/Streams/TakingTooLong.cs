using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Streams;

namespace NetworkBackend.Tests.Streams;

[Trait("Size", "rest")]
public sealed class TakingTooLong(ImpatientGateway gateway) : IClassFixture<ImpatientGateway>
{
    private StreamLimiter Readers => gateway.Services.GetRequiredService<StreamLimiter>();

    /// <summary>
    /// It takes nothing while the news comes, is cut off, and has each of them once when it comes back with the last
    /// that was whole.
    /// </summary>
    [Fact]
    public async Task a_stalled_stream_client_is_disconnected_and_loses_no_event_on_reconnecting()
    {
        var centre = await gateway.CreateCentre();
        await Waiting.Until(() => Readers.ClientCount == 0);
        using var slow = await gateway.SendWithoutReading($"/v1/feeds/centres/{centre}/stream");
        await Waiting.Until(() => slow.Available > 0);
        List<string> published = [];
        for (var i = 0; i < 60; i++)
        {
            published.Add(
                (await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nytt {i} {new string('x', 150)}")).Text(
                    "id"
                )
            );
        }

        await Waiting.Until(() => Readers.ClientCount == 0);
        var had = Events(await ImpatientGateway.ReadToEnd(slow));
        Assert.InRange(had.Count, 1, published.Count - 1);

        await using var back = await EventReader.Begin(
            gateway.Public.Http,
            $"/v1/feeds/centres/{centre}/stream",
            had[^1].Id
        );
        await back.WaitForCount(published.Count - had.Count);
        Assert.Equal(
            published,
            [.. had.Select(it => it.Update), .. back.Has.Select(it => it.Data.GetProperty("update").GetString()!)]
        );
    }

    [Fact]
    public async Task a_client_that_does_not_read_its_response_is_disconnected()
    {
        const string path = "/openapi/v1.json";
        var whole = (await gateway.Public.Get(path)).Body.Length;
        using var slow = await gateway.SendWithoutReading(path);
        await Waiting.Until(async () =>
        {
            try
            {
                // Whoever sends something to a connection that is over hears of it.
                return await slow.SendAsync(" "u8.ToArray()) == 0;
            }
            catch (System.Net.Sockets.SocketException)
            {
                return true;
            }
        });
        Assert.InRange((await ImpatientGateway.ReadToEnd(slow)).Length, 0, whole / 2);
    }

    [Fact]
    public async Task an_idle_stream_stays_open_and_its_last_event_id_advances()
    {
        using var response = await gateway.Public.Http.GetAsync(
            "/v1/changes/stream?types=update.merged",
            HttpCompletionOption.ResponseHeadersRead
        );
        using StreamReader lines = new(await response.Content.ReadAsStreamAsync());
        Assert.InRange(
            int.Parse(
                (await lines.ReadLineAsync())!["retry: ".Length..],
                System.Globalization.CultureInfo.InvariantCulture
            ),
            2000,
            9999
        );
        var begun = await lines.ReadLineAsync();
        await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre());

        // Longer than a slow one is waited for. Nothing of it was for this reader, who yet goes on from later than it
        // began.
        List<string> said = [];
        while (said.Count(it => it == ":") < 25 || said[^2] == begun)
        {
            said.Add((await lines.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(1)))!);
        }

        Assert.DoesNotContain(said, it => it.StartsWith("data", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_stream_over_the_clients_limit_gets_429_until_another_stream_ends()
    {
        await Waiting.Until(() => Readers.ClientCount == 0);
        var http = gateway.Public.Http;
        EventReader[] all =
        [
            await EventReader.Begin(http, "/v1/changes/stream"),
            await EventReader.Begin(http, "/v1/feeds/all/stream"),
            await EventReader.Begin(http, "/v1/feeds/joint/stream"),
        ];
        var refused = await gateway.Public.Get("/v1/feeds/all/stream").IsProblem(429, "stream.too_many");
        Assert.Equal("60", refused.Header("Retry-After"));

        // A browser would give up for good at anything but 200.
        using HttpRequestMessage browser = new(HttpMethod.Get, "/v1/feeds/all/stream")
        {
            Headers = { { "Accept", "text/event-stream" } },
        };
        using var later = await http.SendAsync(browser);
        Assert.Equal((200, "text/event-stream"), ((int)later.StatusCode, later.Content.Headers.ContentType?.MediaType));
        Assert.Matches("^retry: 6[0-9]{4}\n\n$", await later.Content.ReadAsStringAsync());
        await (
            await EventReader.Begin(
                http,
                "/v1/feeds/all/stream",
                key: (await gateway.IssueKeyFor(await gateway.CreateCentre(), "reader")).Key
            )
        ).DisposeAsync();
        await all[0].DisposeAsync();
        await Waiting.Until(async () => (await gateway.Public.Get("/v1/feeds/all/stream")).Status == 200);
        await Task.WhenAll(all.Select(it => it.DisposeAsync().AsTask()));
    }

    /// <summary>What was whole of it: a blank line ends an event.</summary>
    private static List<(string Id, string Update)> Events(string answer)
    {
        using MemoryStream stream = new(
            Encoding.UTF8.GetBytes(answer[(answer.IndexOf("\r\n\r\n", StringComparison.Ordinal) + 4)..])
        );
        return
        [
            .. SseParser
                .Create(stream)
                .Enumerate()
                .Select(it =>
                    (it.EventId!, JsonSerializer.Deserialize<JsonElement>(it.Data).GetProperty("update").GetString()!)
                ),
        ];
    }
}
