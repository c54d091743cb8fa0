using NetworkBackend.Tests.Clients;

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
    public async Task stage_and_total_summaries_count_failures_and_crashes(
        int stageExitCode,
        string log,
        string counts,
        int exitCode
    )
    {
        var folder = Directory.CreateDirectory(Databases.CreateFolder()).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "label"), "faults\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "end"), $"{stageExitCode} 12\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "log"), $"{log}\n");
        var script = Path.Combine(DeploymentFile.Root, "testing", "results.sh");
        const string Commands = """
            root=. only='' record=.
            . "${0%/*}/record.sh"
            . "$0"
            count_tests .
            report
            echo "exit code $?"
            """;

        var output = await OtherProgram.Run(folder, "bash", "-c", Commands, script);

        Assert.StartsWith($"== faults: {counts} in 12 s\n", output, StringComparison.Ordinal);
        Assert.EndsWith($"\n{counts}\nexit code {exitCode}\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_failure_message_with_control_characters_is_listed()
    {
        const string Failure = "  Failed Random.test [1 s]\n  Error Message:\n   seed 7: a\0b\u0003\n";
        var folder = Databases.CreateFolder();
        await File.WriteAllTextAsync(Path.Combine(folder, "log"), Failure);
        var script = Path.Combine(DeploymentFile.Root, "testing", "results.sh");

        var output = await OtherProgram.Run(folder, "bash", "-c", ". \"$0\"; list_failures .", script);

        Assert.StartsWith("Random.test [1 s]\n      seed 7: ab", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(8, "8")]
    [InlineData(20, "(the message is cut here)")]
    public async Task a_long_failure_message_says_that_it_is_cut(int lineCount, string lastLine)
    {
        var message = string.Join('\n', Enumerable.Range(1, lineCount));
        var failure = $"  Failed Long.test [1 s]\n  Error Message:\n{message}\n  Stack Trace:\n";
        var folder = Databases.CreateFolder();
        await File.WriteAllTextAsync(Path.Combine(folder, "log"), failure);
        var script = Path.Combine(DeploymentFile.Root, "testing", "results.sh");

        var output = await OtherProgram.Run(folder, "bash", "-c", ". \"$0\"; list_failures .", script);

        Assert.EndsWith($"   {lastLine}", output.TrimEnd(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_run_ends_with_its_slowest_tests_and_one_line_for_skipped_tests()
    {
        const string Results = """
            <UnitTestResult id="1" testName="Slow.test" duration="00:01:05.1" outcome="Passed" />
            <UnitTestResult id="2" testName="Other.test" duration="00:00:00.0" outcome="NotExecuted">
              <Message>there is no disk</Message>
            """;
        const string TwoStages = """
            root=. only='' record=.
            . "${0%/*}/record.sh"
            . "$0"
            count_tests .
            count_tests .
            report
            """;
        var folder = Databases.CreateFolder();
        await File.WriteAllTextAsync(Path.Combine(folder, "label"), "faults\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "end"), "0 12\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "log"), $"{NoneFailed}\n");
        await File.WriteAllTextAsync(Path.Combine(folder, "results.trx"), Results);
        var script = Path.Combine(DeploymentFile.Root, "testing", "results.sh");

        var output = await OtherProgram.Run(folder, "bash", "-c", TwoStages, script);

        Assert.Equal(
            ["== skipped: 2 tests, because there is no disk", "14 passed, 0 failed"],
            output.TrimEnd().Split('\n')[^2..]
        );
        Assert.Contains("== the slowest tests\n    65 s Slow.test", output, StringComparison.Ordinal);
    }
}
