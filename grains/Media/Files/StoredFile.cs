using System.Text.Json.Serialization;

namespace NetworkBackend.Files;

/// <summary>
/// The events of a file. Their names are stored in the journal permanently. Its name, bytes and text are stored
/// elsewhere and can be erased.
/// </summary>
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
/// <param name="LastVersionNumber">The highest number of a version there.</param>
internal sealed record ReplacedFile(OrganisationId Owner, FileId FirstVersionId, int LastVersionNumber);

/// <summary>The state of a version of a file.</summary>
internal sealed record StoredFile
{
    public static StoredFile None { get; } = new();

    /// <summary>The centre that owns it; null before it is stored.</summary>
    public OrganisationId? Owner { get; init; }

    public bool IsRemoved { get; init; }

    /// <summary>An upload that was erased stays erased, also after a restore.</summary>
    public static Refusal? CheckNotErased(bool isErased) => isErased ? FileRefusals.Erased : null;

    /// <summary>Only the owner's editors get the stored file when they upload with its external id again.</summary>
    public Refusal? CheckRepeatedUpload(Caller by) => by.MayEditFor(Owner!.Value) ? null : FileRefusals.NotAnEditor;

    /// <summary>Stores a new file.</summary>
    /// <remarks>
    /// <see cref="CheckRepeatedUpload"/> and <see cref="CheckNotErased"/> come first, before the journal looks for a
    /// repeated command.
    /// </remarks>
    /// <param name="id">The id of this version.</param>
    /// <param name="draft">The file.</param>
    /// <param name="mayOwn">True if its owner may publish.</param>
    /// <param name="replaced">What it replaces; null if that does not exist, and for a new file.</param>
    public Decision<FileEvent> Store(
        FileId id,
        Caller by,
        FileDraft draft,
        bool mayOwn,
        ReplacedFile? replaced,
        DateTimeOffset now
    )
    {
        if (CheckCanStore(by, draft, mayOwn, replaced) is { } refusal)
        {
            return refusal;
        }

        var number = (replaced?.LastVersionNumber ?? 0) + 1;
        FileStored stored = new(draft.Owner, draft.Hash, replaced?.FirstVersionId ?? id, number);
        return Decision.Of<FileEvent>(stored).Writing(FileTables.StoreStatement(id, draft, replaced, now));
    }

    /// <param name="isShown">True if something shows it now.</param>
    /// <param name="wasPublic">True if everybody could read it before.</param>
    public Decision<FileEvent> Remove(FileId id, Caller by, bool isShown, bool wasPublic)
    {
        if (Owner is not { } owner || IsRemoved)
        {
            return FileRefusals.NotFound;
        }

        if (!by.MayEditFor(owner))
        {
            return FileRefusals.NotAnEditor;
        }

        if (isShown && by != Caller.System)
        {
            return FileRefusals.IsShown;
        }

        return Decision.Of<FileEvent>(new FileRemoved(wasPublic)).Writing(FileTables.EraseStatements(id));
    }

    public StoredFile With(FileEvent change) =>
        change switch
        {
            FileStored stored => this with { Owner = stored.Owner },
            FileRemoved => this with { IsRemoved = true },
            _ => this,
        };

    private Refusal? CheckCanStore(Caller by, FileDraft draft, bool mayOwn, ReplacedFile? replaced) =>
        draft switch
        {
            _ when !by.MayEditFor(draft.Owner) => FileRefusals.NotAnEditor,
            _ when !mayOwn => FileRefusals.OwnerNotACentre,
            _ when Owner is not null => FileRefusals.Exists,
            { Replaces: not null } when replaced?.Owner != draft.Owner => FileRefusals.NothingToReplace,
            _ => null,
        };
}
