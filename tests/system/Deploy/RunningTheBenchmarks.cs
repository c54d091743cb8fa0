using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>Benchmarks run seldom, so a change can break them unnoticed. No figure is asserted.</summary>
[Trait("Size", "packages")]
public partial class RunningTheBenchmarks
{
    private static readonly TimeSpan timeout = TimeSpan.FromMinutes(25);

    /// <summary>For each mode, the beginning of the last row that it prints.</summary>
    private static readonly Dictionary<string, string> lastRows = new()
    {
        ["--appends"] = "append to a stream of 100,000 events",
        ["--start"] = "first request ten seconds after a start: a response at the desk",
        ["--posts"] = "one caller publishes an update, postgres",
        ["--registrations"] = "260 register in the first 0 s, none lost, in the order of arrival, postgres",
        ["--pages"] = "memory of the server after this",
        ["--mix"] = "mix of readers on three silos and two gateways",
        ["--silos"] = "updates published a second on three silos, 1 ms to the database",
        ["--deep"] = "its last page, postgres",
        ["--responses"] = "submission of it as Docx, postgres",
        ["--selections"] = "selection of a word of five updates, PostgreSQL",
        ["--offerings"] = "week of one town among 40 offerings, PostgreSQL",
        ["--files"] = "backup with 2 reports of 0 MB, postgres",
        ["--search"] = "65 queries among 100 documents, p99, postgres",
        ["--sources"] = "memory of the process, 1 sources, postgres",
        ["--streams"] = "from publishing until the last of 6 readers has it",
        ["--webhooks"] = "the same to the others while one of 100 never responds, postgres",
        ["--costs"] = "read the submission",
        ["--sweep"] = "memory after every feature",
        ["--upgrade"] = "whole rebuild, postgres",
    };

    [Fact]
    public async Task the_benchmark_test_covers_every_mode_in_the_scripts_help()
    {
        await using var help = Server.StartScript("bench.sh", ["--help"]);
        Assert.Equal(0, await help.WaitForExit());

        var modes = help.Output.Split("Options:")[0];
        Assert.Equal(lastRows.Keys.Order(), Mode().Matches(modes).Select(it => it.Value).Order());
    }

    /// <summary>In two halves at once, because it would otherwise be the last test to end.</summary>
    [BenchmarkFact]
    public Task every_benchmark_mode_prints_its_result_table() =>
        Task.WhenAll(lastRows.Keys.Chunk((lastRows.Count + 1) / 2).Select(PrintsTheTable));

    private static async Task PrintsTheTable(string[] modes)
    {
        var built = Server
            .Program.Replace("/api/bin/", "/tests/bench/bin/", StringComparison.Ordinal)
            .Replace("NetworkBackend.Api.dll", "NetworkBackend.Bench.dll", StringComparison.Ordinal);
        Dictionary<string, string> environment = new()
        {
            ["BUILT_BENCH"] = built,
            ["BENCH_PORTS"] = string.Join(' ', Ports.Take(3)),
        };
        await using var run = Server.StartScript("bench.sh", ["--tiny", .. modes], environment);

        var code = await run.WaitForExit(timeout);
        Assert.True(code == 0, $"It failed after {run.Output.Split('\n')[^1]}: {run.Errors}");
        Assert.All(modes, mode => Assert.Contains($"\n| {lastRows[mode]}", run.Output, StringComparison.Ordinal));
        var rows = run
            .Output.Split('\n')
            .Where(it => it.StartsWith("| ", StringComparison.Ordinal) && !Heading().IsMatch(it));
        Assert.All(rows, row => Assert.Matches("^ -?[0-9]", row.Split('|')[2]));
    }

    [GeneratedRegex("(?<=^  )--[a-z]+", RegexOptions.Multiline)]
    private static partial Regex Mode();

    [GeneratedRegex(@"^\| (what|one time) \|")]
    private static partial Regex Heading();

    private sealed class BenchmarkFactAttribute : FactAttribute
    {
        private static readonly string[] programs = ["wrk", "chromium", "npm"];

        public BenchmarkFactAttribute() =>
            Skip =
                PostgresServer.Binaries is not null && programs.All(IsOnPath)
                    ? null
                    : "the benchmarks need further programs (apt-get install wrk chromium npm postgresql)";

        private static bool IsOnPath(string program) =>
            Environment.GetEnvironmentVariable("PATH")!.Split(':').Any(it => File.Exists(Path.Combine(it, program)));
    }
}
