using System.Text.Json;

namespace NetworkBackend.Tests.Keys;

[Collection("gateway")]
public class LimitingAKey(RunningGateway gateway)
{
    [Fact]
    public async Task a_key_with_an_empty_scope_list_has_no_permissions()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var issued = await leader
            .Post(
                "/v1/keys",
                new
                {
                    label = "nothing",
                    organisation = centre,
                    role = "leader",
                    scopes = Array.Empty<string>(),
                }
            )
            .IsStatus(201);
        var key = gateway.Public.With(issued.Text("key"));

        await key.Post("/v1/updates", RunningGateway.DraftBody(centre)).IsProblem(403, "auth.out_of_scope");
        await key.Get("/v1/keys").IsProblem(403, "auth.out_of_scope");
        await key.Get($"/v1/centres/{centre}/staff").IsProblem(403, "auth.out_of_scope");
        Assert.Empty(
            (await key.Get("/v1/keys/current")).IsStatus(200).Json.GetProperty("permissions").EnumerateArray()
        );
        var listed = (await leader.Get("/v1/keys")).Items.Single(it =>
            it.GetProperty("label").GetString() == "nothing"
        );
        Assert.Equal(
            ("[]", true),
            (listed.GetProperty("scopes").GetRawText(), listed.GetProperty("limited").GetBoolean())
        );
    }

    [Fact]
    public async Task a_key_issued_without_a_scope_list_is_not_limited()
    {
        var centre = await gateway.CreateCentre();
        var issued = await gateway
            .Operator.Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "editor",
                }
            )
            .IsStatus(201);
        Assert.Equal(
            ("[]", JsonValueKind.False),
            (issued.Json.GetProperty("scopes").GetRawText(), issued.Json.GetProperty("limited").ValueKind)
        );
        await RunningGateway.Draft(gateway.Public.With(issued.Text("key")), centre);
    }

    [Fact]
    public async Task a_limited_key_cannot_gain_scopes_by_issuing_or_rotation()
    {
        var centre = await gateway.CreateCentre();
        var issuer = await gateway.IssueKeyFor(centre, "leader", "keys.write");
        await issuer
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "leader",
                }
            )
            .IsProblem(403, "key.beyond_scopes");
        var nothing = await issuer
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "leader",
                    scopes = Array.Empty<string>(),
                }
            )
            .IsStatus(201);

        var next = await gateway.Operator.Post($"/v1/keys/{nothing.Text("id")}/rotate", null).IsStatus(201);

        await gateway.Public.With(next.Text("key")).Get("/v1/keys").IsProblem(403, "auth.out_of_scope");
    }

    [Fact]
    public async Task a_sign_in_link_with_scopes_gets_422()
    {
        var link = new
        {
            label = "l",
            role = "operator",
            purpose = "sign-in-link",
            scopes = Array.Empty<string>(),
        };
        await gateway.Operator.Post("/v1/keys", link).IsProblem(422, "key.link_with_scopes");
    }
}
