using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases.Promises;

/// <summary>A program for the last release works with this one, or the release notes say what it must change.</summary>
public class BreakingNobody
{
    /// <summary>The breaks that have an upgrade step, in one operation or in whichever has them.</summary>
    private static readonly string[] announced = [];

    [Fact]
    public async Task the_openapi_description_has_no_unannounced_breaking_change_since_the_last_release()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database);
        var released = JsonSerializer.Deserialize<JsonElement>(await File.ReadAllTextAsync(Release.Last.Description));
        var current = JsonSerializer.Deserialize<JsonElement>(await server.Client.GetStringAsync("/openapi/v1.json"));

        var breaks = new Contract(released, current).Breaks();

        var unannounced = breaks.Where(found => !announced.Any(it => found.EndsWith(it, StringComparison.Ordinal)));
        Assert.True(
            !unannounced.Any(),
            $"This breaks programs for {Release.Last.Version}. Undo it, unless users gain from it. If they do, "
                + $"write its upgrade step in docs/releases.md, and list it here:\n{string.Join('\n', unannounced)}"
        );
        Assert.DoesNotContain(announced, it => !breaks.Any(found => found.EndsWith(it, StringComparison.Ordinal)));
    }
}
