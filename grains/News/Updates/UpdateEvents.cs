using System.Text.Json.Serialization;
using NetworkBackend.Files;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>The events of an update. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(UpdateDrafted), "update.drafted")]
[JsonDerivedType(typeof(UpdateEdited), "update.edited")]
[JsonDerivedType(typeof(UpdateRevised), "update.revised")]
[JsonDerivedType(typeof(CentresInvited), "update.centres_invited")]
[JsonDerivedType(typeof(ConsentGiven), "update.consent_given")]
[JsonDerivedType(typeof(InvitationTakenBack), "update.invitation_taken_back")]
[JsonDerivedType(typeof(AnswersRead), "update.answers_read")]
[JsonDerivedType(typeof(UpdatePublished), "update.published")]
[JsonDerivedType(typeof(PublicationScheduled), "update.scheduled")]
[JsonDerivedType(typeof(PublicationUnscheduled), "update.unscheduled")]
[JsonDerivedType(typeof(PublicationMissed), "update.schedule_missed")]
[JsonDerivedType(typeof(UpdateWithdrawn), "update.withdrawn")]
[JsonDerivedType(typeof(ExternalIdAssigned), "update.external_id_assigned")]
[JsonDerivedType(typeof(WriterChanged), "update.writer_changed")]
[JsonDerivedType(typeof(SourceAttached), "update.source_attached")]
[JsonDerivedType(typeof(FollowingChanged), "update.following_changed")]
[JsonDerivedType(typeof(TranslationsDiscarded), "update.translations_discarded")]
[JsonDerivedType(typeof(UpdateReinstated), "update.reinstated")]
[JsonDerivedType(typeof(OriginalChanged), "update.original_changed")]
[JsonDerivedType(typeof(ComparisonEnded), "update.comparison_ended")]
[JsonDerivedType(typeof(OriginalPicturesCounted), "update.pictures_counted")]
[JsonDerivedType(typeof(OriginalLinkErased), "update.link_erased")]
[JsonDerivedType(typeof(SimilarUpdatesFound), "update.similar_found")]
[JsonDerivedType(typeof(SimilarUpdatesReviewed), "update.similar_reviewed")]
[JsonDerivedType(typeof(UpdateMerged), "update.merged")]
[JsonDerivedType(typeof(TextsRedacted), "update.redacted")]
[JsonDerivedType(typeof(DraftDeleted), "update.draft_deleted")]
[JsonDerivedType(typeof(DraftRestored), "update.draft_restored")]
[JsonDerivedType(typeof(UpdateNetworkRemoved), "update.network_removed")]
internal abstract record UpdateEvent;

/// <summary>The content of an update, with the hashes of its texts.</summary>
/// <param name="Texts">The hash of the text in each language.</param>
/// <param name="Topics">Keys of the recovery topics.</param>
/// <param name="Tags">Free tags. The event log stores them beside the event.</param>
/// <param name="Networks">The networks in whose feeds it appears.</param>
/// <param name="Audience">Who may read it.</param>
/// <param name="Picture">The lead picture.</param>
/// <param name="Files">Its files; null for none.</param>
/// <param name="Attached">
/// The hash of <see cref="Attachments"/>, which has the names of the files and the links to films and sound; null for
/// none.
/// </param>
/// <param name="Material">What kind of material it is; null for news.</param>
internal sealed record ContentHashes(
    ImmutableArray<TextHash> Texts,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks,
    Audience Audience = Audience.Public,
    PictureId? Picture = null,
    ImmutableArray<FileId>? Files = null,
    string? Attached = null,
    Material? Material = null
)
{
    /// <summary>When it was first published elsewhere.</summary>
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>Its files; empty for none.</summary>
    [JsonIgnore]
    public ImmutableArray<FileId> AllFiles => Files is { IsDefault: false } files ? files : [];

    /// <summary>Its pictures; null if it has only a lead picture without caption and credit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<PictureHash>? Gallery { get; init; }

    /// <summary>All its pictures, the lead picture first.</summary>
    public ImmutableArray<PictureHash> Pictures() =>
        this switch
        {
            { Gallery: { IsDefault: false } gallery } => gallery,
            { Picture: { } onlyPicture } => [new(onlyPicture, Hash: null)],
            _ => [],
        };

    public IEnumerable<PictureId> PictureIds() => Pictures().Select(it => it.Id);

    public IEnumerable<string> CaptionHashes() => Pictures().Select(it => it.Hash).OfType<string>();

    /// <summary>The hashes of all that is stored beside the event.</summary>
    public IEnumerable<string> StoredTextHashes() =>
        Texts.Select(it => it.Hash).Concat(CaptionHashes()).Append(Attached).OfType<string>();

    public ContentHashes WithPictures(ImmutableArray<PictureHash> pictures) =>
        this with
        {
            Picture = pictures.FirstOrDefault()?.Id,
            Gallery = pictures is [] or [{ Hash: null }] ? null : pictures,
        };

    /// <summary>The content after an erasure.</summary>
    public ContentHashes WithoutRedacted(TextsRedacted erased)
    {
        var pictures = Pictures().RemoveAll(it => (erased.Pictures ?? []).Contains(it.Id));
        var rest = WithPictures(pictures);
        var erasesAttachments = Attached is { } attached && erased.Hashes.Contains(attached);
        return erasesAttachments ? rest with { Files = null, Attached = null } : rest;
    }

    /// <summary>True if both say and show the same to readers.</summary>
    public bool HasSameVisibleContent(ContentHashes other) =>
        Texts.SequenceEqual(other.Texts) && Pictures().SequenceEqual(other.Pictures()) && Attached == other.Attached;

    public bool Equals(ContentHashes? other) =>
        other is not null
        && HasSameVisibleContent(other)
        && Audience == other.Audience
        && Material == other.Material
        && OriginalDate == other.OriginalDate
        && Gallery.HasValue == other.Gallery.HasValue
        && Files.HasValue == other.Files.HasValue
        && AllFiles.SequenceEqual(other.AllFiles)
        && Topics.SequenceEqual(other.Topics)
        && Tags.SequenceEqual(other.Tags)
        && Networks.SequenceEqual(other.Networks);

    public override int GetHashCode() => HashCode.Combine(Texts.Length, Topics.Length, Tags.Length, Networks.Length);
}

/// <param name="Owner">The centre that owns it.</param>
/// <param name="Said">Its content.</param>
/// <param name="FirstPublished">When it was published elsewhere.</param>
/// <param name="At">The time of the event.</param>
/// <param name="Source">The source from which the text was copied.</param>
/// <param name="Imported">The origin of an imported update.</param>
/// <param name="OfMember">True if the owner is a member organisation; null for a centre.</param>
internal sealed record UpdateDrafted(
    OrganisationId Owner,
    ContentHashes Said,
    DateTimeOffset? FirstPublished,
    DateTimeOffset At,
    Provenance? Source = null,
    ImportedFrom? Imported = null,
    bool? OfMember = null
) : UpdateEvent;

/// <summary>The origin of an imported update.</summary>
/// <param name="Source">The feed or website.</param>
/// <param name="LinkHash">The hash of its URL there, which can contain its title; null if it has none.</param>
/// <param name="Said">The hash of the last text from the source. The current text differs if staff edited it.</param>
internal sealed record ImportedFrom(SourceId Source, string? LinkHash, TextHash Said)
{
    /// <summary>False if that text is an excerpt or a summary; null before 0.16.0.</summary>
    public bool? IsWhole { get; init; }
}

/// <summary>The content was changed before publication, within the first revision.</summary>
/// <param name="Said">The new content.</param>
/// <param name="AtSource">True if the change was imported.</param>
/// <param name="Imported">The origin from now on; null if only its text changes, or it has none.</param>
/// <param name="Kind">What it means for co-publishers; null for a correction.</param>
internal sealed record UpdateEdited(
    ContentHashes Said,
    bool AtSource = false,
    ImportedFrom? Imported = null,
    UpdateChangeKind? Kind = null
) : UpdateEvent
{
    /// <summary>Releases 0.8.0 to 0.15.0 marked a change of a mirrored update's labels. No rule reads it.</summary>
    public bool? OnlyLabels { get; init; }
}

/// <summary>The content was changed after publication, which gives a new revision.</summary>
/// <param name="Revision">Its number.</param>
/// <param name="Said">The new content.</param>
/// <param name="At">The time of the event.</param>
/// <param name="AtSource">True if the change was imported.</param>
/// <param name="Imported">The origin from now on; null if only its text changes, or it has none.</param>
/// <param name="Kind">What it means for co-publishers; null for a correction.</param>
internal sealed record UpdateRevised(
    int Revision,
    ContentHashes Said,
    DateTimeOffset At,
    bool AtSource = false,
    ImportedFrom? Imported = null,
    UpdateChangeKind? Kind = null
) : UpdateEvent
{
    /// <inheritdoc cref="UpdateEdited.OnlyLabels"/>
    public bool? OnlyLabels { get; init; }
}

internal sealed record CentresInvited(ImmutableArray<OrganisationId> Centres, bool? AreMembers = null) : UpdateEvent;

/// <summary>A coordinator removed its network for good.</summary>
/// <param name="CommentHash">The hash of the reason; null for an announcement, whose activity has it.</param>
internal sealed record UpdateNetworkRemoved(NetworkId Network, string? CommentHash) : UpdateEvent;

/// <param name="Writing">The number of the text that it accepted, if that was corrected meanwhile.</param>
/// <param name="CommentHash">The hash of its words for the owner.</param>
/// <param name="IsNews">True if the owner has something to read. Earlier releases did not notify the owner.</param>
internal sealed record ConsentGiven(
    OrganisationId Centre,
    ConsentState Consent,
    int? Writing = null,
    string? CommentHash = null,
    bool? IsNews = null
) : UpdateEvent
{
    /// <summary>True if the owner has removed the centre.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoval { get; init; }
}

/// <summary>The owner no longer asks a centre that had not accepted.</summary>
internal sealed record InvitationTakenBack(OrganisationId Centre) : UpdateEvent;

/// <summary>A centre has read the others' answers, or the corrections of a text that it accepted.</summary>
internal sealed record AnswersRead(OrganisationId Centre) : UpdateEvent;

/// <param name="Published">The first publication time.</param>
/// <param name="AsScheduled">True if it was published automatically.</param>
/// <param name="At">The time of the event, if the update has an original date.</param>
internal sealed record UpdatePublished(DateTimeOffset Published, bool AsScheduled = false, DateTimeOffset? At = null)
    : UpdateEvent;

/// <summary>The publication was scheduled.</summary>
internal sealed record PublicationScheduled(DateTimeOffset PublishAt) : UpdateEvent;

internal sealed record PublicationUnscheduled : UpdateEvent;

/// <summary>The scheduled publication was refused, for the reason with this code.</summary>
internal sealed record PublicationMissed(string Code) : UpdateEvent;

/// <summary>
/// Texts of a revision were redacted, and its pictures and files if no text was left. Without languages, only files
/// were erased. The hashes are kept, so that the same texts cannot be published again. With <c>OfAnswers</c> it was
/// what centres wrote with their answers. That was never public, so readers see no redaction. The same holds with
/// <c>OfDrafts</c>, for what the current revision said while it was a draft.
/// </summary>
internal sealed record TextsRedacted(
    int Revision,
    ImmutableArray<string> Languages,
    ImmutableArray<string> Hashes,
    string ReasonHash,
    DateTimeOffset At,
    ImmutableArray<PictureId>? Pictures = null,
    bool? OfAnswers = null,
    ImmutableArray<FileId>? Files = null,
    bool? OfDrafts = null
) : UpdateEvent
{
    /// <summary>True if the co-publishers are notified, because they may have shared what was erased.</summary>
    public bool? IsNews { get; init; }

    /// <summary>The co-publishers that the owner had removed, and that are notified too; null for none.</summary>
    public ImmutableArray<OrganisationId>? FormerPublishers { get; init; }

    /// <summary>The organisation that erased it in an announcement's source; null means the owner.</summary>
    public OrganisationId? ErasedBy { get; init; }

    /// <summary>Null unless tags were erased, and nothing else. Readers see no redaction, as with drafts.</summary>
    public TagErasure? OfTags { get; init; }

    public static TextsRedacted ForTags(ImmutableArray<string> hashes, TagErasure tags, DateTimeOffset at) =>
        new(0, [], hashes, "", at, OfDrafts: true) { OfTags = tags };

    public static TextsRedacted ForComments(ImmutableArray<string> hashes, DateTimeOffset at) =>
        new(0, [], hashes, "", at, OfAnswers: true);
}

/// <summary>Files that an update no longer has, or will not have after an erasure.</summary>
/// <param name="AttachmentHashes">The hashes of <see cref="Attachments"/> with their names.</param>
/// <param name="Files">The files themselves.</param>
/// <param name="ReasonHash">The hash of the reason for erasing them.</param>
internal sealed record ReplacedAttachments(
    ImmutableArray<string> AttachmentHashes,
    ImmutableArray<FileId> Files,
    string ReasonHash
);

/// <summary>The update was withdrawn. The reason is personal text, so the event holds only its hash.</summary>
/// <remarks>
/// With <c>AtSource</c>, its source did so. A program that mirrors it can undo that. With <c>IsNews</c>, the
/// co-publishers are notified.
/// </remarks>
internal sealed record UpdateWithdrawn(string ReasonHash, DateTimeOffset At, bool? AtSource = null, bool? IsNews = null)
    : UpdateEvent
{
    /// <summary>True if the post got a password on its website. The source undoes that when it has none.</summary>
    public bool? ForPassword { get; init; }

    /// <summary>True if the post left its website. The source undoes that when it is back.</summary>
    public bool? ForAbsence { get; init; }

    /// <summary>True if its source may have sent erased words again, before a restore had repeated the erasure.</summary>
    public bool? ForErasedWords { get; init; }

    /// <summary>
    /// True if its original has lost something that it shows. Staff undo that when they have compared.
    /// </summary>
    public bool? ForComparison { get; init; }
}

/// <summary>
/// An imported update was merged into one with the same content, and only points to that from now on.
/// </summary>
internal sealed record UpdateMerged(UpdateId Into, DateTimeOffset At) : UpdateEvent;

/// <summary>
/// Staff deleted the draft. Its texts are erased at <paramref name="EraseAt"/>, unless it is restored before.
/// </summary>
internal sealed record DraftDeleted(DateTimeOffset EraseAt) : UpdateEvent;

/// <summary>Staff restored the deleted draft.</summary>
internal sealed record DraftRestored : UpdateEvent;
