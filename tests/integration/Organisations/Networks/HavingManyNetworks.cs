using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Networks;

[Trait("Size", "long")]
public class HavingManyNetworks
{
    [Theory, OnDatabases]
    public async Task the_national_coordinator_can_edit_pages_with_over_200_networks(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var centre = await server.Gateway.CreateCentre();
        var members = new[] { new { member = centre, role = "coordinator" } };
        await server.Do("PUT", "/v1/networks/norge", new { kind = "national", name = "Norge" });
        await server.Do("PUT", "/v1/networks/norge/members:sync", new { members });
        foreach (var name in Enumerable.Range(1, 205).Select(it => $"fylke-{it}"))
        {
            await server.Do("PUT", $"/v1/networks/{name}", new { kind = "regional", name });
        }

        var editor = await server.Gateway.IssueKeyFor(centre, "editor");
        var page = new { texts = ExampleItems.InBokmal("Historien", "Slik begynte det.") };

        await editor.Put("/v1/pages/historien", page, SmallNetwork.IsNew).IsStatus(201);
    }
}
