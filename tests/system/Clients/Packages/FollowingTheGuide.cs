using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;
using NetworkBackend.Tests.Tour;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>
/// Runs the commands and programs of docs/api/clients.md, with the built packages, outside the repository.
/// </summary>
[Collection("clients")]
public sealed partial class FollowingTheGuide(Sandbox sandbox) : IDisposable
{
    private const string LastLine = "Verified update.revised: ";
    private readonly string _folder = Databases.CreateFolder();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [NodeFact, Trait("Size", "packages")]
    public async Task the_guides_twenty_line_integration_runs_in_typescript_and_csharp()
    {
        var setup = Blocks("## An integration in twenty lines", port: 0)[0]
            .Replace("--clients", $"--clients --to {_folder}", StringComparison.Ordinal);
        var variables = await OtherProgram.Run(
            Repository.Root,
            "bash",
            "-ec",
            $"{setup}declare -p packages version API_URL KBT_KEY SAGATUN_KEY"
        );

        DeskKeys desk = new(sandbox.Server, "docs/api/clients.md");
        foreach (var key in variables.Split('"').Where(it => it.StartsWith("rbs_", StringComparison.Ordinal)))
        {
            variables = variables.Replace(key, await desk.IssueLike(key), StringComparison.Ordinal);
        }

        // NuGet would keep an earlier build of the same version. Everything else comes from the caches that the build
        // has filled.
        variables += $$"""
            mkdir -p {{_folder}}/nuget
            cp -ru "${NUGET_PACKAGES:-$HOME/.nuget/packages}/standardwebhooks" {{_folder}}/nuget/ || true
            export NUGET_PACKAGES={{_folder}}/nuget NuGetAudit=false UseSharedCompilation=false MSBUILDDISABLENODEREUSE=1
            export npm_config_prefer_offline=true npm_config_audit=false

            """;
        var port = Ports.Take();
        await Follow(Blocks("### TypeScript", port), "main.ts", variables, port);
        await Follow(Blocks("### C#", port), "Program.cs", variables, port);
    }

    private async Task Follow(string[] blocks, string file, string variables, int port)
    {
        var (install, source, run) = (blocks[0], blocks[1], blocks[2]);
        Assert.InRange(source.Count('\n'), 1, 20);
        Assert.All(source.Split('\n'), line => Assert.InRange(line.Length, 0, 120));
        var project = Directory.CreateDirectory(Path.Combine(_folder, Path.GetFileNameWithoutExtension(file))).FullName;
        await OtherProgram.Run(project, "bash", "-ec", variables + install);
        await File.WriteAllTextAsync(Path.Combine(project, file), source);

        using var program = OtherProgram.Start(project, "bash", "-ec", $"exec 2>&1\n{variables}{run}");
        try
        {
            var copied = await CopiedFile(program);
            Assert.Contains(
                "Velkommen klokka 12.",
                await File.ReadAllTextAsync(Path.Combine(project, copied)),
                StringComparison.Ordinal
            );
            var newest = (await sandbox.Public.Get("/v1/feeds/joint")).Items.First();
            Assert.Equal(Path.GetFileNameWithoutExtension(copied), newest.GetProperty("update").GetString());
            await sandbox.AssertCopiesEqualApi(Path.Combine(project, "copy"));
            await AssertRefusesForgeries(port);
        }
        finally
        {
            program.Kill(entireProcessTree: true);
            await program.WaitForExitAsync();
        }
    }

    private async Task AssertRefusesForgeries(int port)
    {
        var now = TestClock.Real.GetUtcNow().ToUnixTimeSeconds();
        var wrong = $"v1,{new string('A', 43)}=";
        foreach (
            var (time, signature) in new[]
            {
                ($"{now}", wrong),
                ($"{now}", "v1,"),
                ($"{long.MaxValue}", wrong),
                ("", ""),
            }
        )
        {
            using HttpRequestMessage forged = new(HttpMethod.Post, $"http://127.0.0.1:{port}/")
            {
                Content = new StringContent("""{ "id": "chg-0-1", "data": {} }"""),
                Headers =
                {
                    { "webhook-id", "chg-0-1" },
                    { "webhook-timestamp", time },
                    { "webhook-signature", signature },
                },
            };
            using var response = await sandbox.Server.Client.SendAsync(forged);
            Assert.Equal((time, signature, 400), (time, signature, (int)response.StatusCode));
        }
    }

    private static async Task<string> CopiedFile(Process program)
    {
        StringBuilder output = new();
        while (await program.StandardOutput.ReadLineAsync().WaitAsync(OtherProgram.Patience) is { } line)
        {
            if (line.StartsWith(LastLine, StringComparison.Ordinal))
            {
                return line[LastLine.Length..];
            }

            output.AppendLine(line);
        }

        throw new InvalidOperationException($"The program ended early: {output}");
    }

    /// <summary>The code blocks from a heading on, with this test's server and port.</summary>
    private string[] Blocks(string heading, int port)
    {
        var guide = new StringBuilder(File.ReadAllText(Path.Combine(Repository.Root, "docs", "api", "clients.md")))
            .Replace("9000", $"{port}")
            .Replace("http://127.0.0.1:8081", sandbox.Server.Address.AbsoluteUri.TrimEnd('/'))
            .Replace("sandbox/operator.key", sandbox.Server.KeyFile)
            .ToString();
        return
        [
            .. CodeBlock()
                .Matches(guide, guide.IndexOf(heading, StringComparison.Ordinal))
                .Select(it => it.Groups[1].Value),
        ];
    }

    [GeneratedRegex(@"```\w+\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex CodeBlock();
}
