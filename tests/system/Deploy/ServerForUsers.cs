using System.Net;
using System.Net.Http.Json;
using System.Text;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>Checks a package or the build of deploy/run.sh, which the other tests do not run.</summary>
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

    /// <summary>Looks for a text that only one kind of build has, in each assembly with failure points.</summary>
    public static void AssertHasNoFailurePoints(string folder)
    {
        AssertDiffersFromTestBuild(folder, "NetworkBackend.Grains.dll", "NETWORK_FAILURE_POINT");
        AssertDiffersFromTestBuild(folder, "NetworkBackend.Silo.dll", "NETWORK_CLOCK_SHIFT");
        AssertDiffersFromTestBuild(folder, "NetworkBackend.Api.dll", "works in test builds only");
    }

    private static void AssertDiffersFromTestBuild(string folder, string assembly, string text)
    {
        var forUsers = Assert.Single(Directory.GetFiles(folder, assembly, SearchOption.AllDirectories));
        var forTests = Path.Combine(AppContext.BaseDirectory, assembly);
        Assert.True(HasText(forUsers, text) != HasText(forTests, text), $"{forUsers} is a test build.");
    }

    private static bool HasText(string assembly, string text) =>
        File.ReadAllBytes(assembly).AsSpan().IndexOf(Encoding.Unicode.GetBytes(text)) >= 0;
}
