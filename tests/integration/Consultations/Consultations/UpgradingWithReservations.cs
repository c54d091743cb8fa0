using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Selections;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Selections;

namespace NetworkBackend.Tests.Consultations;

/// <summary>The list of submitted responses in 0.8.0 did not store who had a reservation.</summary>
[Trait("Size", "long")]
public sealed class UpgradingWithReservations
{
    [Theory, OnDatabases]
    public async Task the_migration_marks_the_signers_whose_last_verdict_has_a_reservation(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        GatewayWithClock gateway = new(database, new(TestClock.Now));
        await gateway.InitializeAsync();
        try
        {
            string[] centres =
            [
                await gateway.CreateCentre(),
                await gateway.CreateCentre(),
                await gateway.CreateCentre(),
            ];
            await SubmitWithOneReservationTakenBack(gateway.Operator, centres);

            await MigrateAgain(gateway.Services.GetRequiredService<IDatabase>());

            var queries = gateway.Services.GetRequiredService<IGrainFactory>().ConsultationQueries;
            var listed = Assert.Single(
                await queries.ListSubmittedResponses(Selection.All, before: null, limit: 5, default)
            );
            Assert.Equal(centres[1..], listed.WithReservation.Select(it => it.Value));
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private static async Task SubmitWithOneReservationTakenBack(Client client, string[] centres)
    {
        var lead = centres[0];
        var consultation = ExampleItems.Consultation(lead, "Ny lov", deadline: "2099-03-01T23:59");
        var response = $"{(await client.Post("/v1/consultations", consultation)).Header("Location")}/response";
        var sections = new[] { new { title = "Svar", text = "Vi støtter forslaget." } };
        await client
            .Post(
                response,
                new
                {
                    lead,
                    centres,
                    leadFinishes = true,
                    sections,
                }
            )
            .IsStatus(201);
        var read = new[] { new { section = 1, hash = (await client.Get($"{response}/sections/1")).Text("hash") } };
        foreach (var centre in centres)
        {
            await client
                .Put(
                    $"{response}/verdicts/{centre}",
                    new
                    {
                        verdict = "sign-except",
                        text = "Mer tid.",
                        read,
                    }
                )
                .IsStatus(200);
        }

        await client.Put($"{response}/verdicts/{lead}", new { verdict = "sign", read }).IsStatus(200);
        await client.SubmitAndSend(response, new { channel = "post", format = "html" });
    }

    private static Task<bool> MigrateAgain(IDatabase database) =>
        database.RunInTransaction(async session =>
        {
            var migration = MigrationScript.LoadEmbedded(database.Dialect).Single(it => it.Name == "reservations");
            await session.RunScript("ALTER TABLE response_submission DROP COLUMN with_reservation");
            await session.RunScript(database.TranslateScript(migration.Sql));
            await session.Commit();
            return true;
        });
}
