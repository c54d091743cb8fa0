using System.Globalization;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Web.Updates;

/// <summary>
/// Lists updates by tag, month or year, or by several things at once. Lists of earlier websites lead there.
/// </summary>
internal sealed class NewsArchive(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    private const int PageSize = 20;

    /// <summary>The selection that the site's own parameters stand for.</summary>
    public static ShareChoice ShareChoiceOf(PageQuery query)
    {
        var (first, last) = query switch
        {
            { Month: { } month } => (month, month.AddMonths(1).AddDays(-1)),
            { Year: { } year } => (new DateTime(year, 1, 1), new DateTime(year, 12, 31)),
            _ => ((DateTime?)null, (DateTime?)null),
        };
        return ShareChoice.Of(
            PublicList.Of(query.IsJoint ? FeedId.Joint : FeedId.All),
            ("network", query.Network?.Value),
            ("member", query.Member?.Value),
            ("centre", query.Centre?.Value),
            ("topic", query.Topic),
            ("tag", query.Tag),
            ("from", FormatIsoDate(first)),
            ("to", FormatIsoDate(last))
        );
    }

    public async Task<Outcome<SitePage>> RenderFilteredList(
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        var words = at.Words;
        var choice = ShareChoiceOf(query);
        UpdateCursor? before = query.BeforeUpdate is { } place ? new(place.Dated, place.Id) : null;
        FeedPage page = new(Entries: [], Next: null, Version: null, Pinned: []);
        if (choice.ParsedSelection.Errors.Count == 0)
        {
            FeedQuery wantedQuery = new(
                choice.ChosenList.Feed!.Value,
                choice.Selection,
                new FeedCursor(Arrival: before),
                PageSize
            );
            page = await grains.FeedQueries.GetPage(wantedQuery with { WithoutActivities = true }, cancellation);
        }

        var older = page.Next?.Arrival is { } next
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{at.Links.News}?{query.WithoutPosition}for={next.Dated.UtcTicks}_{next.Id}"
            )
            : null;
        string?[] subjects =
        [
            query.Topic is { } topic ? RecoveryTopic.LabelOf(topic, words.Language) : null,
            query.Tag,
            query.Month is { } month
                ? NorwegianDates.FormatMonthAndYear(month, words)
                : query.Year?.ToString(CultureInfo.InvariantCulture),
            query.Centre is { } centre ? at.NameOf(centre) : null,
            query.Member is { } member ? at.NameOf(member) : null,
            query.Network is { } network ? at.NameOf(network) : null,
        ];
        var title = $"{(query.IsJoint ? words.JointNews : words.News)}: {string.Join(", ", subjects.OfType<string>())}";
        return await renderer.RenderSitePage<NewsPage>(
            at,
            new NewsList(
                choice.FeedPath(),
                choice,
                title,
                Description: null,
                [new(words.AllNews, at.Links.News, IsCurrent: false)],
                query.Centre is null ? await EqualPosts.Merge(page.Entries, grains, cancellation) : page.Entries,
                older,
                before is not null
            )
        );
    }

    private static string? FormatIsoDate(DateTime? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
