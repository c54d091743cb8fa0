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
}
