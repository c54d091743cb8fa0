using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Tests.Persons;

/// <summary>A leader can make an invitation for a colleague and link a login of their own with it.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class SigningInWhereOneWasInvited(RunningGateway gateway)
{
    private string TokenOf(string subject) =>
        gateway.Staff.IssueToken(new { sub = subject, aud = "https://network.example" });

    private Client As(string subject) => gateway.Public.With(TokenOf(subject));

    /// <summary>Links somebody's login to a person, with an invitation of a centre's leader.</summary>
    private async Task<string> Link(string centre, string person)
    {
        var subject = gateway.UniqueName("subject");
        await Link(centre, person, subject);
        return subject;
    }

    private async Task Link(string centre, string person, string subject)
    {
        var invitation = await (await gateway.IssueKeyFor(centre, "leader")).Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = centre,
                role = "editor",
                person,
                scopes = new[] { "identities.write" },
            }
        );
        await gateway
            .Public.With(invitation.IsStatus(201).Text("key"))
            .Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) })
            .IsStatus(201);
    }

    private async Task<string> Colleague(string centre)
    {
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var person = (await leader.Post("/v1/persons", new { name = "Kari" })).IsStatus(201).Text("id");
        await leader.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" }).IsStatus(200);
        return person;
    }

    [Fact]
    public async Task an_identity_cannot_act_for_a_second_organisation_until_an_operator_links_the_identity_again()
    {
        var (first, second) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var person = await Colleague(first);
        var (hers, leaders) = (await Link(first, person), await Link(first, person));
        await gateway.Operator.Put($"/v1/centres/{second}/staff/{person}", new { role = "leader" }).IsStatus(200);

        foreach (var subject in new[] { hers, leaders })
        {
            await As(subject).Get($"/v1/centres/{first}/staff").IsStatus(200);
            await As(subject).Get($"/v1/centres/{second}/staff").IsProblem(403, "staff.not_yours");
            await As(subject)
                .Get($"/v1/centres/{second}/staff", ("Acting-For", second))
                .IsProblem(403, "auth.not_acting_there");
        }

        await gateway.Operator.Post($"/v1/persons/{person}/identities", new { token = TokenOf(hers) }).IsStatus(201);
        await As(hers).Get($"/v1/centres/{second}/staff", ("Acting-For", second)).IsStatus(200);
        await As(hers).Get($"/v1/centres/{first}/staff", ("Acting-For", first)).IsStatus(200);
        await As(leaders)
            .Get($"/v1/centres/{second}/staff", ("Acting-For", second))
            .IsProblem(403, "auth.not_acting_there");
    }

    [Fact]
    public async Task after_a_move_an_identity_gets_403_until_the_new_organisation_invites_the_person()
    {
        var (first, second) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var person = await Colleague(first);
        var (hers, leaders) = (await Link(first, person), await Link(first, person));
        await gateway.Operator.Delete($"/v1/centres/{first}/staff/{person}").IsStatus(204);
        await gateway.Operator.Put($"/v1/centres/{second}/staff/{person}", new { role = "editor" }).IsStatus(200);
        await As(hers).Get("/v1/centres").IsProblem(403, "auth.not_acting_there");

        await Link(second, person, hers);
        await As(hers).Get($"/v1/centres/{second}/staff").IsStatus(200);
        await As(leaders).Get("/v1/centres").IsProblem(403, "auth.not_acting_there");
    }

    [Fact]
    public async Task an_identity_does_not_see_registrations_made_with_the_persons_other_identity()
    {
        var (centre, host) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var person = await Colleague(centre);
        var (hers, leaders) = (await Link(centre, person), await Link(centre, person));
        var starts = TestClock.Now.AddDays(1);
        var activity = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(host, starts, starts.AddHours(1))
        );
        var path = $"/v1/activities/{activity.IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await As(hers).Post($"{path}/registrations", new { mode = "physical" }).IsStatus(201);

        Assert.Single((await As(hers).Get($"{path}/registrations/own")).IsStatus(200).Items);
        Assert.Empty((await As(leaders).Get($"{path}/registrations/own")).IsStatus(200).Items);
    }

    /// <summary>Earlier releases did not store the organisation with the identity, but the event log has it.</summary>
    [Theory, OnDatabases]
    public async Task the_migration_binds_identities_of_earlier_releases_to_their_organisation(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = OpenStorage.Connect(fresh.Options);
        var all = MigrationScript.LoadEmbedded(database.Dialect);
        var before = all.Where(it => it.Number < 51).ToImmutableArray();
        Assert.True(before.Length < all.Length);
        await new Migrations(database, before, TestClock.Provider).ApplyMissing();
        await database.RunInTransaction(async session =>
        {
            var position = 0L;
            foreach (
                var (person, organisation) in new (string, string?)[]
                {
                    ("one", "kbt"),
                    ("one", "kbt"),
                    ("two", "kbt"),
                    ("two", "varres"),
                    ("all", null),
                }
            )
            {
                position++;
                await session.Execute(
                    $"""
                    INSERT INTO journal (position, stream, version, type, payload, organisation, role, at, hash)
                    VALUES ({position}, {$"person/p:{person}"}, {position}, {"person.identity_linked"}, {"{}"}, {organisation}, {"reader"},
                      {TestClock.Now}, {Array.Empty<byte>()})
                    """
                );
                await session.Execute(
                    $"INSERT INTO identity (identity, person, issuer) VALUES ({$"{position}"}, {person}, {"staff"})"
                );
            }

            await session.Commit();
            return true;
        });

        await new Migrations(database, all, TestClock.Provider).ApplyMissing();
        var rows = await database.Read(
            new("SELECT organisation, credential FROM identity ORDER BY identity", []),
            row => (row.TextOrNull("organisation"), row.Text("credential")),
            default
        );
        Assert.Equal(["kbt", "kbt", "", "", null], rows.Select(it => it.Item1));
        Assert.Equal(5, rows.Select(it => it.Item2).Distinct().Count());
    }
}
