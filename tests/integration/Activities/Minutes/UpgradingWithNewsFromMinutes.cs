using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Minutes;

/// <summary>Releases before 0.11.0 could not list the news that was made from an activity's minutes.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class UpgradingWithNewsFromMinutes(RunningGateway shared)
{
    [Theory, OnDatabases]
    public Task the_migration_finds_the_news_made_from_each_activitys_minutes(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, shared, async gateway =>
        {
            var centre = await gateway.CreateCentre();
            using var staff = await Visitor.SignInAt(gateway, centre);
            var first = await PublishNewsFromMinutes(gateway, staff, centre);
            var second = await PublishNewsFromMinutes(gateway, staff, centre);
            var database = gateway.Services.GetRequiredService<IDatabase>();
            var migration = MigrationScript.LoadEmbedded(database.Dialect).Single(it => it.Name == "news-from-reports");
            await Run(database, "DELETE FROM update_label WHERE kind = 'made-from'");
            Assert.Empty(await ListNewsMadeFrom(gateway, first.Activity));

            await Run(database, database.TranslateScript(migration.Sql));

            Assert.Equal([first.Update], await ListNewsMadeFrom(gateway, first.Activity));
            Assert.Equal([second.Update], await ListNewsMadeFrom(gateway, second.Activity));
        });

    private static async Task<(string Activity, string Update)> PublishNewsFromMinutes(
        RunningGateway gateway,
        Visitor staff,
        string centre
    )
    {
        await staff.Open($"/desk/{centre}/aktiviteter/ny");
        await staff.PublishActivity(("tittel", "Samling"), ("fra", $"{TestClock.Now.AddDays(-3):yyyy-MM-dd}T12:00"));
        await staff.Press("Ja, det stemmer");
        var activity = staff.CurrentId;
        await staff.Press("Publiser rapporten", ("tekst-tekst", "Vi snakket om håp."));
        await staff.Press("Lag en sak med bilder");
        var update = staff.CurrentId;
        await gateway.Operator.Post($"/v1/updates/{update}/publish", null, IfMatch.Any).IsStatus(200);
        return (activity, update);
    }

    private static async Task<IEnumerable<string>> ListNewsMadeFrom(RunningGateway gateway, string activity)
    {
        var queries = gateway.Services.GetRequiredService<IGrainFactory>().UpdateQueries;
        var filter = UpdateFilter.Published with { MadeFrom = new(activity) };
        var summaries = await queries.List(Caller.Public, filter, before: null, limit: 5, CancellationToken.None);
        return summaries.Select(it => it.Update.Id.Value);
    }

    private static Task<bool> Run(IDatabase database, string script) =>
        database.RunInTransaction(async session =>
        {
            await session.RunScript(script);
            await session.Commit();
            return true;
        });
}
