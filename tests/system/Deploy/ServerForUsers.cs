using System.Net;
using System.Net.Http.Json;
using System.Text;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>Checks a package or the build of deploy/run.sh. Each is compiled apart from what the other tests run.</summary>
internal static class ServerForUsers
{
    /// <summary>The server must be starting with the demo. It is stopped afterwards.</summary>
    public static async Task AssertServesReferenceAndPublishes(Server server)
    {
        await server.WaitUntilStarted();
        Assert.Equal("loaded", server.Line("Demo network"));
        Assert.Contains("/v1/updates", await server.Client.GetStringAsync("/docs"), StringComparison.Ordinal);
        var description = await server.Client.GetStringAsync("/openapi/v1.json");
        Assert.Contains("/v1/updates", description, StringComparison.Ordinal);

        var update = ExampleItems.Update("eksempel-mjosa", "Installert", body: "Uten depotet.", publish: true);
        using var published = await server.Operator.PostAsJsonAsync("/v1/updates", update);
        Assert.Equal(HttpStatusCode.Created, published.StatusCode);
        var shown = await server.Client.GetStringAsync(published.Headers.Location);
        Assert.Contains("Installert", shown, StringComparison.Ordinal);
        Assert.Equal(0, await server.Stop());
    }

    /// <summary>Looks for the variables that only a test build reads, in a folder and below it.</summary>
    public static void AssertHasNoFailurePoints(string folder)
    {
        (string Assembly, string Variable)[] signs =
        [
            ("NetworkBackend.Grains.dll", "NETWORK_FAILURE_POINT"),
            ("NetworkBackend.Silo.dll", "NETWORK_CLOCK_SHIFT"),
            ("NetworkBackend.Api.dll", "NETWORK_OUTAGE_PATIENT"),
        ];
        foreach (var (assembly, variable) in signs)
        {
            var built = Assert.Single(Directory.GetFiles(folder, assembly, SearchOption.AllDirectories));
            Assert.True(HasText(Path.Combine(AppContext.BaseDirectory, assembly), variable));
            Assert.False(HasText(built, variable), $"{built} reads {variable}");
        }
    }

    private static bool HasText(string assembly, string text) =>
        File.ReadAllBytes(assembly).AsSpan().IndexOf(Encoding.Unicode.GetBytes(text)) >= 0;
}
