using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Extensions.Caching.Memory;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Push;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Renders feed documents. Unfiltered feeds are cached until their version changes, and for two minutes at most, because centres can change their names.
/// </summary>
internal sealed class FeedFiles(FeedCopies copies, FeedDocumentLimiter room, SelectionContexts contexts, IGrainFactory grains, TimeProvider clock)
    : IDisposable, ISingleton
{
    private const long MostBytes = 64_000_000;
    private static readonly TimeSpan kept = TimeSpan.FromMinutes(2);
    private readonly MemoryCache made = new(new MemoryCacheOptions { SizeLimit = MostBytes });

    /// <summary>The document; null if the feed does not exist or the caller may not read it.</summary>
    public async Task<FeedFile?> Find(FeedId feed, FeedFormat format, FeedFilter filter, HttpContext http)
    {
        if (await copies.Find(http.Caller(), feed, http.RequestAborted) is not { } copy)
        {
            return null;
        }

        if (!filter.Selection.IsAll)
        {
            return await Selected(feed, format, filter, http);
        }

        var addresses = FeedAddresses.Of(http.Request);
        if (filter.Page.After is not null)
        {
            using var toRead = await room.Enter(http);
            return toRead is null ? GatewayProblems.Overloaded : await Older(feed, format, filter, addresses, http.RequestAborted);
        }

        var version = (await copy.Fresh(false, http.RequestAborted)).Version;
        (FeedId, FeedFormat, string, string) key = (feed, format, filter.Query, addresses.Site);
        if (Known(key, version) is { } known)
        {
            return known;
        }

        using var turn = await room.Enter(http);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        // A concurrent request may have rendered it.
        return Known(key, version) ?? await Whole(feed, format, filter, addresses, key, http.RequestAborted);
    }

    /// <summary>An archive; null if the feed does not exist or the caller may not read it.</summary>
    public async Task<IResult?> Archive(FeedId feed, string name, FeedFilter filter, HttpContext http)
    {
        if (await copies.Find(http.Caller(), feed, http.RequestAborted) is null)
        {
            return null;
        }

        if (ArchiveName.ReadNumber(name) is { } number)
        {
            return await Numbered(feed, number, filter.Query, http.RequestAborted) is { } there ? new RedirectResult(there)
                : SyndicationEndpoints.NoSuchArchive;
        }

        if (ArchiveName.Read(name) is not { } requested
            || await grains.SyndicationQueries.Archive(feed, requested.Number, http.RequestAborted) is not { } archive)
        {
            return SyndicationEndpoints.NoSuchArchive;
        }

        if (archive.Link != requested)
        {
            return SyndicationEndpoints.Cleared;
        }

        var named = await grains.SyndicationQueries.NameOf(feed, http.RequestAborted);
        var sheet = new FeedOutput(
            named, FeedAddresses.Of(http.Request), filter.Query, filter.Language, archive.Changed, FeedOutputEntry.All(archive.Entries, filter.Language),
            archive.Gone)
        {
            Archive = archive.Link,
            Previous = archive.Previous,
        };
        return FeedFile.Of(AtomFeed.Write(sheet), FeedFormat.Atom.MediaType, archive.Changed) with { IsImmutable = true };
    }

    public void Dispose() => made.Dispose();

    private FeedFile? Known((FeedId, FeedFormat, string, string) key, long version) =>
        made.TryGetValue(key, out (long Version, DateTimeOffset At, FeedFile File) known) && known.Version >= version && clock.GetUtcNow() - known.At < kept
            ? known.File : null;

    private async Task<FeedFile> Whole(
        FeedId feed, FeedFormat format, FeedFilter filter, FeedAddresses addresses, (FeedId, FeedFormat, string, string) key,
        CancellationToken cancellation)
    {
        var document = await grains.SyndicationQueries.Document(feed, filter.Page.Limit, cancellation);
        var name = await grains.SyndicationQueries.NameOf(feed, cancellation);
        var sheet = new FeedOutput(
            name, addresses, filter.Query, filter.Language, document.Changed, FeedOutputEntry.All(Shown(document, format), filter.Language), document.Gone)
        {
            Previous = document.Previous,
            Next = document.Older is { } older ? CursorOf(filter, older) : null,
        };
        var (unversioned, size) = Made(sheet, format, sheet.Changed);
        var file = unversioned with { Version = document.Version };
        made.Set(key, (document.Version, clock.GetUtcNow(), file), new MemoryCacheEntryOptions { Size = size, SlidingExpiration = kept });
        return file;
    }

    /// <summary>The path of the archive with a number. While that archive is not complete, its entries are in the feed itself.</summary>
    private async Task<string?> Numbered(FeedId feed, long number, string query, CancellationToken cancellation) =>
        await grains.SyndicationQueries.Archive(feed, number, cancellation) is { } archive ? FeedAddresses.Here.Of(feed, archive.Link, query)
        : number == 1 + ((await grains.SyndicationQueries.Document(feed, 1, cancellation)).Previous?.Number ?? 0)
            ? FeedAddresses.Here.Of(feed, FeedFormat.Atom, query)
        : null;

    private async Task<FeedFile> Older(FeedId feed, FeedFormat format, FeedFilter filter, FeedAddresses addresses, CancellationToken cancellation)
    {
        var last = await grains.SyndicationQueries.Changed(feed, cancellation); // read first, so that the document never claims to be newer than it is
        var found = await grains.SyndicationQueries.Page(feed, filter.Key.Before, filter.Page.Fetch, cancellation);
        var shown = found[..Math.Min(filter.Page.Limit, found.Length)];
        var output = PageOf(await grains.SyndicationQueries.NameOf(feed, cancellation), addresses, filter, shown, gone: []);
        return Made(output with { Next = found.Length > shown.Length ? CursorOf(filter, shown[^1].Place) : null }, format, last).File;
    }

    /// <summary>Subscribers also get the older entries that have changed, because they keep what earlier deliveries had.</summary>
    private async Task<FeedFile> Selected(FeedId feed, FeedFormat format, FeedFilter filter, HttpContext http)
    {
        var (selection, queries, cancellation) = (filter.Selection, grains.SyndicationQueries, http.RequestAborted);
        var at = await contexts.Of(selection, http);
        if (!http.IsDelivery() && SelectionContexts.UnknownToFeed(selection, at) is { } problem)
        {
            return problem;
        }

        using var turn = await room.Enter(http);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        // The feed does not know when a centre has moved.
        var last = selection.IsByLocation ? null : await queries.Changed(feed, cancellation);
        var before = await filter.Before(FeedOfOldCursors(feed, selection), grains, cancellation);
        var showsChanges = before is null && (http.IsDelivery() || format == FeedFormat.Atom || format == FeedFormat.Json);
        var (changed, gone) = showsChanges ? await queries.Changes(feed, selection, http.IsDelivery(), cancellation) : new([], []);
        var (entries, next) = await queries.Select(feed, selection, before, filter.Page.Limit, cancellation);
        var output = PageOf(await queries.NameOf(feed, cancellation), new(at.Host), filter, [.. entries.UnionBy(changed, it => it.Update)], gone) with
        {
            Selected = FeedWords.In(filter.Language).NamesOf(feed, selection, at),
            Next = next is null ? null : CursorOf(filter, FeedFilter.KeyOf(next)),
        };
        return Made(output, format, last).File;
    }

    private static FeedOutput PageOf(
        NamedFeed feed, FeedAddresses addresses, FeedFilter filter, ImmutableArray<SyndicatedEntry> entries, ImmutableArray<Tombstone> gone)
    {
        var shown = FeedOutputEntry.All(entries, filter.Language);
        var changed = shown.Select(it => it.Updated).Concat(gone.Select(it => it.When)).Max(it => (DateTimeOffset?)it);
        return new(feed, addresses, filter.Query, filter.Language, changed, shown, gone)
        {
            Cursor = filter.Page.After is { } key ? CursorOf(filter, key) : null,
        };
    }

    /// <summary>Before 0.5.0, a selected file was read along the narrowest feed that it named.</summary>
    private static FeedId FeedOfOldCursors(FeedId feed, Selection selection) => selection switch
    {
        { Centres: [var centre] } => FeedId.OfCentre(centre),
        _ when feed.Centre is not null => feed,
        { Networks: [var network] } => FeedId.OfNetwork(network),
        { Topics: [var topic] } => FeedId.OfTopic(topic),
        _ => feed,
    };

    /// <summary>
    /// An Atom document has all changes since the last archive (RFC 5005, section 4). The other formats have no archives, and end at the page size.
    /// </summary>
    private static ImmutableArray<SyndicatedEntry> Shown(FeedDocument document, FeedFormat format) =>
        format == FeedFormat.Atom || document.Older is not { } last ? document.Entries
            : [.. document.Entries.TakeWhile(it => it.Place != last), document.Entries.First(it => it.Place == last)];

    private static string CursorOf(FeedFilter filter, long place) => CursorOf(filter, place.ToString(CultureInfo.InvariantCulture));

    private static string CursorOf(FeedFilter filter, string key) => Cursor.Write(Page.List(filter.Page.Path, filter.Page.Filter), key);

    private static (FeedFile File, long Size) Made(FeedOutput sheet, FeedFormat format, DateTimeOffset? changed)
    {
        var content = format.Extension switch
        {
            "atom" => AtomFeed.Write(sheet),
            "rss" => RssFeed.Write(sheet),
            "json" => JsonFeed.Write(sheet),
            _ => HtmlPages.Of(sheet),
        };
        return (FeedFile.Of(content, format.MediaType, changed) with { Links = LinksOf(sheet, format) }, content.Length);
    }

    /// <summary>Only the first page of a format that supports subscriptions has these links.</summary>
    private static string? LinksOf(FeedOutput sheet, FeedFormat format) =>
        format == FeedFormat.Html || sheet.IsLater ? null
        : sheet.Hub is null ? $"<{sheet.Self(format)}>; rel=\"self\"" : $"<{sheet.Hub}>; rel=\"hub\", <{sheet.Self(format)}>; rel=\"self\"";
}

/// <summary>Parses the names of archives: a number, followed by the feed's version when content was last removed from the archive.</summary>
internal static class ArchiveName
{
    /// <summary>The number, if the name consists of nothing else; otherwise null.</summary>
    public static long? ReadNumber(string name) => long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var n) && name[0] != '0' ? n : null;

    public static ArchiveLink? Read(string name) =>
        name.Split('-') is [var number, var cleared]
            && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var n)
                && long.TryParse(cleared, NumberStyles.None, CultureInfo.InvariantCulture, out var c)
            && name == string.Create(CultureInfo.InvariantCulture, $"{n}-{c}")
            ? new(n, c)
            : null;
}
