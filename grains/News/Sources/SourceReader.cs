using System.Collections.Immutable;
using System.Security.Cryptography;
using NetworkBackend.Intake;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Sources.Cleaning;
using NetworkBackend.Sources.Fetching;
using NetworkBackend.Sources.Following;
using NetworkBackend.Sources.Reading;
using NetworkBackend.Sources.Scheduling;

namespace NetworkBackend.Sources;

/// <summary>Polls a source once: downloads, parses and cleans it.</summary>
internal sealed class SourceReader(SourceFetcher fetcher, Diagnostics diagnostics) : ISingleton
{
    private const string Accept =
        "application/atom+xml, application/rss+xml, application/feed+json, application/rdf+xml;q=0.9, application/xml;q=0.8, application/json;q=0.7, text/xml;q=0.7, */*;q=0.1";

    /// <summary>The maximum number of listed flaws and dropped items.</summary>
    public const int MostListed = 50;

    /// <summary>The number of publication times that are kept to compute the usual interval.</summary>
    private const int TimesKept = 50;

    private const string GoneDetail =
        "The server says that the feed is gone (410). If it has moved, change the URL. Send stopped: false to resume the source.";

    /// <param name="id">The source.</param>
    /// <param name="centre">The name of its centre.</param>
    /// <param name="before">The result of the last poll.</param>
    /// <param name="cancellation">Cancels the poll.</param>
    public async Task<SourceReading> Read(
        SourceId id,
        SourceSettings settings,
        string centre,
        PollRecord before,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var known = Known(settings, before);
        var result = await fetcher.Fetch(
            new(new Uri(settings.Address), known.ETag, known.LastModified, Accept),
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
            FetchResult.Content content => Content(id, settings, centre, known, content, now),
            FetchResult.NotModified unchanged => Succeeded(
                id,
                known with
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
                Offer = known.Push?.Offer,
            },
            FetchResult.Gone => new(
                new SourceAttempt(SourceRefusals.GoneCode, 0, IsGone: true, MovedTo: null, SilentSince: null),
                before with
                {
                    Attempted = now,
                    Failures = before.Failures + 1,
                    Error = new(SourceRefusals.GoneCode, GoneDetail, now),
                    Next = null,
                },
                []
            ),
            FetchResult.Failed failed => Failed(
                id,
                known,
                failed.Failure.Code,
                failed.Failure.Detail,
                failed.RetryAfter,
                now
            ),
            _ => throw new InvalidOperationException("nothing else comes of asking"),
        };
    }

    /// <summary>The last result without its validators, if they belong to another URL.</summary>
    private static PollRecord Known(SourceSettings settings, PollRecord before) =>
        before.Address == settings.Address ? before : before with { ETag = null, LastModified = null, Digest = null };

    /// <summary>Reads a document that a hub has delivered. The validators of the source itself stay unchanged.</summary>
    public static SourceReading Delivered(
        SourceId id,
        SourceSettings settings,
        string centre,
        PollRecord before,
        ReadOnlyMemory<byte> body,
        string? contentType,
        DateTimeOffset now
    )
    {
        var known = Known(settings, before);
        FetchResult.Content content = new(
            body,
            contentType,
            known.ETag,
            known.LastModified,
            new(settings.Address),
            Links: [],
            MovedTo: null,
            MayRest: null
        );
        var reading = Content(id, settings, centre, known, content, now, isWhole: false);
        return reading with { Offer = before.Push?.Offer };
    }

    /// <summary>Parses and cleans a response.</summary>
    /// <param name="id">The source.</param>
    /// <param name="centre">The name of its centre.</param>
    /// <param name="before">The result of the last poll.</param>
    /// <param name="content">The response.</param>
    /// <param name="isWhole">False if it may contain only the new items.</param>
    public static SourceReading Content(
        SourceId id,
        SourceSettings settings,
        string centre,
        PollRecord before,
        FetchResult.Content content,
        DateTimeOffset now,
        bool isWhole = true
    )
    {
        var offer = Offer(content, null);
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
        };
        if (digest == before.Digest)
        {
            return Succeeded(id, after, content, now, []) with { Offer = offer ?? before.Push?.Offer };
        }

        var document = FeedReader.Read(content.Body, content.ContentType, content.At, now, settings.Language);
        if (document.Format is SourceFormat.None or SourceFormat.Page)
        {
            var flaw = document.Flaws.FirstOrDefault(it =>
                it.Code is FlawCodes.IsAPage or FlawCodes.NotAFeed or FlawCodes.Empty
            ) ?? new(FlawCodes.NotAFeed, "The document is not a feed.", 1);
            var feeds = string.Join(", ", document.Feeds.Select(it => it.Address));
            return Failed(
                id,
                before,
                flaw.Code,
                feeds.Length == 0 ? flaw.Detail : $"{flaw.Detail} They are: {feeds}",
                null,
                now
            );
        }

        var clean = FeedCleaner.Clean(document, centre, settings.Language);
        var items = DocumentItems.Of(id, settings, clean.Items, before, isWhole, now);
        var flaws = document.Flaws.Select(it => new SourceFlaw(it.Code, it.Detail));
        if (clean.DatesShared)
        {
            const string Detail = "Several items have one date, which is when a program wrote them; they have none.";
            flaws = flaws.Append(new(FlawCodes.DateShared, Detail));
        }

        var dropped = clean.Dropped.Concat(items.Repeated).Select(it => new DroppedItem(it.Link, it.Code));
        var record = after with
        {
            Format = FormatName(document),
            Rhythm = document.Rhythm,
            Flaws = [.. flaws.Take(MostListed)],
            Dropped = [.. dropped.Take(MostListed)],
            Items = items.Known,
        };
        var dates = clean.Items.Select(it => it.Published).OfType<DateTimeOffset>();
        return Succeeded(id, record, content, now, [.. dates]) with
        {
            Offer = Offer(content, document),
            Items = items.Changed,
            Pictures = items.Pictures,
        };
    }

    /// <summary>The WebSub hub. Headers take precedence over the document (WebSub, 4).</summary>
    private static PushOffer? Offer(FetchResult.Content content, ParsedFeed? document)
    {
        var hub = content.Links.FirstOrDefault(it => it.Relation == "hub").Address ?? document?.Hubs.FirstOrDefault();
        var self = content.Links.FirstOrDefault(it => it.Relation == "self").Address ?? document?.Self;
        return hub is not null && self is not null ? new(hub, self) : null;
    }

    private static SourceReading Succeeded(
        SourceId id,
        PollRecord after,
        FetchResult result,
        DateTimeOffset now,
        ImmutableArray<DateTimeOffset> dated
    )
    {
        var times = after.Times.Concat(dated).Distinct().OrderDescending().Take(TimesKept).ToImmutableArray();
        var usual = UsualInterval.Of(times);
        var record = after with
        {
            Times = times,
            Next = PollSchedule.Next(new(id.Value, 0, null, result.MayRest, after.Rhythm, usual), now),
        };
        var silentSince =
            times.Length > 0 && UsualInterval.IsSilent(times[0], usual, now) ? times[0] : (DateTimeOffset?)null;
        return new(
            new SourceAttempt(Failure: null, 0, IsGone: false, result.MovedTo?.AbsoluteUri, silentSince),
            record,
            []
        );
    }

    private static SourceReading Failed(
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
            new SourceAttempt(code, failures, IsGone: false, MovedTo: null, SilentSince: null),
            before with
            {
                Attempted = now,
                Failures = failures,
                Error = new(code, detail, now),
                Next = PollSchedule.Next(
                    new(id.Value, failures, retryAfter, MayRest: null, before.Rhythm, Usual: null),
                    now
                ),
            },
            []
        );
    }

    private static string FormatName(ParsedFeed document) =>
        $"{document.Format switch { SourceFormat.JsonFeed => "json-feed", SourceFormat.Atom => "atom", SourceFormat.Rdf => "rdf", _ => "rss" }}{(document.Version is { Length: < 20 } version ? $"-{version}" : "")}";
}

/// <summary>The result of polling a source once.</summary>
/// <param name="Attempt">Success or failure.</param>
/// <param name="Record">The record for the next poll.</param>
/// <param name="Items">New and changed items, oldest first.</param>
internal sealed record SourceReading(SourceAttempt Attempt, PollRecord Record, ImmutableArray<IncomingItem> Items)
{
    /// <summary>The picture URLs of new items, by first key.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> Pictures { get; init; } =
        ImmutableDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>The WebSub hub that the source names; null for none.</summary>
    public PushOffer? Offer { get; init; }
}
