using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Gateway.Tokens;

[Collection("gateway")]
[Trait("Size", "rest")]
public class PresentingAPersonsToken(RunningGateway gateway)
{
    private const string Audience = "https://network.example";

    private string TokenOf(string subject) => gateway.Staff.IssueToken(new { sub = subject, aud = Audience });

    private Client As(string subject) => gateway.Public.With(TokenOf(subject));

    /// <summary>A person with a role, and the key that they were invited with.</summary>
    private async Task<(string Person, Client Invited)> Invited(string centre, string role)
    {
        var person = (await gateway.Operator.Post("/v1/persons", new { name = "Kari" })).Text("id");
        await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role }).IsStatus(200);
        var key = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "invitation",
                organisation = centre,
                role,
                person,
                scopes = new[] { "identities.write" },
            }
        );
        return (person, gateway.Public.With(key.IsStatus(201).Text("key")));
    }

    [Fact]
    public async Task a_token_gets_403_until_linked_and_then_acts_as_the_person()
    {
        var centre = await gateway.CreateCentre();
        var subject = gateway.UniqueName("subject");
        await As(subject).Get("/v1/centres").IsProblem(403, "auth.not_linked");

        var (person, invited) = await Invited(centre, "editor");
        var linked = await invited
            .Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) })
            .IsStatus(201);
        Assert.Equal("staff", linked.Json.GetProperty("identities")[0].GetProperty("issuer").GetString());

        var published = await RunningGateway.PublishUpdate(As(subject), centre);
        Assert.Equal(
            person,
            (await gateway.Operator.Get($"/v1/audit?stream=update/{published.Text("id")}"))
                .Items.First()
                .GetProperty("person")
                .GetString()
        );
        await As(subject)
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "reader",
                }
            )
            .IsProblem(403, "key.not_leader");
    }

    [Fact]
    public async Task a_token_stops_working_as_soon_as_the_role_or_the_identity_link_is_removed()
    {
        var centre = await gateway.CreateCentre();
        var subject = gateway.UniqueName("subject");
        var (person, invited) = await Invited(centre, "editor");
        await invited.Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) }).IsStatus(201);
        await As(subject).Get($"/v1/centres/{centre}/staff").IsStatus(200);

        await gateway.Operator.Delete($"/v1/centres/{centre}/staff/{person}").IsStatus(204);
        await As(subject).Get("/v1/centres").IsProblem(403, "auth.acts_for_nobody");
        await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" }).IsStatus(200);
        await As(subject).Get("/v1/centres").IsStatus(200);

        await gateway.Operator.Delete($"/v1/persons/{person}/identities/staff").IsStatus(204);
        await gateway.Operator.Delete($"/v1/persons/{person}/identities/staff").IsStatus(204);
        await As(subject).Get("/v1/centres").IsProblem(403, "auth.not_linked");
    }

    [Fact]
    public async Task an_identity_is_linked_once_and_conflicting_or_invalid_links_are_refused()
    {
        var centre = await gateway.CreateCentre();
        var (mine, others) = (gateway.UniqueName("subject"), gateway.UniqueName("subject"));
        var (kari, invited) = await Invited(centre, "editor");
        var (per, another) = await Invited(centre, "editor");

        await invited.Post($"/v1/persons/{kari}/identities", new { token = TokenOf(mine) }).IsStatus(201);
        await invited.Post($"/v1/persons/{kari}/identities", new { token = TokenOf(mine) }).IsStatus(201);
        await invited
            .Post($"/v1/persons/{kari}/identities", new { token = TokenOf(others) })
            .IsProblem(409, "identity.exists");
        await another
            .Post($"/v1/persons/{per}/identities", new { token = TokenOf(mine) })
            .IsProblem(409, "identity.taken");
        await another
            .Post($"/v1/persons/{kari}/identities", new { token = TokenOf(others) })
            .IsProblem(404, "person.not_found");
        await gateway
            .Operator.Post($"/v1/persons/{kari}/identities", new { token = TokenOf(others) })
            .IsProblem(403, "identity.not_oneself");
        await invited.Post($"/v1/persons/{kari}/identities", new { token = "a.b.c" }).IsProblem(422, "identity.token");
        await invited
            .Post(
                $"/v1/persons/{kari}/identities",
                new
                {
                    token = gateway.Machines.IssueToken(
                        new
                        {
                            aud = Audience,
                            scope = "network:read",
                            consumer = new { authority = "iso6523-actorid-upis", ID = "0192:974760673" },
                        }
                    ),
                }
            )
            .IsProblem(422, "identity.not_a_person");
        await As(others).Get("/v1/centres").IsProblem(403, "auth.not_linked");
    }

    [Fact]
    public async Task each_invitation_links_another_subject_to_the_person_and_unlinking_removes_all()
    {
        var centre = await gateway.CreateCentre();
        var (here, there) = (gateway.UniqueName("subject"), gateway.UniqueName("subject"));
        var (kari, invited) = await Invited(centre, "editor");
        var again = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "another site",
                organisation = centre,
                role = "editor",
                person = kari,
                scopes = new[] { "identities.write" },
            }
        );
        await invited.Post($"/v1/persons/{kari}/identities", new { token = TokenOf(here) }).IsStatus(201);
        await gateway
            .Public.With(again.Text("key"))
            .Post($"/v1/persons/{kari}/identities", new { token = TokenOf(there) })
            .IsStatus(201);
        await As(here).Get($"/v1/centres/{centre}/staff").IsStatus(200);
        await As(there).Get($"/v1/centres/{centre}/staff").IsStatus(200);

        await gateway.Operator.Delete($"/v1/persons/{kari}/identities/staff").IsStatus(204);
        await As(here).Get("/v1/centres").IsProblem(403, "auth.not_linked");
        await As(there).Get("/v1/centres").IsProblem(403, "auth.not_linked");
    }

    [Fact]
    public async Task concurrent_links_of_one_identity_succeed_for_exactly_one_person()
    {
        var centre = await gateway.CreateCentre();
        var subject = gateway.UniqueName("subject");
        var people = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Invited(centre, "editor")));
        var replies = await Task.WhenAll(
            people.Select(it =>
                it.Invited.Post($"/v1/persons/{it.Person}/identities", new { token = TokenOf(subject) })
            )
        );

        Assert.Single(replies, it => it.Status == 201);
        Assert.All(replies.Where(it => it.Status != 201), it => it.IsProblem(409, "identity.taken"));
    }

    [Fact]
    public async Task erasing_a_person_unlinks_the_identity_and_frees_it_for_another_person()
    {
        var centre = await gateway.CreateCentre();
        var subject = gateway.UniqueName("subject");
        var (kari, invited) = await Invited(centre, "editor");
        await invited.Post($"/v1/persons/{kari}/identities", new { token = TokenOf(subject) }).IsStatus(201);
        Assert.Equal(
            [],
            (await gateway.Operator.Post($"/v1/persons/{kari}/erase", null))
                .IsStatus(200)
                .Json.GetProperty("identities")
                .EnumerateArray()
                .ToArray()
        );
        await As(subject).Get("/v1/centres").IsProblem(403, "auth.not_linked");

        var (per, again) = await Invited(centre, "reader");
        await again.Post($"/v1/persons/{per}/identities", new { token = TokenOf(subject) }).IsStatus(201);
    }

    [Fact]
    public async Task a_person_with_several_organisations_must_send_the_acting_for_header()
    {
        var (here, there, elsewhere) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var subject = gateway.UniqueName("subject");
        var (person, invited) = await Invited(here, "editor");
        await gateway.Operator.Put($"/v1/centres/{there}/staff/{person}", new { role = "leader" }).IsStatus(200);
        await invited
            .Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) })
            .IsProblem(403, "person.acts_elsewhere");
        await gateway.Operator.Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) }).IsStatus(201);

        var problem = await As(subject).Get("/v1/centres").IsProblem(403, "auth.acting_for");
        Assert.All([here, there], it => Assert.Contains(it, problem.Text("detail"), StringComparison.Ordinal));
        await As(subject).Get("/v1/keys", ("Acting-For", here)).IsProblem(403, "key.not_leader");
        await As(subject).Get("/v1/keys", ("Acting-For", there)).IsStatus(200);
        await As(subject).Get("/v1/keys", ("Acting-For", elsewhere)).IsProblem(403, "auth.not_acting_there");
        await As(subject).Get("/v1/keys", ("Acting-For", "No slug")).IsProblem(403, "auth.not_acting_there");
        await invited.Get("/v1/centres", ("Acting-For", elsewhere)).IsProblem(403, "auth.not_acting_there");
    }

    [Fact]
    public async Task neither_a_tokens_subject_nor_its_plain_hash_is_stored()
    {
        var centre = await gateway.CreateCentre();
        var subject = gateway.UniqueName("somebody-very-special");
        var (person, invited) = await Invited(centre, "editor");
        await invited.Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) }).IsStatus(201);
        await As(subject).Post("/v1/updates", RunningGateway.DraftBody(centre), ("Idempotency-Key", "1")).IsStatus(201);
        Assert.Empty(
            await Silo.EveryTable.FindContaining(
                gateway.Services.GetRequiredService<IDatabase>(),
                subject,
                PlainHash(subject)
            )
        );
    }

    [Fact]
    public async Task an_identity_linked_by_an_earlier_release_works_before_and_after_rehashing()
    {
        var centre = await gateway.CreateCentre();
        var subject = gateway.UniqueName("subject");
        var (person, invited) = await Invited(centre, "editor");
        await invited.Post($"/v1/persons/{person}/identities", new { token = TokenOf(subject) }).IsStatus(201);
        await gateway
            .Services.GetRequiredService<IEventStore>()
            .Write(
                [Statement.Of($"UPDATE identity SET identity = {PlainHash(subject)} WHERE person = {person}")],
                TestClock.Now,
                CancellationToken.None
            );
        await As(subject).Get($"/v1/centres/{centre}/staff").IsStatus(200);

        await gateway.Services.GetRequiredService<Identities>().RehashPlainIdentities(CancellationToken.None);
        await As(subject).Get($"/v1/centres/{centre}/staff").IsStatus(200);
        Assert.Empty(
            await Silo.EveryTable.FindContaining(gateway.Services.GetRequiredService<IDatabase>(), PlainHash(subject))
        );
    }

    /// <summary>What anybody can make who guesses the subject.</summary>
    private string PlainHash(string subject) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{gateway.Staff.Address}\n{subject}")));
}
