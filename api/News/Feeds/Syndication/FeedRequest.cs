using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Keys;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>All that a feed's document depends on besides the data, whether a reader or WebSub asks for it.</summary>
/// <param name="Selection">The selection, with the language.</param>
/// <param name="Site">The scheme and host of its links.</param>
internal sealed record FeedRequest(PublicList List, Selection Selection, Page Page, FeedFormat Format, string Site)
{
    /// <summary>
    /// True for subscribers. They keep what earlier deliveries had, so they also get older entries that have changed.
    /// </summary>
    public bool IsForSubscribers { get; init; }

    /// <summary>The key that reads a members' feed, for which its pictures get passes; otherwise null.</summary>
    public KeyId? MembersKey { get; private init; }

    /// <summary>Readers of an English feed get the site's English menu and help.</summary>
    public FeedAddresses Addresses => new(Site) { Prefix = Selection.Language?.Split('-')[0] == "en" ? "/en" : "" };

    /// <summary>True for a page after the first.</summary>
    public bool IsLater => Page.After is not null;

    /// <summary>The URL of this page.</summary>
    public string Url => Page.After is { } after ? Site + Page.NextPageUrl(after) : FirstPageUrl(Format);

    /// <summary>The URL of the WebSub hub; null for feeds of members, which are not distributed.</summary>
    public string? Hub => List.Feed?.MembersOf is null ? Addresses.Hub : null;

    /// <summary>The request of this caller. Only a members' feed depends on its reader.</summary>
    public FeedRequest ReadBy(Caller caller) =>
        List.Feed?.MembersOf is null ? this : this with { MembersKey = caller.Key };

    /// <summary>The URL of the first page in a format.</summary>
    public string FirstPageUrl(FeedFormat format) => $"{Site}/feeds/{List.Name}.{format.Extension}{Page.Query}";
}
