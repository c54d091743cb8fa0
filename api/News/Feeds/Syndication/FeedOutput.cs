using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>A page of any list, as the writers of all formats get it.</summary>
/// <param name="Request">What was asked for.</param>
/// <param name="Title">Plain text, which names the selection.</param>
/// <param name="Entries">The entries, in order.</param>
/// <param name="NextPath">The path of the next page; null on the last.</param>
internal sealed record FeedOutput(
    FeedRequest Request,
    string Title,
    ImmutableArray<FeedOutputEntry> Entries,
    string? NextPath
)
{
    /// <summary>The URL of its page for people.</summary>
    public string Home { get; init; } = Request.FirstPageUrl(FeedFormat.Html);

    /// <summary>Plain text.</summary>
    public string Description { get; init; } = Title;

    /// <summary>The author of entries that name none.</summary>
    public string? Author { get; init; }

    /// <summary>The last change of its entries; null for a list that never had one.</summary>
    public DateTimeOffset? Changed { get; init; } = Entries.Max(it => (DateTimeOffset?)it.Updated);

    /// <summary>Its date for conditional requests; null for a list that changes as time passes.</summary>
    public ModificationDate? LastModified { get; init; }

    /// <summary>The updates that readers must delete.</summary>
    public ImmutableArray<Tombstone> Gone { get; init; } = [];

    /// <summary>The archive, if the document is one.</summary>
    public ArchiveLink? Archive { get; init; }

    /// <summary>The previous archive.</summary>
    public ArchiveLink? Previous { get; init; }

    /// <summary>
    /// News has some elements in another order than the other lists. Both stay as they were released, because a
    /// document with other bytes is fetched and delivered anew.
    /// </summary>
    public bool IsNews => Request.List.Feed is not null;

    public FeedWords Words => FeedWords.ForLanguage(Request.Selection.Language);

    /// <summary>The URL of the next page.</summary>
    public string? Next => NextPath is null ? null : Request.Site + NextPath;
}
