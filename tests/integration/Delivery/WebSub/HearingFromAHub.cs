using System.Collections.Concurrent;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Tests.Sources;

namespace NetworkBackend.Tests.WebSub;

/// <summary>A source that has a hub, which asks and tells us through the Gateway.</summary>
[Trait("Size", "rest")]
public sealed class HearingFromAHub(RunningGateway gateway) : CentreWithSources(gateway)
{
    private static readonly DateTimeOffset now = TestClock.Now;
    private readonly ConcurrentQueue<Dictionary<string, string>> _asked = [];

    private Client Hub => new(Gateway.Public.Http, null);

    private string Topic => Elsewhere.At("/topic").AbsoluteUri;

    [Fact]
    public async Task a_subscription_to_this_servers_own_hub_imports_an_update_once_and_follows_revisions()
    {
        var other = await Gateway.CreateCentre();
        var topic = $"{Gateway.Public.Http.BaseAddress}feeds/centres/{other}.atom";
        await Editor.Post($"/v1/sources/{await Registered(topic)}/poll", null).IsStatus(200);
        var published = await RunningGateway.PublishUpdate(Gateway.Operator, other, "Kafé på torsdag");
        await Waiting.Until(async () => (await Titles()).SequenceEqual(["Kafé på torsdag"]));
        await Gateway
            .Operator.Patch(
                $"/v1/updates/{published.Text("id")}",
                new { texts = ExampleItems.InBokmal("Kafé på fredag", "Vi flytter den.") },
                ("If-Match", published.Tag!)
            )
            .IsStatus(200);
        await Waiting.Until(async () => (await Titles()).SequenceEqual(["Kafé på fredag"]));
    }

    [Fact]
    public async Task a_source_subscribes_to_its_websub_hub_once_and_echoes_the_challenge()
    {
        var (source, form) = await Offered();
        Assert.Equal(("subscribe", Topic, 64), (form["hub.mode"], form["hub.topic"], form["hub.secret"].Length));
        Assert.StartsWith(
            $"{Gateway.Public.Http.BaseAddress}websub/callbacks/{source}/",
            form["hub.callback"],
            StringComparison.Ordinal
        );
        var reply = await Hub.Get(Question(form, "subscribe", Topic));
        Assert.Equal(
            (200, "abc&d=<e>", "text/plain; charset=utf-8"),
            (reply.Status, Encoding.UTF8.GetString(reply.Body), reply.Header("Content-Type"))
        );
        await Editor.Post($"/v1/sources/{source}/poll", null).IsStatus(200);
        Assert.Single(_asked);
    }

    [Theory]
    [
        InlineData("subscribe", "other"),
        InlineData("unsubscribe", null),
        InlineData("publish", null),
        InlineData("", null)
    ]
    public async Task a_verification_with_another_mode_or_topic_gets_404(string mode, string? topic)
    {
        var (_, form) = await Offered();
        await Hub.Get(Question(form, mode, topic ?? Topic)).IsProblem(404, "hub.not_asked");
    }

    [Fact]
    public async Task an_unknown_callback_url_gets_404_for_verification_and_410_for_delivery()
    {
        var (source, form) = await Offered();
        await Hub.Get(
                Question(form, "subscribe", Topic)
                    .Replace(form["hub.callback"][^10..], "aaaaaaaaaa", StringComparison.Ordinal)
            )
            .IsProblem(404, "hub.not_asked");
        foreach (
            var address in new[]
            {
                $"/websub/callbacks/{source}/x",
                "/websub/callbacks/src-aaaaaaaaaaaa/x",
                "/websub/callbacks/nothing/x",
            }
        )
        {
            await Hub.Get($"{address}?hub.mode=subscribe&hub.topic={Uri.EscapeDataString(Topic)}&hub.challenge=x")
                .IsProblem(404, "hub.not_asked");
            await Hub.Send("POST", address, new StringContent("x")).IsProblem(410, "hub.unwanted");
        }
    }

    [Theory]
    [
        InlineData("sha1", true),
        InlineData("sha256", true),
        InlineData("sha384", true),
        InlineData("sha512", true),
        InlineData("md5", false),
        InlineData("wrong", false),
        InlineData(null, false)
    ]
    public async Task only_pushed_content_with_a_valid_sha_signature_is_imported(string? method, bool isTaken)
    {
        var (_, form) = await Offered();
        await Hub.Get(Question(form, "subscribe", Topic));
        var body = Encoding.UTF8.GetBytes(Feed("Kafé på torsdag"));
        var key = Encoding.UTF8.GetBytes(form["hub.secret"]);
#pragma warning disable CA5350, CA5351 // What others may send.
        var signature = method switch
        {
            "sha1" => HMACSHA1.HashData(key, body),
            "sha256" => HMACSHA256.HashData(key, body),
            "sha384" => HMACSHA384.HashData(key, body),
            "sha512" => HMACSHA512.HashData(key, body),
            "md5" => HMACMD5.HashData(key, body),
            _ => HMACSHA256.HashData("other"u8, body),
        };
#pragma warning restore CA5350, CA5351
        using ByteArrayContent content = new(body);
        content.Headers.ContentType = new("application/rss+xml");
        (string, string)[] headers = method is null
            ? []
            : [("X-Hub-Signature", $"{(method == "wrong" ? "sha256" : method)}={Convert.ToHexStringLower(signature)}")];
        await Hub.Send("POST", new Uri(form["hub.callback"]).AbsolutePath, content, headers).IsStatus(204);
        // what came before it was taken in by then, or never is
        await Tells(form, Feed("Kurs i høst").Replace("example.org/0", "example.org/kurs", StringComparison.Ordinal));
        await Waiting.Until(async () => (await Titles()).Contains("Kurs i høst"));
        Assert.Equal(isTaken, (await Titles()).Contains("Kafé på torsdag"));
    }

    [Theory]
    [InlineData("gzip", true), InlineData("gzip", false), InlineData("br", true)]
    public async Task compressed_pushed_content_is_imported_whether_signed_before_or_after_compression(
        string coding,
        bool isSignedAsSent
    )
    {
        var (_, form) = await Offered();
        await Hub.Get(Question(form, "subscribe", Topic));
        var document = Encoding.UTF8.GetBytes(Feed("Kafé på torsdag"));
        using MemoryStream sent = new();
        await using (
            Stream compressed =
                coding == "br"
                    ? new BrotliStream(sent, CompressionMode.Compress, leaveOpen: true)
                    : new GZipStream(sent, CompressionMode.Compress, leaveOpen: true)
        )
        {
            await compressed.WriteAsync(document);
        }

        using ByteArrayContent content = new(sent.ToArray());
        content.Headers.ContentEncoding.Add(coding);
        await Hub.Send(
                "POST",
                new Uri(form["hub.callback"]).AbsolutePath,
                content,
                ("X-Hub-Signature", Signature(form, isSignedAsSent ? sent.ToArray() : document))
            )
            .IsStatus(204);
        await Waiting.Until(async () => (await Titles()).SequenceEqual(["Kafé på torsdag"]));
    }

    [Fact]
    public async Task a_push_is_acknowledged_during_a_running_poll_and_imported_afterwards()
    {
        var (source, form) = await Offered();
        await Hub.Get(Question(form, "subscribe", Topic));
        TaskCompletionSource asked = new(),
            answered = new();
        Elsewhere.SetAnswer("/feed", async (stream, _, cancellation) =>
        {
            asked.TrySetResult();
            await answered.Task.WaitAsync(cancellation);
            await stream.WriteAsync("HTTP/1.1 304 Not Modified\r\nConnection: close\r\n\r\n"u8.ToArray(), cancellation);
        });
        var poll = Editor.Post($"/v1/sources/{source}/poll", null);
        await asked.Task;
        await Tells(form, Feed("Kafé på torsdag"));
        Assert.Empty(await Titles());
        answered.SetResult();
        await poll.IsStatus(200);
        await Waiting.Until(async () => (await Titles()).SequenceEqual(["Kafé på torsdag"]));
    }

    [Fact]
    public async Task pushed_items_with_one_shared_link_are_imported_as_separate_updates()
    {
        var (source, form) = await Offered();
        await Hub.Get(Question(form, "subscribe", Topic));
        string[] titles = ["Kafé på torsdag", "Kurs i høst", "Årsmøte"];
        string Item(int i) =>
            GivenFeeds.Item(
                titles[i],
                $"{titles[i]} hos oss.",
                $"<link>https://example.org/aktuelt</link><guid isPermaLink=\"false\">{i}</guid>"
            );
        for (var i = 0; i < titles.Length; i++)
        {
            await Tells(form, GivenFeeds.Rss(Item(i)));
            await Waiting.Until(async () => (await Titles()).Length == i + 1);
        }

        Elsewhere.SetAnswer("/feed", "200 OK", Encoding.UTF8.GetBytes(GivenFeeds.Rss(Item(2) + Item(1) + Item(0))));
        await Editor.Post($"/v1/sources/{source}/poll", null).IsStatus(200);
        var items = (await Gateway.Public.Get($"/v1/feeds/centres/{Centre}"))
            .Items.Select(it => (it.GetProperty("title").GetString()!, it.GetProperty("revision").GetInt32()))
            .Order();
        Assert.Equal(titles.Select(it => (it, 1)).Order(), items);
    }

    [Fact]
    public async Task a_stopped_source_answers_pushes_with_410_and_verifications_with_404()
    {
        var (source, form) = await Offered();
        await Hub.Get(Question(form, "subscribe", Topic));
        var tag = (await Editor.Get($"/v1/sources/{source}")).Tag!;
        await Editor.Patch($"/v1/sources/{source}", new { stopped = true }, ("If-Match", tag)).IsStatus(200);
        await Hub.Send("POST", new Uri(form["hub.callback"]).AbsolutePath, new StringContent("x"))
            .IsProblem(410, "hub.unwanted");
        await Hub.Get(Question(form, "subscribe", Topic)).IsProblem(404, "hub.not_asked");
    }

    [Fact]
    public async Task polling_slows_down_while_the_hub_pushes_and_speeds_up_after_a_missed_item()
    {
        var (source, form) = await Offered();
        await Hub.Get(Question(form, "subscribe", Topic));
        var first = await Next(source);
        await Tells(form, Feed("Kafé på torsdag"));
        await Waiting.Until(async () => await Next(source) - first > TimeSpan.FromHours(4));
        Serve(Feed("Kafé på torsdag", "Kurs i høst"));
        await Editor.Post($"/v1/sources/{source}/poll", null).IsStatus(200);
        Assert.Equal(2, (await Titles()).Length);
        Assert.True(await Next(source) - first < TimeSpan.FromHours(2));
    }

    private async Task Tells(Dictionary<string, string> form, string feed)
    {
        var body = Encoding.UTF8.GetBytes(feed);
        using ByteArrayContent content = new(body);
        await Hub.Send(
                "POST",
                new Uri(form["hub.callback"]).AbsolutePath,
                content,
                ("X-Hub-Signature", Signature(form, body))
            )
            .IsStatus(204);
    }

    private static string Signature(Dictionary<string, string> form, byte[] body) =>
        $"sha256={Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(form["hub.secret"]), body))}";

    private async Task<DateTimeOffset> Next(string source) =>
        (await Editor.Get($"/v1/sources/{source}/health")).Json.GetProperty("nextPoll").GetDateTimeOffset();

    private static string Question(Dictionary<string, string> form, string mode, string topic) =>
        $"{new Uri(form["hub.callback"]).AbsolutePath}?hub.mode={mode}&hub.topic={Uri.EscapeDataString(topic)}&hub.challenge=abc%26d%3D%3Ce%3E&hub.lease_seconds=864000&anything=else";

    private async Task<(string Source, Dictionary<string, string> Form)> Offered()
    {
        Elsewhere.SetAnswer("/hub", async (stream, request, cancellation) =>
        {
            _asked.Enqueue(
                QueryHelpers
                    .ParseQuery(request[(request.LastIndexOf("\r\n", StringComparison.Ordinal) + 2)..])
                    .ToDictionary(it => it.Key, it => it.Value.ToString())
            );
            await stream.WriteAsync(
                "HTTP/1.1 202 Accepted\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8.ToArray(),
                cancellation
            );
        });
        Serve(Feed());
        var source = await Registered(Elsewhere.At("/feed").AbsoluteUri);
        await Editor.Post($"/v1/sources/{source}/poll", null).IsStatus(200);
        return (source, Assert.Single(_asked));
    }

    private void Serve(string feed) =>
        Elsewhere.SetAnswer(
            "/feed",
            $"200 OK\nContent-Type: application/rss+xml\nLink: <{Elsewhere.At("/hub")}>; rel=\"hub\", <{Topic}>; rel=\"self\"",
            Encoding.UTF8.GetBytes(feed)
        );

    private static string Feed(params string[] titles) =>
        GivenFeeds.Rss(
            string.Concat(
                titles.Select(
                    (title, i) =>
                        GivenFeeds.Item(
                            title,
                            $"{title} hos oss, og alle som vil kan komme innom.",
                            $"<link>https://example.org/{i}</link><pubDate>{now.AddDays(-1 - i):R}</pubDate>"
                        )
                )
            )
        );

    private async Task<string> Registered(string address) =>
        (await Editor.Post($"/v1/centres/{Centre}/sources", new { address, label = "Nettsiden" })).Text("id");

    private async Task<string[]> Titles() =>
        [
            .. (await Gateway.Public.Get($"/v1/feeds/centres/{Centre}")).Items.Select(it =>
                it.GetProperty("title").GetString()!
            ),
        ];
}
