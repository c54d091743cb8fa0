using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>A centre that publishes an entry.</summary>
/// <param name="Name">Its current name.</param>
[GenerateSerializer, Immutable, Alias("syndicated-party")]
public sealed partial record SyndicatedParty(OrganisationId Id, string Name)
{
    /// <summary>True for a member organisation, false for a centre.</summary>
    [Id(0)]
    public bool IsMember { get; init; }

    public FeedId Feed => IsMember ? FeedId.OfMember(Id) : FeedId.OfCentre(Id);
}

/// <summary>A language variant with its full text.</summary>
/// <param name="Language">A BCP 47 language tag.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Summary">The beginning of the text, as plain text.</param>
/// <param name="Body">The full text, Markdown.</param>
[GenerateSerializer, Immutable, Alias("syndicated-text")]
public sealed partial record SyndicatedText(string Language, string Title, string Summary, string Body);

/// <summary>An update with everything that a feed reader shows.</summary>
/// <param name="Place">
/// The version of the requested feed when the entry was added. 0 in an archive page, which is sorted by change.
/// </param>
/// <param name="Revision">The revision shown.</param>
/// <param name="Texts">Its language variants, the original first. Never empty.</param>
/// <param name="Published">When it was first published.</param>
/// <param name="Revised">When this revision was published; null for the first.</param>
/// <param name="Centres">All centres that publish it, the owner first.</param>
/// <param name="IsImported">True if it was imported from an external source.</param>
/// <param name="Via">The URL of the imported original; null if it has none, or for an update written here.</param>
/// <param name="Stands">The sort key in the requested feed, as in <see cref="FeedEntry"/>.</param>
/// <param name="Picture">The lead picture.</param>
/// <param name="Returned">
/// When it rejoined the requested feed after it had been removed from there; null if it never was.
/// </param>
[GenerateSerializer, Immutable, Alias("syndicated-entry")]
public sealed partial record SyndicatedEntry(
    long Place,
    UpdateId Update,
    int Revision,
    ImmutableArray<SyndicatedText> Texts,
    DateTimeOffset Published,
    DateTimeOffset? Revised,
    ImmutableArray<SyndicatedParty> Centres,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    bool IsImported,
    string? Via,
    long Stands = 0,
    ShownPicture? Picture = null,
    DateTimeOffset? Returned = null
)
{
    /// <summary>Its pictures; empty if it has only a lead picture without caption and credit.</summary>
    [Id(30)]
    public ImmutableArray<Figure> Gallery { get; init; } = [];

    /// <summary>Who wrote it.</summary>
    [Id(31)]
    public string? Byline { get; init; }

    /// <summary>All its pictures, the lead picture first.</summary>
    public ImmutableArray<Figure> Figures() =>
        Gallery.IsEmpty && Picture is { } onlyPicture ? [new(onlyPicture)] : Gallery;

    [Id(0)]
    public ImmutableArray<AttachedFile> Files { get; init; } = [];

    /// <summary>Films and sound elsewhere.</summary>
    [Id(1)]
    public ImmutableArray<MediaLink> Media { get; init; } = [];

    /// <summary>
    /// When it joined the requested feed or selection; null for old imported news, which keeps its dates.
    /// </summary>
    [Id(2)]
    public DateTimeOffset? Joined { get; init; }

    /// <summary>The listed activity or the joint text that it announces, if any.</summary>
    [Id(3)]
    public Announced? Announces { get; init; }

    /// <summary>When it last changed within its revision, as when a picture was erased; null if it has not.</summary>
    [Id(4)]
    public DateTimeOffset? Changed { get; init; }
}

/// <summary>An update that was removed from a feed.</summary>
/// <param name="When">When it was removed.</param>
/// <param name="Into">The update that it was merged into; null if it was withdrawn.</param>
[GenerateSerializer, Immutable, Alias("syndicated-tombstone")]
public sealed partial record Tombstone(
    UpdateId Update,
    DateTimeOffset When,
    UpdateId? Into = null,
    SyndicatedParty? Owner = null
);

/// <summary>The address of an archive page.</summary>
/// <param name="Number">Counts from 1, oldest first.</param>
/// <param name="Cleared">The feed's version when content was last removed from this page; 0 for never. Part of the URL,
/// because the page behind a URL never changes.</param>
[GenerateSerializer, Immutable, Alias("feed-archive-link")]
public sealed partial record ArchiveLink(long Number, long Cleared);

/// <summary>
/// The subscription document of a feed: the newest entries and all changes since the newest archive page (RFC 5005,
/// section 4).
/// </summary>
/// <param name="Version">The feed's version that it reflects.</param>
/// <param name="Changed">When the feed last changed; null if it never did.</param>
/// <param name="Entries">Newest first.</param>
/// <param name="Gone">Entries removed since the newest archive page, newest first.</param>
/// <param name="Older">The place to continue below; null if there are no older entries.</param>
/// <param name="Previous">The newest archive page, if there is one.</param>
[GenerateSerializer, Immutable, Alias("feed-document")]
public sealed partial record FeedDocument(
    long Version,
    DateTimeOffset? Changed,
    ImmutableArray<SyndicatedEntry> Entries,
    ImmutableArray<Tombstone> Gone,
    long? Older,
    ArchiveLink? Previous
);

/// <summary>
/// An archive page: a completed part of a feed's history, with the last state in it of each update that changed.
/// </summary>
/// <param name="Link">Its address.</param>
/// <param name="Changed">When the last change in it happened.</param>
/// <param name="Entries">The entries, last change first.</param>
/// <param name="Gone">Entries removed in this part or later. Their content is no longer shown.</param>
/// <param name="Previous">The previous archive page, if there is one.</param>
[GenerateSerializer, Immutable, Alias("feed-archive")]
public sealed partial record FeedArchive(
    ArchiveLink Link,
    DateTimeOffset Changed,
    ImmutableArray<SyndicatedEntry> Entries,
    ImmutableArray<Tombstone> Gone,
    ArchiveLink? Previous
);

/// <summary>A public feed and its display name.</summary>
/// <param name="Feed">Its id.</param>
/// <param name="Name">The name of its centre or network; null for other feeds.</param>
[GenerateSerializer, Immutable, Alias("named-feed")]
public sealed partial record NamedFeed(FeedId Feed, string? Name);
