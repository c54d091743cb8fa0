using System.Globalization;
using System.Net;
using NetworkBackend.Tests.Deploy;

namespace NetworkBackend.Tests.Start;

[Trait("Size", "long")]
public class TheRunScript
{
    private static readonly TimeSpan building = TimeSpan.FromMinutes(25);

    [Fact]
    public async Task the_run_script_builds_a_working_server_without_failure_points_only_once()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        string[] switches = ["--port", "0", "--data", database.Folder];
        await using (var first = Server.StartScriptThatBuilds("run.sh", switches))
        {
            await first.WaitUntilStarted(building);
            await ServerForUsers.AssertServesReferenceAndPublishes(first);
        }

        ServerForUsers.AssertHasNoFailurePoints(Path.Combine(Repository.Root, "artifacts", "server"));

        await using var second = Server.StartScriptThatBuilds("run.sh", switches);
        await second.WaitUntilStarted(building);
        Assert.DoesNotContain("Building", second.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_run_script_forwards_signals_and_reports_a_port_in_use()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var first = Server.StartByRunScript(
            "--sandbox",
            "--sign-in-link",
            "--port",
            "0",
            "--empty",
            "--data",
            database.Folder
        );
        await first.WaitUntilStarted(building);
        Assert.Equal(HttpStatusCode.OK, (await first.Operator.GetAsync("/v1/keys")).StatusCode);

        // Nobody takes a sandbox for the real site.
        using var page = await first.Client.GetAsync("/");
        Assert.Contains("Dette er et prøvested", await page.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(["noindex"], page.Headers.GetValues("X-Robots-Tag"));

        // A second one has no port, and what starts nothing needs none.
        var port = first.Address.Port.ToString(CultureInfo.InvariantCulture);
        await using var second = Server.StartByRunScript("--port", port, "--data", database.Folder);
        Assert.Equal(1, await second.WaitForExit(building));
        Assert.Contains($"Port {port} on 127.0.0.1 is in use", second.Errors, StringComparison.Ordinal);
        await using var verifying = Server.StartByRunScript("--verify", "--port", port, "--data", database.Folder);
        Assert.Equal(0, await verifying.WaitForExit(building));
        Assert.Equal(0, await first.Stop());
    }

    [Theory]
    [InlineData("Unknown option '--prot'", "--prot")]
    [InlineData("", "--help")]
    public async Task the_run_script_passes_on_the_servers_exit_code(string sentence, string given)
    {
        await using var server = Server.StartByRunScript(given);

        Assert.Equal(sentence.Length == 0 ? 0 : 1, await server.WaitForExit(building));
        Assert.Contains(
            sentence.Length == 0 ? "bash deploy/run.sh" : sentence,
            server.Output + server.Errors,
            StringComparison.Ordinal
        );
    }
}
