namespace NetworkBackend.Tests.Persons;

/// <summary>What a leader can do with the id of somebody else's colleague, which every joint response shows.</summary>
[Collection("gateway")]
public class BelongingToOneOrganisation(RunningGateway gateway)
{
    [Fact]
    public async Task another_organisations_leader_cannot_read_or_add_a_centres_staff_member()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (person, key) = await Colleague(centre);
        var stranger = await gateway.IssueKeyFor(other, "leader");

        var refused = await stranger
            .Put($"/v1/centres/{other}/staff/{person}", new { role = "reader" })
            .IsProblem(404, "person.not_found");
        Assert.Contains("ask the operator", refused.Text("detail"), StringComparison.Ordinal);
        var nobody = await stranger
            .Put($"/v1/centres/{other}/staff/per-{new string('a', 32)}", new { role = "reader" })
            .IsProblem(404, "person.not_found");
        Assert.Equal(nobody.Text("detail"), refused.Text("detail"));
        await stranger
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = other,
                    role = "reader",
                    person,
                }
            )
            .IsProblem(409, "key.beyond_person");
        await stranger.Get($"/v1/persons/{person}").IsProblem(404, "person.not_found");
        await key.Get($"/v1/persons/{person}").IsStatus(200);
    }

    /// <summary>
    /// The operator gave the second role. The leaders there make keys and links for the person, but do not become them.
    /// </summary>
    [Fact]
    public async Task one_organisations_key_cannot_manage_the_account_of_a_person_with_roles_in_two()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (person, key) = await Colleague(centre);
        await gateway.Operator.Put($"/v1/centres/{other}/staff/{person}", new { role = "editor" }).IsStatus(200);
        var issued = await (await gateway.IssueKeyFor(other, "leader")).Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = other,
                role = "editor",
                person,
            }
        );
        var made = gateway.Public.With(issued.IsStatus(201).Text("key"));

        var token = gateway.Staff.IssueToken(
            new { sub = gateway.UniqueName("subject"), aud = "https://network.example" }
        );
        foreach (var client in new[] { key, made })
        {
            await client.Get($"/v1/persons/{person}").IsProblem(403, "person.acts_elsewhere");
            await client.Get($"/v1/persons/{person}/export").IsProblem(403, "person.acts_elsewhere");
            await client
                .Patch($"/v1/persons/{person}", new { email = "x@senteret.example" })
                .IsProblem(403, "person.acts_elsewhere");
            await client.Post($"/v1/persons/{person}/erase", null).IsProblem(403, "person.acts_elsewhere");
            await client
                .Post($"/v1/persons/{person}/identities", new { token })
                .IsProblem(403, "person.acts_elsewhere");
        }

        var seen = (await (await gateway.IssueKeyFor(centre, "leader")).Get($"/v1/persons/{person}"))
            .IsStatus(200)
            .Json.GetRawText();
        Assert.Contains(centre, seen, StringComparison.Ordinal);
        Assert.DoesNotContain(other, seen, StringComparison.Ordinal);
        await RunningGateway.Draft(made, other);
        await RunningGateway.Draft(key, centre);
        await gateway.Operator.Get($"/v1/persons/{person}/export").IsStatus(200);
        await gateway.Operator.Post($"/v1/persons/{person}/identities", new { token }).IsStatus(201);
    }

    [Fact]
    public async Task a_centre_cannot_erase_or_promote_a_colleague_with_an_operator_key()
    {
        var centre = await gateway.CreateCentre();
        var (person, key) = await Colleague(centre);
        await gateway
            .Operator.Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    role = "operator",
                    person,
                }
            )
            .IsStatus(201);

        await key.Post($"/v1/persons/{person}/erase", null).IsProblem(403, "person.acts_elsewhere");
        var leader = await gateway.IssueKeyFor(centre, "leader");
        await leader
            .Put($"/v1/centres/{centre}/staff/{person}", new { role = "leader" })
            .IsProblem(403, "staff.needs_operator");
        await leader.Put($"/v1/centres/{centre}/staff/{person}", new { role = "reader" }).IsStatus(200);
    }

    [Fact]
    public async Task a_former_employer_gets_404_once_the_person_joins_another_organisation()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (person, _) = await Colleague(centre);
        var former = await gateway.IssueKeyFor(centre, "leader");
        await former.Delete($"/v1/centres/{centre}/staff/{person}").IsStatus(204);
        await former.Get($"/v1/persons/{person}").IsStatus(200);
        await gateway.Operator.Put($"/v1/centres/{other}/staff/{person}", new { role = "editor" }).IsStatus(200);

        await former.Get($"/v1/persons/{person}").IsProblem(404, "person.not_found");
        await former.Patch($"/v1/persons/{person}", new { name = "K" }).IsProblem(404, "person.not_found");
        await former
            .Put($"/v1/centres/{centre}/staff/{person}", new { role = "reader" })
            .IsProblem(404, "person.not_found");
        await former.Delete($"/v1/centres/{other}/staff/{person}").IsProblem(403, "staff.not_leader");
    }

    /// <summary>Somebody whom a centre's leader registered, and a key that the leader made for them.</summary>
    private async Task<(string Person, Client Key)> Colleague(string centre)
    {
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var person = (await leader.Post("/v1/persons", new { name = "Kari Nordmann", email = "kari@senteret.example" }))
            .IsStatus(201)
            .Text("id");
        await leader.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" }).IsStatus(200);
        var key = await leader.Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = centre,
                role = "editor",
                person,
            }
        );
        return (person, gateway.Public.With(key.IsStatus(201).Text("key")));
    }
}
