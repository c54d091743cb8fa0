using System.Collections.Immutable;
using NetworkBackend.Api.Updates.Html;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>The content of a feed document.</summary>
/// <param name="Feed">The feed and its name.</param>
/// <param name="Addresses">Creates the URLs.</param>
/// <param name="Query">The filter, including the question mark; empty for none.</param>
/// <param name="Language">The requested language; null for the original one of each entry.</param>
/// <param name="Changed">The time of the last change; null for a feed that never had an entry.</param>
/// <param name="Entries">The entries, in order.</param>
/// <param name="Gone">The updates that readers must delete.</param>
internal sealed record FeedOutput(
    NamedFeed Feed, FeedAddresses Addresses, string Query, string? Language, DateTimeOffset? Changed, ImmutableArray<FeedOutputEntry> Entries,
    ImmutableArray<Tombstone> Gone)
{
    /// <summary>The names of what is selected; empty for all.</summary>
    public ImmutableArray<string> Selected { get; init; } = [];

    /// <summary>The archive, if the document is one; otherwise null.</summary>
    public ArchiveLink? Archive { get; init; }

    /// <summary>The previous archive.</summary>
    public ArchiveLink? Previous { get; init; }

    /// <summary>The cursor of the next page; null on the last.</summary>
    public string? Next { get; init; }

    /// <summary>The cursor of this page; null on the first.</summary>
    public string? Cursor { get; init; }

    /// <summary>True for a page after the first.</summary>
    public bool IsLater => Cursor is not null;

    /// <summary>The URL of the WebSub hub; null for feeds of members, which are not distributed.</summary>
    public string? Hub => Feed.Feed.MembersOf is null ? Addresses.Hub : null;

    public FeedWords Words => FeedWords.In(Language);

    public string Title => Words.TitleOf(Feed, Selected);

    public string Self(FeedFormat format) => Addresses.Of(Feed.Feed, format, Query);

    /// <summary>The URL of the next page.</summary>
    public string? NextOf(FeedFormat format) => Next is null ? null : At(format, Next);

    /// <summary>The URL of this page.</summary>
    public string PageOf(FeedFormat format) => Cursor is null ? Self(format) : At(format, Cursor);

    private string At(FeedFormat format, string cursor) => $"{Self(format)}{(Query.Length == 0 ? "?" : "&")}cursor={cursor}";
}

/// <summary>An entry in the selected language.</summary>
/// <param name="Of">The entry in all languages.</param>
/// <param name="Text">The selected text.</param>
internal sealed record FeedOutputEntry(SyndicatedEntry Of, SyndicatedText Text)
{
    /// <summary>RSS has no finer times, and publishing itself takes a moment.</summary>
    private static readonly TimeSpan atOnce = TimeSpan.FromSeconds(1);

    public UpdateId Update => Of.Update;

    public SyndicatedParty Owner => Of.Centres[0];

    /// <summary>
    /// The time of the last change that is relevant to readers. For an entry that returned to the feed it is later than the tombstone, because readers ignore
    /// older entries (RFC 6721, section 3).
    /// </summary>
    public DateTimeOffset Updated => new[] { Appeared, Of.Revised ?? default, Of.Returned ?? default }.Max();

    /// <summary>The same; null if nothing has happened since its publication.</summary>
    public DateTimeOffset? Modified => Of.Revised is null && Updated == Of.Published ? null : Updated;

    /// <summary>When it became news in this feed. Some readers skip an item that is dated before one that they have seen.</summary>
    public DateTimeOffset Appeared => Of.Joined is { } joined && joined - Of.Published >= atOnce ? joined : Of.Published;

    public string Html => RenderedTexts.Html(Text.Body);

    /// <summary>The other languages of the entry.</summary>
    public IEnumerable<string> Others => Of.Texts.Select(it => it.Language).Where(it => it != Text.Language);

    public static ImmutableArray<FeedOutputEntry> All(ImmutableArray<SyndicatedEntry> entries, string? language) =>
        [.. entries.Select(it => new FeedOutputEntry(it, Languages.Choose(it.Texts, language, text => text.Language)!))];
}
