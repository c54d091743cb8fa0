using System.Text;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Sources.Fetching;
using NetworkBackend.Sources.WordPress;

namespace NetworkBackend.Sources.Finding;

/// <summary>Finds the feed of news for the address of a website, or of any of its pages.</summary>
internal sealed class FeedFinder(SourceFetcher fetcher, TimeProvider clock) : ISingleton
{
    private const string Accept = "text/html, application/rss+xml, application/atom+xml, */*;q=0.5";
    private const int MaxCandidates = 4;
    private const int MaxTitles = 5;

    /// <summary>Somebody waits for the answer.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(25);

    /// <summary>These tell staff what to do, so they keep their own codes.</summary>
    private static readonly FetchFailure[] actionableFailures =
    [
        FetchFailure.NameNotFound,
        FetchFailure.AddressNotPublic,
        FetchFailure.Offline,
        FetchFailure.TlsFailed,
        FetchFailure.AccessDenied,
        FetchFailure.ChallengeRequired,
    ];

    public async Task<Outcome<FoundFeed>> Find(Uri address, CancellationToken cancellation)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(timeout);
        var document = await Read(address, deadline.Token);
        if (document.IsNews)
        {
            return document.ToFoundFeed(needsConfirmation: false);
        }

        // "/feed" gives comments after a post's address, and nothing on a site without pretty permalinks.
        var isWrongFeed = document.IsComments || document.Failure == FetchFailure.NotFound;
        var page =
            isWrongFeed && WebPage.PageOfFeed(address) is { } parent ? await Read(parent, deadline.Token) : document;
        var found = page.Feed.Format == SourceFormat.Page ? await FindFromPage(page, deadline.Token) : null;
        if (found is { Succeeded: true, Value: var feed })
        {
            return feed with { NeedsConfirmation = feed.NeedsConfirmation || document.IsComments };
        }

        var damage = document.Damage ?? found?.Refusal;
        return damage ?? (deadline.IsCancellationRequested ? SourceRefusals.NoAnswer : RefusalFor(document));
    }

    /// <summary>Null if the page leads to no feed, and a refusal if it leads only to a damaged one.</summary>
    private async Task<Outcome<FoundFeed>?> FindFromPage(Document document, CancellationToken deadline)
    {
        var content = document.Content!;
        WebPage page = new(
            content.FinalAddress,
            [.. document.Feed.DiscoveredFeeds.Select(it => it.Address)],
            WordPressRecord.ApiNamedBy(content),
            Encoding.UTF8.GetString(content.Body.Span)
        );
        Refusal? damage = null;
        foreach (var address in page.CandidateFeeds().Take(MaxCandidates))
        {
            var candidate = await Read(new Uri(address), deadline);
            if (candidate.IsNews)
            {
                return candidate.ToFoundFeed(
                    needsConfirmation: !page.IsCategory && !page.IsFrontPageOf(candidate.Feed)
                );
            }

            damage ??= candidate.Damage;
        }

        if (damage is null)
        {
            return null;
        }

        return damage;
    }

    private static Refusal RefusalFor(Document document) =>
        document.Failure switch
        {
            null => document.IsComments ? SourceRefusals.OnlyComments : SourceRefusals.NoFeed,
            { IsTemporary: true } => SourceRefusals.NoAnswer,
            var failure when failure == FetchFailure.NotFound => SourceRefusals.NoSuchPage,
            var failure when actionableFailures.Contains(failure) => new(
                RefusalKind.Invalid,
                failure.Code,
                failure.Detail
            ),
            _ => SourceRefusals.Unreadable,
        };

    private async Task<Document> Read(Uri address, CancellationToken deadline)
    {
        var result = await fetcher.FetchBefore(new(address, ETag: null, LastModified: null, Accept), deadline);
        if (result is not FetchResult.Content content)
        {
            var failure = (result as FetchResult.Failed)?.Failure ?? FetchFailure.NotFound;
            return new(address, new ParsedFeed(), Content: null, failure);
        }

        var feed = FeedReader.Read(content.Body, content.ContentType, content.FinalAddress, clock.Now());
        return new(content.MovedTo ?? address, feed, content, Failure: null);
    }

    /// <summary>What an address gave: a feed, a page, or a failure.</summary>
    private sealed record Document(Uri Address, ParsedFeed Feed, FetchResult.Content? Content, FetchFailure? Failure)
    {
        public bool IsComments => IsFeed && CommentFeeds.IsCommentFeed(Feed, Address);

        public bool IsNews => IsFeed && !IsComments;

        /// <summary>Why a feed at this address cannot be read; null if it can, or is none.</summary>
        public Refusal? Damage =>
            Feed.Flaws.FirstOrDefault(it => it.Code is FlawCodes.WrongEncoding or FlawCodes.NotQuiteJson) is { } flaw
                ? new(RefusalKind.Invalid, flaw.Code, flaw.Detail)
                : null;

        private bool IsFeed => Feed.Format is not (SourceFormat.None or SourceFormat.Page);

        public FoundFeed ToFoundFeed(bool needsConfirmation)
        {
            var newest = Feed with { Items = [.. Feed.Items.Take(MaxTitles)] };
            var items = FeedCleaner.Clean(newest, Feed.Title ?? "", language: "nb").Items;
            ImmutableArray<string> titles = [.. items.Select(it => it.Title)];

            // With Squarespace, each page links to a feed of its own, and only the page of news has items there.
            return new(Address.AbsoluteUri, Feed.Title, titles, needsConfirmation || titles.IsEmpty);
        }
    }
}
