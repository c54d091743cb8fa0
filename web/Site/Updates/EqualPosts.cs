using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Html;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Updates;

/// <summary>Shows a story once, although other centres have put it on their own websites too.</summary>
internal static class EqualPosts
{
    /// <summary>The same words at another time are other news, such as a second closing.</summary>
    private static readonly TimeSpan maxTimeApart = TimeSpan.FromDays(7);

    /// <summary>The first of some equal posts stays, with the centres of them all.</summary>
    public static async Task<ImmutableArray<FeedEntry>> Merge(
        ImmutableArray<FeedEntry> entries,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        // Without a text, the news is in a picture or a file.
        var alike = entries
            .Where(it => it is { Texts: [{ Summary.Length: > 0 }, ..] })
            .GroupBy(it => (it.Texts[0].Title, it.Texts[0].Summary))
            .Where(posts => posts.Any(it => it.IsImported) && posts.DistinctBy(it => it.Owner).Count() > 1);
        var merged = entries;
        foreach (var posts in alike)
        {
            // Summaries are equal also if each centre has added its own time and place at the end.
            var updates = await Task.WhenAll(
                posts.Select(it => grains.SyndicationQueries.GetPublicUpdate(it.Update, cancellation))
            );
            var byBody = posts.Zip(updates).GroupBy(it => RenderedBodyOf(it.Second), it => it.First);
            merged = byBody.Where(it => it.Key is not null).Aggregate(merged, MergeIntoFirst);
        }

        return merged;
    }

    /// <summary>Names all centres of an imported post, because its own page names only one of a merged entry.</summary>
    public static string PublisherNamesOf(this SiteContext at, FeedEntry entry) =>
        entry.IsImported ? at.JoinNames(entry.Centres) : at.FirstNameAndOthersCount(entry.Centres);

    /// <summary>The import spells the same text in other Markdown than a writer at the desk.</summary>
    private static string? RenderedBodyOf(PublicUpdate? update) =>
        update is null ? null : HtmlSanitizer.RenderMarkdown(update.Entry.Texts[0].Body);

    private static ImmutableArray<FeedEntry> MergeIntoFirst(
        ImmutableArray<FeedEntry> entries,
        IEnumerable<FeedEntry> equal
    )
    {
        var remaining = equal.ToList();
        while (remaining is [var first, _, ..])
        {
            var copies = remaining
                .Where(it => (it.Published - first.Published).Duration() <= maxTimeApart)
                .DistinctBy(it => it.Owner)
                .ToArray();
            var joined = first with { Centres = [.. copies.SelectMany(it => it.Centres).Distinct()] };
            entries = entries.RemoveRange(copies.Skip(1)).Replace(first, joined);
            remaining = [.. remaining.Except(copies)];
        }

        return entries;
    }
}
