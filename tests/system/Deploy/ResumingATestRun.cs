using NetworkBackend.Tests.Clients;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The test scripts in a small repository, with a stand-in for the .NET SDK.</summary>
public sealed class ResumingATestRun
{
    /// <summary>A run of two parts. The second runs the script's second argument before it passes.</summary>
    private const string Run = """
        root=$PWD/clone work=$(mktemp -d) only='' output='' temporary='' hangs_after=1m meanwhile=$2
        . "$0/testing/record.sh"
        . "$0/testing/results.sh"
        trap stop_tests EXIT
        dotnet() {
          echo "$5" >>ran
          [ "$5" = first ] || eval "$meanwhile"
          echo 'Passed!  - Failed: 0, Passed: 7, Skipped: 0'
        }
        begin_record long "$1"
        run_tests first unit first
        run_tests second unit second
        report
        """;

    private const string Interrupt = "kill $$; sleep 60";
    private const string FailATest = """
        echo failed >"$TEST_PROGRESS_FILE"
        until [ -e "$record/failed" ]; do sleep 0.1; done
        """;

    private readonly string _folder = Databases.CreateFolder();

    [Fact]
    public async Task a_resumed_run_counts_the_finished_part_and_runs_the_interrupted_one()
    {
        var output = await RunTwice(meanwhile: Interrupt, between: "true");

        Assert.Equal(["first", "second", "second"], await File.ReadAllLinesAsync(Path.Combine(_folder, "ran")));
        Assert.Matches(@"the slowest first\n( +\d+ s (first|second)\n){2}14 passed, 0 failed\n$", output);
        Assert.True(File.Exists(Path.Combine(_folder, "clone/artifacts/runs/long/passed")));
    }

    [Theory]
    [InlineData("exit 1", "true", "the last run had a failure")]
    [InlineData($"{FailATest}\n{Interrupt}", "true", "the last run had a failure")]
    [InlineData(Interrupt, "echo changed >clone/code", "the code or the settings have changed")]
    [InlineData(Interrupt, "touch clone/new", "the code or the settings have changed")]
    [InlineData(Interrupt, "export NETWORK_TEST_SEED=123456789", "the code or the settings have changed")]
    [InlineData("touch clone/new", "rm clone/new", "there is no run to resume")]
    public async Task all_parts_run_again_after_a_failure_or_a_change(string meanwhile, string between, string reason)
    {
        var output = await RunTwice(meanwhile, between);

        Assert.StartsWith($"== all parts run, because {reason}", output, StringComparison.Ordinal);
        Assert.Equal(
            ["first", "second", "first", "second"],
            await File.ReadAllLinesAsync(Path.Combine(_folder, "ran"))
        );
    }

    [Theory, InlineData("true", true), InlineData("false", false)]
    public async Task the_long_run_counts_for_a_release_only_if_it_had_its_programs_from_the_start(
        string hasPrograms,
        bool counts
    )
    {
        const string Steps = """
            git init -q . && mkdir -p bin deploy tests/{unit,integration,system,Releases}
            printf '%s\n' /artifacts /bin >.gitignore
            cp -r "$0"/{test.sh,program.sh,cluster,testing} deploy/
            echo 'has() { $HAS_PROGRAMS; }; install_missing() { :; }' >>deploy/testing/programs.sh
            printf '%s\n' '#!/bin/sh' 'echo 10.0.100' 'echo "Passed!  - Failed: 0, Passed: 7, Skipped: 0"' >bin/dotnet
            printf '%s\n' '#!/bin/sh' 'exec /bin/sleep 0.01' >bin/sleep
            chmod +x bin/* && git add . && export PATH=$PWD/bin:$PATH CI=
            HAS_PROGRAMS=$1 bash deploy/test.sh --long
            HAS_PROGRAMS=true bash deploy/test.sh --long --resume
            """;

        var output = await OtherProgram.Run(_folder, "bash", "-c", Steps, DeploymentFile.Root, hasPrograms);

        Assert.Matches("== a year ahead .*, before the interruption", output);
        Assert.Equal(counts, File.Exists(Path.Combine(_folder, "artifacts/runs/long/passed")));
    }

    /// <summary>Returns the output of the second run, which has <c>--resume</c>.</summary>
    private Task<string> RunTwice(string meanwhile, string between)
    {
        const string Steps = """
            git init -q clone
            echo /artifacts >clone/.gitignore
            echo first >clone/code
            git -C clone add .
            bash -c "$1" "$0" false "$2" >/dev/null
            eval "$3"
            bash -c "$1" "$0" true true
            """;
        return OtherProgram.Run(_folder, "bash", "-c", Steps, DeploymentFile.Root, Run, meanwhile, between);
    }
}
