using NetworkBackend.Deadlines;
using NetworkBackend.Files;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>What a change of the text or picture means for the centres that co-publish the update.</summary>
public enum UpdateChangeKind
{
    /// <summary>Says the same as before: their names stay.</summary>
    Correction,

    /// <summary>Says something else: they are asked again, and their names return when they accept.</summary>
    NewContent,

    /// <summary>
    /// Follows something that they have agreed to elsewhere, such as an activity that they organise: their names stay,
    /// and nobody is told.
    /// </summary>
    Automatic,
}

/// <summary>The request to create an update.</summary>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Invite">Other centres to invite as co-publishers.</param>
/// <param name="FirstPublished">When it was first published in another system; operators only. Null for news.</param>
/// <param name="PublishAt">When to publish it automatically; null for never.</param>
/// <param name="Source">
/// The minutes or materials to reuse. If the content has no texts, the update copies the source's text in the
/// activity's language.
/// </param>
/// <param name="Publish">True to publish it in the same transaction; <see cref="PublishAt"/> is null then.</param>
[GenerateSerializer, Immutable, Alias("update-draft")]
public sealed partial record UpdateDraft(
    OrganisationId Owner,
    UpdateContent Content,
    ImmutableArray<OrganisationId> Invite,
    DateTimeOffset? FirstPublished = null,
    Moment? PublishAt = null,
    PartSource? Source = null,
    bool Publish = false
)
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
    UpdateChangeKind Kind = UpdateChangeKind.Correction
)
{
    /// <summary>New alternative texts of its pictures, saved in the same transaction.</summary>
    [Id(30)]
    public ImmutableArray<AltText> AltTexts { get; init; } = [];

    /// <summary>
    /// All pictures. <see cref="Picture"/> and <see cref="HasNoPicture"/> then apply to the first one.
    /// </summary>
    [Id(31)]
    public ImmutableArray<UpdatePicture>? Pictures { get; init; }

    /// <summary>If set, the one that differs from the stored pictures counts, and no other picture field.</summary>
    [Id(33)]
    public ConflictingPictures? Conflicting { get; init; }

    /// <summary>Who wrote it; empty to remove that.</summary>
    [Id(32)]
    public string? Byline { get; init; }

    /// <summary>Centres and members that said no to an earlier text, to invite once more.</summary>
    [Id(40)]
    public ImmutableArray<OrganisationId> AskAgain { get; init; } = [];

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

    /// <summary>
    /// True to erase, in the same transaction, all files that earlier versions showed and this one does not.
    /// </summary>
    [Id(4)]
    public bool ErasesOldFiles { get; init; }

    /// <summary>
    /// True to erase, in the same transaction, all texts, pictures and files that only earlier revisions and drafts
    /// have.
    /// </summary>
    [Id(6)]
    public bool ErasesEarlier { get; init; }

    /// <summary>
    /// When it is published. If that is refused, nothing is saved. Null, and for a published update, it stays as it is.
    /// </summary>
    [Id(7)]
    public Publication? Then { get; init; }

    /// <summary>The picture's alternative text, saved in the same transaction; null to keep it.</summary>
    [Id(8)]
    public string? PictureAlt { get; init; }

    /// <summary>True to refuse the command if the update would have only titles.</summary>
    [Id(9)]
    public bool RequiresBody { get; init; }

    /// <summary>
    /// True if nobody has chosen the <see cref="Kind"/>: a change of what others have accepted is refused.
    /// </summary>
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

    /// <summary>
    /// The <see cref="ChangedOriginal.Number"/> of the original that staff have compared the update with. That ends
    /// their task, and a hidden update is shown again.
    /// </summary>
    [Id(18)]
    public int? ComparedOriginal { get; init; }

    /// <summary>
    /// True to end the following of its original. Without it, the desk changes only the labels, co-publishers and
    /// translations of an update that follows.
    /// </summary>
    [Id(19)]
    public bool TakesOver { get; init; }

    /// <summary>True to discard the <see cref="UpdateView.WaitingTranslations"/> that the change does not bring.</summary>
    [Id(20)]
    public bool DiscardsTranslations { get; init; }

    /// <summary>What kind of material the update is after the change.</summary>
    public Material? MaterialFrom(Material? now)
    {
        if (IsNoMaterial)
        {
            return null;
        }

        if (Material is null)
        {
            return now;
        }

        return KeepsForWhom ? Material with { ForWhom = now?.ForWhom ?? [] } : Material;
    }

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
