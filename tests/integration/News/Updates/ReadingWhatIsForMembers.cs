namespace NetworkBackend.Tests.Updates;

[Collection("gateway")]
public class ReadingWhatIsForMembers(RunningGateway gateway)
{
    [Fact]
    public async Task outsiders_see_no_trace_of_a_members_only_update()
    {
        var (network, owner) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        var (editor, stranger) = (
            await gateway.IssueKeyFor(owner, "editor"),
            await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader")
        );
        await Join(network, owner);
        await Publish(editor, For(network, owner, "public"));
        string[] pages =
        [
            "/v1/feeds",
            "/v1/feeds/all",
            "/v1/feeds/joint",
            $"/v1/feeds/centres/{owner}",
            $"/v1/feeds/networks/{network}",
            "/v1/feeds/topics/hope",
            $"/v1/updates?network={network}",
            $"/v1/updates?owner={owner}",
            $"/v1/updates?centre={owner}&state=published",
            "/v1/updates?tag=inne",
            "/v1/changes",
        ];
        var before = await Seen(pages, gateway.Public, stranger);

        var path = $"/v1/updates/{(await Publish(editor, For(network, owner, "members"))).Text("id")}";
        var mine = await editor.Get(path);

        Assert.Equal(before, await Seen(pages, gateway.Public, stranger));
        foreach (var client in new[] { gateway.Public, stranger })
        {
            foreach (var address in new[] { path, $"{path}/revisions", $"{path}/revisions/1" })
            {
                await client.Get(address).IsProblem(404, "update.not_found");
                await client.Get(address, ("If-None-Match", mine.Tag!)).IsProblem(404, "update.not_found");
                await client.Get(address, ("If-None-Match", "*")).IsProblem(404, "update.not_found");
            }

            await client.Get($"/v1/feeds/networks/{network}/members").IsProblem(404, "feed.not_found");
        }

        await stranger
            .Patch(path, new { tags = new[] { "x" } }, ("If-Match", mine.Tag!))
            .IsProblem(404, "update.not_found");
        await stranger
            .Post($"{path}/withdraw", new { reason = "r" }, ("If-Match", "\"99\""))
            .IsProblem(404, "update.not_found");
        await stranger.Post($"{path}/consents/{owner}", new { answer = "accept" }).IsProblem(404, "update.not_found");
    }

    [Fact]
    public async Task a_member_reads_members_only_updates_and_gets_404_after_leaving_the_network()
    {
        var (network, owner, member) = (
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateMember()
        );
        var (editor, reader) = (
            await gateway.IssueKeyFor(owner, "editor"),
            await gateway.IssueKeyFor(member, "reader")
        );
        await Join(network, owner);
        await Join(network, member);
        var id = (await Publish(editor, For(network, owner, "members"))).Text("id");
        var (path, feed) = ($"/v1/updates/{id}", $"/v1/feeds/networks/{network}/members");

        var seen = await reader.Get(path);
        Assert.Equal(
            (200, "members", "no-cache, private"),
            (seen.Status, seen.Text("audience"), seen.Header("Cache-Control"))
        );
        Assert.Equal(304, (await reader.Get(path, ("If-None-Match", seen.Tag!))).Status);
        Assert.Equal(200, (await reader.Get($"{path}/revisions/1")).Status);
        Assert.Equal(
            [id],
            (await reader.Get($"/v1/updates?network={network}")).Items.Select(it => it.GetProperty("id").GetString())
        );
        Assert.Contains($"networks/{network}/members", await Feeds(reader));
        var page = await reader.Get(feed);
        Assert.Equal([id], page.Items.Select(it => it.GetProperty("update").GetString()));
        await reader.Post($"{path}/publish", null, ("If-Match", seen.Tag!)).IsProblem(403, "update.not_owner");

        Assert.Equal(200, (await gateway.Operator.Post($"/v1/networks/{network}/members/{member}/leave", null)).Status);
        await reader.Get(path, ("If-None-Match", seen.Tag!)).IsProblem(404, "update.not_found");
        await reader.Get(feed, ("If-None-Match", page.Tag!)).IsProblem(404, "feed.not_found");
        Assert.Empty((await reader.Get($"/v1/updates?network={network}")).Items);
        Assert.DoesNotContain($"networks/{network}/members", await Feeds(reader));
    }

    private static async Task<List<string?>> Feeds(Client reader)
    {
        List<string?> feeds = [];
        for (string? next = "/v1/feeds?limit=100"; next is not null; )
        {
            var page = await reader.Get(next);
            feeds.AddRange(page.Items.Select(it => it.GetProperty("feed").GetString()));
            next = page.Json.GetProperty("next").GetString();
        }

        return feeds;
    }

    [Fact]
    public async Task an_invited_centre_outside_the_network_can_read_a_members_only_update()
    {
        var (network, owner, asked) = (
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        await Join(network, owner);
        var path =
            $"/v1/updates/{(await Publish(await gateway.IssueKeyFor(owner, "editor"), For(network, owner, "members", asked))).Text("id")}";
        var invited = await gateway.IssueKeyFor(asked, "editor");

        Assert.Equal(200, (await invited.Get(path)).Status);
        Assert.Equal(200, (await invited.Post($"{path}/consents/{asked}", new { answer = "accept" })).Status);
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/centres/{asked}")).Items);
        Assert.Single((await invited.Get($"/v1/updates?centre={asked}")).Items);
    }

    [Fact]
    public async Task a_withdrawn_members_only_update_gives_410_to_members_and_404_to_the_public()
    {
        var (network, owner, member) = (
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var (editor, reader) = (
            await gateway.IssueKeyFor(owner, "editor"),
            await gateway.IssueKeyFor(member, "reader")
        );
        await Join(network, owner);
        await Join(network, member);
        var published = await Publish(editor, For(network, owner, "members"));
        var path = $"/v1/updates/{published.Text("id")}";
        var changes = (await gateway.Public.Get("/v1/changes?limit=100")).Said();

        Assert.Equal(
            200,
            (await editor.Post($"{path}/withdraw", new { reason = "Feil dato" }, ("If-Match", published.Tag!))).Status
        );

        await reader.Get(path).IsProblem(410, "update.withdrawn");
        await gateway.Public.Get(path).IsProblem(404, "update.not_found");
        Assert.Empty((await reader.Get($"/v1/feeds/networks/{network}/members")).Items);
        Assert.Equal(changes, (await gateway.Public.Get("/v1/changes?limit=100")).Said());
    }

    [Fact]
    public async Task a_members_only_update_needs_a_network_and_its_audience_is_fixed_after_an_invitation()
    {
        var (network, other, owner, asked) = (
            await gateway.CreateNetwork(),
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var editor = await gateway.IssueKeyFor(owner, "editor");
        await Join(network, owner);
        await Join(other, owner);
        await editor
            .Post("/v1/updates", ExampleItems.Update(owner, body: "", audience: "members"))
            .IsProblem(422, "update.members_of_nothing");

        var draft = await editor.Post("/v1/updates", For(network, owner, "members"));
        var path = $"/v1/updates/{draft.Text("id")}";
        var open = await editor.Patch(path, new { audience = "public" }, ("If-Match", draft.Tag!));
        Assert.Equal("public", open.Text("audience"));
        var shut = await editor.Patch(
            path,
            new { audience = "members", networks = new[] { network, other } },
            ("If-Match", open.Tag!)
        );
        await editor
            .Patch(path, new { networks = Array.Empty<string>() }, ("If-Match", shut.Tag!))
            .IsProblem(422, "update.members_of_nothing");
        var inviting = await editor.Patch(path, new { inviteCentres = new[] { asked } }, ("If-Match", shut.Tag!));
        await editor
            .Patch(path, new { audience = "public" }, ("If-Match", inviting.Tag!))
            .IsProblem(409, "update.audience_fixed");
        var published = await editor.Post($"{path}/publish", null, ("If-Match", inviting.Tag!));
        await editor
            .Patch(path, new { audience = "public" }, ("If-Match", published.Tag!))
            .IsProblem(409, "update.audience_fixed");
        var fewer = await editor.Patch(path, new { networks = new[] { other } }, ("If-Match", published.Tag!));
        Assert.Equal(200, fewer.Status);
        Assert.Empty((await editor.Get($"/v1/feeds/networks/{network}/members")).Items);
        await editor
            .Patch(path, new { networks = new[] { network, other } }, ("If-Match", fewer.Tag!))
            .IsProblem(409, "update.audience_fixed");
    }

    /// <summary>All that they are shown, with every tag, as one text.</summary>
    private static async Task<string> Seen(string[] pages, params Client[] who)
    {
        List<string> seen = [];
        foreach (var page in pages.SelectMany(page => who.Select(client => (page, client))))
        {
            var reply = await page.client.Get(
                $"{page.page}{(page.page.Contains('?', StringComparison.Ordinal) ? "&" : "?")}limit=100"
            );
            Assert.Equal(200, reply.Status);
            seen.Add($"{page.page} {reply.Tag} {reply.Json}");
        }

        return string.Join('\n', seen);
    }

    private static object For(string network, string owner, string audience, params string[] invite) =>
        ExampleItems.Update(
            owner,
            "Innad",
            body: "For medlemmene.",
            audience,
            networks: [network],
            inviteCentres: invite,
            topics: ["hope"],
            tags: ["inne"]
        );

    private static async Task<Reply> Publish(Client editor, object update)
    {
        var draft = await editor.Post("/v1/updates", update);
        Assert.Equal(201, draft.Status);
        var published = await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        Assert.Equal(200, published.Status);
        return published;
    }

    private async Task Join(string network, string organisation)
    {
        Assert.Equal(
            201,
            (await gateway.Operator.Post($"/v1/networks/{network}/invitations", new { member = organisation })).Status
        );
        Assert.Equal(
            200,
            (await gateway.Operator.Post($"/v1/networks/{network}/members/{organisation}/accept", new { })).Status
        );
    }
}
