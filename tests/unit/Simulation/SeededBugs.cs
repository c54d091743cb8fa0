using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Simulation.Bugs;
using Xunit.Abstractions;

namespace NetworkBackend.Tests.Simulation;

/// <summary>
/// The simulation is worth what it finds: each of these mistakes breaks a promise within five thousand seeds, and most
/// within the first few.
/// </summary>
public class SeededBugs(ITestOutputHelper output)
{
    private const int MaxTrials = 5000;
    private static readonly int minTrials = Trials.Size(1, 40, 40);

    /// <summary>The seed to begin with, for a mistake that shows late; the others show within the first few.</summary>
    private static readonly Dictionary<Bug, int> begins = new()
    {
        [Bug.PipelineCheckedByCommand] = 1690,
        [Bug.PipelineNotChecked] = 160,
    };

    public static TheoryData<string> All => [.. Enum.GetNames<Bug>().Where(it => it != nameof(Bug.None))];

    [Theory, MemberData(nameof(All))]
    [Trait("Size", "rest")]
    public void the_simulation_finds_every_deliberately_seeded_bug(string name)
    {
        var bug = Enum.Parse<Bug>(name);
        var (tried, found) = (0, new List<Trial>());
        var before = Trials.AreLong ? 0 : begins.GetValueOrDefault(bug);
        while (tried < MaxTrials && (tried < minTrials || found.Count == 0))
        {
            if (Trial.Run(before + ++tried, bug) is { Violation: not null } trial)
            {
                found.Add(trial);
            }
        }

        output.WriteLine(
            $"{name}: found by {found.Count} of {tried} seeds, first by {found.FirstOrDefault()?.Seed}: {found.FirstOrDefault()?.Violation}"
        );
        Assert.NotEmpty(found);
    }
}
