using NetworkBackend.Api.WebSub;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>The URLs and ids in feed documents.</summary>
/// <param name="Site">The scheme and host that the client used.</param>
internal sealed record FeedAddresses(string Site)
{
    /// <summary>
    /// Ids must be permanent (RFC 4287, section 4.2.6), also if the site moves. They are therefore tag URIs (RFC 4151),
    /// not URLs.
    /// </summary>
    private const string Authority = "tag:recoveryknutepunkt.no,2018";

    /// <summary>Creates paths without scheme and host.</summary>
    public static FeedAddresses WithRelativeUrls { get; } = new("");

    /// <summary>The language prefix of links to the site's pages.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>The URL of the WebSub hub.</summary>
    public string Hub => $"{Site}{HubEndpoints.Path}";

    public static FeedAddresses UrlOf(HttpRequest request) => new($"{request.Scheme}://{request.Host}");

    /// <summary>The id of an update, the same in all feeds.</summary>
    public static string IdOf(UpdateId update) => $"{Authority}:updates/{update}";

    /// <summary>The id of anything else, from a name such as <c>responses/{id}</c>.</summary>
    public static string IdOf(string name) => $"{Authority}:{name}";

    /// <summary>The id of a whole feed.</summary>
    public static string IdOf(FeedId feed) => $"{Authority}:feeds/{feed}";

    /// <summary>The URL of a feed.</summary>
    /// <param name="query">The filter, including the question mark; empty for none.</param>
    public string UrlOf(FeedId feed, FeedFormat format, string query = "") =>
        $"{Site}/feeds/{feed}.{format.Extension}{query}";

    public string UrlOf(FeedId feed, ArchiveLink archive, string query = "") =>
        $"{Site}/feeds/{feed}/archives/{archive.Number}-{archive.Cleared}.atom{query}";

    /// <summary>
    /// The stable URL of an archive, which redirects to its current version. Valid before the archive exists.
    /// </summary>
    public string StableArchiveUrlOf(FeedId feed, long number, string query = "") =>
        $"{Site}/feeds/{feed}/archives/{number}.atom{query}";

    /// <summary>The URL of an update's page on the site, optionally in a given language.</summary>
    public string UrlOf(UpdateId update, string? language = null) =>
        $"{Site}{new SiteLinks(Prefix).PathOf(update, null)}{(language is null ? "" : $"?lang={language}")}";

    /// <summary>The URL of the page that an announcement is about; null for other updates.</summary>
    public string? AnnouncedPageUrlOf(Announced? source) =>
        source is null ? null : Site + new SiteLinks(Prefix).PathOf(source);

    /// <summary>The URL of a centre's or member's page on the site.</summary>
    public string UrlOf(SyndicatedParty party) =>
        Site + (party.IsMember ? new SiteLinks(Prefix).PathOfMember(party.Id) : new SiteLinks(Prefix).PathOf(party.Id));
}
