using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class PresentingACredential(RunningGateway gateway)
{
    [Theory]
    [InlineData("Bearer")]
    [InlineData("Bearer abc")]
    [InlineData("Bearer rbs_short_secret")]
    [InlineData("Bearer rbs_aaaaaaaaaaaa_")]
    [InlineData("Basic YTpi")]
    [InlineData("rbs_aaaaaaaaaaaa_bbbbbbbbbbbb")]
    public async Task a_malformed_credential_gets_401_even_on_a_public_endpoint(string field) =>
        Assert.Equal(
            AuthenticationChallenges.Rejected,
            (await gateway.Public.Get("/v1/centres", ("Authorization", field)))
                .IsProblem(401, "auth.invalid")
                .Header("WWW-Authenticate")
        );

    [Fact]
    public async Task a_malformed_credential_gets_401_also_for_a_cached_feed_page()
    {
        await gateway.Public.Get("/v1/feeds/all");
        Assert.Equal(401, (await gateway.Public.Get("/v1/feeds/all", ("Authorization", "Bearer nonsense"))).Status);
    }

    [Fact]
    public async Task a_key_id_with_another_keys_secret_gets_401()
    {
        var id = (await gateway.IssueKeyFor(await gateway.CreateCentre(), "reader")).Key!.Split('_')[1];
        var secret = gateway.Operator.Key!.Split('_')[2];
        await gateway.Public.With($"rbs_{id}_{secret}").Get("/v1/centres").IsProblem(401, "auth.invalid_key");
    }

    [Fact]
    public async Task a_revoked_key_gets_401_from_the_next_request_on()
    {
        var centre = await gateway.CreateCentre();
        var issued = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = centre,
                role = "reader",
            }
        );
        var reader = gateway.Public.With(issued.Text("key"));
        Assert.Equal(200, (await reader.Get("/v1/centres")).Status);
        var revoked = await gateway.Operator.Delete($"/v1/keys/{issued.Text("id")}");
        Assert.Equal(204, revoked.Status);
        Assert.NotNull(revoked.Header("X-Position"));
        await reader.Get("/v1/centres").IsProblem(401, "auth.invalid_key");
        Assert.Equal(204, (await gateway.Operator.Delete($"/v1/keys/{issued.Text("id")}")).Status);
    }

    [Fact]
    public async Task a_write_without_a_credential_gets_401_with_a_plain_challenge() =>
        Assert.Equal(
            AuthenticationChallenges.Plain,
            (await gateway.Public.Post("/v1/updates", null)).IsProblem(401, "auth.required").Header("WWW-Authenticate")
        );

    [Fact]
    public async Task a_403_for_an_insufficient_role_names_no_permission()
    {
        var centre = await gateway.CreateCentre();
        var reader = await gateway.IssueKeyFor(centre, "reader");
        var reply = await reader
            .Post("/v1/updates", RunningGateway.DraftBody(centre))
            .IsProblem(403, "role.editor_required");
        Assert.False(reply.Json.TryGetProperty("permission", out var _));
    }

    [Fact]
    public async Task a_request_outside_the_keys_scopes_gets_403_with_the_missing_permission()
    {
        var centre = await gateway.CreateCentre();
        var writer = await gateway.IssueKeyFor(centre, "editor", "updates.write");
        var draft = await RunningGateway.Draft(writer, centre);
        var reply = await writer
            .Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsProblem(403, "auth.out_of_scope");
        Assert.Equal("updates.publish", reply.Text("permission"));
        Assert.Equal(200, (await writer.Get("/v1/centres")).Status);
    }

    [Theory]
    [InlineData(
        "editor",
        "keys.write",
        "activities.write, centres.write, consents.write, consultations.write, feeds.pin, "
    )]
    [InlineData("leader", "status.read", "centres.write")]
    [InlineData("reader", "updates.write", "identities.write, keys.rotate, notices.read, ")]
    public async Task issuing_a_key_with_a_scope_beyond_its_role_gets_422(string role, string scope, string says)
    {
        var reply = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = await gateway.CreateCentre(),
                role,
                scopes = new[] { scope },
            }
        );
        Assert.Contains(says, reply.IsProblem(422, "key.scope_beyond_role").Text("detail"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task key_responses_are_no_store_and_the_key_list_shows_no_secret()
    {
        var centre = await gateway.CreateCentre();
        var issued = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = centre,
                role = "leader",
            }
        );
        Assert.Equal("no-store", issued.Header("Cache-Control"));
        Assert.Equal($"/v1/keys/{issued.Text("id")}", issued.Header("Location"));
        var list = await gateway.Public.With(issued.Text("key")).Get("/v1/keys");
        Assert.Equal("no-store", list.Header("Cache-Control"));
        Assert.Equal([issued.Text("id")], list.Items.Select(it => it.GetProperty("id").GetString()));
        Assert.DoesNotContain("rbs_", System.Text.Encoding.UTF8.GetString(list.Body), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_personal_key_gets_401_after_the_persons_role_is_removed()
    {
        var centre = await gateway.CreateCentre();
        var person = (await gateway.Operator.Post("/v1/persons", new { name = "Kari" })).Text("id");
        Assert.Equal(
            200,
            (await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" })).Status
        );
        var key = (
            await gateway.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "editor",
                    person,
                }
            )
        ).Text("key");
        Assert.Equal(200, (await gateway.Public.With(key).Get("/v1/centres")).Status);
        Assert.Equal(204, (await gateway.Operator.Delete($"/v1/centres/{centre}/staff/{person}")).Status);
        Assert.Equal(401, (await gateway.Public.With(key).Get("/v1/centres")).Status);
    }
}
