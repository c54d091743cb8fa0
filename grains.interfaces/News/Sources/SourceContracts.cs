using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>The id of an external source that a centre imports news from, e.g. <c>src-3f9k…</c>.</summary>
[GenerateSerializer, Immutable, Alias("source-id"), PrefixedFormat("src")]
public readonly partial record struct SourceId(string Value);

/// <summary>The state of a source.</summary>
public enum SourceState
{
    /// <summary>No source with this id exists, or it was removed.</summary>
    Unknown,

    /// <summary>It responds, and has new items about as often as usual.</summary>
    Healthy,

    /// <summary>The last polls failed.</summary>
    Failing,

    /// <summary>It responds, but has no items at all, or has had no new ones for much longer than usual.</summary>
    Silent,

    /// <summary>
    /// It is not polled, because the centre stopped it or its server reported it as permanently gone.
    /// </summary>
    Stopped,

    /// <summary>It has not been polled yet since it was registered or resumed.</summary>
    Unread,
}

/// <summary>The request to register a source.</summary>
/// <param name="Centre">The centre that imports its news.</param>
/// <param name="Address">The absolute http or https URL of a feed: RSS, RDF, Atom or JSON Feed.</param>
/// <param name="Label">A display name.</param>
/// <param name="Language">The default language of its texts: <c>nb</c>, <c>nn</c>, <c>se</c> or <c>en</c>.</param>
/// <param name="IsHeld">True if new items stay drafts until the centre's staff publish them.</param>
[GenerateSerializer, Immutable, Alias("source-draft")]
public sealed partial record SourceDraft(
    OrganisationId Centre,
    [Text(2000, ErasedBy.Nothing, Kind = TextKind.Url)] string Address,
    [Text(200, ErasedBy.Nothing, Public = true)] string Label,
    string Language,
    bool IsHeld
);

/// <summary>Changes to a source. Null fields stay unchanged.</summary>
/// <param name="Address">The URL.</param>
/// <param name="Label">The display name.</param>
/// <param name="Language">The default language of its texts.</param>
/// <param name="IsHeld">True if new items stay drafts until the centre's staff publish them.</param>
/// <param name="IsStopped">True to stop polling, false to resume.</param>
[GenerateSerializer, Immutable, Alias("source-change")]
public sealed partial record SourceChange(
    string? Address,
    string? Label,
    string? Language,
    bool? IsHeld,
    bool? IsStopped
)
{
    /// <inheritdoc cref="SourceView.TakesWholePosts"/>
    [Id(0)]
    public bool? TakesWholePosts { get; init; }
}

/// <summary>A source, as returned to the centre's staff.</summary>
/// <param name="Version">Increases with every change; the source of the <c>ETag</c>.</param>
/// <param name="Centre">The centre that imports its news.</param>
/// <param name="Address">The URL. It follows permanent redirects automatically.</param>
/// <param name="Label">The display name.</param>
/// <param name="Language">The default language of its texts.</param>
/// <param name="IsHeld">True if new items stay drafts until the centre's staff publish them.</param>
/// <param name="State">Its health.</param>
/// <param name="Reason">The error code if it fails, is empty, or its server stopped it; null otherwise.</param>
[GenerateSerializer, Immutable, Alias("source-view")]
public sealed partial record SourceView(
    SourceId Id,
    long Version,
    OrganisationId Centre,
    string Address,
    string Label,
    string Language,
    bool IsHeld,
    SourceState State,
    string? Reason,
    DateTimeOffset Registered
)
{
    /// <summary>The <see cref="Reason"/> of a source that was stopped for giving readers' comments.</summary>
    public const string CommentsCode = "source.only_comments";

    /// <summary>The <see cref="Reason"/> of a source that is silent because its feed has no items.</summary>
    public const string EmptyCode = "feed.no_items";

    /// <summary>True to import whole posts with their photos from WordPress, although its feed has summaries.</summary>
    [Id(0)]
    public bool TakesWholePosts { get; init; }

    /// <summary>
    /// Rises whenever posts are added to <see cref="ISourceQueries.ListPostsToReview"/>; null if none can be there.
    /// </summary>
    [Id(1)]
    public int? ReviewNumber { get; init; }
}

/// <summary>The polling status of a source.</summary>
/// <param name="LastAttempt">When it was last polled; null for never.</param>
/// <param name="LastSuccess">When a poll last succeeded.</param>
/// <param name="LastError">The error of the last failed poll; null after a success.</param>
/// <param name="Failures">The number of consecutive failures.</param>
/// <param name="NextPoll">When it is polled next; null while stopped.</param>
/// <param name="Format">The format, e.g. <c>atom-1.0</c>; null until the first successful poll.</param>
/// <param name="ItemsSeen">The total number of items so far.</param>
/// <param name="ItemsNew">The number of new items in the last poll that had any.</param>
/// <param name="LastItem">When its newest item was published.</param>
/// <param name="UsualInterval">The typical time between two items; null if there are too few.</param>
/// <param name="Flaws">Recoverable errors in the document at the last poll.</param>
/// <param name="Dropped">Items that were rejected at the last poll.</param>
[GenerateSerializer, Immutable, Alias("source-health")]
public sealed partial record SourceHealth(
    SourceState State,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? LastSuccess,
    SourceError? LastError,
    int Failures,
    DateTimeOffset? NextPoll,
    string? Format,
    long ItemsSeen,
    int ItemsNew,
    DateTimeOffset? LastItem,
    TimeSpan? UsualInterval,
    ImmutableArray<SourceFlaw> Flaws,
    ImmutableArray<DroppedItem> Dropped
)
{
    /// <summary>True if posts follow their website also after they have left its feed, as WordPress allows.</summary>
    [Id(0)]
    public bool FollowsOlderPosts { get; init; }

    /// <summary>True if its feed has summaries of posts that WordPress's API has whole.</summary>
    [Id(1)]
    public bool OffersWholePosts { get; init; }

    /// <summary>The posts that its website no longer has, and that only staff withdraw; null or empty for none.</summary>
    [Id(2)]
    public ImmutableArray<UpdateId>? MissingPosts { get; init; }
}

/// <summary>The reason for a failed poll.</summary>
/// <param name="Code">A stable code, e.g. <c>source.timed_out</c>.</param>
/// <param name="Detail">How to fix it.</param>
/// <param name="At">When it failed.</param>
[GenerateSerializer, Immutable, Alias("source-error")]
public sealed partial record SourceError(string Code, string Detail, DateTimeOffset At);

/// <summary>A recoverable error in a source's document.</summary>
/// <param name="Code">A stable code, e.g. <c>source.encoding_guessed</c>.</param>
/// <param name="Detail">The error, and how it was handled.</param>
[GenerateSerializer, Immutable, Alias("source-flaw")]
public sealed partial record SourceFlaw(string Code, string Detail);

/// <summary>An item that was rejected.</summary>
/// <param name="Link">Its URL, if it has one.</param>
/// <param name="Code">The reason, e.g. <c>item.empty</c>.</param>
[GenerateSerializer, Immutable, Alias("dropped-item")]
public sealed partial record DroppedItem(string? Link, string Code);

/// <summary>A verification request from a hub (WebSub, section 5.3).</summary>
/// <param name="Token">The unguessable part of the callback URL.</param>
/// <param name="Mode"><c>subscribe</c>, <c>unsubscribe</c> or <c>denied</c>.</param>
/// <param name="Topic">The topic's URL.</param>
/// <param name="Lease">The offered duration of the subscription.</param>
[GenerateSerializer, Immutable, Alias("hub-question")]
public sealed partial record HubQuestion(string Token, string Mode, string Topic, TimeSpan Lease);

/// <summary>A content delivery from a hub (WebSub, section 7).</summary>
/// <param name="Token">The unguessable part of the callback URL.</param>
/// <param name="Signature">The header <c>X-Hub-Signature</c>.</param>
/// <param name="MediaType">The header <c>Content-Type</c>.</param>
/// <param name="Body">The document as received.</param>
/// <param name="Coding">The header <c>Content-Encoding</c>.</param>
[GenerateSerializer, Immutable, Alias("hub-delivery")]
public sealed partial record HubDelivery(
    string Token,
    string? Signature,
    string? MediaType,
    ImmutableArray<byte> Body,
    string? Coding = null
);

/// <summary>The result of a delivery from a hub.</summary>
public enum Heard
{
    /// <summary>Authenticated; it will be imported next.</summary>
    TakenIn = 0,

    /// <summary>Ignored: the signature is missing or invalid.</summary>
    NotSigned = 1,

    /// <summary>Refused: there is no such subscription.</summary>
    Unasked = 2,
}
