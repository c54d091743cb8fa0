using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Calendars;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Feeds;
using NetworkBackend.Files;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Pictures;
using NetworkBackend.Proceedings;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>The id of an update, e.g. <c>upd-3f9k…</c>. The same in all feeds.</summary>
[GenerateSerializer, Immutable, Alias("update-id"), PrefixedFormat("upd")]
public readonly partial record struct UpdateId(string Value);

/// <summary>The state of an update.</summary>
public enum UpdateState
{
    /// <summary>No update with this id exists.</summary>
    Unknown,

    /// <summary>A draft without invited centres.</summary>
    Draft,

    /// <summary>A draft with invited centres.</summary>
    Inviting,

    /// <summary>Published in its feeds.</summary>
    Published,

    /// <summary>Withdrawn; only its tombstone is public.</summary>
    Withdrawn,

    /// <summary>An imported update that was merged into another one and redirects to it.</summary>
    Merged,

    /// <summary>A draft that staff deleted. They can restore it until its texts are erased.</summary>
    Deleted,
}

/// <summary>Who can read a published update: everybody, or only members of its networks and the centres involved.</summary>
public enum Audience
{
    /// <summary>Everybody.</summary>
    Public,

    /// <summary>The members of its networks, its owner, and the invited centres (ADR 8).</summary>
    Members,
}

/// <summary>A centre's consent to co-publish an update.</summary>
public enum ConsentState
{
    /// <summary>Owns the update.</summary>
    Owner,

    /// <summary>Invited; has not responded.</summary>
    Invited,

    /// <summary>Co-publishes it: the update shows the centre's name and appears in its feed.</summary>
    Accepted,

    /// <summary>Declined.</summary>
    Declined,

    /// <summary>Withdrew its consent after accepting.</summary>
    Withdrawn,
}

/// <summary>A centre's answer to an invitation.</summary>
public enum ConsentAnswer
{
    /// <summary>Co-publish; possible also after declining or withdrawing.</summary>
    Accept,

    /// <summary>Decline.</summary>
    Decline,

    /// <summary>Withdraw consent after accepting.</summary>
    Withdraw,
}

/// <summary>What a change of the text or picture means for the centres that co-publish the update.</summary>
public enum UpdateChangeKind
{
    /// <summary>Says the same as before: their names stay.</summary>
    Correction,

    /// <summary>Says something else: they are asked again, and their names return when they accept.</summary>
    NewContent,

    /// <summary>Follows something that they have agreed to elsewhere, such as an activity that they organise: their names stay, and nobody is told.</summary>
    Automatic,
}

/// <summary>An update's text in one language.</summary>
/// <param name="Language"><c>nb</c>, <c>nn</c>, <c>se</c>, <c>en</c> or <c>nb-x-lettlest</c>.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Body">Markdown; may be empty.</param>
[GenerateSerializer, Immutable, Alias("update-text")]
public sealed partial record UpdateText(
    string Language,
    [Text(300, ErasedBy.Redaction, Public = true, Searched = true)] string Title,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true, Searched = true)] string Body);

/// <summary>The content of an update. Lists have no duplicates.</summary>
/// <param name="Texts">At least one; each language once.</param>
/// <param name="Topics">Keys of the recovery topics.</param>
/// <param name="Tags">Free tags.</param>
/// <param name="Networks">The networks in whose feeds it appears.</param>
/// <param name="Audience">Who may read it; <see cref="Audience.Members"/> requires a network.</param>
/// <param name="Picture">The lead picture.</param>
[GenerateSerializer, Immutable, Alias("update-content")]
public sealed partial record UpdateContent(
    ImmutableArray<UpdateText> Texts,
    ImmutableArray<string> Topics,
    [Text(60, ErasedBy.Nothing, MaxItems = 50, Kind = TextKind.Key, Public = true)] ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks,
    Audience Audience = Audience.Public,
    PictureId? Picture = null)
{
    /// <summary>
    /// Its pictures; empty if it has only a lead picture without caption and credit. Use <see cref="UpdatePictures"/>
    /// to read and change them.
    /// </summary>
    [Id(30)]
    public ImmutableArray<UpdatePicture> Gallery { get; init; } = [];

    /// <summary>Who wrote it.</summary>
    [Id(31), Text(200, ErasedBy.Redaction, Public = true)]
    public string? Byline { get; init; }

    /// <summary>Its files, in their order. In a request, only their ids count.</summary>
    [Id(0)]
    public ImmutableArray<AttachedFile> Files { get; init; } = [];

    /// <summary>Films and sound elsewhere.</summary>
    [Id(1)]
    public ImmutableArray<MediaLink> Media { get; init; } = [];

    /// <summary>Where it was first published.</summary>
    [Id(15), Text(2000, ErasedBy.Redaction, Kind = TextKind.Url, Public = true)]
    public string? OriginalUrl { get; init; }

    /// <summary>When it was first published elsewhere. This becomes its time of publication. Null in lists.</summary>
    [Id(16)]
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>What kind of material it is; null for news.</summary>
    [Id(2)]
    public Material? Material { get; init; }
}

/// <summary>The request to create an update.</summary>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Content">Its content.</param>
/// <param name="Invite">Other centres to invite as co-publishers.</param>
/// <param name="FirstPublished">When it was first published in another system; operators only. Null for news.</param>
/// <param name="PublishAt">When to publish it automatically; null for never.</param>
/// <param name="Source">The minutes or materials to reuse. If the content has no texts, the update copies the source's text in the activity's language.</param>
/// <param name="Publish">True to publish it in the same transaction; <see cref="PublishAt"/> is null then.</param>
[GenerateSerializer, Immutable, Alias("update-draft")]
public sealed partial record UpdateDraft(
    OrganisationId Owner, UpdateContent Content, ImmutableArray<OrganisationId> Invite, DateTimeOffset? FirstPublished = null, Moment? PublishAt = null,
    PartSource? Source = null, bool Publish = false)
{
    /// <summary>New alternative texts of its pictures, saved in the same transaction.</summary>
    [Id(30)]
    public ImmutableArray<AltText> AltTexts { get; init; } = [];

    /// <summary>The files of the owner to attach, in their order.</summary>
    [Id(0)]
    public ImmutableArray<FileId> Files { get; init; } = [];

    /// <summary>The picture's alternative text, saved in the same transaction; null to keep it.</summary>
    [Id(1)]
    public string? PictureAlt { get; init; }

    /// <summary>True to refuse the command if the update would have only titles.</summary>
    [Id(2)]
    public bool RequiresBody { get; init; }

    /// <summary>Another update of the owner, whose content fills what this draft leaves empty.</summary>
    [Id(3)]
    public UpdateId? CopyOf { get; init; }

    /// <summary>Member organisations to invite to co-publish.</summary>
    [Id(4)]
    public ImmutableArray<OrganisationId> InviteMembers { get; init; } = [];
}

/// <summary>Changes to an update. Null fields stay unchanged.</summary>
/// <param name="Texts">All language variants; replaces the current ones.</param>
/// <param name="Topics">All topics.</param>
/// <param name="Tags">All tags.</param>
/// <param name="Networks">All networks.</param>
/// <param name="Invite">Additional centres to invite.</param>
/// <param name="Audience">Who may read it; fixed once it is published or another centre is invited.</param>
/// <param name="Picture">The new lead picture.</param>
/// <param name="HasNoPicture">True to remove the lead picture.</param>
/// <param name="Kind">What the change means for co-publishers.</param>
[GenerateSerializer, Immutable, Alias("update-change")]
public sealed partial record UpdateChange(
    ImmutableArray<UpdateText>? Texts,
    ImmutableArray<string>? Topics,
    ImmutableArray<string>? Tags,
    ImmutableArray<NetworkId>? Networks,
    ImmutableArray<OrganisationId>? Invite,
    Audience? Audience = null,
    PictureId? Picture = null,
    bool HasNoPicture = false,
    UpdateChangeKind Kind = UpdateChangeKind.Correction)
{
    /// <summary>New alternative texts of its pictures, saved in the same transaction.</summary>
    [Id(30)]
    public ImmutableArray<AltText> AltTexts { get; init; } = [];

    /// <summary>All pictures. <see cref="Picture"/> and <see cref="HasNoPicture"/> then apply to the first one.</summary>
    [Id(31)]
    public ImmutableArray<UpdatePicture>? Pictures { get; init; }

    /// <summary>Who wrote it; empty to remove that.</summary>
    [Id(32)]
    public string? Byline { get; init; }

    /// <summary>All files.</summary>
    [Id(0)]
    public ImmutableArray<FileId>? Files { get; init; }

    /// <summary>All films and sound.</summary>
    [Id(1)]
    public ImmutableArray<MediaLink>? Media { get; init; }

    /// <summary>The kind of material.</summary>
    [Id(2)]
    public Material? Material { get; init; }

    /// <summary>True if it is no material any more.</summary>
    [Id(3)]
    public bool IsNoMaterial { get; init; }

    /// <summary>True if the material stays for those whom it is for.</summary>
    [Id(5)]
    public bool KeepsForWhom { get; init; }

    /// <summary>True to erase, in the same transaction, all files that earlier versions showed and this one does not.</summary>
    [Id(4)]
    public bool ErasesOldFiles { get; init; }

    /// <summary>True to erase, in the same transaction, all texts, pictures and files that only earlier revisions and drafts have.</summary>
    [Id(6)]
    public bool ErasesEarlier { get; init; }

    /// <summary>When it is published. If that is refused, nothing is saved. Null, and for a published update, it stays as it is.</summary>
    [Id(7)]
    public Publication? Then { get; init; }

    /// <summary>The picture's alternative text, saved in the same transaction; null to keep it.</summary>
    [Id(8)]
    public string? PictureAlt { get; init; }

    /// <summary>True to refuse the command if the update would have only titles.</summary>
    [Id(9)]
    public bool RequiresBody { get; init; }

    /// <summary>True if nobody has chosen the <see cref="Kind"/>: a change of what others have accepted is refused.</summary>
    [Id(10)]
    public bool IsKindUndecided { get; init; }

    /// <summary>Where it was first published; empty to remove that.</summary>
    [Id(15)]
    public string? OriginalUrl { get; init; }

    /// <summary>When it was first published elsewhere; fixed once it is published here.</summary>
    [Id(16)]
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>True to remove the original date.</summary>
    [Id(17)]
    public bool HasNoOriginalDate { get; init; }

    /// <summary>What kind of material the update is after the change.</summary>
    public Material? MaterialFrom(Material? now) =>
        IsNoMaterial ? null : Material is { } to ? KeepsForWhom ? to with { ForWhom = now?.ForWhom ?? [] } : to : now;

    /// <summary>Member organisations to invite to co-publish.</summary>
    [Id(11)]
    public ImmutableArray<OrganisationId> InviteMembers { get; init; } = [];
}

/// <summary>When a draft is published.</summary>
/// <param name="At">The scheduled time; null for none.</param>
/// <param name="IsNow">True to publish it at once.</param>
[GenerateSerializer, Immutable, Alias("publication")]
public sealed partial record Publication(Moment? At, bool IsNow = false)
{
    /// <summary>At once.</summary>
    public static Publication Now { get; } = new(At: null, IsNow: true);

    /// <summary>Not by itself: a schedule is cancelled.</summary>
    public static Publication Unscheduled { get; } = new(At: null);
}

/// <summary>A centre and its consent.</summary>
/// <param name="Id">The centre.</param>
/// <param name="Consent">Its consent.</param>
/// <param name="IsAskedAgain">True if it accepted an earlier text, and is invited again because of new content.</param>
/// <param name="Comment">What it wrote with its answer. Only for the owner and the centre itself; null in lists.</param>
[GenerateSerializer, Immutable, Alias("centre-consent")]
public sealed partial record CentreConsent(OrganisationId Id, ConsentState Consent, bool IsAskedAgain = false, string? Comment = null)
{
    /// <summary>True for a member organisation, false for a centre.</summary>
    [Id(0), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsMember { get; init; }
}

/// <summary>An invited centre's answer.</summary>
/// <param name="Centre">The centre.</param>
/// <param name="Answer">Its answer.</param>
/// <param name="Comment">Words for the owner; null for none. They replace earlier ones.</param>
/// <param name="Version">The version of the update that it answers to; null for the current one.</param>
[GenerateSerializer, Immutable, Alias("invitation-answer")]
public sealed partial record InvitationAnswer(
    OrganisationId Centre,
    ConsentAnswer Answer,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string? Comment = null,
    long? Version = null);

/// <summary>An update, as returned to the caller.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Version">Increases with every visible change; the source of the <c>ETag</c>.</param>
/// <param name="State">Its lifecycle state.</param>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Revision">Starts at 1 and increases with every change of the content.</param>
/// <param name="Content">Its content, without redacted texts.</param>
/// <param name="Redactions">The redactions, oldest first.</param>
/// <param name="Centres">The centres whose consent the caller may know; for the public, the owner and those that accepted.</param>
/// <param name="Created">When it was created.</param>
/// <param name="PublishAt">When it will be published automatically.</param>
/// <param name="Missed">The error code if its scheduled publication failed.</param>
/// <param name="Published">When it was first published.</param>
/// <param name="Revised">When the last revision was published; null for the first.</param>
/// <param name="Withdrawn">When it was withdrawn.</param>
/// <param name="Reason">The reason for the withdrawal.</param>
/// <param name="Full">True if the view includes more than the public sees.</param>
/// <param name="Source">The minutes or materials that it reuses.</param>
/// <param name="Imported">The origin of an imported update.</param>
/// <param name="MergedInto">The update that it was merged into.</param>
[GenerateSerializer, Immutable, Alias("update-view")]
public sealed partial record UpdateView(
    UpdateId Id,
    long Version,
    UpdateState State,
    OrganisationId Owner,
    int Revision,
    UpdateContent Content,
    ImmutableArray<Redaction> Redactions,
    ImmutableArray<CentreConsent> Centres,
    DateTimeOffset Created,
    DateTimeOffset? PublishAt,
    string? Missed,
    DateTimeOffset? Published,
    DateTimeOffset? Revised,
    DateTimeOffset? Withdrawn,
    string? Reason,
    bool Full,
    Provenance? Source = null,
    UpdateImport? Imported = null,
    UpdateId? MergedInto = null)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } = new(
        "update", "/v1/updates/{id}", "update.centres_changed", "update.merged", "update.published", "update.redacted", "update.revised", "update.withdrawn");

    /// <summary>Co-publishers that have not confirmed the current content; empty in lists.</summary>
    [Id(0)]
    public ImmutableArray<OutdatedConsent> Unconfirmed { get; init; } = [];

    /// <summary>The centres that have something to read about it: answers for the owner, corrections for co-publishers. Empty in lists.</summary>
    [Id(1)]
    public ImmutableArray<OrganisationId> Unread { get; init; } = [];

    /// <summary>The centres whose answers the owner has not read; empty in lists.</summary>
    [Id(2)]
    public ImmutableArray<OrganisationId> Answered { get; init; } = [];

    /// <summary>The networks that coordinators removed from it. Only for its owner.</summary>
    [Id(3)]
    public ImmutableArray<NetworkRemoval> Removals { get; init; } = [];
}

/// <summary>A co-publisher whose consent is for an earlier revision.</summary>
/// <param name="Centre">The centre.</param>
/// <param name="Revision">The last revision that it accepted.</param>
/// <param name="Writing">The number of the text that it accepted. A draft has several before its first revision is published.</param>
/// <param name="IsRead">True if the centre has seen what was changed since.</param>
[GenerateSerializer, Immutable, Alias("outdated-consent")]
public sealed partial record OutdatedConsent(OrganisationId Centre, int Revision, int Writing = 0, bool IsRead = false);

/// <summary>The changes in one language variant of an update.</summary>
/// <param name="Language">The language.</param>
/// <param name="Runs">The diff of title, an empty line and text.</param>
[GenerateSerializer, Immutable, Alias("text-change")]
public sealed partial record TextChange(string Language, ImmutableArray<DifferenceRun> Runs);

/// <summary>The origin of an imported update.</summary>
/// <param name="Source">The source.</param>
/// <param name="Link">Its original URL; null in lists, or if it has none.</param>
[GenerateSerializer, Immutable, Alias("update-import")]
public sealed partial record UpdateImport(SourceId Source, string? Link);

/// <summary>The current content of an item in an external source.</summary>
/// <param name="Owner">The centre that the source belongs to.</param>
/// <param name="Source">The source.</param>
/// <param name="Text">The text.</param>
/// <param name="Link">Its original URL.</param>
/// <param name="Published">When it was published there; null if the source's date is not reliable.</param>
/// <param name="IsHeld">True if the centre's staff must approve it before publication.</param>
/// <param name="InPlaceOf">The stopped source that provided it until now; null if there is none.</param>
/// <param name="Picture">The lead picture of a new update. Later the centre's own choice is kept.</param>
[GenerateSerializer, Immutable, Alias("imported-news")]
public sealed partial record ImportedNews(
    OrganisationId Owner, SourceId Source, UpdateText Text, string? Link, DateTimeOffset? Published, bool IsHeld, SourceId? InPlaceOf = null,
    PictureId? Picture = null)
{
    /// <summary>The sound and films of a new update. Later the centre's own choice is kept.</summary>
    [Id(0)]
    public ImmutableArray<MediaLink> Media { get; init; } = [];
}

/// <summary>A permanent deletion of texts from a revision.</summary>
/// <param name="Revision">The revision.</param>
/// <param name="Languages">The languages of the deleted texts; empty if only files were deleted.</param>
/// <param name="At">When they were deleted.</param>
/// <param name="Reason">The reason; null in lists.</param>
[GenerateSerializer, Immutable, Alias("redaction")]
public sealed partial record Redaction(int Revision, ImmutableArray<string> Languages, DateTimeOffset At, string? Reason);

/// <summary>The request to delete texts from a revision permanently.</summary>
/// <param name="Revision">The revision.</param>
/// <param name="Languages">The languages; empty for all.</param>
/// <param name="Reason">The reason, which is kept.</param>
[GenerateSerializer, Immutable, Alias("redaction-request")]
public sealed partial record RedactionRequest(int Revision, ImmutableArray<string> Languages, string Reason);

/// <summary>An update in a list, with summaries instead of full texts.</summary>
/// <param name="Update">The update, without texts.</param>
/// <param name="Texts">The title and summary in each language.</param>
[GenerateSerializer, Immutable, Alias("update-summary")]
public sealed partial record UpdateSummary(UpdateView Update, ImmutableArray<EntryText> Texts);

/// <summary>A revision in a list, with summaries instead of full texts.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for public callers and for machine clients.</param>
/// <param name="Organisation">The author's organisation.</param>
/// <param name="Texts">The title and summary in each language, without redacted texts.</param>
/// <param name="Redacted">The languages whose text was redacted.</param>
[GenerateSerializer, Immutable, Alias("revision-summary")]
public sealed partial record RevisionSummary(
    int Number, DateTimeOffset At, PersonId? Person, OrganisationId? Organisation, ImmutableArray<EntryText> Texts, ImmutableArray<string> Redacted);

/// <summary>A revision of an update.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for public callers and for machine clients.</param>
/// <param name="Organisation">The author's organisation.</param>
/// <param name="Content">Its content, without redacted texts.</param>
/// <param name="Redacted">The languages whose text was redacted.</param>
[GenerateSerializer, Immutable, Alias("update-revision")]
public sealed partial record UpdateRevision(
    int Number, DateTimeOffset At, PersonId? Person, OrganisationId? Organisation, UpdateContent Content, ImmutableArray<string> Redacted);
