using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo.Histories;

/// <summary>Holds what everybody sees once everything is quiet to the model.</summary>
internal sealed class Ending(
    IGrainFactory grains,
    IReadOnlyDictionary<UpdateId, Timeline> timelines,
    IReadOnlyList<Belonging> belongings
)
{
    private const int Whole = 100;
    private static readonly CancellationToken none = CancellationToken.None;

    public async Task<List<string>> CheckUpdates()
    {
        List<string> wrong = [];
        foreach (var (id, history) in timelines)
        {
            var outcome = await grains.Update(id).Get(Caller.System, none);
            if (
                (
                    outcome.Succeeded ? history.Last.Differs(outcome.Value, [])
                    : history.Last.State == UpdateState.Unknown ? null
                    : outcome.Refusal.Code
                ) is
                { } difference
            )
            {
                wrong.Add($"{id} in the end: {difference}");
            }
        }

        return wrong;
    }

    public async Task<List<string>> CheckFeeds()
    {
        List<string> wrong = [];
        foreach (var feed in Watcher.PublicFeeds.AddRange(Watcher.MembersFeeds))
        {
            var expected = timelines
                .Values.Where(it => it.Last.Feeds().Contains(feed))
                .Select(it => Line(it.Update, it.Last))
                .Order(StringComparer.Ordinal)
                .ToArray();
            var window = await grains.Feed(feed).GetNewestEntries(none);
            var page = await grains.FeedQueries.ListEntries(feed, long.MaxValue, Whole, none);
            wrong.AddRange(Differences($"the window of {feed}", expected, Lines(window.Entries)));
            wrong.AddRange(Differences($"the page of {feed}", expected, Lines(page)));
            wrong.AddRange(
                window.Count == window.Entries.Length && window.IsWhole
                    ? []
                    : [$"{feed} counts {window.Count} and has {window.Entries.Length}"]
            );
        }

        return wrong;
    }

    public async Task<List<string>> CheckLists()
    {
        List<string> wrong = [];
        foreach (var by in new OrganisationId?[] { null }.Concat(Scene.Organisations.Select(it => (OrganisationId?)it)))
        {
            foreach (var (filter, fits) in Filters())
            {
                var list = await grains.UpdateQueries.List(
                    by is { } id ? Watcher.Reader(id) : Caller.Public,
                    filter,
                    null,
                    Whole,
                    none
                );
                var expected = timelines
                    .Where(it => fits(it.Value.Last) && Sees(by, it.Value.Last))
                    .Select(it => it.Key.Value)
                    .Order(StringComparer.Ordinal)
                    .ToArray();
                wrong.AddRange(
                    Differences(
                        $"the list of {by?.Value ?? "the public"} by {filter}",
                        expected,
                        [.. list.Select(it => it.Update.Id.Value).Where(IsOurs).Order(StringComparer.Ordinal)]
                    )
                );
            }
        }

        return wrong;
    }

    private bool IsOurs(string id) => timelines.ContainsKey(new(id));

    private static IEnumerable<(UpdateFilter Filter, Func<Model, bool> Fits)> Filters()
    {
        UpdateFilter any = new(null, null, null, null, null, null, null, null);
        yield return (any, _ => true);
        foreach (var id in Scene.Centres)
        {
            yield return (any with { Centre = id }, model => model.Behind.Contains(id));
            yield return (any with { Owner = id }, model => model.Owner == id);
        }

        foreach (var id in Scene.Networks)
        {
            yield return (any with { Network = id }, model => model.Content.Networks.Contains(id));
        }

        foreach (var topic in Scene.Topics)
        {
            yield return (any with { Topic = topic }, model => model.Content.Topics.Contains(topic));
        }

        foreach (
            var state in (UpdateState[])
                [UpdateState.Draft, UpdateState.Inviting, UpdateState.Published, UpdateState.Withdrawn]
        )
        {
            yield return (any with { State = state }, model => model.State == state);
        }
    }

    private bool Sees(OrganisationId? by, Model model) =>
        (model.State == UpdateState.Published && !model.IsForMembers)
        || (
            by is { } organisation
            && (
                model.Concerns(organisation)
                || (
                    model.State == UpdateState.Published
                    && belongings.Any(of =>
                        of.Member == organisation && of.IsMember && model.Content.Networks.Contains(of.Network)
                    )
                )
            )
        );

    private string[] Lines(IEnumerable<FeedEntry> entries) =>
        [
            .. entries
                .Where(it => timelines.ContainsKey(it.Update))
                .Select(it => Line(it.Update, it.Revision, it.Centres, it.Topics, it.Texts.Select(text => text.Title)))
                .Order(StringComparer.Ordinal),
        ];

    private static string Line(UpdateId update, Model model) =>
        Line(update, model.Revision, model.Behind, model.Content.Topics, model.Texts.Select(text => text.Title));

    private static string Line(
        UpdateId update,
        int revision,
        IEnumerable<OrganisationId> centres,
        IEnumerable<string> topics,
        IEnumerable<string> titles
    ) =>
        $"{update} r{revision} by {string.Join(',', centres)} on {string.Join(',', topics)}: {string.Join('|', titles)}";

    private static IEnumerable<string> Differences(string where, string[] expected, string[] actual) =>
        [
            .. expected.Except(actual).Select(it => $"{where} lacks {it}"),
            .. actual.Except(expected).Select(it => $"{where} has {it}"),
            .. actual.Length == actual.Distinct().Count() ? [] : new[] { $"{where} has something twice" },
        ];
}
