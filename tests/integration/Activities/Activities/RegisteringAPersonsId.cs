using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Joint responses show the ids of other centres' colleagues. Registering one of them must not tell who that is.
/// </summary>
[Collection("site")]
[Trait("Size", "rest")]
public class RegisteringAPersonsId(RunningGateway gateway)
{
    private const string Name = "Kari Nordmann";
    private const string Address = "kari@senteret.example";

    /// <summary>An activity that is open for registration, and a leader of its centre.</summary>
    private async Task<(string Centre, Client Leader, string There)> Open()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var starts = TestClock.Now.AddDays(1);
        var activity = await leader.Post("/v1/activities", ExampleItems.Activity(centre, starts, starts.AddHours(1)));
        var path = $"/v1/activities/{activity.IsStatus(201).Text("id")}";
        await leader.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await leader.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        return (centre, leader, path);
    }

    /// <summary>Somebody whom a centre's leader registered and gave a role.</summary>
    private async Task<string> Colleague(string centre)
    {
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var person = (await leader.Post("/v1/persons", new { name = Name, email = Address })).IsStatus(201).Text("id");
        await leader.Put($"/v1/centres/{centre}/staff/{person}", new { role = "reader" }).IsStatus(200);
        return person;
    }

    private static void AssertRevealsNothing(Reply reply)
    {
        var text = Encoding.UTF8.GetString(reply.Body);
        Assert.DoesNotContain("Nordmann", text, StringComparison.Ordinal);
        Assert.DoesNotContain(Address, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task registering_a_person_id_from_another_centre_reveals_no_name()
    {
        var (_, leader, path) = await Open();
        var person = await Colleague(await gateway.CreateCentre());
        var registered = await leader.Post($"{path}/registrations", new { mode = "physical", person }).IsStatus(201);
        var itemPath = $"{path}/registrations/{registered.Text("id")}";

        AssertRevealsNothing(registered);
        AssertRevealsNothing(await leader.Get(itemPath).IsStatus(200));
        AssertRevealsNothing(await leader.Get($"{path}/registrations.csv").IsStatus(200));
        var listed = await leader.Get($"{path}/registrations").IsStatus(200);
        AssertRevealsNothing(listed);
        Assert.Equal(person, Assert.Single(listed.Items).GetProperty("person").GetString());
        using (Visitor visitor = new(gateway.Public.Http.BaseAddress!))
        {
            await visitor.Open(registered.Text("privateLink"));
            visitor.Shows("Du har plass");
            visitor.ShowsNo("Nordmann");
        }

        await gateway.Begin(path);
        await leader.Post($"{itemPath}/attend", null).IsStatus(200);
        await leader.Get($"{itemPath}/certificate.md").IsProblem(410, "certificate.erased");
        Assert.Contains(
            Name,
            Encoding.UTF8.GetString((await gateway.Operator.Get($"{itemPath}/certificate.md")).IsStatus(200).Body),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task registering_an_own_colleagues_person_id_shows_name_and_email()
    {
        var (centre, leader, path) = await Open();
        var person = await Colleague(centre);
        await leader.Post($"{path}/registrations", new { mode = "physical", person }).IsStatus(201);

        var listed = Assert.Single((await leader.Get($"{path}/registrations")).Items);
        Assert.Equal(
            (Name, Address),
            (listed.GetProperty("name").GetString(), listed.GetProperty("email").GetString())
        );
    }

    /// <summary>Earlier releases did not store with which key somebody registered.</summary>
    [Fact]
    public async Task a_registration_from_an_earlier_release_shows_the_name_only_if_self_registered()
    {
        var (_, leader, path) = await Open();
        var elsewhere = await gateway.CreateCentre();
        var (one, other) = (await Colleague(elsewhere), await Colleague(elsewhere));
        var key = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "l",
                organisation = elsewhere,
                role = "reader",
                person = one,
            }
        );
        var own = (await gateway.Public.With(key.Text("key")).Post($"{path}/registrations", new { mode = "physical" }))
            .IsStatus(201)
            .Text("id");
        var made = (await leader.Post($"{path}/registrations", new { mode = "physical", person = other }))
            .IsStatus(201)
            .Text("id");
        await gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute(
                    $"UPDATE registrant SET made_with = NULL, link = NULL WHERE registration IN ({own}, {made})"
                );
                await session.Commit();
                return true;
            });

        Assert.Equal(Name, (await leader.Get($"{path}/registrations/{own}")).Text("name"));
        AssertRevealsNothing(await leader.Get($"{path}/registrations/{made}").IsStatus(200));
    }
}
