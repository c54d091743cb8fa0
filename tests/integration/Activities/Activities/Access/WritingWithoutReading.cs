using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Keys;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>A key with <c>registrations.write</c> alone knows the people whom it registered, and nobody else.</summary>
[Collection("site")]
public class WritingWithoutReading(RunningGateway gateway)
{
    private static readonly object eva = new
    {
        mode = "physical",
        name = "Eva Dahl",
        phone = "912 34 567",
        externalId = "17",
    };

    [Theory, OnDatabases]
    public Task a_write_only_key_changes_only_its_own_registrations_also_after_rotation(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var (editor, centre, path) = await RegisteringByName.Open(host, 5);
            var (first, other) = (
                await host.IssueKeyFor(centre, "editor", "registrations.write"),
                await host.IssueKeyFor(centre, "editor", "registrations.write")
            );
            var made = (await first.Post($"{path}/registrations", eva)).IsStatus(201).Text("id");
            var itemPath = $"{path}/registrations/{made}";
            var next = host.Public.With(
                (await host.Operator.Post($"/v1/keys/{KeyId.In(first.Key!)}/rotate", null)).IsStatus(201).Text("key")
            );

            Assert.Equal(made, (await next.Post($"{path}/registrations", eva)).IsStatus(200).Text("id"));
            await next.Patch(itemPath, new { note = "Tolk" }).IsStatus(200);
            foreach (
                var reply in new[]
                {
                    await other.Patch(itemPath, new { email = "leverandor@senteret.example" }),
                    await other.Delete(itemPath),
                    await other.Post($"{itemPath}/cancel", null),
                    await other.Post($"{itemPath}/accept", null),
                    await other.Post($"{itemPath}/choose", new { mode = "physical" }),
                    await other.Post($"{itemPath}/private-link", null),
                }
            )
            {
                reply.IsProblem(404, "registration.not_found");
            }

            Assert.Equal(
                ("registered", "Tolk"),
                ((await editor.Get(itemPath)).Text("state"), (await editor.Get(itemPath)).Text("note"))
            );
        });

    [Fact]
    public async Task a_write_only_key_gets_a_separate_registration_for_a_person_on_the_organisers_list()
    {
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 5);
        var writer = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        var made = (await editor.Post($"{path}/registrations", eva)).IsStatus(201).Text("id");

        await writer.Post($"{path}/registrations", eva).IsStatus(201);

        Assert.Equal(2, (await editor.Get($"{path}/registrations")).Items.Count());
        Assert.Equal(made, (await editor.Post($"{path}/registrations", eva)).IsStatus(200).Text("id"));
    }

    [Theory, OnDatabases]
    public Task another_key_of_the_centre_does_not_register_an_erased_participant_again(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var (editor, centre, path) = await RegisteringByName.Open(host, 5);
            var first = await host.IssueKeyFor(centre, "editor", "registrations.write");
            var other = await host.IssueKeyFor(centre, "editor", "registrations.write");
            var made = await first.Post($"{path}/registrations", eva).IsStatus(201);
            var itemPath = $"{path}/registrations/{made.Text("id")}";
            await editor.Patch(itemPath, new { name = "Eva Lund" }).IsStatus(200);
            await editor.Delete(itemPath).IsStatus(204);

            foreach (var name in new[] { "Eva Dahl", "EVA  DAHL", "Eva-Dahl", "Eva Lund" })
            {
                var resent = await other.Post($"{path}/registrations", Number17(name)).IsStatus(200);
                Assert.Equal("cancelled", resent.Text("state"));
            }

            await other.Post($"{path}/registrations/list", new { registrations = new[] { eva } }).IsStatus(200);
            Assert.Single((await editor.Get($"{path}/registrations")).Items);
            await other.Post($"{path}/registrations", Number17("Eva Dahl", again: true)).IsStatus(201);
        });

    [Fact]
    public async Task another_key_does_not_learn_that_an_erased_participant_attended()
    {
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 5);
        var writer = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        var withGuest = new
        {
            name = "Eva Dahl",
            externalId = "17",
            party = 2,
        };
        var made = await editor.Post($"{path}/registrations", withGuest).IsStatus(201);
        var itemPath = $"{path}/registrations/{made.Text("id")}";
        await gateway.Begin(path);
        await editor.Post($"{itemPath}/attend", null).IsStatus(200);
        await editor.Delete(itemPath).IsStatus(204);

        var resent = await writer.Post($"{path}/registrations", eva).IsStatus(200);

        Assert.Equal("cancelled", resent.Text("state"));
        Assert.Equal(1, resent.Json.GetProperty("party").GetInt32());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task two_programs_use_one_id_for_different_people(bool isFirstErased)
    {
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 5);
        var first = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        var other = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        var made = await first.Post($"{path}/registrations", eva).IsStatus(201);
        var itemPath = $"{path}/registrations/{made.Text("id")}";
        if (isFirstErased)
        {
            await first.Delete(itemPath).IsStatus(204);
        }

        var ola = await other.Post($"{path}/registrations", Number17("Ola Berg")).IsStatus(201);
        var resent = await first.Post($"{path}/registrations", eva).IsStatus(200);

        Assert.Equal(made.Text("id"), resent.Text("id"));
        Assert.Equal(isFirstErased ? "cancelled" : "registered", resent.Text("state"));
        Assert.Equal("Ola Berg", (await editor.Get($"{path}/registrations/{ola.Text("id")}")).Text("name"));
        await other.Patch(itemPath, new { note = "Tolk" }).IsProblem(404, "registration.not_found");
    }

    /// <summary>Earlier releases recorded no key, like this caller without one.</summary>
    [Fact]
    public async Task only_an_older_write_only_key_can_change_registrations_from_an_earlier_release()
    {
        var (_, centre, path) = await RegisteringByName.Open(gateway, 5);
        var older = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        var program = TestCaller.Editor(new(centre));
        var made = await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Activity(new(path.Split('/')[^1]))
            .RegisterByName(
                new(program, gateway.UniqueName("enter"), ""),
                new(AttendanceMode.Physical, 1, null, null, null, new("Eva", null, null, null, null)),
                default
            );
        var newer = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        using var signedUp = await gateway.SignUp(path, "Ola", "912 34 567");

        await older.Patch($"{path}/registrations/{made.Value!.Id}", new { note = "Tolk" }).IsStatus(200);
        await newer.Patch($"{path}/registrations/{made.Value.Id}", new { note = "Tolk" }).IsStatus(404);
        await older
            .Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name = "Ola",
                    phone = "912 34 567",
                }
            )
            .IsStatus(201);
    }

    private static object Number17(string name, bool again = false) =>
        new
        {
            name,
            externalId = "17",
            again,
        };
}
