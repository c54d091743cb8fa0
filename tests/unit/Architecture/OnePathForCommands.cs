using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

/// <summary>The base grain commits and waits for commits, so that no grain can forget a step.</summary>
public class OnePathForCommands
{
    [Theory]
    [InlineData(".WaitForCommitsInFlight(")]
    [InlineData("journal.Record(")]
    public void only_the_base_grain_commits_or_waits_for_commits(string call)
    {
        var grainsWithCall =
            from path in Repository.SourceFiles("grains")
            where Path.GetFileName(path).Contains("Grain.", StringComparison.Ordinal)
            let source = File.ReadAllText(Path.Combine(Repository.Root, "grains", path))
            where source.Contains(call, StringComparison.OrdinalIgnoreCase)
            select Path.GetFileName(path);

        Assert.Equal(["EventSourcedGrain.cs"], grainsWithCall);
    }
}
