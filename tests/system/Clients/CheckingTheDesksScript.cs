using System.Diagnostics;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients;

/// <summary>
/// The scripts of the desk and for other websites are JavaScript with types in its comments, so that browsers get it as
/// it was written.
/// </summary>
public class CheckingTheDesksScript
{
    /// <summary>Each line of the files in <c>TooNew</c> must be found, and nothing else.</summary>
    [ClientFact(Generators.TypeScript)]
    public async Task scripts_and_styles_use_no_feature_missing_from_the_oldest_supported_browser()
    {
        var here = Path.Combine(Repository.Root, "tests", "system", "Clients");
        var tooNew = Directory.GetFiles(Path.Combine(here, "TooNew"));
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "web", "Files"), "*", SearchOption.AllDirectories);
        ProcessStartInfo linter = new("node", [Path.Combine(here, "oldest-browser.cjs"), .. files, .. tooNew])
        {
            RedirectStandardOutput = true,
            Environment = { ["NODE_PATH"] = Path.Combine(Generators.Installed(Generators.TypeScript), "node_modules") },
        };

        using var process = Process.Start(linter)!;
        var lines = (await process.StandardOutput.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.All(lines, line => Assert.StartsWith("too-new.", line, StringComparison.Ordinal));
        Assert.Equal(tooNew.Sum(it => File.ReadLines(it).Count()), lines.Length);
    }

    [ClientFact(Generators.TypeScript)]
    public async Task the_desk_scripts_pass_the_typescript_type_check()
    {
        var folder = Directory.CreateTempSubdirectory("desk-script-").FullName;
        try
        {
            var project = Path.Combine(folder, "tsconfig.json");
            await File.WriteAllTextAsync(
                project,
                JsonSerializer.Serialize(
                    new
                    {
                        compilerOptions = new
                        {
                            noEmit = true,
                            allowJs = true,
                            checkJs = true,
                            strict = true,
                            target = "es2022",
                            module = "es2022",
                            types = Array.Empty<string>(),
                            lib = new[] { "es2024", "dom", "dom.iterable" },
                        },
                        files = Directory
                            .GetFiles(Path.Combine(Repository.Root, "web", "Files", "desk"), "*.js")
                            .Concat(Directory.GetFiles(Path.Combine(Repository.Root, "web", "Files"), "*.js")),
                    }
                )
            );
            var compiler = Path.Combine(
                Generators.Installed(Generators.TypeScript),
                "node_modules",
                "typescript",
                "bin",
                "tsc"
            );
            using var process = Process.Start(
                new ProcessStartInfo("node", [compiler, "-p", project]) { RedirectStandardOutput = true }
            )!;
            var said = await process.StandardOutput.ReadToEndAsync();
            await process.WaitForExitAsync();
            Assert.Equal((0, ""), (process.ExitCode, said));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
