using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>The context for rendering a page of the public site.</summary>
/// <param name="Words">The site's texts, in the language of the interface.</param>
/// <param name="PublicOrigin">The public scheme and host.</param>
/// <param name="PathWithoutLanguage">The path without the language prefix, e.g. <c>/nyheter</c>.</param>
/// <param name="Now">The current time.</param>
public sealed record SiteContext(SiteWords Words, string PublicOrigin, string PathWithoutLanguage, DateTimeOffset Now)
{
    /// <summary>The links to the site's pages.</summary>
    public SiteLinks Links { get; } = new(Words.Prefix);

    /// <summary>The current date in Norway.</summary>
    public DateOnly Today => DateOnly.FromDateTime(NorwegianDates.ToLocal(Now));

    /// <summary>The query string of filters and search query; empty for none.</summary>
    public string FilterQuery { get; init; } = "";

    /// <summary>The language of texts that a selection asks for; null for that of the interface.</summary>
    public string? RequestedTextLanguage { get; init; }

    /// <summary>True for a place to try, where nothing is real.</summary>
    public bool IsSandbox { get; init; }

    /// <summary>Set if the page comes from the gateway's copy of the opening hours; null for a real page.</summary>
    public SiteOutage? Outage { get; init; }

    /// <summary>The names of all organisations.</summary>
    public ImmutableDictionary<OrganisationId, string> OrganisationNames { get; init; } =
        ImmutableDictionary<OrganisationId, string>.Empty;

    /// <summary>All centres that are not closed, by id.</summary>
    public ImmutableArray<CentreView> Centres { get; init; } = [];

    /// <summary>The closed centres, by id.</summary>
    public ImmutableArray<CentreView> ClosedCentres { get; init; } = [];

    /// <summary>Regions that were renamed or merged. Selections still take them.</summary>
    public ImmutableArray<string> FormerRegions { get; init; } = [];

    /// <summary>Member organisations, by name. Centres are not included. Empty during an outage.</summary>
    public IEnumerable<(OrganisationId Id, string Name)> MemberOrganisations { get; init; } = [];

    /// <summary>The telephone numbers of member organisations.</summary>
    public ImmutableDictionary<OrganisationId, string?> MemberTelephones { get; init; } =
        ImmutableDictionary<OrganisationId, string?>.Empty;

    /// <summary>The logos of centres and members. Empty during an outage, when no picture can be served.</summary>
    public ImmutableDictionary<OrganisationId, ShownPicture> OrganisationLogos { get; init; } =
        ImmutableDictionary<OrganisationId, ShownPicture>.Empty;

    /// <summary>The same for networks.</summary>
    public ImmutableDictionary<NetworkId, ShownPicture> NetworkLogos { get; init; } =
        ImmutableDictionary<NetworkId, ShownPicture>.Empty;

    /// <summary>The logo of the site: that of the national network.</summary>
    public ShownPicture? SiteLogo => NationalNetwork is { } network ? NetworkLogos.GetValueOrDefault(network.Id) : null;

    /// <summary>All networks, by id.</summary>
    public ImmutableArray<NetworkView> Networks { get; init; } = [];

    /// <summary>The network that the site belongs to; null if there is none yet.</summary>
    public NetworkView? NationalNetwork =>
        Networks.FirstOrDefault(it => it is { Profile.Kind: NetworkKind.National, IsClosed: false });

    /// <summary>Returns the name of an organisation; its id if it is unknown.</summary>
    public string NameOf(OrganisationId id) => OrganisationNames.GetValueOrDefault(id, id.Value);

    /// <summary>True for an organisation that is not a centre.</summary>
    public bool IsMemberOrganisation(OrganisationId id) =>
        OrganisationNames.ContainsKey(id) && Centres.Concat(ClosedCentres).All(it => it.Id != id);

    /// <summary>The path of a centre's or member's page.</summary>
    public string PagePathOf(OrganisationId id) => IsMemberOrganisation(id) ? Links.PathOfMember(id) : Links.PathOf(id);

    /// <summary>
    /// True for a centre of the demo network that exists only to show the site. Its name begins with "Eksempel".
    /// </summary>
    public bool IsExampleCentre(OrganisationId centre) =>
        NameOf(centre).StartsWith("Eksempel", StringComparison.Ordinal);

    /// <summary>True while an example organisation exists. Every page then says so.</summary>
    public bool HasExamples =>
        Centres.Any(it => IsExampleCentre(it.Id)) || MemberOrganisations.Any(it => IsExampleCentre(it.Id));

    /// <summary>Returns the name of a network; its id if it is unknown.</summary>
    public string NameOf(NetworkId id) => Networks.FirstOrDefault(it => it.Id == id)?.Profile.Name ?? id.Value;

    /// <summary>The name of the site: that of the national network.</summary>
    public string SiteName => NationalNetwork?.Profile.Name ?? Words.SiteName;

    /// <summary>Formats names for a line in a list: the first one, and the number of others.</summary>
    public string FirstNameAndOthersCount(ImmutableArray<OrganisationId> allIds) =>
        allIds.Length < 3 ? JoinNames(allIds) : $"{NameOf(allIds[0])} {Words.AndOthersLabel(allIds.Length - 1)}";

    /// <summary>Formats a list of names, e.g. "Sagatun, KBT og VÅRRES".</summary>
    public string JoinNames(IEnumerable<OrganisationId> allIds) => Words.JoinWithAnd([.. allIds.Select(NameOf)]);

    /// <summary>The URL of the same page in a language.</summary>
    public string PageUrlInLanguage(SiteWords words) =>
        $"{SiteLinks.PathInLanguage(words, Words.Prefix + PathWithoutLanguage)}{(FilterQuery.Length > 0 ? $"?{FilterQuery}" : "")}";
}

/// <summary>The age of the data on a page that is shown while the database or the silos are away.</summary>
/// <param name="DataLastConfirmedAt">When the data was last known to be current.</param>
/// <param name="IsStale">True if it no longer says what is open.</param>
public sealed record SiteOutage(DateTimeOffset DataLastConfirmedAt, bool IsStale);

/// <summary>The metadata of a page.</summary>
/// <param name="Title">The title, as plain text.</param>
public sealed record PageInfo(string Title)
{
    /// <summary>One or two sentences for search engines and link previews.</summary>
    public string? Description { get; init; }

    /// <summary>The path of the canonical URL, if the page has several.</summary>
    public string? CanonicalPath { get; init; }

    /// <summary>
    /// True for a list that its query narrows. The query is then part of the canonical URL, or a shared link would
    /// lead to the whole list.
    /// </summary>
    public bool IsFilteredByQuery { get; init; }

    /// <summary>
    /// The path of the canonical URL in each language of the interface, if more than the prefix differs.
    /// </summary>
    public Func<SiteWords, string>? CanonicalPathInLanguage { get; init; }

    /// <summary>Feeds to advertise for autodiscovery, by title.</summary>
    public ImmutableArray<(string Title, string Address)> Feeds { get; init; } = [];

    /// <summary>True to exclude the page from search engines.</summary>
    public bool IsNoIndex { get; init; }

    /// <summary>The picture for link previews; by default a drawn house.</summary>
    public ShownPicture? PreviewPicture { get; init; }

    /// <summary>The publication time, for articles.</summary>
    public DateTimeOffset? PublishedAt { get; init; }

    /// <summary>Structured data (schema.org) as JSON-LD, with <c>&lt;</c> escaped.</summary>
    public string? StructuredData { get; init; }
}

/// <summary>A rendered page or a redirect.</summary>
/// <param name="Content">The complete document; null for a redirect.</param>
public sealed record SitePage(string? Content, string? RedirectPath = null)
{
    /// <summary>The media type of the content.</summary>
    public string MediaType { get; init; } = "text/html; charset=utf-8";

    /// <summary>
    /// Until when the page is valid, e.g. because it says what is open now; null if time does not change it.
    /// </summary>
    public DateTimeOffset? ValidUntil { get; init; }

    /// <summary>True if the browser may run the site's own scripts on it.</summary>
    public bool HasScript { get; init; }
}
