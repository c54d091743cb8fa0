using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Html;
using NetworkBackend.Updates;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>An item of any list, in one language. The writers leave out what it lacks.</summary>
/// <param name="Id">Its permanent id.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Summary">Plain text; may be empty.</param>
/// <param name="Url">The URL of its page.</param>
/// <param name="Updated">The last change that is relevant to readers.</param>
internal sealed record FeedOutputEntry(string Id, string Title, string Summary, string Url, DateTimeOffset Updated)
{
    /// <summary>RSS has no finer times, and publishing itself takes a moment.</summary>
    private static readonly TimeSpan minNoticeableDelay = TimeSpan.FromSeconds(1);

    /// <summary>The whole text; null if the summary is all that it has.</summary>
    public string? Html { get; init; }

    public string? Language { get; init; }

    public DateTimeOffset? Published { get; init; }

    /// <summary>
    /// When it became news in this list. Some readers skip an item that is dated before one that they have seen.
    /// </summary>
    public DateTimeOffset? Appeared { get; init; }

    /// <summary>The same as <see cref="Updated"/>; null if nothing has happened since its publication.</summary>
    public DateTimeOffset? Modified { get; init; }

    public ImmutableArray<FeedAuthor> Authors { get; init; } = [];

    public ImmutableArray<string> Categories { get; init; } = [];

    public ImmutableArray<Figure> Figures { get; init; } = [];

    public ImmutableArray<Enclosure> Enclosures { get; init; } = [];

    /// <summary>The URL of the activity or joint text that it announces, if any.</summary>
    public string? Related { get; init; }

    /// <summary>The update that it shows, if it is news.</summary>
    public SyndicatedEntry? News { get; init; }

    /// <summary>The item that it shows, if it is of another list.</summary>
    public ListedItem? Listed { get; init; }

    public static FeedOutputEntry Of(SyndicatedEntry entry, FeedRequest request)
    {
        var addresses = request.Addresses;
        var text = Languages.Choose(entry.Texts, request.Selection.Language, it => it.Language)!;
        var appeared =
            entry.Joined is { } joined && joined - entry.Published >= minNoticeableDelay ? joined : entry.Published;

        // An entry that has returned is later than its tombstone, or readers would ignore it (RFC 6721, section 3).
        var updated = new[]
        {
            appeared,
            entry.Revised ?? default,
            entry.Returned ?? default,
            entry.Changed ?? default,
        }.Max();
        return new(
            FeedAddresses.IdOf(entry.Update),
            text.Title,
            text.Summary,
            addresses.UrlOf(entry.Update, text.Language),
            updated
        )
        {
            Html =
                RenderedHtmlCache.GetOrRender(text.Body)
                + EntryHtml.RenderBylinePicturesAndFiles(entry, text.Language, request.Site),
            Language = text.Language,
            Published = entry.Published,
            Appeared = appeared,
            Modified = entry.Revised is null && updated == entry.Published ? null : updated,
            Authors = [.. entry.Centres.Select(it => new FeedAuthor(it.Name, addresses.UrlOf(it)))],
            Categories = [.. entry.Topics, .. entry.Tags],
            Figures = entry.Figures(),
            Enclosures = Enclosure.AllOf(entry, request.Site),
            Related = addresses.AnnouncedPageUrlOf(entry.Announces),
            News = entry,
        };
    }

    public static FeedOutputEntry Of(ListedItem item, FeedRequest request) =>
        new(FeedAddresses.IdOf(item.Id), item.Title, item.Text, request.Site + item.Address, item.Changed)
        {
            Published = item.Published,
            Appeared = item.Published,
            Modified = item.Changed,
            Authors = [.. item.Authors.Select(it => new FeedAuthor(it, Url: null))],
            Listed = item,
        };
}

/// <summary>An organisation behind an entry, with the URL of its page.</summary>
internal sealed record FeedAuthor(string Name, string? Url);
