using System.Text.Json;

namespace NetworkBackend.Tests.Feeds;

[Collection("gateway")]
[Trait("Size", "rest")]
public class PinningInAFeed(RunningGateway gateway)
{
    private static readonly object later = new { until = "2099-07-01T09:00" };

    [Fact]
    public async Task a_pinned_update_is_shown_first_immediately_and_also_at_its_own_position()
    {
        var (centre, editor, updates) = await Published(3);
        var feedPath = $"/v1/feeds/centres/{centre}";
        var before = await gateway.Public.Get(feedPath);
        Assert.Empty(Pins(before));

        var pinned = await editor.Put($"{feedPath}/pins/{updates[0]}", later);
        Assert.Equal(
            (200, $"centres/{centre}", updates[0], "2099-07-01T07:00:00+00:00"),
            (pinned.Status, pinned.Text("feed"), pinned.Text("update"), pinned.Text("until"))
        );

        var after = await gateway.Public.Get(feedPath);
        Assert.NotEqual(before.Tag, after.Tag);
        Assert.Equal([(updates[0], "2099-07-01T07:00:00+00:00")], Pins(after));
        Assert.Equal(updates.Reverse(), after.Items.Select(it => it.GetProperty("update").GetString()));
        Assert.All(after.Items, it => Assert.False(it.TryGetProperty("pinnedUntil", out JsonElement _)));

        Assert.Equal(204, (await editor.Delete($"{feedPath}/pins/{updates[0]}")).Status);
        Assert.Empty(Pins(await gateway.Public.Get(feedPath)));
        Assert.Equal(204, (await editor.Delete($"{feedPath}/pins/{updates[0]}")).Status);
    }

    [Fact]
    public async Task a_pinned_update_older_than_the_first_page_shows_its_current_revision()
    {
        var (centre, editor, updates) = await Published(1);
        var (feed, path) = ($"/v1/feeds/centres/{centre}", $"/v1/updates/{updates[0]}");
        Assert.Equal(200, (await editor.Put($"{feed}/pins/{updates[0]}", later)).Status);
        for (var i = 0; i < 105; i++)
        {
            await RunningGateway.PublishUpdate(editor, centre);
        }

        Assert.Equal([updates[0]], Pins(await gateway.Public.Get(feed)).Select(it => it.Update));
        var texts = new[]
        {
            new
            {
                language = "nb",
                title = "Nå",
                body = "",
            },
            new
            {
                language = "en",
                title = "Now",
                body = "",
            },
        };
        await editor.Patch(path, new { texts }, ("If-Match", (await editor.Get(path)).Tag!));
        Assert.Equal("Nå", First(await gateway.Public.Get(feed)).GetProperty("title").GetString());
        Assert.Equal("Now", First(await gateway.Public.Get($"{feed}?lang=en")).GetProperty("title").GetString());

        var page = await gateway.Public.Get($"{feed}?limit=100");
        Assert.Single(Pins(page));
        var older = await gateway.Public.Get(page.Json.GetProperty("next").GetString()!);
        Assert.Empty(Pins(older));
        Assert.Contains(older.Items, it => it.GetProperty("update").GetString() == updates[0]);

        Assert.Equal(200, (await editor.Post($"{path}/redactions", new { revision = 2, reason = "Et navn" })).Status);
        Assert.Empty(Pins(await gateway.Public.Get(feed)));
    }

    [Fact]
    public async Task a_pin_ends_when_the_centre_withdraws_its_consent()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (editor, invited) = (
            await gateway.IssueKeyFor(owner, "editor"),
            await gateway.IssueKeyFor(other, "editor")
        );
        var draft = await RunningGateway.Draft(editor, owner, invite: [other]);
        var path = $"/v1/updates/{draft.Text("id")}";
        await editor.Post($"{path}/publish", null, ("If-Match", draft.Tag!));
        var (pin, feed) = ($"/v1/feeds/centres/{other}/pins/{draft.Text("id")}", $"/v1/feeds/centres/{other}");
        await invited.Put(pin, later).IsProblem(404, "feed.no_entry");
        await invited.Post($"{path}/consents/{other}", new { answer = "accept" });
        Assert.Equal(200, (await invited.Put(pin, later)).Status);
        await invited.Post($"{path}/consents/{other}", new { answer = "withdraw" });
        Assert.Empty(Pins(await gateway.Public.Get(feed)));
        await invited.Post($"{path}/consents/{other}", new { answer = "accept" });
        var back = await gateway.Public.Get(feed);
        Assert.Single(back.Items);
        Assert.Empty(Pins(back));
    }

    [Fact]
    public async Task only_editors_of_the_feeds_organisation_can_pin()
    {
        var (centre, editor, updates) = await Published(1);
        var (reader, stranger) = (
            await gateway.IssueKeyFor(centre, "reader"),
            await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader")
        );
        var pinPath = $"/v1/feeds/centres/{centre}/pins/{updates[0]}";
        await gateway.Public.Put(pinPath, later).IsProblem(401, "auth.required");
        await stranger.Put(pinPath, later).IsProblem(403, "feed.not_yours");
        await stranger.Delete(pinPath).IsProblem(403, "feed.not_yours");
        await reader.Put(pinPath, later).IsProblem(403, "role.editor_required");
        await editor.Put($"/v1/feeds/all/pins/{updates[0]}", later).IsProblem(403, "feed.not_operator");
        await editor.Put($"/v1/feeds/topics/hope/pins/{updates[0]}", later).IsProblem(403, "feed.not_operator");
        await (await gateway.IssueKeyFor(centre, "editor", "updates.write"))
            .Put(pinPath, later)
            .IsProblem(403, "auth.out_of_scope");
        Assert.Equal(
            200,
            (await (await gateway.IssueKeyFor(centre, "editor", "feeds.pin")).Put(pinPath, later)).Status
        );
        Assert.Equal(204, (await gateway.Operator.Delete(pinPath)).Status);
        await editor.Put($"/v1/feeds/centres/nobody/pins/{updates[0]}", later).IsProblem(404, "feed.not_found");
        await gateway
            .Operator.Put($"/v1/feeds/centres/nobody/pins/{updates[0]}", later)
            .IsProblem(404, "feed.not_found");
        await gateway.Operator.Put($"/v1/feeds/nothing/pins/{updates[0]}", later).IsProblem(404, "feed.not_found");
        await editor.Put($"/v1/feeds/centres/{centre}/pins/x", later).IsProblem(400, "id.invalid");
    }

    [Fact]
    public async Task only_coordinators_can_pin_in_a_members_only_feed_and_outsiders_get_404()
    {
        var (network, coordinator, member) = (
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        foreach (var (id, role) in new[] { (coordinator, "coordinator"), (member, "member") })
        {
            Assert.Equal(
                200,
                (
                    await gateway.Operator.Put(
                        $"/v1/networks/{network}/members:sync",
                        new { members = new[] { new { member = id, role } } }
                    )
                ).Status
            );
        }

        var (editor, colleague) = (
            await gateway.IssueKeyFor(coordinator, "editor"),
            await gateway.IssueKeyFor(member, "editor")
        );
        var draft = await editor.Post(
            "/v1/updates",
            ExampleItems.Update(coordinator, "Innad", body: "", audience: "members", networks: [network])
        );
        await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        var feedPath = $"/v1/feeds/networks/{network}/members";
        var pinPath = $"{feedPath}/pins/{draft.Text("id")}";
        await (await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader"))
            .Put(pinPath, later)
            .IsProblem(404, "feed.not_found");
        await colleague.Put(pinPath, later).IsProblem(403, "feed.not_yours");
        Assert.Equal(200, (await editor.Put(pinPath, later)).Status);
        Assert.Single(Pins(await colleague.Get(feedPath)));
        await editor
            .Put($"/v1/feeds/networks/{network}/pins/{draft.Text("id")}", later)
            .IsProblem(404, "feed.no_entry");
    }

    [Theory]
    [InlineData("2099-03-29T02:30", 422, "time.skipped_hour")]
    [InlineData("2020-01-01T09:00", 422, "feed.pin_past")]
    [InlineData("i morgen", 400, "body.invalid")]
    public async Task a_pin_with_a_past_or_invalid_end_time_is_refused(string until, int status, string code)
    {
        var (centre, editor, updates) = await Published(1);
        await editor.Put($"/v1/feeds/centres/{centre}/pins/{updates[0]}", new { until }).IsProblem(status, code);
    }

    [Fact]
    public async Task an_eleventh_pin_gets_409_and_a_retried_pin_is_idempotent()
    {
        var (centre, editor, updates) = await Published(11);
        var feedPath = $"/v1/feeds/centres/{centre}";
        foreach (var update in updates.Take(10))
        {
            Assert.Equal(
                200,
                (await editor.Put($"{feedPath}/pins/{update}", later, ("Idempotency-Key", "\"once\""))).Status
            );
        }

        await editor.Put($"{feedPath}/pins/{updates[10]}", later).IsProblem(409, "feed.too_many_pins");
        Assert.Equal(updates.Take(10).Reverse(), Pins(await gateway.Public.Get(feedPath)).Select(it => it.Update));
        await editor
            .Put($"{feedPath}/pins/{updates[3]}", new { until = "2099-08-01T09:00" }, ("Idempotency-Key", "\"once\""))
            .IsProblem(422, "idempotency.mismatch");
        Assert.Equal(
            200,
            (await editor.Put($"{feedPath}/pins/{updates[3]}", new { until = "2099-08-01T09:00" })).Status
        );
        Assert.Equal(
            "true",
            (await editor.Put($"{feedPath}/pins/{updates[3]}", later, ("Idempotency-Key", "\"once\""))).Header(
                "Idempotency-Replayed"
            )
        );
        Assert.Contains((updates[3], "2099-08-01T07:00:00+00:00"), Pins(await gateway.Public.Get(feedPath)));
    }

    [Fact]
    public async Task a_pin_appears_in_the_centres_audit_log()
    {
        var (centre, editor, updates) = await Published(1);
        Assert.Equal(200, (await editor.Put($"/v1/feeds/centres/{centre}/pins/{updates[0]}", later)).Status);
        var history = await (await gateway.IssueKeyFor(centre, "leader")).Get("/v1/audit?type=feed.entry_pinned");
        Assert.Equal(
            $"A machine client of {centre}, as editor, pinned the update {updates[0]} in the feed centres/{centre} until 2099-07-01T07:00:00Z.",
            Assert.Single(history.Items).GetProperty("sentence").GetString()
        );
    }

    private static (string Update, string Until)[] Pins(Reply page) =>
        [
            .. page
                .Json.GetProperty("pinned")
                .EnumerateArray()
                .Select(it => (it.GetProperty("update").GetString()!, it.GetProperty("pinnedUntil").GetString()!)),
        ];

    private static JsonElement First(Reply page) => page.Json.GetProperty("pinned")[0];

    private async Task<(string Centre, Client Editor, string[] Updates)> Published(int count)
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var updates = new string[count];
        for (var i = 0; i < count; i++)
        {
            updates[i] = (await RunningGateway.PublishUpdate(editor, centre, $"Nr {i}")).Text("id");
        }

        return (centre, editor, updates);
    }
}
