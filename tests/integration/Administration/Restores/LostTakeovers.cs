using NetworkBackend.Imports;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Restores;

/// <summary>Posts of a source that a mirror takes over after the backup, which has the "old" ones.</summary>
internal sealed class LostTakeovers(RestartedServer server, string owner)
{
    private static readonly string[] inBackup = ["old-deleted", "old-withdrawn", "old-edited"];
    private static readonly string[] afterBackup = ["new-deleted", "new-withdrawn"];

    public Task Import() => Task.WhenAll(inBackup.Select(Import));

    public async Task TakeOverAndRemove()
    {
        await Task.WhenAll(afterBackup.Select(Import));
        foreach (var id in inBackup.Concat(afterBackup))
        {
            var updatePath = $"/v1/updates/{(await Mirror(id)).IsStatus(200).Text("id")}";
            await (
                id.Split('-')[1] switch
                {
                    "deleted" => server.Do("DELETE", $"/v1/external-updates/{owner}/{id}"),
                    "withdrawn" => server.Do("POST", $"{updatePath}/withdraw", new { reason = "Hun angrer" }),
                    _ => server.Do("PATCH", updatePath, new { texts = ExampleItems.InBokmal(id, "Vår tekst.") }),
                }
            );
        }
    }

    public async Task AssertNotReimported()
    {
        foreach (var id in new[] { "old-withdrawn", "new-withdrawn", "old-edited" })
        {
            Assert.Equal("ignored", (await Mirror(id)).Text("result"));
        }

        await Task.WhenAll(inBackup.Concat(afterBackup).Select(Import));
        Assert.Single((await server.Gateway.Public.Get($"/v1/updates?centre={owner}")).Items);

        // The mirror may undo its own deletions.
        Assert.Equal("published", (await Mirror("old-deleted")).Text("state"));
        Assert.Equal("published", (await Mirror("new-deleted")).Text("state"));
    }

    private static string AddressOf(string id) => $"https://senteret.example/{id}";

    private Task<Reply> Mirror(string id)
    {
        var post = new { texts = ExampleItems.InBokmal(id, "Hele saken."), originalUrl = AddressOf(id) };
        return server.Do("PUT", $"/v1/external-updates/{owner}/{id}", post);
    }

    private Task<TakenAs> Import(string id)
    {
        var key = StoredKeyPrefixes.Address + ItemKeys.DigestOfAddress(AddressOf(id));
        IncomingItem item = new(
            new("src-website0"),
            [key],
            new("nb", id, id),
            AddressOf(id),
            Published: null,
            IsHeld: false
        );
        return server.Service<IGrainFactory>().NewsImport(new(owner)).ImportItem(item, default);
    }
}
