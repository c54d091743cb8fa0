using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Somebody's employer can make keys and sign-in links for them, and must not learn where they take part.
/// </summary>
[Collection("site")]
public class KeepingEmployersOut(RunningGateway gateway)
{
    private async Task<string> Open()
    {
        var centre = await gateway.CreateCentre();
        var starts = TestClock.Now.AddDays(1);
        var activity = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(centre, starts, starts.AddHours(1))
        );
        var path = $"/v1/activities/{activity.IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        return path;
    }

    private static async Task<int> Own(Client by, string path) =>
        (await by.Get($"{path}/registrations/own")).IsStatus(200).Items.Count();

    /// <summary>Makes a registration like those of earlier releases, which recorded no key.</summary>
    private Task<bool> ForgetKey(string registration) =>
        gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute(
                    $"UPDATE registrant SET made_with = NULL, link = NULL WHERE registration = {registration}"
                );
                await session.Commit();
                return true;
            });

    [Fact]
    public async Task a_registration_from_an_earlier_release_is_visible_only_to_the_persons_older_keys()
    {
        var (path, employer) = (await Open(), await gateway.CreateCentre());
        var person = (await gateway.Operator.Post("/v1/persons", new { name = "Kari" })).Text("id");
        await gateway.Operator.Put($"/v1/centres/{employer}/staff/{person}", new { role = "reader" }).IsStatus(200);
        async Task<Client> Key() => gateway.Public.With((
                    await gateway.Operator.Post(
                        "/v1/keys",
                        new
                        {
                            label = "test",
                            organisation = employer,
                            role = "reader",
                            person,
                        }
                    )
                ).IsStatus(201).Text("key"));
        var (first, second) = (await Key(), await Key());
        await ForgetKey(
            (await first.Post($"{path}/registrations", new { mode = "physical" })).IsStatus(201).Text("id")
        );
        Assert.Equal((1, 1, 0), (await Own(first, path), await Own(second, path), await Own(await Key(), path)));
    }

    /// <summary>Both are leaders, so the key that one made for the other may rotate keys.</summary>
    [Fact]
    public async Task an_employer_who_rotates_a_colleagues_key_does_not_see_the_colleagues_registrations()
    {
        var (path, employer) = (await Open(), await gateway.CreateCentre());
        var leader = await gateway.IssueKeyFor(employer, "leader");
        var person = (await leader.Post("/v1/persons", new { name = "Kari" })).Text("id");
        await leader.Put($"/v1/centres/{employer}/staff/{person}", new { role = "leader" }).IsStatus(200);
        async Task<Reply> Key() =>
            await leader
                .Post(
                    "/v1/keys",
                    new
                    {
                        label = "test",
                        organisation = employer,
                        role = "leader",
                        person,
                    }
                )
                .IsStatus(201);
        var (own, made) = (await Key(), await Key());
        await gateway
            .Public.With(own.Text("key"))
            .Post($"{path}/registrations", new { mode = "physical" })
            .IsStatus(201);

        await gateway
            .Public.With(made.Text("key"))
            .Post($"/v1/keys/{own.Text("id")}/rotate", null)
            .IsProblem(403, "key.not_itself");
        var replaced = await leader.Post($"/v1/keys/{own.Text("id")}/rotate", null).IsStatus(201);
        Assert.Equal(
            (1, 0),
            (
                await Own(gateway.Public.With(own.Text("key")), path),
                await Own(gateway.Public.With(replaced.Text("key")), path)
            )
        );
    }

    [Fact]
    public async Task a_persons_registration_is_visible_only_to_the_creating_key_and_its_own_rotation()
    {
        var (path, employer) = (await Open(), await gateway.CreateCentre());
        var person = (await gateway.Operator.Post("/v1/persons", new { name = "Kari" })).Text("id");
        await gateway.Operator.Put($"/v1/centres/{employer}/staff/{person}", new { role = "reader" }).IsStatus(200);
        async Task<Reply> Key() =>
            await gateway
                .Operator.Post(
                    "/v1/keys",
                    new
                    {
                        label = "test",
                        organisation = employer,
                        role = "reader",
                        person,
                    }
                )
                .IsStatus(201);
        var key = await Key();
        var kari = gateway.Public.With(key.Text("key"));
        var registered = await kari.Post($"{path}/registrations", new { mode = "physical" }).IsStatus(201);
        Assert.Equal(1, await Own(kari, path));

        var other = gateway.Public.With((await Key()).Text("key"));
        Assert.Equal(0, await Own(other, path));
        await other.Get($"{path}/registrations/{registered.Text("id")}").IsProblem(404, "registration.not_found");
        Assert.Equal(
            "registered",
            (await other.Post($"{path}/registrations", new { mode = "physical" })).IsStatus(201).Text("state")
        );

        var next = gateway.Public.With(
            (await kari.Post($"/v1/keys/{key.Text("id")}/rotate", null)).IsStatus(201).Text("key")
        );
        Assert.Equal(1, await Own(next, path));
        var replaced = await gateway
            .Operator.Post($"/v1/keys/{(await next.Get("/v1/keys/current")).Text("id")}/rotate", null)
            .IsStatus(201);
        Assert.Equal(0, await Own(gateway.Public.With(replaced.Text("key")), path));

        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open(registered.Text("privateLink"));
        visitor.Shows("Du har plass");
        visitor.Shows("Kari");
        await visitor.Press("Slett meg");
        Assert.Equal(0, await Own(kari, path));
    }
}
