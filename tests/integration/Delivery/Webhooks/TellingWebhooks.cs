using System.Text.Json;
using NetworkBackend.Api.Webhooks;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Webhooks;

/// <summary>Through the API: a server of its own for each test, on this machine.</summary>
[Collection("receivers")]
[Trait("Size", "rest")]
public sealed class TellingWebhooks(RunningGateway gateway) : IAsyncLifetime
{
    private Receiver _receiver = null!;
    private Client _editor = null!;
    private string _centre = "";

    public async Task InitializeAsync()
    {
        _receiver = await Receiver.Start();
        _centre = await gateway.CreateCentre();
        _editor = await gateway.IssueKeyFor(_centre, "editor");
    }

    public async Task DisposeAsync() => await _receiver.DisposeAsync();

    [Fact]
    public async Task each_delivery_is_signed_and_matches_its_change_log_entry()
    {
        var (_, secret) = await Registered();
        var here = await gateway.Public.ReadToEnd("/v1/changes?limit=100");
        var published = await RunningGateway.PublishUpdate(_editor, _centre, "Kafé på torsdag");
        var id = published.Text("id");
        await _editor
            .Post($"/v1/updates/{id}/withdraw", new { reason = "feil" }, ("If-Match", published.Tag!))
            .IsStatus(200);
        await Waiting.Until(() => Of(id).Length >= 2);

        var told = Of(id);
        Assert.Equal(
            [("update.published", false), ("update.withdrawn", true)],
            told.Select(it => (it.Data.GetProperty("type").GetString()!, it.Data.GetProperty("deleted").GetBoolean()))
        );
        var changes = (await gateway.Public.Get(here)).Items.ToDictionary(it => it.GetProperty("seq").GetInt64());
        foreach (var delivered in told)
        {
            Assert.Equal("application/cloudevents+json; charset=utf-8", delivered.Type);
            Assert.Equal(1, delivered.SignedWith(secret));
            Assert.Equal(0, delivered.SignedWith($"whsec_{Convert.ToBase64String(new byte[32])}"));
            var cloud = delivered.Event;
            Assert.Equal(
                (
                    "1.0",
                    delivered.Id,
                    $"{gateway.Public.Http.BaseAddress}v1/changes",
                    $"no.recoveryknutepunkt.{delivered.Data.GetProperty("type").GetString()}.v1",
                    $"update/{id}",
                    "application/json"
                ),
                (
                    cloud.GetProperty("specversion").GetString(),
                    cloud.GetProperty("id").GetString(),
                    cloud.GetProperty("source").GetString(),
                    cloud.GetProperty("type").GetString(),
                    cloud.GetProperty("subject").GetString(),
                    cloud.GetProperty("datacontenttype").GetString()
                )
            );
            Assert.Equal(
                cloud.GetProperty("time").GetDateTimeOffset(),
                cloud.GetProperty("timestamp").GetDateTimeOffset()
            );
            foreach (var member in changes[delivered.Seq].EnumerateObject())
            {
                Assert.True(delivered.Data.TryGetProperty(member.Name, out var same), member.Name);
                Assert.Equal(
                    member.Name == "at" ? member.Value.GetDateTimeOffset().ToString("O") : member.Value.ToString(),
                    member.Name == "at" ? same.GetDateTimeOffset().ToString("O") : same.ToString()
                );
            }
        }
    }

    [Fact]
    public async Task test_and_change_deliveries_match_the_openapi_schema_and_examples()
    {
        var (path, _) = await Registered();
        await _editor.Post($"{path}/test", null).IsStatus(200);
        var id = (await RunningGateway.PublishUpdate(_editor, _centre, "Kafé")).Text("id");
        await Waiting.Until(() => Of(id).Length > 0);

        foreach (var (name, told) in new[] { ("trial", _receiver.Told.First()), ("change", Of(id)[0]) })
        {
            var described = gateway.Description.Document.GetProperty("webhooks").GetProperty(name).GetProperty("post");
            Assert.Equal(
                ["webhook-id", "webhook-timestamp", "webhook-signature", "webhook-endpoint"],
                described.GetProperty("parameters").EnumerateArray().Select(it => it.GetProperty("name").GetString()!)
            );
            var (type, body) = described
                .GetProperty("requestBody")
                .GetProperty("content")
                .EnumerateObject()
                .Select(it => (it.Name, it.Value))
                .Single();
            Assert.StartsWith(type, told.Type, StringComparison.Ordinal);
            Assert.Empty(gateway.Description.Errors(told.Event, body.GetProperty("schema")));
            Assert.Empty(gateway.Description.Errors(body.GetProperty("example"), body.GetProperty("schema")));
            Assert.Equal(
                told.Event.EnumerateObject().Select(it => it.Name),
                body.GetProperty("example").EnumerateObject().Select(it => it.Name)
            );
        }
    }

    /// <summary>
    /// Whoever writes a receiver tries it with what the description and the guide for integrators have.
    /// </summary>
    [Fact]
    public void the_openapi_webhook_example_has_a_valid_signature_and_matches_the_guide()
    {
        var example = gateway.Description.Document.GetProperty("webhooks").GetProperty("change").GetProperty("post");
        string Field(string name) =>
            example
                .GetProperty("parameters")
                .EnumerateArray()
                .Single(it => it.GetProperty("name").GetString() == name)
                .GetProperty("example")
                .GetString()!;
        var body = JsonSerializer.SerializeToUtf8Bytes(
            example
                .GetProperty("requestBody")
                .GetProperty("content")
                .GetProperty("application/cloudevents+json")
                .GetProperty("example")
        );
        Delivered told = new(
            "/",
            Field("webhook-id"),
            Field("webhook-timestamp"),
            Field("webhook-signature"),
            null,
            body,
            0
        );

        Assert.Equal(1, told.SignedWith(WebhookRequests.ExampleSecret));
        var guide = File.ReadAllText(Path.Combine(Repository.Root, "docs", "api", "changes.md"));
        Assert.All(
            [
                WebhookRequests.ExampleSecret,
                told.Id,
                told.Timestamp,
                told.Signature,
                System.Text.Encoding.UTF8.GetString(body),
            ],
            it => Assert.Contains(it, guide, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task a_webhook_gets_only_its_subscribed_types_and_no_changes_from_before_registration()
    {
        await RunningGateway.PublishUpdate(_editor, _centre, "Før");
        await Registered(types: ["update.withdrawn"]);
        var published = await RunningGateway.PublishUpdate(_editor, _centre, "Etter");
        await _editor
            .Post($"/v1/updates/{published.Text("id")}/withdraw", new { reason = "feil" }, ("If-Match", published.Tag!))
            .IsStatus(200);
        await Waiting.Until(() => Of(published.Text("id")).Length > 0);
        Assert.All(_receiver.Tried, it => Assert.Equal("update.withdrawn", it.Data.GetProperty("type").GetString()));
    }

    [Fact]
    public async Task a_failed_delivery_blocks_later_changes_of_the_same_resource_but_not_of_others()
    {
        await Registered();
        var taking = false;
        var first = (await RunningGateway.Draft(_editor, _centre, "Den første")).Text("id");
        _receiver.Answers = delivered =>
            Task.FromResult(
                !Volatile.Read(ref taking) && delivered.Event.GetProperty("subject").GetString() == $"update/{first}"
                    ? 400
                    : 204
            );
        var there = await _editor.Get($"/v1/updates/{first}");
        there = await _editor.Post($"/v1/updates/{first}/publish", null, ("If-Match", there.Tag!)).IsStatus(200);
        await _editor
            .Patch(
                $"/v1/updates/{first}",
                new { texts = ExampleItems.InBokmal("Fremdeles den første", "") },
                ("If-Match", there.Tag!)
            )
            .IsStatus(200);
        var second = (await RunningGateway.PublishUpdate(_editor, _centre, "Den andre")).Text("id");
        await Waiting.Until(() => Of(second).Length == 1);
        Assert.Empty(Of(first));
        Volatile.Write(ref taking, true);
        await Waiting.Until(() => Of(first).Length == 2);
        Assert.Equal(
            ["update.published", "update.revised"],
            Of(first).Select(it => it.Data.GetProperty("type").GetString()!)
        );

        // The same message again, not another one.
        Assert.Equal(Of(first)[0].Id, _receiver.Tried.First(it => it.Status == 400).Id);
    }

    [Fact]
    public async Task a_withdrawal_overtakes_and_cancels_the_failed_delivery_of_the_publication()
    {
        var (there, _) = await Registered();
        _receiver.Answers = it => Task.FromResult(it.Data.GetProperty("deleted").GetBoolean() ? 204 : 400);
        var published = await RunningGateway.PublishUpdate(_editor, _centre, "Feil");
        var id = published.Text("id");
        await Waiting.Until(() => _receiver.Tried.Any(it => it.Status == 400));
        await _editor
            .Post($"/v1/updates/{id}/withdraw", new { reason = "feil" }, ("If-Match", published.Tag!))
            .IsStatus(200);

        await Waiting.Until(async () =>
            (await Deliveries(there)).All(it => it.GetProperty("state").GetString() != "pending") && Of(id).Length == 1
        );
        Assert.Equal("update.withdrawn", Of(id).Single().Data.GetProperty("type").GetString());
        var given = Assert.Single(await Deliveries(there), it =>
            it.GetProperty("type").GetString() == "update.published" && it.GetProperty("resourceId").GetString() == id
        );
        Assert.Equal(
            ("failed", "overtaken"),
            (given.GetProperty("state").GetString(), given.GetProperty("error").GetString())
        );
    }

    /// <summary>A pause begins without a new version of the webhook, so its tag says more than the version.</summary>
    [Fact]
    public async Task a_paused_webhook_shows_paused_until_and_resumes_after_a_successful_test()
    {
        var (path, _) = await Registered();
        var before = await _editor.Get(path);
        Assert.Equal(JsonValueKind.Null, before.Json.GetProperty("pausedUntil").ValueKind);
        (_receiver.Answers, _receiver.RetryAfter) = (_ => Task.FromResult(503), "600");
        var id = (await RunningGateway.PublishUpdate(_editor, _centre, "Nytt")).Text("id");
        await Waiting.Until(async () => (await _editor.Get(path, ("If-None-Match", before.Tag!))).Status == 200);
        var until = (await _editor.Get(path)).Json.GetProperty("pausedUntil").GetDateTimeOffset();
        Assert.All(await Deliveries(path), it => Assert.True(it.GetProperty("next").GetDateTimeOffset() >= until));

        _receiver.Answers = _ => Task.FromResult(204);
        await _editor.Post($"{path}/test", null).IsStatus(200);
        await Waiting.Until(() => Of(id).Length == 1);
        Assert.Equal(before.Tag, (await _editor.Get(path)).Tag);
    }

    [Fact]
    public async Task two_webhooks_with_one_url_are_cross_referenced_and_each_delivery_names_its_webhook()
    {
        var url = _receiver.Address();
        var one = await _editor.Post("/v1/webhooks", new { url, types = new[] { "update.published" } }).IsStatus(201);
        var two = await _editor.Post("/v1/webhooks", new { url, types = new[] { "update.published" } }).IsStatus(201);
        Assert.False(one.Json.TryGetProperty("sameUrl", out _));
        Assert.Equal([one.Text("id")], two.Json.GetProperty("sameUrl").EnumerateArray().Select(it => it.GetString()!));

        var id = (await RunningGateway.PublishUpdate(_editor, _centre, "Nytt")).Text("id");
        await Waiting.Until(() => Of(id).Length == 2);
        Assert.All([one, two], it =>
            Assert.Equal(1, Assert.Single(Of(id), told => told.Endpoint == it.Text("id")).SignedWith(it.Text("secret")))
        );
    }

    private async Task<IReadOnlyList<JsonElement>> Deliveries(string webhook) =>
        [.. (await _editor.Get($"{webhook}/deliveries?limit=100")).Items];

    [Fact]
    public async Task a_rotation_signs_with_both_secrets_during_the_overlap_and_reads_show_no_secret()
    {
        var (path, before) = await Registered();
        var rotated = await _editor
            .Post($"{path}/rotate", new { overlapHours = 1 }, ("Idempotency-Key", "again"))
            .IsStatus(200);
        var after = rotated.Text("secret");
        Assert.NotEqual(before, after);
        Assert.Equal(
            after,
            (await _editor.Post($"{path}/rotate", new { overlapHours = 1 }, ("Idempotency-Key", "again"))).Text(
                "secret"
            )
        );
        await _editor.Post($"{path}/test", null).IsStatus(200);
        var both = Assert.Single(_receiver.Told);
        Assert.Equal((1, 1), (both.SignedWith(before), both.SignedWith(after)));

        await _editor.Post($"{path}/rotate", null).IsProblem(409, "webhook.is_rotated"); // the first one was promised its hour
        var last = (await _editor.Post($"{path}/rotate", new { overlapHours = 0 })).Text("secret");
        await _editor.Post($"{path}/test", null).IsStatus(200);
        var one = _receiver.Told.Last();
        Assert.Equal((0, 0, 1), (one.SignedWith(before), one.SignedWith(after), one.SignedWith(last)));
        await _editor
            .Post($"{path}/rotate", new { overlapHours = 1 }, ("Idempotency-Key", "again"))
            .IsProblem(410, "webhook.secret_gone");
        Assert.False((await _editor.Get(path)).Json.TryGetProperty("secret", out _));
        Assert.All((await _editor.Get("/v1/webhooks")).Items, it => Assert.False(it.TryGetProperty("secret", out _)));
    }

    [Fact]
    public async Task a_410_disables_the_webhook_and_notifies_the_staff()
    {
        var (path, _) = await Registered();
        _receiver.Answers = _ => Task.FromResult(410);
        await RunningGateway.PublishUpdate(_editor, _centre, "Nytt");
        await Waiting.Until(async () => (await _editor.Get(path)).Text("state") == "disabled");
        Assert.Equal("gone", (await _editor.Get(path)).Text("reason"));
        var notice = Assert.Single((await _editor.Get($"/v1/centres/{_centre}/notices")).Items, it =>
            it.GetProperty("type").GetString() == "webhook.disabled"
        );
        Assert.Equal(path, $"/v1/webhooks/{notice.GetProperty("webhook").GetString()}");
        var tried = _receiver.Tried.Count;
        await RunningGateway.PublishUpdate(_editor, _centre, "Mer");
        await _editor.Post($"{path}/replay", new { since = 0 }).IsProblem(409, "webhook.is_disabled");

        // It is told again of what comes after it was enabled.
        _receiver.Answers = _ => Task.FromResult(204);
        await _editor.Patch(path, new { disabled = false }, ("If-Match", (await _editor.Get(path)).Tag!)).IsStatus(200);
        var next = (await RunningGateway.PublishUpdate(_editor, _centre, "Enda mer")).Text("id");
        await Waiting.Until(() => Of(next).Length == 1);
        Assert.DoesNotContain(_receiver.Tried.Skip(tried), it => it.Status == 410);
    }

    [Theory, InlineData(301), InlineData(302), InlineData(307), InlineData(308)]
    public async Task a_redirect_fails_the_delivery_and_is_not_followed(int status)
    {
        var (path, _) = await Registered();
        await using var elsewhere = await Receiver.Start();
        (_receiver.Answers, _receiver.Location) = (_ => Task.FromResult(status), elsewhere.Address());
        var trial = await _editor.Post($"{path}/test", null).IsStatus(200);
        Assert.Equal(
            ("failed", "redirect", status),
            (trial.Text("state"), trial.Text("error"), trial.Json.GetProperty("status").GetInt32())
        );
        Assert.Empty(elsewhere.Tried);
    }

    [Theory]
    [
        InlineData("http://10.0.0.1/"),
        InlineData("http://[::ffff:10.0.0.1]/"),
        InlineData("http://167772161/"),
        InlineData("http://169.254.169.254/latest/meta-data"),
        InlineData("http://[fd00::1]/")
    ]
    public async Task a_delivery_to_a_private_address_is_refused(string address)
    {
        var (path, _) = await Registered(address);
        var trial = await _editor.Post($"{path}/test", null).IsStatus(200);
        Assert.Equal(("failed", "inside"), (trial.Text("state"), trial.Text("error")));
    }

    [Theory]
    [
        InlineData("ftp://example.org/", "webhook.not_http"),
        InlineData("example.org", "webhook.not_http"),
        InlineData("file:///etc/passwd", "webhook.not_http")
    ]
    [
        InlineData("https://user:pw@example.org/", "webhook.with_password"),
        InlineData("http://example.org:22/", "webhook.port")
    ]
    public async Task an_invalid_webhook_url_gets_422_and_an_unknown_event_type_400(string address, string code)
    {
        await _editor.Post("/v1/webhooks", new { url = address }).IsProblem(422, code);
        await _editor
            .Post("/v1/webhooks", new { url = _receiver.Address(), types = new[] { "update.nothing" } })
            .IsStatus(400);
    }

    /// <summary>The request that made the last one is answered as before.</summary>
    [Fact]
    public async Task an_organisations_101st_webhook_gets_409()
    {
        Task<Reply> Register(int i) =>
            _editor.Post(
                "/v1/webhooks",
                new { url = "https://example.org/", types = new[] { "update.merged" } },
                ("Idempotency-Key", $"{i}")
            );
        for (var i = 1; i <= 100; i++)
        {
            await Register(i).IsStatus(201);
        }

        await Register(101).IsProblem(409, "webhook.too_many");
        var last = await Register(100).IsStatus(201);
        await _editor.Delete($"/v1/webhooks/{last.Text("id")}").IsStatus(204);
        await Register(102).IsStatus(201);
    }

    [Fact]
    public async Task other_organisations_cannot_see_a_webhook_and_readers_cannot_change_it()
    {
        var (itemPath, _) = await Registered();
        var other = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        foreach (var path in new[] { itemPath, $"{itemPath}/deliveries" })
        {
            await other.Get(path).IsProblem(404, "webhook.not_found");
        }

        await other.Get($"/v1/webhooks?organisation={_centre}").IsProblem(403, "webhook.not_yours");
        await other
            .Post("/v1/webhooks", new { url = _receiver.Address(), organisation = _centre })
            .IsProblem(403, "webhook.not_yours");
        foreach (var act in new[] { "rotate", "test" })
        {
            await other.Post($"{itemPath}/{act}", null).IsProblem(404, "webhook.not_found");
        }

        var reader = await gateway.IssueKeyFor(_centre, "reader");
        await reader.Get(itemPath).IsStatus(200);
        await reader.Post($"{itemPath}/rotate", null).IsProblem(403, "role.editor_required");
        Assert.DoesNotContain(_receiver.Tried, it =>
            it.Event.GetProperty("type").GetString() == "no.recoveryknutepunkt.webhook.test.v1"
        );
    }

    [Fact]
    public async Task a_replay_resends_deliveries_with_their_original_ids()
    {
        var (path, _) = await Registered(types: ["update.published"]);
        var ids = new List<string>();
        for (var i = 0; i < 3; i++)
        {
            ids.Add((await RunningGateway.PublishUpdate(_editor, _centre, $"Nr. {i}")).Text("id"));
        }

        await Waiting.Until(() => ids.All(it => Of(it).Length == 1));
        var first = ids.Select(it => Of(it).Single()).ToArray();
        await _editor.Post($"{path}/deliveries/{first[1].Id}/replay", null).IsStatus(200);
        await Waiting.Until(() => Of(ids[1]).Length == 2);
        Assert.Equal((first[1].Id, Body(first[1])), (Of(ids[1])[1].Id, Body(Of(ids[1])[1])));

        await _editor.Post($"{path}/replay", new { since = first[0].Seq }).IsStatus(200);
        await Waiting.Until(() => Of(ids[1]).Length == 3 && Of(ids[2]).Length == 2);
        Assert.Single(Of(ids[0]));
        await _editor
            .Post($"{path}/replay", new { since = 9_000_000_000_000 })
            .IsProblem(422, "webhook.position_ahead");
        await _editor
            .Post($"{path}/deliveries/chg-1-999999999/replay", null)
            .IsProblem(404, "webhook.delivery_not_found");
    }

    [Fact]
    public async Task the_delivery_log_is_paginated_and_filtered_by_state()
    {
        var (path, _) = await Registered(types: ["update.published"]);
        _receiver.Answers = it => Task.FromResult(it.Seq % 2 == 0 ? 204 : 400);
        for (var i = 0; i < 4; i++)
        {
            await RunningGateway.PublishUpdate(_editor, _centre, $"Nr. {i}");
        }

        await Waiting.Until(async () =>
            (await _editor.Get($"{path}/deliveries")).Items.Count(it => it.GetProperty("attempts").GetInt32() > 0) >= 4
        );
        var all = (await _editor.Get($"{path}/deliveries"))
            .Items.Select(it => it.GetProperty("id").GetString()!)
            .ToArray();
        List<string> pages = [];
        for (var next = $"{path}/deliveries?limit=1"; next is not null; )
        {
            var page = await _editor.Get(next).IsStatus(200);
            pages.AddRange(page.Items.Select(it => it.GetProperty("id").GetString()!));
            next = page.Json.GetProperty("next").GetString();
        }

        Assert.Equal(all, pages);
        Assert.All((await _editor.Get($"{path}/deliveries?state=pending")).Items, it =>
            Assert.Equal((400, "status"), (it.GetProperty("status").GetInt32(), it.GetProperty("error").GetString()))
        );
        await _editor.Delete(path).IsStatus(204);
        await _editor.Get(path).IsProblem(404, "webhook.not_found");
    }

    private static string Body(Delivered delivered) => Convert.ToBase64String(delivered.Body);

    private Delivered[] Of(string update) =>
        [.. _receiver.Told.Where(it => it.Event.GetProperty("subject").GetString() == $"update/{update}")];

    private async Task<(string There, string Secret)> Registered(string? address = null, string[]? types = null)
    {
        var reply = await _editor
            .Post("/v1/webhooks", new { url = address ?? _receiver.Address(), types = types ?? [] })
            .IsStatus(201);
        return ($"/v1/webhooks/{reply.Text("id")}", reply.Text("secret"));
    }
}
