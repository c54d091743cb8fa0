using NetworkBackend.Imports;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Restores;

/// <summary>
/// Posts and uploads that other websites first send after the backup, and send again after the restore.
/// </summary>
internal sealed class LostPosts(RestartedServer server, string owner)
{
    private static readonly (string List, string Query)[] uploads = [("pictures", "alt="), ("files", "name=a.pdf")];

    public async Task SendAndRemove()
    {
        await Import();
        var imported = Assert
            .Single((await server.Gateway.Public.Get($"/v1/updates?centre={owner}")).Items)
            .GetProperty("id")
            .GetString();
        foreach (var id in new[] { imported, (await Mirror("withdrawn")).Text("id") })
        {
            await server.Do("POST", $"/v1/updates/{id}/withdraw", new { reason = "Hun angrer" });
        }

        var correction = new { texts = ExampleItems.InBokmal("Tur", "Noen forteller."), eraseEarlier = true };
        await server.Do("PATCH", $"/v1/updates/{(await Mirror("erased")).Text("id")}", correction);
        await Mirror("deleted");
        await server.Do("DELETE", $"/v1/external-updates/{owner}/deleted");
        foreach (var (list, query) in uploads)
        {
            await server.Do("DELETE", $"/v1/{list}/{(await Upload(list, query)).IsStatus(201).Text("id")}");
        }
    }

    public async Task AssertNotReimported()
    {
        await Import();
        Assert.Equal("ignored", (await Mirror("withdrawn")).Text("result"));
        Assert.Equal("ignored", (await Mirror("erased")).Text("result"));
        Assert.Empty((await server.Gateway.Public.Get($"/v1/updates?centre={owner}")).Items);
        Assert.Empty(await EveryTable.FindContaining(server.Service<IDatabase>(), "Navngitt"));

        // The program may undo its own deletion.
        Assert.Equal("created", (await Mirror("deleted")).Text("result"));
        foreach (var (list, query) in uploads)
        {
            await Upload(list, query).IsStatus(410);
        }
    }

    private Task<Reply> Mirror(string id) =>
        server.Do(
            "PUT",
            $"/v1/external-updates/{owner}/{id}",
            new { texts = ExampleItems.InBokmal("Tur", "Navngitt forteller.") }
        );

    private Task<Reply> Upload(string list, string query) => server.Upload(list, $"owner={owner}&externalId=1&{query}");

    private Task<TakenAs> Import()
    {
        IncomingItem item = new(
            new("src-website0"),
            ["guid:1"],
            new("nb", "Møte", "Navngitt kom."),
            Link: null,
            Published: null,
            IsHeld: false
        );
        return server.Service<IGrainFactory>().NewsImport(new(owner)).ImportItem(item, default);
    }
}
