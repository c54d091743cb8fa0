using System.Diagnostics;
using NetworkBackend.Tests.Running;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// What deploy/package.sh makes is installed in a folder that knows nothing of the repository, and does there what the
/// program is for.
/// </summary>
[Trait("Size", "packages")]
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
        Assert.Contains("Packing the .NET tool", made.Errors, StringComparison.Ordinal);
    }

    public Task DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return Task.CompletedTask;
    }

    [Fact]
    public async Task each_package_serves_the_api_reference_and_publishes_an_update()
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
        await TryInstallation(unpacked);

        Directory.Delete(unpacked, recursive: true);
        await Run("tar", "-xzf", compiled, "-C", _folder);
        await TryInstallation(unpacked);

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
        await TryInstallation(Path.Combine(_folder, "tools"));

        Skipping.Unless(File.Exists("/usr/bin/dpkg-deb"), "the Debian package needs dpkg-deb");
        await Run("dpkg-deb", "--extract", Assert.Single(Directory.GetFiles(Packages, "*.deb")), _folder + "/debian");
        await TryInstallation(Path.Combine(_folder, "debian", "opt", "network-backend"));
    }

    private async Task TryInstallation(string folder)
    {
        ServerForUsers.AssertHasNoFailurePoints(folder);
        var data = Path.Combine(_folder, $"data-{Guid.NewGuid():N}");
        var program = Path.Combine(folder, "network-backend");
        await using var server = Server.StartInstalled(program, "--data", data, "--port", "0");
        await ServerForUsers.AssertServesReferenceAndPublishes(server);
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
