using NetworkBackend.Tests.Clients;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Deploy;

public sealed class CountingTestResults
{
    private const string NoneFailed = "Passed!  - Failed:     0, Passed:     7, Skipped:     0, Total:     7";
    private const string TwoFailed = "Failed!  - Failed:     2, Passed:     5, Skipped:     0, Total:     7";

    [Theory]
    [InlineData(0, NoneFailed, "7 passed, 0 failed", 0)]
    [InlineData(1, TwoFailed, "5 passed, 2 failed", 1)]
    [InlineData(1, $"{NoneFailed}\nTest Run Aborted.", "7 passed, 1 failed", 1)]
    [InlineData(137, "", "0 passed, 1 failed", 1)]
    public async Task a_stage_and_the_total_count_failures_and_crashes(int stageExitCode, string log, string counts, int exitCode)
    {
        var folder = Directory.CreateDirectory(Databases.Folder()).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "label"), "faults\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "end"), $"{stageExitCode} 12\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "log"), $"{log}\n");
        var script = Path.Combine(DeploymentFile.Root, "testing", "results.sh");
        const string Commands = """
            root=. only=''
            . "$0"
            count_tests .
            report
            echo "exit code $?"
            """;

        var output = await OtherProgram.Run(folder, "bash", "-c", Commands, script);

        Assert.StartsWith($"== faults: {counts} in 12 s\n", output, StringComparison.Ordinal);
        Assert.EndsWith($"\n{counts}\nexit code {exitCode}\n", output, StringComparison.Ordinal);
    }
}
