namespace NetworkBackend.Tests.Networks;

[Collection("gateway")]
[Trait("Size", "rest")]
public class PublishingAsAMember(RunningGateway gateway)
{
    [Fact]
    public async Task revoking_the_permission_to_publish_blocks_new_updates_but_not_edits()
    {
        var network = await SmallNetwork.Start(gateway);
        var id = await Publish(network);
        var path = $"/v1/updates/{id}";

        await network.Coordinator.Patch(network.Path, new { membersPublish = false }, IfMatch.Any).IsStatus(200);
        await network
            .Municipality.Post("/v1/updates", network.Update(network.Member))
            .IsProblem(403, "network.centres_only");
        await network.Municipality.Post($"{network.Path}/members/{network.Member}/leave", null).IsStatus(200);
        await network
            .Municipality.Post("/v1/updates", network.Update(network.Member))
            .IsProblem(403, "update.not_a_member");

        await network.Municipality.Patch(path, new { tags = new[] { "rettet" } }, IfMatch.Any).IsStatus(200);
        await network
            .Municipality.Patch(path, new { networks = Array.Empty<string>() }, IfMatch.Any)
            .IsProblem(422, "update.owner_not_a_centre");
        await Expect(id, isListed: true, $"/v1/feeds/networks/{network.Id}");
    }

    [Fact]
    public async Task a_members_update_is_in_the_common_lists_only_while_a_centre_co_publishes()
    {
        var network = await SmallNetwork.Start(gateway);
        var id = await Publish(network);
        var consentPath = $"/v1/updates/{id}/consents/{network.Centre}";
        string[] lists =
        [
            "/v1/feeds/all?",
            "/v1/feeds/topics/hope?",
            "/feeds/all.rss?",
            "/v1/updates?",
            "/v1/search?q=veileder&",
        ];
        string[] common = ["/v1/feeds/all", "/nyheter", .. lists.Select(it => $"{it}tag={network.Id}")];
        string[] own =
        [
            $"/feeds/members/{network.Member}.atom",
            $"/feeds/networks/{network.Id}.json",
            $"/nettverk/{network.Id}",
            $"/organisasjoner/{network.Member}",
            $"/nyheter/{id}",
            "/sok?q=veileder",
            $"/del?member={network.Member}",
            .. lists.Select(it => $"{it}member={network.Member}"),
            .. lists.Select(it => $"{it}network={network.Id}"),
        ];
        await Expect(id, isListed: false, common);
        await Expect(id, isListed: true, own);

        await network
            .Municipality.Patch($"/v1/updates/{id}", new { inviteCentres = new[] { network.Centre } }, IfMatch.Any)
            .IsStatus(200);
        await network.Coordinator.Post(consentPath, new { answer = "accept" }).IsStatus(200);
        await Expect(id, isListed: true, [.. common, .. own]);
        await Expect(id, isListed: false, "/v1/feeds/joint", $"/v1/feeds/joint?network={network.Id}");

        await network.Coordinator.Post(consentPath, new { answer = "withdraw" }).IsStatus(200);
        await Expect(id, isListed: false, common);
        await Expect(id, isListed: true, own);
    }

    [Fact]
    public async Task an_update_lists_member_organisations_separately_from_centres()
    {
        var network = await SmallNetwork.Start(gateway);
        var path =
            $"/v1/updates/{(await network.Coordinator.Post("/v1/updates", network.Update(network.Centre))).Text("id")}";
        await network
            .Coordinator.Patch(path, new { inviteMembers = new[] { "ingen" } }, IfMatch.Any)
            .IsProblem(422, "member.unknown");
        await network
            .Coordinator.Patch(path, new { inviteMembers = new[] { network.Member } }, IfMatch.Any)
            .IsStatus(200);
        Assert.Empty((await gateway.Public.Get(path)).Json.GetProperty("members").EnumerateArray());
        await network.Municipality.Post($"{path}/consents/{network.Member}", new { answer = "accept" }).IsStatus(200);
        await Publish(network);

        foreach (var list in new[] { "/v1/updates", "/v1/feeds/all" })
        {
            var items = (await gateway.Public.Get($"{list}?member={network.Member}")).Items.Select(it =>
                $"{it.GetProperty("ownerKind")} {it.GetProperty("centres").GetArrayLength()} {it.GetProperty("members").GetArrayLength()}"
            );
            Assert.Equal(["member 0 1", "centre 1 1"], items);
        }
    }

    [Theory]
    [InlineData(true, "public", "withdrawn")]
    [InlineData(false, "members", "withdrawn")]
    [InlineData(false, "public", "published")]
    public async Task the_coordinator_can_permanently_remove_an_update_from_the_network(
        bool isOfMember,
        string audience,
        string state
    )
    {
        var network = await SmallNetwork.Start(gateway);
        var (owner, client) = isOfMember
            ? (network.Member, network.Municipality)
            : (network.Centre, network.Coordinator);
        var id = (await client.Post("/v1/updates", network.Update(owner, audience))).Text("id");
        var remove = $"{network.Path}/updates/{id}/remove";
        var body = new { reason = "Reklame" };

        await network.Municipality.Post(remove, body).IsProblem(403, "membership.not_coordinator");
        await network.Coordinator.Post(remove, body).IsStatus(204);
        await network.Coordinator.Post(remove, body).IsStatus(204);

        var update = await client.Get($"/v1/updates/{id}");
        Assert.Equal(state, update.Text("state"));
        Assert.Equal("Reklame", update.Json.GetProperty("removedFrom")[0].GetProperty("reason").GetString());
        Assert.False((await gateway.Public.Get($"/v1/updates/{id}")).Json.TryGetProperty("removedFrom", out _));
        Assert.Contains((await client.Get($"/v1/centres/{owner}/waiting")).Items, it =>
            it.GetProperty("type").GetString() == "network.removed"
        );
        await Expect(id, isListed: false, $"/v1/feeds/networks/{network.Id}", $"/v1/feeds/all?network={network.Id}");
        await client
            .Patch($"/v1/updates/{id}", new { networks = new[] { network.Id } }, IfMatch.Any)
            .IsProblem(409, "network.removed");
    }

    private static async Task<string> Publish(SmallNetwork network) =>
        (await network.Municipality.Post("/v1/updates", network.Update(network.Member))).IsStatus(201).Text("id");

    private Task Expect(string id, bool isListed, params string[] paths) =>
        SmallNetwork.Expect(gateway, id, isListed, paths);
}
