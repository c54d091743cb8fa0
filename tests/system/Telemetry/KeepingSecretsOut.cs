using System.Collections.Concurrent;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Start;
using NetworkBackend.Tests.Webhooks;
using NetworkBackend.Tests.WebSub;

namespace NetworkBackend.Tests.Telemetry;

/// <summary>
/// Everything that is secret in an installation is made and used once, rightly and wrongly. None of it is found again
/// in what the process logs at the lowest level that there is, in traces and numbers, in an answer that says no, or in
/// any column of any table.
/// </summary>
public sealed class KeepingSecretsOut : IAsyncLifetime
{
    private const string Password = "xyzdatabasepassword";
    private static readonly string keysSecret = string.Concat(Enumerable.Repeat("5eC7e7", 11))[..64];

    /// <summary>What must not be found, by what it is.</summary>
    private readonly ConcurrentDictionary<string, string> _secrets = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _refusals = [];
    private TestIssuer _issuer = null!;
    private ScriptedServer _elsewhere = null!;
    private Collector _collector = null!;
    private Receiver _receiver = null!;
    private Subscriber _subscriber = null!;
    private Server _server = null!;

    public async Task InitializeAsync() =>
        (_issuer, _elsewhere, _collector, _receiver, _subscriber) = (
            new("openid-configuration", "one"),
            new(),
            await Collector.Start(),
            await Receiver.Start(),
            await Subscriber.Start()
        );

    public async Task DisposeAsync()
    {
        await _subscriber.DisposeAsync();
        await _receiver.DisposeAsync();
        await _collector.DisposeAsync();
        await _elsewhere.DisposeAsync();
        await _issuer.DisposeAsync();
    }

    [Theory, OnDatabases]
    public async Task no_secret_appears_in_logs_telemetry_error_responses_or_the_database(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (_server = await Started(database))
        {
            _secrets["operator's key"] = Secret(_server.OperatorKey);
            await Tell();
            await _server.Stop();
        }

        var told = _server.Errors + _server.Output + _collector.Text;
        Assert.Contains("idempotency.mismatch", string.Join('\n', _refusals), StringComparison.Ordinal);
        Assert.Contains("network.decisions", told, StringComparison.Ordinal);
        var places = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["the log"] = _server.Errors,
            ["the output"] = _server.Output,
            ["telemetry"] = _collector.Text,
            ["a refusal"] = string.Join('\n', _refusals),
        };
        Assert.Empty(
            from place in places
            from secret in _secrets
            from form in Forms(secret.Value)
            let at = place.Value.IndexOf(form, StringComparison.OrdinalIgnoreCase)
            where at >= 0
            select $"{secret.Key} in {place.Key}: {place.Value[Math.Max(0, at - 300)..at]}"
        );

        await using var tables = OpenStorage.Connect(database.Options);
        Assert.NotEmpty(await EveryTable.FindContaining(tables, "Not secret"));
        foreach (var (name, secret) in _secrets)
        {
            Assert.Equal(
                (name, ""),
                (name, string.Join(", ", await EveryTable.FindContaining(tables, [.. Forms(secret)])))
            );
        }
    }

    /// <summary>A secret as it may be written down.</summary>
    private static IEnumerable<string> Forms(string secret)
    {
        var bytes = Encoding.UTF8.GetBytes(secret);
        return
        [
            secret,
            Convert.ToHexString(bytes),
            Convert.ToBase64String(bytes).TrimEnd('='),
            .. secret.StartsWith("whsec_", StringComparison.Ordinal)
                ? [secret[6..], Convert.ToHexString(Convert.FromBase64String(secret[6..]))]
                : Array.Empty<string>(),
        ];
    }

    /// <summary>What of a key is secret; the rest is its id.</summary>
    private static string Secret(string key) => key.Split('_')[^1];

    private async Task<Server> Started(FreshDatabase database)
    {
        var issuers = Path.Combine(database.Folder, "issuers.json");
        await File.WriteAllTextAsync(
            issuers,
            $$"""[{ "name": "staff", "issuer": "{{_issuer.Address}}", "about": "persons", "audience": "https://network.example" }]"""
        );
        _secrets["journal's key"] = database.Options.JournalKey!;
        _secrets["secret of keys"] = keysSecret;
        _secrets["database's password"] = Password;
        var port = Ports.Take();
        Dictionary<string, string> environment = new()
        {
            ["NETWORK_JOURNAL_KEY"] = database.Options.JournalKey!,
            ["NETWORK_KEYS_SECRET"] = keysSecret,
        };
        if (database.Options.PostgresConnectionString is { } connection)
        {
            environment["NETWORK_DATABASE"] = $"{connection};Password={Password}";
        }

        var started = Server.Begin(
            [
                "--data",
                database.Folder,
                "--port",
                $"{port}",
                "--empty",
                "--public-address",
                $"http://127.0.0.1:{port}",
                "--sources-allow-loopback",
                "--issuers",
                issuers,
                "--log-level",
                "trace",
                "--otlp-endpoint",
                _collector.Address,
            ],
            environment
        );
        await started.WaitUntilStarted();
        return started;
    }

    private async Task Tell()
    {
        var centre = await Story.PutCentre(_server.Operator, "kbt");
        Assert.True(centre.IsSuccessStatusCode);
        await Keys();
        await Webhooks();
        await Subscriptions();
        await Evaluation();
    }

    private async Task Keys()
    {
        var person = (await Done(_server.Operator, "POST", "/v1/persons", new { name = "Kari" }))
            .GetProperty("id")
            .GetString();
        await Done(_server.Operator, "PUT", $"/v1/centres/kbt/staff/{person}", new { role = "leader" });
        var invitation = new
        {
            label = "Not secret",
            organisation = "kbt",
            role = "leader",
            person,
        };
        _secrets["idempotency key"] = "xyzidempotencykey";
        var issued = await Done(
            _server.Operator,
            "POST",
            "/v1/keys",
            invitation,
            ("Idempotency-Key", "xyzidempotencykey")
        );
        Assert.Equal(
            issued.GetProperty("key").GetString(),
            (await Done(_server.Operator, "POST", "/v1/keys", invitation, ("Idempotency-Key", "xyzidempotencykey")))
                .GetProperty("key")
                .GetString()
        );
        await Refused(
            _server.Operator,
            "POST",
            "/v1/keys",
            invitation with
            {
                label = "Other",
            },
            ("Idempotency-Key", "xyzidempotencykey")
        );
        var key = issued.GetProperty("key").GetString()!;
        _secrets["key"] = Secret(key);
        using var kari = _server.CreateClient(key);
        _secrets["exchanged key"] = Secret(
            (
                await Done(
                    kari,
                    "POST",
                    $"/v1/keys/{issued.GetProperty("id").GetString()}/rotate",
                    new { overlapHours = 1 }
                )
            )
                .GetProperty("key")
                .GetString()!
        );

        var token = _issuer.IssueToken(new { sub = "kari", aud = "https://network.example" });
        _secrets["token"] = token.Split('.')[2];
        _secrets["what a token says"] = token.Split('.')[1];
        using var signedIn = _server.CreateClient(token);
        await Refused(signedIn, "GET", "/v1/keys");
        await Done(kari, "POST", $"/v1/persons/{person}/identities", new { token });
        await Done(signedIn, "GET", "/v1/keys");

        // Presented wrongly, or in the wrong place.
        foreach (
            var (name, wrong) in new[]
            {
                ("mistyped key", $"{key[..^1]}{(key[^1] == 'a' ? 'b' : 'a')}"),
                ("forged token", $"{token[..^6]}xyzxyz"),
                (
                    "expired token",
                    _issuer.IssueToken(
                        new
                        {
                            sub = "kari",
                            aud = "https://network.example",
                            exp = 1,
                        }
                    )
                ),
            }
        )
        {
            _secrets[name] = wrong.Split('.') is [_, _, var signature] ? signature : Secret(wrong);
            using var stranger = _server.CreateClient(wrong);
            await Refused(stranger, "GET", "/v1/keys");
            await Refused(stranger, "POST", "/v1/keys", invitation);
        }

        _secrets["word of a person"] = "eHl6dXNlcjp4eXpwYXNzd29yZA==";
        using (var basic = _server.CreateClient(null))
        {
            basic.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
                "Basic",
                _secrets["word of a person"]
            );
            await Refused(basic, "GET", "/v1/keys");
        }

        await Refused(_server.Client, "GET", $"/v1/centres?access_token={key}");
        await Refused(
            _server.Operator,
            "POST",
            "/v1/keys",
            new
            {
                label = "Not secret",
                organisation = key,
                role = key,
                scopes = new[] { key },
                person = key,
            }
        );
        await Refused(
            _server.Operator,
            "POST",
            $"/v1/persons/{person}/identities",
            new { token = $"{token[..^6]}xyzxyz" }
        );
    }

    private async Task Webhooks()
    {
        var webhook = await Done(
            _server.Operator,
            "POST",
            "/v1/webhooks",
            new { url = _receiver.Address(), organisation = "kbt" }
        );
        _secrets["webhook's secret"] = webhook.GetProperty("secret").GetString()!;
        var path = $"/v1/webhooks/{webhook.GetProperty("id").GetString()}";
        await Done(_server.Operator, "POST", $"{path}/test", new { });
        _secrets["webhook's next secret"] = (await Done(_server.Operator, "POST", $"{path}/rotate", new { }))
            .GetProperty("secret")
            .GetString()!;
        await Done(_server.Operator, "POST", $"{path}/test", new { });
        Assert.Equal(1, _receiver.Told.Last().SignedWith(_secrets["webhook's next secret"]));
    }

    /// <summary>Of others with us, and ours with others.</summary>
    private async Task Subscriptions()
    {
        _secrets["subscriber's secret"] = "xyzsubscriberssecret";
        using FormUrlEncodedContent form = new(
            new Dictionary<string, string>
            {
                ["hub.mode"] = "subscribe",
                ["hub.topic"] = $"{_server.Address}feeds/joint.atom",
                ["hub.callback"] = _subscriber.NewCallback(),
                ["hub.secret"] = _secrets["subscriber's secret"],
            }
        );
        Assert.True((await _server.Client.PostAsync("/websub", form)).IsSuccessStatusCode);
        await Waiting.Until(() => !_subscriber.Has.IsEmpty);
        Assert.True(_subscriber.Has.First().IsSignedWith(_secrets["subscriber's secret"]));

        _elsewhere.SetAnswer("/hub", "202 Accepted");
        _elsewhere.SetAnswer(
            "/feed",
            $"200 OK\nContent-Type: application/rss+xml\nLink: <{_elsewhere.At("/hub")}>; rel=\"hub\", <{_elsewhere.At("/feed")}>; rel=\"self\"",
            Encoding.UTF8.GetBytes(GivenFeeds.Rss(""))
        );
        var source = await Done(
            _server.Operator,
            "POST",
            "/v1/centres/kbt/sources",
            new { address = _elsewhere.At("/feed").AbsoluteUri, label = "Not secret" }
        );
        await Done(_server.Operator, "POST", $"/v1/sources/{source.GetProperty("id").GetString()}/poll", new { });
        await Waiting.Until(() => _elsewhere.Requests.Any(it => it.StartsWith("POST /hub", StringComparison.Ordinal)));
        var asked = _elsewhere.Requests.First(it => it.StartsWith("POST /hub", StringComparison.Ordinal));
        var fields = QueryHelpers.ParseQuery(asked[(asked.LastIndexOf("\r\n", StringComparison.Ordinal) + 2)..]);
        _secrets["our secret with a hub"] = fields["hub.secret"].ToString();
        var callback = new Uri(fields["hub.callback"].ToString());
        _secrets["where a hub tells us"] = callback.Segments[^1];
        await _server.Client.GetAsync(
            $"{callback.AbsolutePath}?hub.mode=subscribe&hub.topic={Uri.EscapeDataString(_elsewhere.At("/feed").AbsoluteUri)}&hub.challenge=c&hub.lease_seconds=86400"
        );
        await _server.Client.PostAsync(callback.AbsolutePath, new StringContent("x"));
    }

    private async Task Evaluation()
    {
        var activity = (
            await Done(
                _server.Operator,
                "POST",
                "/v1/activities",
                ExampleItems.Activity("kbt", title: "Fagdag", kind: "gathering", period: "2025-09")
            )
        )
            .GetProperty("id")
            .GetString();
        var path = $"/v1/activities/{activity}";
        foreach (var step in new[] { "confirm", "hold" })
        {
            await Done(_server.Operator, "POST", $"{path}/{step}", new { }, IfMatch.Any);
        }

        await Done(
            _server.Operator,
            "PUT",
            $"{path}/evaluation",
            new { questions = new[] { new { key = "overall" } }, until = "2099-12-31T23:59" },
            ("If-None-Match", "*")
        );
        var codes = (await Done(_server.Operator, "POST", $"{path}/evaluation/codes", new { count = 2 }))
            .GetProperty("codes")
            .EnumerateArray()
            .Select(it => it.GetString()!)
            .ToArray();
        (_secrets["used code"], _secrets["unused code"]) = (codes[0], codes[1]);
        (_secrets["used code, run together"], _secrets["unused code, run together"]) = (
            codes[0].Replace("-", "", StringComparison.Ordinal),
            codes[1].Replace("-", "", StringComparison.Ordinal)
        );
        var answer = new { code = codes[0], answers = new[] { new { key = "overall", value = 4 } } };
        await Done(_server.Client, "POST", $"{path}/evaluation/answers", answer);
        await Refused(_server.Client, "POST", $"{path}/evaluation/answers", answer);
        await Refused(
            _server.Client,
            "POST",
            $"{path}/evaluation/answers",
            new { code = codes[1], answers = new[] { new { key = "Not secret", value = 4 } } }
        );
    }

    private static async Task<JsonElement> Done(
        HttpClient client,
        string method,
        string path,
        object? body = null,
        params (string Name, string Value)[] fields
    )
    {
        using var response = await Sent(client, method, path, body, fields);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {text}");
        return JsonSerializer.Deserialize<JsonElement>(text);
    }

    private async Task Refused(
        HttpClient client,
        string method,
        string path,
        object? body = null,
        params (string Name, string Value)[] fields
    )
    {
        using var response = await Sent(client, method, path, body, fields);
        var text = await response.Content.ReadAsStringAsync();
        Assert.False(response.IsSuccessStatusCode, $"{method} {path}: {text}");
        _refusals.Enqueue($"{method} {path.Split('?')[0]}: {response.Headers} {text}");
    }

    private static async Task<HttpResponseMessage> Sent(
        HttpClient client,
        string method,
        string path,
        object? body,
        (string Name, string Value)[] fields
    )
    {
        using HttpRequestMessage request = new(new(method), path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        foreach (var (name, value) in fields)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await client.SendAsync(request);
    }
}
