using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults.Kills;

/// <summary>
/// Each gap between two lines of the write path, visited on purpose. Those of the outbox, e-mail, backups, restores,
/// moves, upgrades, closings, news from elsewhere, subscribers and webhooks are visited by the tests of these.
/// </summary>
public partial class DyingAtANamedPlace
{
    // csharpier-ignore
    private static readonly string[] others = [
        "before-tell", "after-tell", "backup-", "restore-", "move-", "before-import", "before-poll-recorded", "before-subscription-recorded",
        "before-delivery-recorded", "before-webhook-recorded", "before-mail-recorded", "picture-encrypted", "rebuild-",
        "closing-step"];

    /// <summary>
    /// Every place that the code names in the write path, on every database. The short run has the two beside the
    /// commit.
    /// </summary>
    public static TheoryData<string, DatabaseKind> Places()
    {
        TheoryData<string, DatabaseKind> places = [];
        foreach (
            var name in NamesInCode()
                .Where(it => !IsOfOthers(it) && (Trials.AreLong || it.EndsWith("-commit", StringComparison.Ordinal)))
        )
        {
            foreach (var kind in Databases.OfThisRun)
            {
                places.Add(name, kind);
            }
        }

        return places;
    }

    [Theory, MemberData(nameof(Places))]
    public async Task a_kill_at_each_failure_point_loses_and_duplicates_no_write(string name, DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var dying = await Server.StartOn(
            database,
            new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = $"{name}:kill:25" },
            Rounds.Switches
        );
        using var rounds = await Rounds.Prepare(dying, name);
        await rounds.Write(dying, 200);
        Assert.NotEqual(0, await dying.WaitForExit());
        await dying.DisposeAsync();

        await using var next = await Server.StartOn(database, Rounds.Switches);
        Assert.Empty(await rounds.Check(next));
        Trials.Note($"kill at {name}, {kind}: {rounds.Summary(0, 1)}");
    }

    [Fact]
    public void failure_points_exist_around_the_transaction_the_commit_and_the_notification() =>
        Assert.Superset(
            new HashSet<string>
            {
                "before-transaction",
                "in-transaction",
                "before-commit",
                "after-commit",
                "before-tell",
                "after-tell",
            },
            NamesInCode().ToHashSet()
        );

    [Fact]
    public void every_other_failure_point_is_used_by_some_test()
    {
        var tests = string.Concat(
            new[] { "Backups", "Moves", "Mail", "Releases" }
                .SelectMany(Repository.TestFiles)
                .Concat(
                    new[]
                    {
                        nameof(DyingWhileNewsIsTaken),
                        nameof(DyingWhileSubscribersAreTold),
                        nameof(DyingWhileWebhooksAreTold),
                        nameof(DyingWhileAnActivityIsTold),
                        nameof(DyingInTheMiddleOfAClosing),
                    }.Select(it => Path.Combine(Repository.Root, "tests", "system", "Faults", "Kills", $"{it}.cs"))
                )
                .Select(File.ReadAllText)
        );
        Assert.All(NamesInCode().Where(IsOfOthers), it => Assert.Contains(it, tests, StringComparison.Ordinal));
    }

    private static bool IsOfOthers(string name) => others.Any(it => name.StartsWith(it, StringComparison.Ordinal));

    private static IEnumerable<string> NamesInCode() =>
        from folder in new[] { "grains", "silo", "api" }
        from file in Directory.EnumerateFiles(
            Path.Combine(Repository.Root, folder),
            "*.cs",
            SearchOption.AllDirectories
        )
        where !file.Contains("/obj/", StringComparison.Ordinal)
        from Match match in FailurePointCallPattern().Matches(File.ReadAllText(file))
        group match by match.Groups[1].Value into places
        select places.Key;

    [GeneratedRegex("FailurePoint\\s*\\.TriggerIfSelected\\(\\s*\"([^\"]+)\"")]
    private static partial Regex FailurePointCallPattern();
}
