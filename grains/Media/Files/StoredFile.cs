using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Files;

/// <summary>The events of a file. Their names are stored in the journal permanently. Its name, bytes and text are stored elsewhere and can be erased.</summary>
[JsonDerivedType(typeof(FileStored), "file.stored")]
[JsonDerivedType(typeof(FileRemoved), "file.removed")]
internal abstract record FileEvent;

/// <param name="Owner">The centre that owns it.</param>
/// <param name="Hash">SHA-256 of its bytes.</param>
/// <param name="Address">The first version.</param>
/// <param name="Number">The number of this version.</param>
internal sealed record FileStored(OrganisationId Owner, string Hash, FileId Address, int Number) : FileEvent;

/// <param name="WasPublic">True if everybody could read it before, and may have a copy.</param>
internal sealed record FileRemoved(bool WasPublic) : FileEvent;

/// <summary>Another file that a new one replaces.</summary>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Address">Its first version.</param>
/// <param name="Last">The highest number of a version there.</param>
internal sealed record ReplacedFile(OrganisationId Owner, FileId Address, int Last);

/// <summary>The state of a version of a file.</summary>
internal sealed record StoredFile
{
    public static StoredFile None { get; } = new();

    /// <summary>The centre that owns it; null before it is stored.</summary>
    public OrganisationId? Owner { get; init; }

    public bool IsRemoved { get; init; }

    /// <param name="id">The id of this version.</param>
    /// <param name="by">The caller.</param>
    /// <param name="draft">The file.</param>
    /// <param name="mayOwn">True if its owner may publish.</param>
    /// <param name="replaced">What it replaces; null if that does not exist, and for a new file.</param>
    public Decision<FileEvent> Store(FileId id, Caller by, FileDraft draft, bool mayOwn, ReplacedFile? replaced) => draft switch
    {
        _ when !by.MayEditFor(draft.Owner) => FileRefusals.NotAnEditor,
        _ when !mayOwn => FileRefusals.OwnerNotACentre,
        _ when Owner is not null => FileRefusals.Exists,
        { Replaces: not null } when replaced?.Owner != draft.Owner => FileRefusals.NothingToReplace,
        _ => new FileStored(draft.Owner, draft.Hash, replaced?.Address ?? id, (replaced?.Last ?? 0) + 1),
    };

    /// <param name="by">The caller.</param>
    /// <param name="isShown">True if something shows it now.</param>
    /// <param name="wasPublic">True if everybody could read it before.</param>
    public Decision<FileEvent> Remove(Caller by, bool isShown, bool wasPublic) =>
        Owner is not { } owner || IsRemoved ? FileRefusals.NotFound
        : !by.MayEditFor(owner) ? FileRefusals.NotAnEditor
        : isShown && by != Caller.System ? FileRefusals.IsShown
        : new FileRemoved(wasPublic);

    public StoredFile With(FileEvent change) => change switch
    {
        FileStored it => this with { Owner = it.Owner },
        FileRemoved => this with { IsRemoved = true },
        _ => this,
    };
}

/// <summary>The refusals for files. Their codes are public and never change.</summary>
internal static class FileRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "file.not_found", "The file does not exist, or was erased.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "file.not_editor",
        "Only editors and leaders of a centre can manage its files. Use a key of that centre with one of these roles.");
    public static Refusal OwnerNotACentre { get; } = new(
        RefusalKind.Invalid, "file.owner_not_a_centre", "Give a centre in `owner`, or a member of a network with `membersPublish`.");
    public static Refusal Erased { get; } = new(
        RefusalKind.Gone, "file.erased",
        "The file with this `externalId` was erased, or deleted because nothing used it within 29 days. Go on without it.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "file.exists", "A file with this id exists already. Leave the `Idempotency-Key` out, or use a new one for each file.");
    public static Refusal NothingToReplace { get; } = new(
        RefusalKind.Invalid, "file.nothing_to_replace", "The centre does not have the file in `replaces`. Leave it out to store a new file.");
    public static Refusal IsShown { get; } = new(
        RefusalKind.Conflict, "file.is_shown", "An update or a page shows the file. Remove it there first, or replace it with a new version.");
}
