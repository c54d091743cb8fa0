using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using NetworkBackend.ApiClient;
using StandardWebhooks;
using StandardWebhooks.Diagnostics;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>What a real server does not do on request. These tests start no process.</summary>
public sealed class UsingTheCSharpClient : IDisposable
{
    private const string Key = "rbs_abcdefghijkl_secretsecret";
    private readonly FakeServer _server = new();
    private readonly InstantClock _clock = new();
    private readonly string _folder = Databases.CreateFolder();

    public void Dispose()
    {
        _server.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task a_retried_write_keeps_its_idempotency_key_and_body_and_honours_retry_after()
    {
        var client = ClientWith([
            Refusal(429, "rate.limited", retryAfter: 7),
            new IOException(),
            Page(502),
            Refusal(409, "idempotency.in_progress"),
            "{}",
            "{}",
        ]);
        using StreamContent upload = new(new MemoryStream("bytes"u8.ToArray()));
        ApiRequest request = new(HttpMethod.Post, "/v1/files", upload);
        await client.SendAsync(request);
        await client.SendAsync(request);

        var keys = _server.Requests.Select(it => it.Message.Headers.GetValues("Idempotency-Key").Single()).ToList();
        Assert.Equal([0, 0, 0, 0, 0, 5], keys.Select(it => keys.IndexOf(it)));
        Assert.All(_server.Requests, it => Assert.Equal("bytes", it.Body));
        Assert.Equal(7, _clock.Pauses[0].TotalSeconds);
        Assert.InRange(_clock.Pauses[3].TotalSeconds, 3, 4);
    }

    [Fact]
    public async Task retries_stop_at_the_limit_a_refusal_a_long_retry_after_or_a_cancellation()
    {
        var client = ClientWith(
            [
                new TaskCanceledException(),
                new IOException(),
                Refusal(409, "no"),
                Refusal(503, "away", retryAfter: 3600),
            ],
            maxRetries: 1
        );
        await Assert.ThrowsAsync<ConnectionException>(() => client.Updates.GetAsync("a"));
        Assert.Equal("no", (await Assert.ThrowsAsync<ApiException>(() => client.Updates.GetAsync("a"))).Code);
        Assert.Equal(
            TimeSpan.FromHours(1),
            (await Assert.ThrowsAsync<ApiException>(() => client.Updates.GetAsync("a"))).RetryAfter
        );
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            client.Updates.GetAsync("a", new(canceled: true))
        );
    }

    [Theory]
    [InlineData("//other.example/")]
    [InlineData("http://api.example/")]
    [InlineData("https://api.example.other.example/")]
    [InlineData("https://api.example@other.example/")]
    public async Task the_client_refuses_a_next_link_to_another_server(string next)
    {
        var client = ClientWith([$$"""{ "items": [], "next": "{{next}}" }"""]);
        await Assert.ThrowsAsync<ArgumentException>(async () => await client.Feeds.NewsAsync("all").CountAsync());
        Assert.Equal(Key, Assert.Single(_server.Requests).Message.Headers.Authorization?.Parameter);
    }

    [Fact]
    public async Task no_exception_contains_the_api_key()
    {
        var client = ClientWith([new HttpRequestException(Key), Refusal(400, Key)], maxRetries: 0);
        Exception[] failures =
        [
            await Assert.ThrowsAsync<ConnectionException>(() => client.Updates.GetAsync("a")),
            await Assert.ThrowsAsync<ApiException>(() => client.Updates.GetAsync("a")),
            Assert.Throws<ArgumentException>(() => new NetworkClient("https://api.example", $"{Key}\nx")),
            Assert.Throws<ArgumentException>(() => new NetworkClient(url: Key)),
        ];
        Assert.All(failures, it => Assert.DoesNotContain(Key, it.ToString(), StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_client_escapes_ids_and_selections_and_keeps_unknown_fields_and_values()
    {
        var client = ClientWith(["""{ "state": "archived", "colour": "red" }"""]);
        var update = await client.Updates.GetAsync("../keys?x");

        Assert.Equal(("archived", "red"), (update.State, update.OtherFields!["colour"].GetString()));
        Assert.Equal("/v1/updates/..%2Fkeys%3Fx", _server.Requests[0].Message.RequestUri!.PathAndQuery);
        Assert.Equal(
            "https://api.example/feeds/all.rss?centre=a,b&tag=x%26y&tag=z&from=2027-01-11",
            client.Feeds.Url(
                "/feeds/all.rss",
                new()
                {
                    Centre = ["a", "b"],
                    Tag = ["x&y", "z"],
                    From = new DateOnly(2027, 1, 11),
                }
            )
        );
    }

    [Fact]
    public async Task a_sync_after_a_server_restore_replaces_the_local_copy_with_the_export()
    {
        var store = await StoreWithOneUpdate();
        const string Parts =
            """{ "items": [{ "address": "/v1/export/new", "url": "/v1/things/{id}" }], "changes": "/v1/changes?after=new" }""";
        await ClientWith([Refusal(410, "changes.resync"), Parts, """{ "id": "a" }""", """{ "items": [] }"""])
            .Changes.SyncAsync(store);

        Assert.Equal(["/v1/things/a"], await store.PathsAsync(default));
        Assert.Equal("/v1/changes?after=new", await store.ReadCursorAsync(default));
        Assert.All(_server.Requests, it => Assert.Null(it.Message.Headers.Authorization));
    }

    [Fact]
    public async Task a_sync_deletes_nothing_on_a_proxys_404_and_nothing_outside_its_folder()
    {
        var store = await StoreWithOneUpdate();
        var client = ClientWith([
            """{ "items": [{ "url": "/v1/updates/old" }], "next": "/v1/changes?after=new" }""",
            Page(404),
        ]);
        await Assert.ThrowsAsync<ApiException>(() => client.Changes.SyncAsync(store));

        Assert.Equal(["/v1/updates/old"], await store.PathsAsync(default));
        Assert.Equal("/v1/changes?after=old", await store.ReadCursorAsync(default));
        await Assert.ThrowsAsync<ArgumentException>(() => store.DeleteAsync("/v1/../a", default));
    }

    [Fact]
    public void webhook_verification_accepts_any_valid_signature_and_rejects_changed_or_old_deliveries()
    {
        const string Secret = Api.Webhooks.WebhookRequests.ExampleSecret,
            Body = """{"id":"å"}""";
        var now = TestClock.Real.GetUtcNow();
        static HeaderDictionary Signed(DateTimeOffset at) =>
            new()
            {
                ["webhook-id"] = "1",
                ["webhook-timestamp"] = $"{at.ToUnixTimeSeconds()}",
                ["webhook-signature"] = $"v1,{new string('A', 43)}= {new StandardWebhook(Secret).Sign("1", at, Body)}",
            };

        Assert.Equal("å", WebhookReceiver.Verify(Secret, Body, Signed(now)).Id);
        Assert.Throws<WebhookVerificationException>(() => WebhookReceiver.Verify(Secret, $"{Body} ", Signed(now)));
        Assert.Throws<WebhookVerificationException>(() =>
            WebhookReceiver.Verify(Secret, Body, Signed(now.AddMinutes(-10)))
        );
    }

    private async Task<FolderStore> StoreWithOneUpdate()
    {
        FolderStore store = new(_folder);
        await store.PutAsync("/v1/updates/old", JsonElement.Parse("{}"), default);
        await store.WriteCursorAsync("/v1/changes?after=old", default);
        return store;
    }

    private NetworkClient ClientWith(List<object> answers, int maxRetries = 10)
    {
        answers.ForEach(_server.Answers.Enqueue);
        return new(
            new()
            {
                Url = "https://api.example",
                Key = Key,
                MaxRetries = maxRetries,
                Clock = _clock,
            },
            new HttpClient(_server)
        );
    }

    private static HttpResponseMessage Page(int status) =>
        new((HttpStatusCode)status) { Content = new StringContent("<html>") };

    private static HttpResponseMessage Refusal(int status, string code, int retryAfter = 0) =>
        new((HttpStatusCode)status)
        {
            Content = new StringContent(JsonSerializer.Serialize(new { code, detail = "Do this." })),
            Headers = { RetryAfter = new(TimeSpan.FromSeconds(retryAfter)) },
        };

    /// <summary>Answers in turn with a response, an exception, or 200 and a text.</summary>
    private sealed class FakeServer : HttpMessageHandler
    {
        public Queue<object> Answers { get; } = [];

        public List<(HttpRequestMessage Message, string? Body)> Requests { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            cancellationToken.ThrowIfCancellationRequested();
            Requests.Add(
                (request, request.Content is null ? null : await request.Content.ReadAsStringAsync(cancellationToken))
            );
            return Answers.Dequeue() switch
            {
                Exception failure => throw failure,
                HttpResponseMessage response => response,
                var text => new(HttpStatusCode.OK) { Content = new StringContent((string)text) },
            };
        }
    }

    private sealed class InstantClock : TimeProvider
    {
        public List<TimeSpan> Pauses { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Pauses.Add(dueTime);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
