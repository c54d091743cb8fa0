namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class WritingConditionally(RunningGateway gateway)
{
    [Fact]
    public async Task a_put_with_if_none_match_creates_once_and_then_gets_412()
    {
        var path = $"/v1/centres/{gateway.UniqueName("once")}";
        var made = await gateway.Operator.Put(path, new { kind = "local", name = "A" }, ("If-None-Match", "*"));
        Assert.Equal((201, path, "\"1\""), (made.Status, made.Header("Location"), made.Tag));
        var again = await gateway
            .Operator.Put(path, new { kind = "local", name = "B" }, ("If-None-Match", "*"))
            .IsProblem(412, "precondition.exists");
        Assert.Equal(made.Tag, again.Tag);
    }

    [Fact]
    public async Task a_put_with_the_current_etag_succeeds_and_with_an_outdated_etag_gets_412()
    {
        var path = $"/v1/centres/{await gateway.CreateCentre()}";
        var seen = await gateway.Public.Get(path);
        var changed = await gateway.Operator.Put(path, new { kind = "local", name = "Ny" }, ("If-Match", seen.Tag!));
        Assert.Equal(200, changed.Status);
        Assert.NotEqual(seen.Tag, changed.Tag);
        Assert.Equal(
            "Ny",
            (await gateway.Public.Get(path, ("If-Position", changed.Header("X-Position")!))).Text("name")
        );
        var stale = await gateway
            .Operator.Put(path, new { kind = "local", name = "Nyere" }, ("If-Match", seen.Tag!))
            .IsProblem(412, "precondition.failed");
        Assert.Equal(changed.Tag, stale.Tag);
    }

    [Theory]
    [InlineData("centres")]
    [InlineData("networks")]
    [InlineData("members")]
    public async Task a_put_of_the_unchanged_get_response_keeps_the_etag(string what)
    {
        var path = what switch
        {
            "centres" => $"/v1/centres/{await gateway.CreateCentre()}",
            "networks" => $"/v1/networks/{await gateway.CreateNetwork()}",
            _ => $"/v1/members/{await gateway.CreateMember()}",
        };
        var seen = await gateway.Public.Get(path);
        var same = await gateway.Operator.Send(
            "PUT",
            path,
            Client.Raw(System.Text.Encoding.UTF8.GetString(seen.Body)),
            ("If-Match", seen.Tag!)
        );
        Assert.Equal((200, seen.Tag), (same.Status, same.Tag));
    }

    [Fact]
    public async Task if_match_star_changes_an_existing_resource_and_gets_412_for_a_missing_one()
    {
        var path = $"/v1/centres/{await gateway.CreateCentre()}";
        Assert.Equal(200, (await gateway.Operator.Put(path, new { kind = "local", name = "Ny" }, IfMatch.Any)).Status);
        await gateway
            .Operator.Put("/v1/centres/not-there", new { kind = "local", name = "Ny" }, IfMatch.Any)
            .IsProblem(412, "precondition.failed");
    }

    [Theory]
    [InlineData("/v1/centres/no-such", "PUT", """{"kind":"local","name":"n"}""")]
    [InlineData("/v1/networks/no-such", "PUT", """{"kind":"regional","name":"n"}""")]
    [InlineData("/v1/members/no-such", "PUT", """{"kind":"ngo","name":"n"}""")]
    [InlineData("/v1/persons", "POST", """{"name":"n"}""")]
    public async Task if_match_on_a_missing_resource_gets_412_with_an_explanation(
        string path,
        string method,
        string body
    )
    {
        var reply = await gateway
            .Operator.Send(method, path, Client.Raw(body), ("If-Match", "\"1\""))
            .IsProblem(412, "precondition.failed");
        Assert.StartsWith("The resource does not exist", reply.Text("detail"), StringComparison.Ordinal);
        Assert.Null(reply.Tag);
    }

    [Theory]
    [InlineData("PUT", "/v1/centres/{centre}", """{"kind":"local","name":"n"}""")]
    [InlineData("PUT", "/v1/networks/{centre}-n", """{"kind":"regional","name":"n"}""")]
    [InlineData("PUT", "/v1/members/{centre}-m", """{"kind":"ngo","name":"n"}""")]
    [InlineData("PATCH", "/v1/updates/{update}", "{}")]
    [InlineData("POST", "/v1/updates/{update}/publish", "")]
    [InlineData("POST", "/v1/updates/{update}/withdraw", """{"reason":"r"}""")]
    public async Task a_change_without_a_precondition_header_gets_428(string method, string path, string body)
    {
        var centre = await gateway.CreateCentre();
        var draft = await RunningGateway.Draft(gateway.Operator, centre);
        var there = path.Replace("{centre}", centre, StringComparison.Ordinal)
            .Replace("{update}", draft.Text("id"), StringComparison.Ordinal);
        await gateway
            .Operator.Send(method, there, body == "" ? null : Client.Raw(body))
            .IsProblem(428, "precondition.required");
    }

    [Theory]
    [InlineData("W/\"99\"")]
    [InlineData("\"abc\"")]
    [InlineData("\"99\"")]
    public async Task an_if_match_other_than_the_current_etag_gets_412(string tag) =>
        await gateway
            .Operator.Put(
                $"/v1/centres/{await gateway.CreateCentre()}",
                new { kind = "local", name = "n" },
                ("If-Match", tag)
            )
            .IsProblem(412, "precondition.failed");

    [Fact]
    public async Task an_etag_weakened_by_a_proxy_is_accepted_only_while_current()
    {
        var centrePath = $"/v1/centres/{await gateway.CreateCentre()}";
        var weakened = ("If-Match", $"W/{(await gateway.Operator.Get(centrePath)).Tag}");

        await gateway.Operator.Patch(centrePath, new { place = "Hamar" }, weakened).IsStatus(200);
        await gateway
            .Operator.Patch(centrePath, new { place = "Bodø" }, weakened)
            .IsProblem(412, "precondition.failed");
    }

    [Fact]
    public async Task a_body_id_that_differs_from_the_url_gets_400() =>
        await gateway
            .Operator.Put(
                $"/v1/centres/{gateway.UniqueName("c")}",
                new
                {
                    id = "other",
                    kind = "local",
                    name = "n",
                },
                ("If-None-Match", "*")
            )
            .IsProblem(400, "body.invalid");

    [Fact]
    public async Task a_merge_patch_changes_only_the_named_fields_and_null_gets_422()
    {
        var centre = await gateway.CreateCentre();
        var draft = await RunningGateway.Draft(gateway.Operator, centre, topics: ["hope"]);
        var path = $"/v1/updates/{draft.Text("id")}";
        var patched = await gateway.Operator.Send(
            "PATCH",
            path,
            Client.Raw("""{"tags":["a"]}""", "application/merge-patch+json"),
            ("If-Match", draft.Tag!)
        );
        Assert.Equal(200, patched.Status);
        Assert.Equal(["hope"], patched.Json.GetProperty("topics").EnumerateArray().Select(it => it.GetString()));
        Assert.Equal(["a"], patched.Json.GetProperty("tags").EnumerateArray().Select(it => it.GetString()));
        var same = await gateway.Operator.Patch(path, new { tags = new[] { "a" } }, ("If-Match", patched.Tag!));
        Assert.Equal((200, patched.Tag), (same.Status, same.Tag));
        await gateway
            .Operator.Send("PATCH", path, Client.Raw("""{"tags":null}"""), ("If-Match", patched.Tag!))
            .IsProblem(422, "patch.null");
    }

    [Fact]
    public async Task a_412_for_an_update_lists_the_changes_since_the_callers_etag()
    {
        var (owner, asked) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (one, other) = (await gateway.IssueKeyFor(owner, "editor"), await gateway.IssueKeyFor(owner, "leader"));
        var read = await RunningGateway.PublishUpdate(one, owner);
        var path = $"/v1/updates/{read.Text("id")}";
        await other.Patch(path, new { tags = new[] { "a" }, inviteCentres = new[] { asked } }, ("If-Match", read.Tag!));
        var current = await (await gateway.IssueKeyFor(asked, "editor")).Post(
            $"{path}/consents/{asked}",
            new { answer = "accept" }
        );

        var refused = await one.Patch(path, new { topics = new[] { "hope" } }, ("If-Match", read.Tag!))
            .IsProblem(412, "precondition.failed");

        Assert.Equal(current.Tag, refused.Tag);
        Assert.Equal(
            [
                ("update.revised", owner, "tags"),
                ("update.centres_invited", owner, $"centres.{asked}"),
                ("update.consent_given", asked, $"centres.{asked}"),
            ],
            refused
                .Json.GetProperty("since")
                .EnumerateArray()
                .Select(json =>
                    (
                        json.GetProperty("type").GetString(),
                        json.GetProperty("organisation").GetString(),
                        string.Join(' ', json.GetProperty("changed").EnumerateArray().Select(name => name.GetString()))
                    )
                )
        );
        await (await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor"))
            .Patch(path, new { topics = new[] { "hope" } }, ("If-Match", read.Tag!))
            .IsProblem(403, "update.not_owner");
    }
}
