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
        GatewayOnDatabase.Run(kind, gateway, async on =>
        {
            var (editor, centre, there) = await RegisteringByName.Open(on, 5);
            var (first, other) = (
                await on.KeyFor(centre, "editor", "registrations.write"),
                await on.KeyFor(centre, "editor", "registrations.write")
            );
            var made = (await first.Post($"{there}/registrations", eva)).IsStatus(201).Text("id");
            var place = $"{there}/registrations/{made}";
            var next = on.Public.With(
                (await on.Operator.Post($"/v1/keys/{KeyId.In(first.Key!)}/rotate", null)).IsStatus(201).Text("key")
            );

            Assert.Equal(made, (await next.Post($"{there}/registrations", eva)).IsStatus(200).Text("id"));
            await next.Patch(place, new { note = "Tolk" }).IsStatus(200);
            foreach (
                var reply in new[]
                {
                    await other.Patch(place, new { email = "leverandor@senteret.example" }),
                    await other.Delete(place),
                    await other.Post($"{place}/cancel", null),
                    await other.Post($"{place}/accept", null),
                    await other.Post($"{place}/choose", new { mode = "physical" }),
                    await other.Post($"{place}/private-link", null),
                }
            )
            {
                reply.IsProblem(404, "registration.not_found");
            }

            Assert.Equal(
                ("registered", "Tolk"),
                ((await editor.Get(place)).Text("state"), (await editor.Get(place)).Text("note"))
            );
        });

    [Fact]
    public async Task a_write_only_key_gets_a_separate_registration_for_a_person_on_the_organisers_list()
    {
        var (editor, centre, there) = await RegisteringByName.Open(gateway, 5);
        var writer = await gateway.KeyFor(centre, "editor", "registrations.write");
        var made = (await editor.Post($"{there}/registrations", eva)).IsStatus(201).Text("id");

        await writer.Post($"{there}/registrations", eva).IsStatus(201);

        Assert.Equal(2, (await editor.Get($"{there}/registrations")).Items.Count());
        Assert.Equal(made, (await editor.Post($"{there}/registrations", eva)).IsStatus(200).Text("id"));
    }

    /// <summary>Earlier releases recorded no key, like this caller without one.</summary>
    [Fact]
    public async Task only_an_older_write_only_key_can_change_registrations_from_an_earlier_release()
    {
        var (_, centre, there) = await RegisteringByName.Open(gateway, 5);
        var older = await gateway.KeyFor(centre, "editor", "registrations.write");
        var program = TestCaller.Editor(new(centre));
        var made = await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Activity(new(there.Split('/')[^1]))
            .Enter(
                new(program, gateway.Name("enter"), ""),
                new(AttendanceMode.Physical, 1, null, null, null, new("Eva", null, null, null, null)),
                default
            );
        var newer = await gateway.KeyFor(centre, "editor", "registrations.write");
        using var signedUp = await gateway.SignUp(there, "Ola", "912 34 567");

        await older.Patch($"{there}/registrations/{made.Value!.Id}", new { note = "Tolk" }).IsStatus(200);
        await newer.Patch($"{there}/registrations/{made.Value.Id}", new { note = "Tolk" }).IsStatus(404);
        await older
            .Post(
                $"{there}/registrations",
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
