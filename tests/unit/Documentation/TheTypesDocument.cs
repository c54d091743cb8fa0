using System.Text.RegularExpressions;
using NetworkBackend.Api.StaffTasks;
using NetworkBackend.Changes;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Start;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Tests.Documentation;

/// <summary>
/// Generates the manual's lists of types and metrics. With NETWORK_TEST_WRITE=1 the page is written anew.
/// </summary>
public partial class TheTypesDocument
{
    [Fact]
    public async Task the_types_page_matches_the_types_and_metrics_in_the_code()
    {
        var page = $"""
            # Types and metrics

            `/problems` on your server lists the error codes. The test `TheTypesDocument` generates the page from the code.

            ## Changes

            The [change log](../api/changes.md#change-log) and [webhooks](../api/changes.md#webhooks) report these types.

            | resource | `url` | types |
            |---|---|---|
            {string.Join('\n', Changes())}

            The `registration` types go only to webhooks. Use `registration.changed` to [keep a list of participants](../api/changes.md#registrations).

            ## Tasks

            These tasks can wait for a centre's staff. The reference of `GET /v1/centres/{"{id}"}/waiting` says in which further cases a program cannot clear one.

            | type | to do |
            |---|---|
            {string.Join('\n', Tasks())}

            ## Metrics

            [Monitoring](../operate/monitoring.md#alerts-and-metrics) says how to collect them.

            | metric | unit | meaning |
            |---|---|---|
            {string.Join('\n', Metrics())}

            """;
        var file = Path.Combine(Repository.Root, "docs", "reference", "types.md");
        if (Environment.GetEnvironmentVariable("NETWORK_TEST_WRITE") == "1")
        {
            await File.WriteAllTextAsync(file, page);
        }

        Assert.Equal(page, await File.ReadAllTextAsync(file));
    }

    private static IEnumerable<string> Changes() =>
        from resource in ChangedThing.All
        let types = string.Join(' ', TypesOf(resource).Order(StringComparer.Ordinal).Select(it => $"`{it}`"))
        select $"| `{resource.Name}`{(resource.IsPrivate ? " (webhooks only)" : "")} | `{resource.Url}` | {types} |";

    /// <summary>A webhook's own messages are never in the change log, so its resource declares no types.</summary>
    private static string[] TypesOf(ChangedThing resource) =>
        resource.Name == "webhook" ? [WebhookMessage.TestType, WebhookResyncNotice.Type] : [.. resource.Types];

    private static IEnumerable<string> Tasks()
    {
        var source = string.Concat(
            Sources("grains.interfaces")
                .Where(code =>
                    code.Contains("class TaskTypes", StringComparison.Ordinal)
                    || code.Contains("class RestoreTaskTypes", StringComparison.Ordinal)
                )
        );
        var comments = Constant()
            .Matches(source)
            .ToDictionary(it => it.Groups["value"].Value, it => JoinCommentLines(it.Groups["comment"].Value));
        Assert.All(TaskTypes.All, it => Assert.True(comments.ContainsKey(it), $"Give {it} a summary."));
        return TaskTypes.All.Order(StringComparer.Ordinal).Select(it => $"| `{it}` | {comments[it]}{WhoClears(it)} |");

        static string WhoClears(string type) =>
            StaffTaskApiRules.TypesOnlyPeopleCanClear.Contains(type) ? " Only a person can clear it." : "";
    }

    private static string JoinCommentLines(string comment)
    {
        var lines = comment.Split("///", StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', lines);
    }

    private static IEnumerable<string> Metrics()
    {
        var metrics = Sources("api", "grains", "silo")
            .SelectMany(it => Instrument().Matches(it))
            .Select(it => it.Groups)
            .ToArray();
        Assert.All(metrics, it => Assert.True(it["meaning"].Success, $"Give {it["name"]} a unit and a description."));
        return metrics
            .Select(it => $"| `{it["name"]}` | `{it["unit"]}` | {it["meaning"]} |")
            .Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Sources(params string[] projects) =>
        from project in projects
        from file in Directory.EnumerateFiles(
            Path.Combine(Repository.Root, project),
            "*.cs",
            SearchOption.AllDirectories
        )
        select File.ReadAllText(file);

    [GeneratedRegex(
        """<summary>(?<comment>(?:(?!</summary>)[\s\S])+)</summary>\s+public const string \w+ = "(?<value>[^"]+)";"""
    )]
    private static partial Regex Constant();

    [GeneratedRegex(
        """
            \.Create\w*(Counter|Gauge|Histogram)(<\w+>)?\( \s* "(?<name>[\w.]+)" ([^"]* "(?<unit>[^"]+)", \s* "(?<meaning>[^"]+)")?
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Instrument();
}
