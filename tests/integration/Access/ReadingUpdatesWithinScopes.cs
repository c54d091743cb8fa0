using NetworkBackend.Api;

namespace NetworkBackend.Tests.Access;

/// <summary>A key with scopes reads drafts and members' news only with a permission for updates.</summary>
[Collection("site")]
public class ReadingUpdatesWithinScopes(RunningGateway gateway)
{
    private static readonly string[] reading = ["updates.read", "updates.write", "updates.publish"];

    [Theory]
    [InlineData("sources.read", false)]
    [InlineData("webhooks.read", false)]
    [InlineData("registrations.read", false)]
    [InlineData("activities.write", false)]
    [InlineData("consents.write", false)]
    [InlineData("sources.write", false)]
    [InlineData("updates.read", true)]
    [InlineData("updates.write", true)]
    [InlineData("updates.publish", true)]
    public Task only_a_key_with_an_updates_scope_sees_drafts_and_members_only_news(string permission, bool sees) =>
        Sees(permission, sees);

    [Fact, Trait("Size", "long")]
    public async Task of_all_scopes_only_the_updates_scopes_reveal_drafts_and_members_only_news()
    {
        foreach (var permission in ApiConcepts.Operations.GrantablePermissionsFor(Role.Leader))
        {
            await Sees(permission, reading.Contains(permission));
        }
    }

    [Theory]
    [InlineData("consents.write", true)]
    [InlineData("sources.read", false)]
    public async Task an_invited_centres_key_sees_the_draft_only_with_a_scope_for_answering(
        string permission,
        bool sees
    )
    {
        var (owner, invited) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var draft = (await RunningGateway.Draft(gateway.Operator, owner, invite: [invited])).Text("id");
        var key = await gateway.IssueKeyFor(invited, "editor", permission);
        Assert.Equal(sees ? 200 : 404, (await key.Get($"/v1/updates/{draft}")).Status);
        Assert.Equal(sees, (await key.Get($"/v1/updates?owner={owner}")).Items.Any());
        Assert.Equal(sees, (await key.Get($"/v1/updates?owner={owner}&state=inviting")).Items.Any());
        if (sees)
        {
            await key.Post($"/v1/updates/{draft}/consents/{invited}", new { answer = "accept" }).IsStatus(200);
        }
    }

    [Fact]
    public async Task tasks_hide_draft_titles_from_a_key_without_the_updates_read_scope()
    {
        var centre = await gateway.CreateCentre();
        await RunningGateway.Draft(gateway.Operator, centre, "Hemmelig");
        var tasksPath = $"/v1/centres/{centre}/waiting";
        Assert.Equal(
            "",
            (await (await gateway.IssueKeyFor(centre, "reader", "notices.read")).Get(tasksPath))
                .Items.Single()
                .GetProperty("title")
                .GetString()
        );
        Assert.Equal(
            "Hemmelig",
            (await (await gateway.IssueKeyFor(centre, "reader", "notices.read", "updates.read")).Get(tasksPath))
                .Items.Single()
                .GetProperty("title")
                .GetString()
        );
    }

    [Fact]
    public async Task drafting_from_unpublished_minutes_without_an_activities_scope_gets_404()
    {
        var centre = await gateway.CreateCentre();
        var proposed = ExampleItems.Activity(centre, format: "digital", period: "2020-01");
        var activity = (await gateway.Operator.Post("/v1/activities", proposed)).IsStatus(201).Text("id");
        await gateway
            .Operator.Put(
                $"/v1/activities/{activity}/minutes",
                new { title = "Referat", text = "Hemmelig." },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        var draft = new { owner = centre, source = new { activity, part = "minutes" } };
        Assert.Equal(
            404,
            (await (await gateway.IssueKeyFor(centre, "editor", "updates.write")).Post("/v1/updates", draft)).Status
        );
        await (await gateway.IssueKeyFor(centre, "editor", "updates.write", "activities.write"))
            .Post("/v1/updates", draft)
            .IsStatus(201);
    }

    private async Task Sees(string permission, bool sees)
    {
        var (centre, network) = (await gateway.CreateCentre(), await gateway.CreateNetwork());
        var members = new[] { new { member = centre, role = "member" } };
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
        var draft = (await RunningGateway.Draft(gateway.Operator, centre)).Text("id");
        var inside = (
            await gateway.Operator.Post(
                "/v1/updates",
                ExampleItems.Update(centre, centre, audience: "members", networks: [network], publish: true)
            )
        )
            .IsStatus(201)
            .Text("id");
        var key = await gateway.IssueKeyFor(centre, "leader", permission);
        foreach (
            var path in new[]
            {
                $"/v1/updates/{draft}",
                $"/v1/updates/{draft}/revisions",
                $"/v1/updates/{draft}/revisions/1",
                $"/v1/updates/{inside}",
                $"/v1/feeds/networks/{network}/members",
                $"/feeds/networks/{network}/members.atom",
                $"/v1/feeds/networks/{network}/members/stream",
                $"/v1/changes/networks/{network}/members",
            }
        )
        {
            var (answer, toThePublic) = (await key.Get(path), await gateway.Public.Get(path));
            Assert.Equal((permission, path, sees ? 200 : toThePublic.Status), (permission, path, answer.Status));
            Assert.Equal(404, toThePublic.Status);
        }

        foreach (
            var path in new[]
            {
                $"/v1/updates?owner={centre}",
                $"/v1/updates?owner={centre}&state=draft",
                $"/v1/search?q={centre}&kind=update",
            }
        )
        {
            Assert.Equal((permission, path, sees), (permission, path, (await key.Get(path)).Items.Any()));
        }

        Assert.Equal((permission, sees), (permission, await Lists(key, $"networks/{network}/members")));
    }

    private static async Task<bool> Lists(Client key, string feed)
    {
        for (var next = "/v1/feeds?limit=100"; next is not null; )
        {
            var page = await key.Get(next);
            if (page.Items.Any(it => it.GetProperty("feed").GetString() == feed))
            {
                return true;
            }

            next = page.Json.GetProperty("next").GetString();
        }

        return false;
    }
}
