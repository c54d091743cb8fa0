using System.Security.Cryptography;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Imports;
using NetworkBackend.Sources.Fetching;
using NetworkBackend.Sources.Following;
using NetworkBackend.Sources.Scheduling;
using NetworkBackend.Sources.WordPress;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>Polls a source once: downloads, parses and cleans it.</summary>
internal sealed class SourceReader(SourceFetcher fetcher, Diagnostics diagnostics) : ISingleton
{
    private const string Accept =
        "application/atom+xml, application/rss+xml, application/feed+json, application/rdf+xml;q=0.9, application/xml;q=0.8, application/json;q=0.7, text/xml;q=0.7, */*;q=0.1";

    /// <summary>The maximum number of listed flaws and dropped items.</summary>
    public const int MaxListed = 50;

    /// <summary>The number of publication times that are kept to compute the usual interval.</summary>
    private const int TimesKept = 50;

    private const string CommentsDetail =
        "The feed has readers' comments, which are not imported. Change the URL to that of the website's posts.";

    private const string NoItemsDetail =
        "The feed has no items. If the website has news, change the URL to the feed of the page that lists them.";

    private const string GoneDetail =
        "The server says that the feed is gone (410). If it has moved, change the URL. Send stopped: false to resume the source.";

    /// <param name="id">The source.</param>
    /// <param name="centre">The name of its centre.</param>
    /// <param name="before">The result of the last poll.</param>
    /// <param name="cancellation">Cancels the poll.</param>
    public async Task<SourcePollResult> Poll(
        SourceId id,
        SourceSettings settings,
        string centre,
        PollRecord before,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var knownRecord = DropOutdatedValidators(settings, before);
        if (knownRecord.WordPress?.IsDue(now) == true)
        {
            // WordPress's validators stay the same when a post is taken away, and a post may need the feed's text.
            knownRecord = knownRecord.WithoutValidators();
        }

        var result = await fetcher.Fetch(
            new FetchRequest(new Uri(settings.Address), knownRecord.ETag, knownRecord.LastModified, Accept),
            cancellation
        );
        diagnostics.CountOutboundCall(
            "source",
            result switch
            {
                FetchResult.Failed failed => failed.Failure.Code,
                FetchResult.Gone => SourceRefusals.GoneCode,
                _ => "ok",
            }
        );
        return result switch
        {
            FetchResult.Content content => ParseContent(id, settings, centre, knownRecord, content, now),
            FetchResult.NotModified unchanged => SuccessfulPollResult(
                id,
                knownRecord with
                {
                    Attempted = now,
                    Succeeded = now,
                    Error = null,
                    Failures = 0,
                },
                unchanged,
                now,
                []
            ) with
            {
                NamedHub = knownRecord.Push?.Offer,
            },
            FetchResult.Gone => new(
                new PollOutcome(SourceRefusals.GoneCode, 0, IsGone: true, MovedTo: null, SilentSince: null),
                before with
                {
                    Attempted = now,
                    Failures = before.Failures + 1,
                    Error = new(SourceRefusals.GoneCode, GoneDetail, now),
                    Next = null,
                },
                []
            ),
            FetchResult.Failed failed => FailedPollResult(
                id,
                knownRecord,
                failed.Failure.Code,
                failed.Failure.Detail,
                failed.RetryAfter,
                now
            ),
            _ => throw new InvalidOperationException("nothing else comes of asking"),
        };
    }

    /// <summary>
    /// The last result without its validators, if they belong to another URL, an earlier release recorded too little,
    /// or a picture is still to be downloaded.
    /// </summary>
    private static PollRecord DropOutdatedValidators(SourceSettings settings, PollRecord before)
    {
        if (!before.IsScreened)
        {
            return before.WithoutValidators().WithListingDue();
        }

        var hasAllPictures = before.Pictures?.Values.All(it => !it.IsWaiting) == true;
        var areValid = before.Address == settings.Address && before.IsClassified && hasAllPictures;
        return areValid ? before : before.WithoutValidators();
    }

    /// <summary>
    /// Reads a document that a hub has delivered. The validators of the source itself stay unchanged.
    /// </summary>
    public static SourcePollResult ReadHubDelivery(
        SourceId id,
        SourceSettings settings,
        string centre,
        PollRecord before,
        ReadOnlyMemory<byte> body,
        string? contentType,
        DateTimeOffset now
    )
    {
        var knownRecord = DropOutdatedValidators(settings, before);
        FetchResult.Content content = new(
            body,
            contentType,
            knownRecord.ETag,
            knownRecord.LastModified,
            new Uri(settings.Address),
            LinkHeaderTargets: [],
            MovedTo: null,
            FreshFor: null
        );
        var result = ParseContent(id, settings, centre, knownRecord, content, now, isWhole: false);
        return result with { NamedHub = before.Push?.Offer };
    }

    /// <summary>Parses and cleans a response.</summary>
    /// <param name="id">The source.</param>
    /// <param name="centre">The name of its centre.</param>
    /// <param name="before">The result of the last poll.</param>
    /// <param name="content">The response.</param>
    /// <param name="isWhole">False if it may contain only the new items.</param>
    public static SourcePollResult ParseContent(
        SourceId id,
        SourceSettings settings,
        string centre,
        PollRecord before,
        FetchResult.Content content,
        DateTimeOffset now,
        bool isWhole = true
    )
    {
        var advertisedHub = FindAdvertisedHub(content, null);
        var digest = Convert.ToHexStringLower(SHA256.HashData(content.Body.Span));
        var hasMoved = before.Address is not null && before.Address != settings.Address;
        var after = before with
        {
            Attempted = now,
            Succeeded = now,
            Error = null,
            Failures = 0,
            ETag = content.ETag,
            LastModified = content.LastModified,
            Digest = digest,
            Address = settings.Address,
            Moved = hasMoved ? now : before.Moved,
            WordPress = WordPressRecord.AfterReadingFeed(content, before.WordPress, hasMoved),
        };
        if (digest == before.Digest)
        {
            return SuccessfulPollResult(id, after, content, now, []) with
            {
                NamedHub = advertisedHub ?? before.Push?.Offer,
            };
        }

        var document = FeedReader.Read(content.Body, content.ContentType, content.FinalAddress, now, settings.Language);
        if (document.Format is SourceFormat.None or SourceFormat.Page)
        {
            var flaw = document.Flaws.FirstOrDefault(it =>
                it.Code
                    is FlawCodes.IsAPage
                        or FlawCodes.NotAFeed
                        or FlawCodes.Empty
                        or FlawCodes.WrongEncoding
                        or FlawCodes.NotQuiteJson
            ) ?? new(FlawCodes.NotAFeed, "The document is not a feed.", 1);
            var feeds = string.Join(", ", document.DiscoveredFeeds.Select(it => it.Address));
            return FailedPollResult(
                id,
                before,
                flaw.Code,
                feeds.Length == 0 ? flaw.Detail : $"{flaw.Detail} They are: {feeds}",
                null,
                now
            );
        }

        if (CommentFeeds.IsCommentFeed(document, content.FinalAddress))
        {
            var failed = FailedPollResult(id, before, SourceView.CommentsCode, CommentsDetail, retryAfter: null, now);
            return failed with { NextPollRecord = failed.NextPollRecord with { Next = null } };
        }

        var clean = FeedCleaner.Clean(document, centre, settings.Language);
        var items = SourceDocumentChanges.Compare(id, settings, clean.Items, before, isWhole, now);
        var flaws = document.Flaws.Select(it => new SourceFlaw(it.Code, it.Detail));
        if (clean.AreAllItemDatesEqual)
        {
            const string Detail = "Several items have one date, which is when a program wrote them; they have none.";
            flaws = flaws.Append(new(FlawCodes.DateShared, Detail));
        }

        var isEmpty = document.Items.IsEmpty && (isWhole || before.IsEmpty);
        if (isEmpty)
        {
            flaws = flaws.Prepend(new(SourceView.EmptyCode, NoItemsDetail));
        }

        var dropped = clean
            .DroppedItems.Concat(items.RepeatedItems)
            .Select(it => new DroppedItem(it.Link, it.DropCode));
        var record = after with
        {
            Format = FormatAndVersionOf(document),
            Rhythm = document.PollingLimits,
            Flaws = [.. flaws.Take(MaxListed)],
            Dropped = [.. dropped.Take(MaxListed)],
            Items = items.DigestsByKey,
            Pictures = items.PicturesByKey,
            IsClassified = isWhole || before.IsClassified,
            IsScreened = isWhole || before.IsScreened,
            IsEmpty = isEmpty,
            GivesSummaries = GivesSummaries(document) ?? before.GivesSummaries,
            Language = document.Language,
        };
        var dates = clean.Items.Select(it => it.Published).OfType<DateTimeOffset>();
        return SuccessfulPollResult(id, record, content, now, [.. dates]) with
        {
            NamedHub = FindAdvertisedHub(content, document),
            NewOrChangedItems = items.NewOrChangedItems,
            PictureUrlsByKey = items.PictureUrlsByKey,
            CleanItemsByKey = items.CleanItemsByKey,
            FeedItems = document.Items,
        };
    }

    /// <summary>Null if no item has any text to tell by.</summary>
    private static bool? GivesSummaries(ParsedFeed document)
    {
        var withText = document.Items.RemoveAll(it => it is { ContentHtml: null, SummaryHtml: null });
        return withText.IsEmpty ? null : withText.All(it => it.ContentHtml is null);
    }

    /// <summary>The WebSub hub. Headers take precedence over the document (WebSub, 4).</summary>
    private static AdvertisedHub? FindAdvertisedHub(FetchResult.Content content, ParsedFeed? document)
    {
        var hub = content.LinkHeaderTargets.FirstOrDefault(it => it.Relation == "hub").Address
            ?? document?.WebSubHubUrls.FirstOrDefault();
        var self = content.LinkHeaderTargets.FirstOrDefault(it => it.Relation == "self").Address ?? document?.SelfUrl;
        return hub is not null && self is not null ? new(hub, self) : null;
    }

    private static SourcePollResult SuccessfulPollResult(
        SourceId id,
        PollRecord after,
        FetchResult result,
        DateTimeOffset now,
        ImmutableArray<DateTimeOffset> dated
    )
    {
        var times = after.Times.Concat(dated).Distinct().OrderDescending().Take(TimesKept).ToImmutableArray();
        var usual = PublishingInterval.MedianIntervalBetween(times);
        var record = after with
        {
            Times = times,
            Next = PollSchedule.NextPollTime(
                new PollContext(id.Value, 0, null, result.FreshFor, after.Rhythm, usual),
                now
            ),
        };
        var silentSince =
            times.Length > 0 && PublishingInterval.IsUnusuallySilent(times[0], usual, now)
                ? times[0]
                : (DateTimeOffset?)null;
        PollOutcome outcome = new(FailureCode: null, 0, IsGone: false, result.MovedTo?.AbsoluteUri, silentSince)
        {
            IsEmpty = after.IsEmpty,
        };
        return new(outcome, record, []);
    }

    private static SourcePollResult FailedPollResult(
        SourceId id,
        PollRecord before,
        string code,
        string detail,
        TimeSpan? retryAfter,
        DateTimeOffset now
    )
    {
        var failures = before.Failures + 1;
        return new(
            new PollOutcome(code, failures, IsGone: false, MovedTo: null, SilentSince: null),
            before with
            {
                Attempted = now,
                Failures = failures,
                Error = new(code, detail, now),
                Next = PollSchedule.NextPollTime(
                    new PollContext(
                        id.Value,
                        failures,
                        retryAfter,
                        FreshFor: null,
                        before.Rhythm,
                        UsualItemInterval: null
                    ),
                    now
                ),
            },
            []
        );
    }

    private static string FormatAndVersionOf(ParsedFeed document) =>
        $"{document.Format switch { SourceFormat.JsonFeed => "json-feed", SourceFormat.Atom => "atom", SourceFormat.Rdf => "rdf", _ => "rss" }}{(document.Version is { Length: < 20 } version ? $"-{version}" : "")}";
}

/// <summary>The result of polling a source once.</summary>
/// <param name="Attempt">Success or failure.</param>
/// <param name="NewOrChangedItems">New and changed items, oldest first.</param>
internal sealed record SourcePollResult(
    PollOutcome Attempt,
    PollRecord NextPollRecord,
    ImmutableArray<IncomingItem> NewOrChangedItems
)
{
    /// <summary>The URLs from which a picture must be downloaded, by first key.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> PictureUrlsByKey { get; init; } =
        ImmutableDictionary<string, ImmutableArray<string>>.Empty;

    /// <inheritdoc cref="SourceDocumentChanges.CleanItemsByKey"/>
    public ImmutableDictionary<string, CleanItem> CleanItemsByKey { get; init; } = [];

    /// <summary>All items as the feed has them; empty if it has not changed.</summary>
    public ImmutableArray<FeedItem> FeedItems { get; init; } = [];

    /// <summary>The photos of the items that get all of theirs, by first key.</summary>
    public ImmutableDictionary<string, ImmutableArray<WantedPhoto>> PhotosByKey { get; init; } = [];

    /// <summary>The updates whose posts have left their website.</summary>
    public ImmutableArray<UpdateId> PostsToWithdraw { get; init; } = [];

    /// <summary>True if posts or photos are left for the next poll, which should follow soon.</summary>
    public bool IsUnfinished { get; init; }

    /// <summary>The WebSub hub that the source names; null for none.</summary>
    public AdvertisedHub? NamedHub { get; init; }
}

/// <summary>A source as it was when its poll began.</summary>
internal sealed record PolledSource(
    SourceId Id,
    OrganisationId Centre,
    string CentreName,
    SourceSettings Settings,
    PostReview Review
);
