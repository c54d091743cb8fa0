using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// What deploy/package.sh makes is installed in a folder that knows nothing of the repository, and does there what the
/// program is for.
/// </summary>
[Trait("Size", "long")]
[Collection(Server.Scripts)]
public sealed class InstallingAPackage : IAsyncLifetime
{
    private static readonly TimeSpan building = TimeSpan.FromMinutes(25);
    private readonly string _folder = Databases.CreateFolder();

    private string Packages => Path.Combine(_folder, "packages");

    public async Task InitializeAsync()
    {
        await using var made = Server.StartScriptThatBuilds("package.sh", ["--to", Packages]);
        Assert.True(await made.WaitForExit(building) == 0, made.Errors);
    }

    public Task DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return Task.CompletedTask;
    }

    [Fact]
    public async Task both_archives_and_the_dotnet_tool_install_and_publish_an_update()
    {
        // With libraries for all systems they have 200 MB.
        Assert.All(Directory.GetFiles(Packages), it => Assert.InRange(new FileInfo(it).Length, 1, 80_000_000));
        var compiled = Assert.Single(Directory.GetFiles(Packages, "*-linux-x64.tar.gz"));
        var portable = Assert.Single(Directory.GetFiles(Packages, "*.tar.gz"), it => it != compiled);
        await Run("tar", "-xzf", portable, "-C", _folder);
        var unpacked = Assert.Single(Directory.GetDirectories(_folder, "network-backend-*"));
        Assert.All(
            new[]
            {
                "network-backend.service",
                "network-backend-backup.timer",
                "sqlite.conf",
                "nginx.conf",
                "unavailable.html",
                "export-centre.sh",
                "docs/operate/cluster.md",
            },
            it => Assert.True(File.Exists(Path.Combine(unpacked, it)), it)
        );
        await Run(Path.Combine(unpacked, "network-backend"), "--version");
        await Publish(Path.Combine(unpacked, "network-backend"));

        Directory.Delete(unpacked, recursive: true);
        await Run("tar", "-xzf", compiled, "-C", _folder);
        await Publish(Path.Combine(unpacked, "network-backend"));

        // From the folder alone: a registry may have a package of this name.
        var sources = Path.Combine(_folder, "nuget.config");
        await File.WriteAllTextAsync(
            sources,
            $"<configuration><packageSources><clear /><add key=\"here\" value=\"{Packages}\" /></packageSources></configuration>"
        );
        await Run(
            "dotnet",
            "tool",
            "install",
            "network-backend",
            "--tool-path",
            Path.Combine(_folder, "tools"),
            "--configfile",
            sources
        );
        await Publish(Path.Combine(_folder, "tools", "network-backend"));
    }

    private async Task Publish(string program)
    {
        await using var server = Server.StartInstalled(
            program,
            "--data",
            Path.Combine(_folder, $"data-{Guid.NewGuid():N}"),
            "--port",
            "0"
        );
        await server.WaitUntilStarted();
        Assert.Equal("loaded", server.Line("Demo network"));
        var draft = await server.Operator.PostAsJsonAsync(
            "/v1/updates",
            ExampleItems.Update("kbt", "Installert", body: "Uten depotet.")
        );
        using HttpRequestMessage publish = new(HttpMethod.Post, $"{draft.Headers.Location}/publish");
        publish.Headers.TryAddWithoutValidation("If-Match", draft.Headers.ETag!.ToString());
        Assert.Equal(HttpStatusCode.OK, (await server.Operator.SendAsync(publish)).StatusCode);
        Assert.Contains(
            "Installert",
            await server.Client.GetStringAsync(draft.Headers.Location),
            StringComparison.Ordinal
        );
        Assert.Equal(0, await server.Stop());
    }

    private static async Task Run(string command, params string[] arguments)
    {
        using var process = System.Diagnostics.Process.Start(
            new ProcessStartInfo(command, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        var (said, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, await said + await errors);
    }
}
