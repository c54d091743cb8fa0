using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Restores;

/// <summary>A program has put a name into its ids for an offering and an activity.</summary>
[Trait("Size", "rest")]
public class ErasingAnExternalId
{
    private const string Name = "Gjertrud";

    [Theory, OnDatabases]
    public async Task an_id_is_erased_with_its_items_texts_also_after_a_restore_and_still_finds_the_item(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var groupPath = $"/v1/external-offerings/{owner}/tur-med-{Name}";
        var eveningPath = $"/v1/external-activities/{owner}/kveld-med-{Name}";
        var group = new
        {
            texts = ExampleItems.InBokmal("Tur", "Vi går."),
            town = "Hamar",
            times = RestartedServer.Daily,
        };
        var day = RestartedServer.Day(10);
        var evening = new
        {
            title = "Quiz",
            place = "Hamar",
            starts = $"{day}T18:00",
            ends = $"{day}T20:00",
        };
        var offering = (await server.Do("PUT", groupPath, group)).Text("id");
        var activity = (await server.Do("PUT", eveningPath, evening)).Text("id");
        await server.Do("DELETE", groupPath);
        await server.Do("PATCH", $"/v1/activities/{activity}", new { title = "Musikkquiz", eraseEarlier = true });
        Assert.Single((await server.Gateway.Operator.Get($"/v1/external-activities/{owner}?all=true")).Items);
        Assert.NotEmpty(await FindName());
        await server.BackUp();

        await server.Do("POST", $"/v1/offerings/{offering}/redactions", new { reason = "Et navn" });
        await server.Do("POST", $"/v1/activities/{activity}/redactions", new { reason = "Et navn" });
        Assert.Empty(await FindName());
        await server.Restore();

        Assert.Equal(offering, (await server.Do("PUT", groupPath, group)).Text("id"));
        Assert.Equal(activity, (await server.Do("PUT", eveningPath, evening)).Text("id"));
        Assert.Empty((await server.Gateway.Operator.Get($"/v1/external-activities/{owner}?all=true")).Items);
        Assert.Empty(await FindName());

        Task<IReadOnlyList<string>> FindName() => EveryTable.FindContaining(server.Service<IDatabase>(), [Name]);
    }
}
