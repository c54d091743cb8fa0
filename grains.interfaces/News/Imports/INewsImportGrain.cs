using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>
/// Imports items from the sources of one centre, one at a time, and deduplicates them across URLs and sources. Keyed by
/// the centre's <see cref="OrganisationId"/>.
/// </summary>
[Alias("intake"), GrainKey<OrganisationId>('o')]
public interface INewsImportGrain : IGrainWithStringKey
{
    /// <summary>
    /// Imports an item: as a new update, as a revision of the update that it became, or as a duplicate of the centre's
    /// own. Idempotent. Only the centre's sources call it.
    /// </summary>
    [Alias("take")]
    Task<TakenAs> ImportItem(IncomingItem item, CancellationToken cancellation);

    /// <summary>
    /// Withdraws an imported item that has left its website, until it is imported again. Idempotent. Only the centre's
    /// sources call it.
    /// </summary>
    /// <param name="isComment">True if the item was a reader's comment instead. It then stays withdrawn.</param>
    [Alias("withdraw-item")]
    Task WithdrawItem(Command command, UpdateId update, bool isComment, CancellationToken cancellation);

    /// <summary>Mirrors a post into the update with its address, or else with this id. Idempotent.</summary>
    /// <param name="post">Passed on as it was sent. The update cleans the links of the texts that are new to it.</param>
    [Alias("mirror")]
    Task<Outcome<ExternalUpdate>> MirrorPost(
        Command command,
        UpdateId update,
        [Verbatim] ExternalPost post,
        CancellationToken cancellation
    );

    /// <summary>Returns a mirrored post by the id that is derived from its external id.</summary>
    [Alias("get-external")]
    Task<Outcome<ExternalUpdate>> GetMirroredPost(Caller by, UpdateId update, CancellationToken cancellation);

    /// <summary>
    /// Returns the id that is derived from an update's current external id; null unless this owner mirrors the update.
    /// </summary>
    [Alias("get-derived-id")]
    Task<UpdateId?> GetDerivedId(UpdateId update, CancellationToken cancellation);

    /// <summary>Withdraws a mirrored post with its copies. Idempotent.</summary>
    [Alias("withdraw-at-source")]
    Task<Outcome<UpdateView>> WithdrawMirroredPost(Command command, UpdateId update, CancellationToken cancellation);

    /// <summary>
    /// Returns the update that stands for a post of a WordPress export, and records its address. For a new post, the
    /// import calls it before and after it creates the update. Idempotent.
    /// </summary>
    [Alias("reconcile-export")]
    Task<UpdateId> ReconcileExportedPost(OriginalPost post, CancellationToken cancellation);

    /// <summary>
    /// Withdraws the update of a post that a WordPress export marks as not public, unless staff wrote it. Idempotent.
    /// </summary>
    /// <returns>True if this call has withdrawn it.</returns>
    [Alias("withdraw-exported-post")]
    Task<bool> WithdrawExportedPost(UpdateId update, CancellationToken cancellation);

    /// <summary>
    /// Lets the update of an exported post follow a source that lists it. Idempotent. Only the centre's sources call it.
    /// </summary>
    /// <param name="key">The key of the post's items from now on. Nothing happens if another update has it.</param>
    /// <param name="link">The post's URL.</param>
    [Alias("attach-source")]
    Task AttachSource(UpdateId update, SourceId source, string key, string link, CancellationToken cancellation);

    /// <summary>
    /// Merges imported updates into updates that the centre has since published itself with the same content.
    /// </summary>
    [Alias("look-for-twins")]
    Task MergeDuplicates(CancellationToken cancellation);

    /// <summary>
    /// Records that two updates are not duplicates, so that the merge is not proposed again. Idempotent.
    /// </summary>
    [Alias("dismiss")]
    Task<Outcome<MergeProposal>> DismissMergeProposal(
        Command command,
        UpdateId imported,
        UpdateId into,
        CancellationToken cancellation
    );
}

/// <summary>A sanitised item of a source.</summary>
/// <param name="Keys">The keys that identify it, the most reliable first; at least one.</param>
/// <param name="Link">Its URL.</param>
/// <param name="Published">When it was published; null if the source's date is not reliable.</param>
/// <param name="IsHeld">True if the centre's staff must approve it before publication.</param>
/// <param name="Words">The plain text of the item, if an earlier release last read the source. An update with the same
/// plain text is not revised, even if the formatting now differs. Null if the change at the source is known.</param>
/// <param name="Picture">The copy of its picture; null if it has none, or if the copy is not known.</param>
[GenerateSerializer, Immutable, Alias("incoming-item")]
public sealed partial record IncomingItem(
    SourceId Source,
    ImmutableArray<string> Keys,
    UpdateText Text,
    string? Link,
    DateTimeOffset? Published,
    bool IsHeld,
    string? Words = null,
    PictureId? Picture = null
)
{
    /// <inheritdoc cref="ImportedNews.Media"/>
    [Id(0)]
    public ImmutableArray<MediaLink>? Media { get; init; }

    /// <summary>When its source was first read at its present address; null if the source has never moved.</summary>
    [Id(1)]
    public DateTimeOffset? SourceMoved { get; init; }

    /// <summary>True if its website asks for a password. It then creates no update.</summary>
    [Id(2)]
    public bool IsProtected { get; init; }

    /// <inheritdoc cref="ImportedNews.HasSameText"/>
    [Id(3)]
    public bool HasSameText { get; init; }

    /// <inheritdoc cref="ImportedNews.HasLostPicture"/>
    [Id(4)]
    public bool HasLostPicture { get; init; }

    /// <inheritdoc cref="ImportedNews.Photos"/>
    [Id(5)]
    public ImmutableArray<ImportedPhoto>? Photos { get; init; }

    /// <inheritdoc cref="ImportedNews.Reading"/>
    [Id(6)]
    public ItemReading Reading { get; init; } = ItemReading.Whole;

    /// <inheritdoc cref="ImportedNews.LacksPictures"/>
    [Id(7)]
    public bool? LacksPictures { get; init; }

    /// <summary>True if no other item of its feed has the same time of publication.</summary>
    [Id(8)]
    public bool HasOwnTime { get; init; }
}

/// <summary>What identifies a post on its own website.</summary>
/// <param name="Update">The id that it has here, or would get.</param>
/// <param name="Address">Its URL there.</param>
/// <param name="Published">When it was published there.</param>
[GenerateSerializer, Immutable, Alias("original-post")]
public sealed partial record OriginalPost(UpdateId Update, string? Address, string Title, DateTimeOffset? Published)
{
    /// <summary>Its texts, by which the same news is recognised among what staff wrote.</summary>
    [Id(0)]
    public ImmutableArray<UpdateText> Texts { get; init; } = [];
}

/// <summary>The result of importing an item.</summary>
public enum TakenAs
{
    /// <summary>Created an update.</summary>
    New,

    /// <summary>Created a revision of the update that it became.</summary>
    Revision,

    /// <summary>Ignored: unchanged, or taken over or withdrawn by the centre since.</summary>
    Known,

    /// <summary>Ignored: the centre has published the same itself.</summary>
    Twin,

    /// <summary>Ignored: another source of the centre already provides it.</summary>
    Elsewhere,

    /// <summary>Ignored: it is behind a password.</summary>
    Protected,
}

/// <summary>A proposal to merge two updates that may be duplicates.</summary>
/// <param name="Seq">The position in the list.</param>
/// <param name="Imported">The imported update.</param>
/// <param name="Into">The centre's own update.</param>
/// <param name="At">When the proposal was made.</param>
[GenerateSerializer, Immutable, Alias("merge-proposal")]
public sealed partial record MergeProposal(long Seq, UpdateId Imported, UpdateId Into, DateTimeOffset At);
