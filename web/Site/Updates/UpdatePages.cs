using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Html;
using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;
using NetworkBackend.Recommendations;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Web.Updates;

/// <summary>The model of a list of updates.</summary>
/// <param name="RssFeedPath">The path of its RSS feed.</param>
/// <param name="SelectionToShare">The same list for other sites.</param>
/// <param name="Description">A description, in one sentence.</param>
/// <param name="Entries">The updates, newest first.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
/// <param name="IsLaterPage">True for a page after the first.</param>
public sealed record NewsList(
    string RssFeedPath,
    ShareChoice SelectionToShare,
    string Title,
    string? Description,
    ImmutableArray<NewsListLink> LinksToOtherLists,
    ImmutableArray<FeedEntry> Entries,
    string? NextPageUrl,
    bool IsLaterPage
);

/// <summary>A link to another list.</summary>
/// <param name="IsCurrent">True for the current list.</param>
public sealed record NewsListLink(string Label, string Url, bool IsCurrent);

/// <summary>The model of an update's page.</summary>
/// <param name="ShownTranslation">The language variant shown.</param>
/// <param name="BodyHtml">The text, as sanitised HTML.</param>
/// <param name="OriginalWebsiteHost">The website where it was first published; null if it has no URL.</param>
/// <param name="AnnouncedSource">The activity or consultation that it announces, if any.</param>
/// <param name="CentresToVisit">
/// Centres that a reader can go to: the update's own centre first, if open. None for a joint update, which names its
/// centres once.
/// </param>
public sealed record ShownUpdate(
    SyndicatedEntry Entry,
    SyndicatedText ShownTranslation,
    string BodyHtml,
    string? OriginalWebsiteHost,
    Announced? AnnouncedSource,
    ImmutableArray<OpeningStatus> CentresToVisit
)
{
    /// <summary>The recommendations of a report; null if it has none.</summary>
    public RecommendationsView? Recommendations { get; init; }

    /// <summary>The listed activity from whose minutes it was made.</summary>
    public ActivityId? ActivityOfSourceMinutes { get; init; }

    /// <summary>True if its original has more pictures.</summary>
    public bool HasMorePictures { get; init; }

    /// <summary>The networks that it belongs to.</summary>
    public ImmutableArray<NetworkId> Networks { get; init; } = [];
}

/// <summary>Renders the pages of updates.</summary>
internal sealed class UpdatePages(IGrainFactory grains, PageRenderer renderer, NewsArchive archive) : ISiteSection
{
    private const int PageSize = 20;
    private const int DoorsShown = 3;

    public static SiteMenuEntry MenuEntry { get; } = new(3, it => it.News, it => it.News);

    public ImmutableArray<string> RootSegments => ["nyheter"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["nyheter"] => RenderUpdateList(at, query, cancellation),
            ["nyheter", var item] when SiteLinks.ParseTrailingId<UpdateId>(item, "upd") is { } id => RenderUpdate(
                at,
                id,
                query.Language,
                cancellation
            ),
            _ => null,
        };

    /// <summary>The updates have sitemaps of their own, because there can be more of them than one may have.</summary>
    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        new[] { new SitemapEntry(at.Links.News) }.ToAsyncEnumerable();

    /// <summary>
    /// Lists all updates, or only joint ones, those of one centre, on one topic, with one tag, or of a month or year.
    /// </summary>
    private async Task<Outcome<SitePage>> RenderUpdateList(
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        var feeds = new[] { query.Topic is not null, query.Centre is not null, query.IsJoint }.Count(it => it);
        if (query is not { Tag: null, Month: null, Year: null, Network: null, Member: null } || feeds > 1)
        {
            return await archive.RenderFilteredList(at, query, cancellation);
        }

        var words = at.Words;
        var (feed, title, lead) = query switch
        {
            { Topic: { } topic } => (
                FeedId.OfTopic(topic),
                NorwegianDates.Capitalise(RecoveryTopic.LabelOf(topic, words.Language)),
                null
            ),
            { Centre: { } centre } => (FeedId.OfCentre(centre), $"{words.News}: {at.NameOf(centre)}", (string?)null),
            { IsJoint: true } => (FeedId.Joint, words.JointNews, words.JointNewsLead),
            _ => (FeedId.All, words.News, null),
        };
        if (!await grains.FeedQueries.CanRead(Caller.Public, feed, cancellation))
        {
            return SiteRefusals.NoSuchPage;
        }

        FeedQuery wantedQuery = new(feed, Selection.All, new FeedCursor(query.Before), PageSize)
        {
            WithoutActivities = true,
        };
        var (shownEntries, next, _, _) = await grains.FeedQueries.GetPage(wantedQuery, cancellation);
        var older = next is null ? null : $"{at.Links.News}?{query.WithoutPosition}eldre={next.Place}";
        ImmutableArray<NewsListLink> choices =
        [
            new(words.AllNews, at.Links.News, feed == FeedId.All),
            new(words.JointNews, $"{at.Links.News}?felles=ja", feed == FeedId.Joint),
            .. RecoveryTopic.All.Select(topic => new NewsListLink(
                NorwegianDates.Capitalise(topic.Labels[words.Language]),
                $"{at.Links.News}?tema={topic.Key}",
                feed == FeedId.OfTopic(topic.Key)
            )),
        ];
        return await renderer.RenderSitePage<NewsPage>(
            at,
            new NewsList(
                at.Links.FeedPathOf(feed),
                NewsArchive.ShareChoiceOf(query),
                title,
                lead,
                choices,
                query.Centre is null ? await EqualPosts.Merge(shownEntries, grains, cancellation) : shownEntries,
                older,
                query.Before is not null
            )
        );
    }

    /// <summary>
    /// Shows one update, in the requested language or else that of the interface, if it has such a text.
    /// </summary>
    private async Task<Outcome<SitePage>> RenderUpdate(
        SiteContext at,
        UpdateId id,
        string? language,
        CancellationToken cancellation
    )
    {
        if (await grains.SyndicationQueries.GetPublicUpdate(id, cancellation) is not { } update)
        {
            return await RespondForMissingUpdate(at, id, cancellation);
        }

        var entry = update.Entry;
        var text = Languages.Choose(entry.Texts, language ?? at.Words.Language, it => it.Language)!;

        // The words in an old link can be those of a title that was erased. Links on the page have those of today.
        at = at with { PathWithoutLanguage = at.Links.PathOf(id, text.Title)[at.Words.Prefix.Length..] };
        var via =
            entry.Via is { } link
            && Uri.TryCreate(link, UriKind.Absolute, out var uri)
            && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps)
                ? uri.IdnHost
                : null;
        var doors = entry.Centres is [var onlyParty]
            ? await grains.OpeningHoursQueries.ListSuggestedCentres([onlyParty.Id], DoorsShown, at.Now, cancellation)
            : [];
        var announced = entry.Announces;
        if (announced is { Kind: JointTextKind.OpEd, Consultation: { } opEd })
        {
            // Whoever taps the headline wants the text, and not the sentence that announces it.
            return new SitePage(null, at.Links.PathOf(opEd, null));
        }

        var recommendations = update.IsMaterial
            ? await grains.Recommendations(id).Get(Caller.Public, cancellation)
            : null;
        var page = await renderer.RenderSitePage<UpdatePage>(
            at,
            new ShownUpdate(
                entry,
                text,
                TitleSentence.RemoveFromHtml(text.Title, RenderedHtmlCache.GetOrRender(text.Body)),
                via,
                announced,
                doors
            )
            {
                Networks = update.Networks,
                HasMorePictures = update.HasMorePictures,
                ActivityOfSourceMinutes = update.MadeFrom,
                Recommendations = recommendations?.Value,
            }
        );
        return page.WithExpiryAtStatusChange(doors.AsSpan());
    }

    /// <summary>The grain decides what the public may learn about an update that has no page.</summary>
    private async Task<Outcome<SitePage>> RespondForMissingUpdate(
        SiteContext at,
        UpdateId id,
        CancellationToken cancellation
    )
    {
        var update = await grains.Update(id).Get(Caller.Public, cancellation);
        if (!update.Succeeded)
        {
            return update.Refusal;
        }

        if (update.Value.MergedInto is { } same)
        {
            return new SitePage(null, at.Links.PathOf(same, null));
        }

        // With a text, it was published between the two reads.
        return update.Value.Content.Texts.IsEmpty ? SiteRefusals.NoTextLeft : SiteRefusals.NoSuchPage;
    }
}
