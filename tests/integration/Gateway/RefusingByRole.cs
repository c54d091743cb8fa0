namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class RefusingByRole(RunningGateway gateway)
{
    private const string Missing = "upd-aaaaaaaaaaaaaaaaaaaaaaaa";

    public static TheoryData<string, string, string> Writes() =>
        new()
        {
            { "PATCH", "", """{"tags":["a"]}""" },
            { "POST", "/publish", "{}" },
            { "POST", "/withdraw", """{"reason":"r"}""" },
            { "POST", "/consents/{other}", """{"answer":"accept"}""" },
        };

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task an_outsiders_request_about_a_draft_gets_the_same_404_as_a_missing_update(
        string method,
        string path,
        string body
    )
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var draft = await RunningGateway.Draft(gateway.Operator, owner);
        var there = path.Replace("{other}", other, StringComparison.Ordinal);
        foreach (var role in new[] { "reader", "editor", "leader" })
        {
            var outsider = await gateway.IssueKeyFor(other, role);
            var hidden = await outsider.Send(
                method,
                $"/v1/updates/{draft.Text("id")}{there}",
                Client.Raw(body),
                ("If-Match", "\"1\"")
            );
            var missing = await outsider.Send(
                method,
                $"/v1/updates/{Missing}{there}",
                Client.Raw(body),
                ("If-Match", "\"1\"")
            );
            hidden.IsProblem(404, "update.not_found");
            Assert.Equal(missing.Said(), hidden.Said());
            Assert.Equal(missing.Headers.Keys.Order(), hidden.Headers.Keys.Order());
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("/revisions")]
    public async Task only_the_owner_invited_centres_and_operators_can_read_a_draft(string path)
    {
        var (owner, invited, other) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var draft = await RunningGateway.Draft(gateway.Operator, owner, invite: [invited]);
        var itemPath = $"/v1/updates/{draft.Text("id")}{path}";
        foreach (var client in new[] { gateway.Public, await gateway.IssueKeyFor(other, "leader") })
        {
            var hidden = await client.Get(itemPath).IsProblem(404, "update.not_found");
            Assert.Equal((await client.Get($"/v1/updates/{Missing}{path}")).Said(), hidden.Said());
        }

        foreach (
            var client in new[]
            {
                await gateway.IssueKeyFor(owner, "reader"),
                await gateway.IssueKeyFor(invited, "reader"),
                gateway.Operator,
            }
        )
        {
            Assert.Equal(200, (await client.Get(itemPath)).Status);
        }
    }

    [Fact]
    public async Task a_draft_is_listed_only_for_the_owner_and_invited_centres()
    {
        var (owner, invited, other) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        await RunningGateway.Draft(gateway.Operator, owner, invite: [invited]);
        var path = $"/v1/updates?owner={owner}";
        Assert.Empty((await gateway.Public.Get(path)).Items);
        Assert.Empty((await (await gateway.IssueKeyFor(other, "leader")).Get(path)).Items);
        Assert.Single((await (await gateway.IssueKeyFor(owner, "reader")).Get(path)).Items);
        Assert.Single((await (await gateway.IssueKeyFor(invited, "reader")).Get(path)).Items);
        Assert.Empty((await gateway.Public.Get($"{path}&state=draft")).Items);
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/centres/{owner}")).Items);
    }

    [Theory]
    [InlineData("PATCH", "", """{"tags":["a"]}""")]
    [InlineData("POST", "/publish", "{}")]
    [InlineData("POST", "/withdraw", """{"reason":"r"}""")]
    public async Task a_reader_of_the_owning_centre_gets_403_for_changing_a_draft(
        string method,
        string path,
        string body
    )
    {
        var owner = await gateway.CreateCentre();
        var draft = await RunningGateway.Draft(gateway.Operator, owner);
        var reader = await gateway.IssueKeyFor(owner, "reader");
        var reply = await reader.Send(
            method,
            $"/v1/updates/{draft.Text("id")}{path}",
            Client.Raw(body),
            ("If-Match", draft.Tag!)
        );
        Assert.False(reply.IsProblem(403, "role.editor_required").Json.TryGetProperty("permission", out var _));
    }

    [Theory]
    [InlineData("/v1/centres/quite-new", "local", "centre.not_operator")]
    [InlineData("/v1/members/quite-new", "ngo", "member.not_operator")]
    [InlineData("/v1/networks/quite-new", "national", "network.not_operator")]
    public async Task a_leader_gets_403_for_creating_a_centre_a_member_or_a_national_network(
        string path,
        string kind,
        string code
    )
    {
        var leader = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        await leader.Put(path, new { kind, name = "n" }, ("If-None-Match", "*")).IsProblem(403, code);
    }

    [Fact]
    public async Task a_leader_gets_403_for_writing_on_behalf_of_another_centre()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        await (await gateway.IssueKeyFor(other, "leader"))
            .Post("/v1/updates", RunningGateway.DraftBody(owner))
            .IsProblem(403, "update.not_owner");
        await (await gateway.IssueKeyFor(other, "leader"))
            .Put($"/v1/centres/{owner}", new { kind = "local", name = "n" }, ("If-Match", "\"1\""))
            .IsStatus(403);
        await (await gateway.IssueKeyFor(other, "leader"))
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = owner,
                    role = "reader",
                }
            )
            .IsStatus(403);
    }

    [Fact]
    public async Task only_an_editor_of_the_invited_centre_can_answer_its_invitation()
    {
        var (owner, invited, other) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var draft = await RunningGateway.Draft(gateway.Operator, owner, invite: [invited]);
        var published = await gateway.Operator.Post(
            $"/v1/updates/{draft.Text("id")}/publish",
            null,
            ("If-Match", draft.Tag!)
        );
        Assert.Equal(200, published.Status);
        var consentsPath = $"/v1/updates/{draft.Text("id")}/consents";
        var accept = new { answer = "accept" };
        await (await gateway.IssueKeyFor(other, "editor"))
            .Post($"{consentsPath}/{other}", accept)
            .IsProblem(403, "update.not_invited");
        await (await gateway.IssueKeyFor(other, "editor"))
            .Post($"{consentsPath}/{invited}", accept)
            .IsProblem(403, "consent.not_your_centre");
        await (await gateway.IssueKeyFor(owner, "editor"))
            .Post($"{consentsPath}/{invited}", accept)
            .IsProblem(403, "consent.not_your_centre");
        await (await gateway.IssueKeyFor(invited, "reader"))
            .Post($"{consentsPath}/{invited}", accept)
            .IsProblem(403, "role.editor_required");
        Assert.Equal(
            200,
            (await (await gateway.IssueKeyFor(invited, "editor")).Post($"{consentsPath}/{invited}", accept)).Status
        );
    }

    [Fact]
    public async Task the_public_view_of_an_update_hides_pending_invitations_and_has_another_etag()
    {
        var (owner, invited) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var draft = await RunningGateway.Draft(gateway.Operator, owner, invite: [invited]);
        var path = $"/v1/updates/{draft.Text("id")}";
        await gateway.Operator.Post($"{path}/publish", null, ("If-Match", draft.Tag!));
        var (whole, part) = (await gateway.Operator.Get(path), await gateway.Public.Get(path));
        Assert.Equal(
            (2, 1),
            (whole.Json.GetProperty("centres").GetArrayLength(), part.Json.GetProperty("centres").GetArrayLength())
        );
        Assert.NotEqual(whole.Tag, part.Tag);
    }
}
