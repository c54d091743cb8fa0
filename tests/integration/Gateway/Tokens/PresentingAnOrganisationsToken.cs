using NetworkBackend.Api.Http.Auth.Tokens;

namespace NetworkBackend.Tests.Gateway.Tokens;

[Collection("gateway")]
[Trait("Size", "rest")]
public class PresentingAnOrganisationsToken(RunningGateway gateway)
{
    private const string Audience = "https://network.example";

    private static object Consumer(string number) => new { authority = "iso6523-actorid-upis", ID = $"0192:{number}" };

    private Client With(object consumer, string scope = "network:read", object? audience = null) =>
        gateway.Public.With(
            gateway.Machines.IssueToken(
                new
                {
                    consumer,
                    scope,
                    aud = audience,
                    client_id = "somebody",
                }
            )
        );

    // The gateway is shared with other tests, and a number is one member's; each process asks for others.
    private readonly Random _random = new(Environment.ProcessId);

    /// <summary>A member with an organisation number that no other has.</summary>
    private async Task<(string Member, string Number)> Numbered()
    {
        while (true)
        {
            var first = _random.Next(80_000_000, 99_999_999);
            var number = Enumerable
                .Range(0, 10)
                .Select(it => $"{first}{it}")
                .FirstOrDefault(NetworkBackend.Members.OrganisationNumber.IsValid);
            var member = gateway.UniqueName("numbered");
            if (
                number is not null
                && (
                    await gateway.Operator.Put(
                        $"/v1/members/{member}",
                        new
                        {
                            kind = "municipality",
                            name = member,
                            organisationNumber = number,
                        },
                        ("If-None-Match", "*")
                    )
                ).Status == 201
            )
            {
                return (member, number);
            }
        }
    }

    [Fact]
    public async Task a_token_acts_for_the_organisation_with_its_organisation_number()
    {
        var (member, number) = await Numbered();
        var network = await gateway.CreateNetwork();
        await With(Consumer(number)).Get($"/v1/centres/{member}/staff").IsStatus(200);
        await With(Consumer(number), audience: Audience).Get($"/v1/centres/{member}/staff").IsStatus(200);
        await With(new { Identifier = new { Authority = "iso6523-actorid-upis", ID = $"0192:{number}" } })
            .Get($"/v1/centres/{member}/staff")
            .IsStatus(200);
        await With(new { Identifier = new { Authority = "iso6523-actorid-upis", ID = $"9908:{number}" } })
            .Get($"/v1/centres/{member}/staff")
            .IsStatus(200);
        await With(Consumer(number), audience: "unspecified").Get($"/v1/centres/{member}/staff").IsStatus(200);
        await With(new { Authority = "iso6523-actorid-upis", id = $"0192:{number}" })
            .Get($"/v1/centres/{member}/staff")
            .IsStatus(200);
        await With(Consumer(number))
            .Get($"/v1/centres/{await gateway.CreateCentre()}/staff")
            .IsProblem(403, "staff.not_yours");
        await With(Consumer(number), "network:write")
            .Post($"/v1/networks/{network}/applications", new { member })
            .IsProblem(403, "membership.not_leader");
    }

    public static TheoryData<string> WrongConsumers() =>
        [
            "\"0192:974760673\"",
            """{ "authority": "iso6523-actorid-upis" }""",
            """{ "ID": "0192:974760673" }""",
            """{ "authority": "other", "ID": "0192:974760673" }""",
            """{ "authority": "iso6523-actorid-upis", "ID": "0007:974760673" }""",
            """{ "authority": "iso6523-actorid-upis", "ID": "974760673" }""",
            """{ "authority": "iso6523-actorid-upis", "ID": "0192:97476067" }""",
            """{ "authority": "iso6523-actorid-upis", "ID": "0192:974760673:1" }""",
            """{ "authority": "iso6523-actorid-upis", "ID": "0192:974760673", "id": "0192:974760674" }""",
            "null",
            "[]",
        ];

    [Theory]
    [MemberData(nameof(WrongConsumers))]
    public async Task a_token_with_an_invalid_consumer_claim_gets_401(string consumer) =>
        await With(System.Text.Json.JsonDocument.Parse(consumer).RootElement)
            .Get("/v1/centres")
            .IsProblem(401, "auth.invalid_token");

    [Fact]
    public async Task a_token_without_a_known_scope_or_a_known_organisation_gets_403()
    {
        var (_, number) = await Numbered();
        foreach (
            var scope in new[]
            {
                "",
                "other:read",
                "network",
                "network:",
                "network:everything",
                "read",
                "network:read:more",
            }
        )
        {
            await With(Consumer(number), scope).Get("/v1/centres").IsProblem(403, "auth.no_scope");
        }

        await With(Consumer("123456785")).Get("/v1/centres").IsProblem(403, "auth.unknown_organisation");
        await With(Consumer(number))
            .Get("/v1/centres", ("Acting-For", await gateway.CreateCentre()))
            .IsProblem(403, "auth.not_acting_there");
    }

    [Fact]
    public async Task an_organisations_token_is_limited_to_its_scopes()
    {
        var (member, number) = await Numbered();
        await With(Consumer(number), "network:read")
            .Post("/v1/updates", RunningGateway.DraftBody(member))
            .IsProblem(403, "role.editor_required");
        await With(Consumer(number), "network:updates.publish")
            .Post("/v1/updates", RunningGateway.DraftBody(member))
            .IsProblem(403, "auth.out_of_scope");
        await With(Consumer(number), "network:updates.write")
            .Post("/v1/updates", RunningGateway.DraftBody(member))
            .IsProblem(422, "update.owner_not_a_centre");
        await With(Consumer(number), "other:x network:read network:write")
            .Post("/v1/updates", RunningGateway.DraftBody(member))
            .IsProblem(422, "update.owner_not_a_centre");
        await With(Consumer(number), "network:keys.write network:read")
            .Get("/v1/keys")
            .IsProblem(403, "key.not_leader");
    }

    [Fact]
    public void each_issuer_subject_and_organisation_gives_a_distinct_credential_id()
    {
        TokenClaims[] presented =
        [
            new(new() { Address = "https://a.example" }, "1", []),
            new(new() { Address = "https://a.example" }, "2", []),
            new(new() { Address = "https://b.example" }, "1", []),
        ];
        var credentials = presented
            .SelectMany(it => new[] { it.DerivePseudoKeyId(new("kbt")), it.DerivePseudoKeyId(new("varres")) })
            .ToArray();
        Assert.Distinct(credentials);
        Assert.All(credentials, it => Assert.True(NetworkBackend.Keys.KeyId.TryFrom(it.Value, out var _)));
    }
}
