using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.WebSub;

namespace NetworkBackend.Tests.WebSub;

/// <summary>The hub, through the API: a subscriber of its own for each test, on this machine.</summary>
[Collection("receivers")]
[Trait("Size", "rest")]
public sealed class TellingSubscribers(RunningGateway gateway) : IAsyncLifetime
{
    private Subscriber _subscriber = null!;
    private string _centre = "";

    /// <summary>What WebSub says how to ask is not in the API's own description.</summary>
    private Client Asker => new(gateway.Public.Http, null);

    private string Topic => $"{gateway.Public.Http.BaseAddress}feeds/centres/{_centre}.atom";

    public async Task InitializeAsync()
    {
        _subscriber = await Subscriber.Start();
        _centre = await gateway.CreateCentre();
    }

    public async Task DisposeAsync()
    {
        await Write($"DELETE FROM push_subscription WHERE topic = {Topic}");
        await _subscriber.DisposeAsync();
    }

    [Fact]
    public async Task atom_rss_and_json_feeds_advertise_the_websub_hub()
    {
        foreach (var format in new[] { "atom", "rss", "json" })
        {
            using var response = await gateway.Public.Http.GetAsync($"/feeds/centres/{_centre}.{format}");
            var hub = $"{gateway.Public.Http.BaseAddress}websub";
            Assert.Equal(
                $"<{hub}>; rel=\"hub\", <{gateway.Public.Http.BaseAddress}feeds/centres/{_centre}.{format}>; rel=\"self\"",
                string.Join(", ", response.Headers.GetValues("Link"))
            );
            Assert.Contains(hub, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_subscriber_gets_the_current_feed_and_then_a_signed_push_for_each_change()
    {
        await Asks("subscribe", secret: "hemmelig æøå");
        await WaitForDeliveries(1);
        var id = (await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé på torsdag")).Text("id");
        await WaitForDeliveries(2);
        var there = await gateway.Operator.Get($"/v1/updates/{id}");
        there = await gateway.Operator.Patch(
            $"/v1/updates/{id}",
            new { texts = ExampleItems.InBokmal("Kafé på fredag", "Vi flytter.") },
            ("If-Match", there.Tag!)
        );
        there.IsStatus(200);
        await WaitForDeliveries(3);
        var shown = await gateway.Public.Http.GetByteArrayAsync(Topic);
        await gateway
            .Operator.Post($"/v1/updates/{id}/withdraw", new { reason = "feil" }, ("If-Match", there.Tag!))
            .IsStatus(200);
        await WaitForDeliveries(4);
        var had = _subscriber.Has.ToArray();
        Assert.Equal(
            [(false, false, false), (true, false, false), (false, true, false), (false, false, true)],
            had.Select(received =>
                (
                    received.Text.Contains("på torsdag", StringComparison.Ordinal),
                    received.Text.Contains("på fredag", StringComparison.Ordinal),
                    received.Text.Contains("deleted-entry", StringComparison.Ordinal)
                )
            )
        );
        Assert.Equal(shown, had[2].Body);
        Assert.All(had, it => Assert.True(it.IsSignedWith("hemmelig æøå")));
        Assert.All(had, received =>
            Assert.Equal(
                (
                    "application/atom+xml; charset=utf-8",
                    $"<{gateway.Public.Http.BaseAddress}websub>; rel=\"hub\", <{Topic}>; rel=\"self\""
                ),
                (received.Type, received.Link)
            )
        );
    }

    [Fact]
    public async Task the_hub_verifies_a_subscription_with_topic_lease_and_challenge()
    {
        await Asks("subscribe", lease: "86400");
        await WaitForDeliveries(1);
        var asked = Microsoft.AspNetCore.WebUtilities.QueryHelpers.ParseQuery(Assert.Single(_subscriber.Asked));
        Assert.Equal(
            ("it", "subscribe", Topic, "86400"),
            (
                asked["of"].ToString(),
                asked["hub.mode"].ToString(),
                asked["hub.topic"].ToString(),
                asked["hub.lease_seconds"].ToString()
            )
        );
        Assert.True(asked["hub.challenge"].ToString().Length >= 32);
        Assert.Null(Assert.Single(_subscriber.Has).Signature);
    }

    [Theory]
    [InlineData(404, "it"), InlineData(200, "other"), InlineData(200, "longer"), InlineData(302, "it")]
    public async Task a_callback_that_fails_the_verification_gets_no_pushes(int status, string body)
    {
        _subscriber.Answers = request =>
            (
                status,
                body switch
                {
                    "it" => request,
                    "longer" => $"{request}x",
                    _ => "else",
                }
            );
        await Asks("subscribe");
        await Waiting.Until(() => _subscriber.Asked.Count == 1);
        _subscriber.Answers = it => (200, it);
        await Asks("subscribe"); // another callback, which is told
        await WaitForDeliveries(1);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await WaitForDeliveries(2);
        Assert.Equal(2, _subscriber.Tried);
    }

    [Fact]
    public async Task an_unsubscribe_stops_pushes_only_after_the_subscriber_verifies_it()
    {
        var callback = await Asks("subscribe");
        await WaitForDeliveries(1);
        _subscriber.Answers = _ => (404, "");
        await Asks("unsubscribe", callback);
        await Waiting.Until(() => _subscriber.Asked.Count == 2);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await WaitForDeliveries(2);
        _subscriber.Answers = it => (200, it);
        await Asks("unsubscribe", callback);
        await Waiting.Until(() => _subscriber.Asked.Count == 3);
        var other = await Asks("subscribe");
        await WaitForDeliveries(3);
        Assert.NotEqual(callback, other);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé igjen");
        await WaitForDeliveries(4);
        Assert.Equal(4, _subscriber.Tried);
    }

    [Fact]
    public async Task renewing_a_subscription_replaces_the_secret_without_resending_the_feed()
    {
        var callback = await Asks("subscribe", secret: "før");
        await WaitForDeliveries(1);
        await Asks("subscribe", callback, secret: "nå");
        await Waiting.Until(() => _subscriber.Asked.Count == 2);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await WaitForDeliveries(2);
        Assert.True(_subscriber.Has.Last().IsSignedWith("nå"));
        Assert.Equal(2, _subscriber.Tried);
    }

    [Fact]
    public async Task a_failed_push_is_retried_with_the_current_feed()
    {
        _subscriber.Takes = () => Task.FromResult(500);
        await Asks("subscribe");
        await Waiting.Until(() => _subscriber.Tried == 1);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé på torsdag");
        _subscriber.Takes = () => Task.FromResult(200);
        await WaitForDeliveries(1);
        Assert.Contains("på torsdag", Assert.Single(_subscriber.Has).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_subscriber_that_answers_410_gets_no_more_pushes()
    {
        await using var other = await Subscriber.Start();
        _subscriber.Takes = () => Task.FromResult(410);
        await Asks("subscribe");
        await Waiting.Until(() => _subscriber.Tried == 1);
        await Asks("subscribe", other.NewCallback());
        await Waiting.Until(() => other.Has.Count == 1);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await Waiting.Until(() => other.Has.Count == 2);
        Assert.Equal(1, _subscriber.Tried);
    }

    [Fact]
    public async Task a_slow_subscriber_does_not_delay_other_subscribers()
    {
        await using var slow = await Subscriber.Start();
        TaskCompletionSource<int> release = new();
        slow.Takes = () => release.Task;
        await Asks("subscribe", slow.NewCallback());
        await Waiting.Until(() => slow.Tried == 1);
        await Asks("subscribe");
        await WaitForDeliveries(1);
        Assert.Equal((1, false, 0), (slow.Tried, slow.IsGivenUp, slow.Has.Count)); // the call to it still goes on
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await WaitForDeliveries(2);
        release.SetResult(200);
        await Waiting.Until(() => slow.Has.Any(it => it.Text.Contains("Kafé", StringComparison.Ordinal)));
        Assert.Contains("Kafé", slow.Has.Last().Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_later_unsubscribe_wins_over_a_subscribe_that_is_verified_late()
    {
        TaskCompletionSource<bool> release = new();
        var callback = _subscriber.NewCallback();
        _subscriber.AnswersLate = query =>
            query.Contains("hub.mode=subscribe", StringComparison.Ordinal) ? release.Task : Task.FromResult(true);
        await Asks("subscribe", callback);
        await Waiting.Until(() => _subscriber.Asked.Count == 1);
        await Asks("unsubscribe", callback);
        await Waiting.Until(() => _subscriber.Asked.Count == 2);
        await Waiting.Until(async () =>
            (
                await gateway
                    .Services.GetRequiredService<IDatabase>()
                    .Read(
                        // its answer is written down
                        Statement.Of($"SELECT id FROM push_request WHERE topic = {Topic}"),
                        row => row.Text("id"),
                        CancellationToken.None
                    )
            ).IsEmpty
        );
        release.SetResult(true);
        await Asks("subscribe");
        await WaitForDeliveries(1);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await WaitForDeliveries(2);
        Assert.Equal(2, _subscriber.Tried);
    }

    [Fact]
    public async Task an_expired_lease_ends_the_pushes_and_deletes_the_subscription()
    {
        await using var other = await Subscriber.Start();
        await Asks("subscribe", other.NewCallback());
        await Waiting.Until(() => other.Has.Count == 1);
        await Write($"UPDATE push_subscription SET until = {TestClock.Now} WHERE topic = {Topic}");
        await Asks("subscribe");
        await WaitForDeliveries(1);
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Kafé");
        await WaitForDeliveries(2);
        Assert.Equal(1, other.Tried);
        await Waiting.Until(async () =>
            (
                await gateway
                    .Services.GetRequiredService<IDatabase>()
                    .Read(
                        Statement.Of($"SELECT callback FROM push_subscription WHERE topic = {Topic}"),
                        row => row.Text("callback"),
                        CancellationToken.None
                    )
            ).Length <= 1
        );
    }

    [Fact]
    public async Task the_subscriber_of_a_vanished_feed_gets_a_denial()
    {
        await Asks("subscribe");
        await Waiting.Until(async () =>
            (
                await gateway
                    .Services.GetRequiredService<IDatabase>()
                    .Read(
                        // written down, not only sent
                        Statement.Of(
                            $"SELECT delivered FROM push_subscription WHERE topic = {Topic} AND delivered IS NOT NULL AND next IS NULL"
                        ),
                        row => row.Text("delivered"),
                        CancellationToken.None
                    )
            ).Length == 1
        );

        // Nothing ends a feed today; what an earlier release had and this one has not is such a one.
        var gone = Topic.Replace(_centre, "nobody-here", StringComparison.Ordinal);
        await Write(
            $"UPDATE push_topic SET topic = {gone}, feed = 'centres/nobody-here' WHERE topic = {Topic}",
            $"UPDATE push_subscription SET topic = {gone}, next = {TestClock.Now} WHERE topic = {Topic}"
        );
        await Waiting.Until(() => _subscriber.Asked.Count >= 2);
        Assert.Contains("hub.mode=denied", _subscriber.Asked.Last(), StringComparison.Ordinal);
        Assert.Contains($"hub.topic={Uri.EscapeDataString(gone)}", _subscriber.Asked.Last(), StringComparison.Ordinal);
        Assert.Equal(1, _subscriber.Tried);
    }

    [Fact]
    public async Task a_subscription_to_a_filtered_feed_pushes_only_matching_changes()
    {
        var topic = $"{gateway.Public.Http.BaseAddress}feeds/all.json?centre={_centre}";
        await Asks("subscribe", topic: topic);
        await WaitForDeliveries(1);
        await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre(), "Andres");
        await RunningGateway.PublishUpdate(gateway.Operator, _centre, "Vårt");
        await WaitForDeliveries(2);
        Assert.Contains("Vårt", _subscriber.Has.Last().Text, StringComparison.Ordinal);
        Assert.Equal(("application/feed+json", 2), (_subscriber.Has.Last().Type, _subscriber.Tried));
    }

    [
        Theory,
        InlineData(null),
        InlineData("https://example.org/feed"),
        InlineData("https://example.org/feeds/joint.atom")
    ]
    [
        InlineData("{site}feeds/centres/nobody-here.atom"),
        InlineData("{site}feeds/topics/nothing.atom"),
        InlineData("{site}feeds/networks/n/members.atom"),
        InlineData("{site}v1/feeds/joint"),
        InlineData("{site}feeds/joint.html")
    ]
    [
        InlineData("{site}feeds/joint.atom?cursor=x"),
        InlineData("{site}feeds/all.atom?topic=hope&centre=x"),
        InlineData("{site}feeds/joint.atom#x")
    ]
    public async Task subscribing_to_an_unknown_topic_url_gets_404(string? topic) =>
        await Sends("hub.topic", topic).IsProblem(404, "hub.topic_unknown");

    [Theory]
    [InlineData("hub.mode", "publish", "hub.mode_unknown"), InlineData("hub.mode", null, "hub.mode_unknown")]
    [
        InlineData("hub.callback", null, "hub.callback_refused"),
        InlineData("hub.callback", "ftp://example.org/", "hub.callback_refused"),
        InlineData("hub.callback", "https://u:p@example.org/", "hub.callback_refused")
    ]
    [
        InlineData("hub.callback", "https://example.org/#x", "hub.callback_refused"),
        InlineData("hub.callback", "https://example.org:22/", "hub.callback_refused"),
        InlineData("hub.callback", "/relative", "hub.callback_refused")
    ]
    [
        InlineData("hub.lease_seconds", "0", "hub.lease_invalid"),
        InlineData("hub.lease_seconds", "-1", "hub.lease_invalid"),
        InlineData("hub.lease_seconds", "a week", "hub.lease_invalid")
    ]
    [InlineData("hub.secret", "200", "hub.secret_too_long")]
    public async Task an_invalid_mode_callback_lease_or_secret_gets_422_with_its_code(
        string field,
        string? value,
        string code
    ) => await Sends(field, field == "hub.secret" ? new('x', 200) : value).IsProblem(422, code);

    /// <summary>
    /// One that is there already may renew, one may leave, and who has another server is not concerned.
    /// </summary>
    [Fact]
    public async Task a_callback_host_over_its_subscription_limit_gets_429()
    {
        await Fill("crowd.example.org");
        await Sends("hub.callback", "https://crowd.example.org/another").IsProblem(429, "hub.too_many");
        await Sends("hub.callback", "https://CROWD.example.org:8443/another").IsProblem(429, "hub.too_many");
        await Asks("subscribe", "https://crowd.example.org/1");
        await Asks("unsubscribe", "https://crowd.example.org/another");
        await Asks("subscribe");
        await WaitForDeliveries(1);
    }

    [Fact]
    public async Task a_subscriber_gets_a_denial_if_its_host_reaches_the_limit_during_verification()
    {
        TaskCompletionSource<bool> release = new();
        _subscriber.AnswersLate = query =>
            query.Contains("hub.mode=subscribe", StringComparison.Ordinal) ? release.Task : Task.FromResult(true);
        await Asks("subscribe");
        await Waiting.Until(() => _subscriber.Asked.Count == 1);
        await Fill("127.0.0.1");
        release.SetResult(true);
        await Waiting.Until(() => _subscriber.Asked.Count == 2);
        Assert.Contains("hub.mode=denied", _subscriber.Asked.Last(), StringComparison.Ordinal);
        Assert.Equal(0, _subscriber.Tried);
    }

    [Theory, InlineData("http://nettverk.example.org"), InlineData("http://nettverk.example.org:8080")]
    public async Task a_topic_url_is_accepted_under_the_host_name_of_the_request(string site)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, "/websub")
        {
            Headers = { Host = new Uri(site).Authority },
        };
        request.Content = new FormUrlEncodedContent([
            new("hub.mode", "subscribe"),
            new("hub.topic", $"{site}/feeds/centres/{_centre}.atom"),
            new("hub.callback", _subscriber.NewCallback()),
        ]);
        using var answer = await gateway.Public.Http.SendAsync(request);
        Assert.Equal(202, (int)answer.StatusCode);
        await WaitForDeliveries(1);
        Assert.Contains(
            $"{site}/feeds/centres/{_centre}.atom",
            _subscriber.Has.Single().Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_json_request_to_the_hub_gets_415() =>
        await Asker.Post("/websub", new { mode = "subscribe" }).IsProblem(415, "hub.media_type");

    private async Task<string> Asks(
        string mode,
        string? callback = null,
        string? secret = null,
        string? lease = null,
        string? topic = null
    )
    {
        callback ??= _subscriber.NewCallback();
        Dictionary<string, string> form = new(StringComparer.Ordinal)
        {
            ["hub.mode"] = mode,
            ["hub.topic"] = topic ?? Topic,
            ["hub.callback"] = callback,
        };
        if (secret is not null)
        {
            form["hub.secret"] = secret;
        }

        if (lease is not null)
        {
            form["hub.lease_seconds"] = lease;
        }

        using FormUrlEncodedContent content = new(form);
        await Asker.Send("POST", "/websub", content).IsStatus(202);
        return callback;
    }

    /// <summary>Sends a request that is right but for one field, whatever is answered.</summary>
    private async Task<Reply> Sends(string field, string? value)
    {
        Dictionary<string, string> form = new(StringComparer.Ordinal)
        {
            ["hub.mode"] = "subscribe",
            ["hub.topic"] = Topic,
            ["hub.callback"] = _subscriber.NewCallback(),
            ["hub.secret"] = new('x', 199),
            ["hub.lease_seconds"] = "600",
        };
        form[field] = value?.Replace("{site}", gateway.Public.Http.BaseAddress!.ToString(), StringComparison.Ordinal)
            ?? "";
        using FormUrlEncodedContent content = new(form);
        return await Asker.Send("POST", "/websub", content);
    }

    /// <summary>
    /// Gives a server as many subscriptions as one may have, until this test is over. None of them is ever to be told.
    /// </summary>
    private Task Fill(string server)
    {
        var limit = (long)Subscriptions.MaxPerServer;
        return Write(
            $"""
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {limit})
            INSERT INTO push_subscription (id, topic, callback, server, until, failures)
            SELECT {_centre} || i, {Topic}, {$"https://{server}/"} || i, {server}, {TestClock.Now.AddDays(1)}, 0 FROM n
            """
        );
    }

    private async Task Write(params FormattableString[] statements) =>
        await gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute([.. statements.Select(it => Statement.Of(it))]);
                await session.Commit();
                return true;
            });

    private Task WaitForDeliveries(int count) => Waiting.Until(() => _subscriber.Has.Count >= count);
}
