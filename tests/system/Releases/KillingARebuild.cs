using System.Text.Json.Nodes;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases;

[Collection("releases"), Trait("Size", "long")]
public class KillingARebuild
{
    private static readonly Release release = new("0.7.0");
    private static readonly string[] words = ["recovery", "senter", "kurs", "høring", "nettverk"];

    [PostgresTheory, InlineData(""), InlineData("postgres")]
    public async Task the_next_start_finishes_the_rebuild_with_the_same_search_results(string variant)
    {
        await using var data = await GoldenData.Load(release, variant);
        var now = GoldenAnswers.TimeOf(release, variant);
        List<string> before;
        await using (var upgraded = await data.Home.StartAt(now))
        {
            Assert.Contains("Applying the schema migration 0230-level-10.", upgraded.Output, StringComparison.Ordinal);
            before = await SearchResults(upgraded);
            Assert.Equal(0, await upgraded.Stop());
        }

        StorageOptions options = new()
        {
            DataFolder = data.Home.Folder,
            PostgresConnectionString = data.Home.Connection,
        };
        await using (var database = OpenStorage.Connect(options))
        {
            await database.RunScript("DELETE FROM search_document WHERE kind = 'centre'");
            await database.RunScript($"INSERT INTO installation (name, value) VALUES ('{ReadModelRebuild.Due}', '1')");
        }

        Assert.Equal(137, (await data.Home.RunUntilKilled("rebuild-replayed", "--port", "0")).Code);
        Assert.Equal(137, (await data.Home.RunUntilKilled("rebuild-indexed", "--prepare")).Code);

        await using var server = await data.Home.StartAt(now.AddMinutes(1));
        Assert.Matches(@"(?s)^Rebuilding the read model.* (\d+) of \1 events\nAnswers on", server.Output);
        Assert.NotEmpty(before);
        Assert.Equal(before, await SearchResults(server));
    }

    private static async Task<List<string>> SearchResults(Server server)
    {
        List<string> results = [];
        foreach (var word in words)
        {
            var page = JsonNode.Parse(await server.Client.GetStringAsync($"/v1/search?q={word}"))!;
            results.AddRange(page["items"]!.AsArray().Select(it => $"{word}: {it!["id"]!.GetValue<string>()}"));
        }

        return results;
    }
}
