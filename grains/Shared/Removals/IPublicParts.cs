using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Pictures;

namespace NetworkBackend.Shared.Removals;

/// <summary>
/// The public texts and attachments of a concept that keeps its earlier versions. After a restore,
/// <see cref="EditedOutParts{TState, TEvent}"/> hides those from which a lost edit had removed something. Pure, and
/// found by type.
/// </summary>
internal interface IPublicParts<TState, TEvent>
{
    /// <summary>True if a command that stores no text never replaces a stored one, so that none need be read.</summary>
    bool ReplacesTextsOnlyByOthers => false;

    /// <summary>True if others than its staff can read the item, or will without another decision.</summary>
    bool IsPublic(TState state);

    /// <summary>True also for a draft. The backup can be older than the publication before the lost edit.</summary>
    bool MayBecomePublic(TState state) => IsPublic(state);

    /// <summary>False for an event that cannot change what the public reads.</summary>
    bool IsPublicEdit(TEvent change);

    /// <summary>True for an edit that follows another website.</summary>
    bool IsAtSource(TEvent change) => false;

    /// <summary>The texts that the parts name by their hashes.</summary>
    IEnumerable<string> TextHashesOf(TState state) => [];

    /// <summary>All that may be hidden. Never what somebody needs to find the place, to call or to sign up.</summary>
    IEnumerable<PublicPart<TState, TEvent>> PartsOf(TState state, ImmutableDictionary<string, StoredText> texts);

    /// <summary>Gives those who write the item a task about a hidden part.</summary>
    IEnumerable<Statement> TaskStatements(TState state, string stream, HiddenPartKey part);
}

/// <summary>A text or an attachment, as one version of an item has it.</summary>
/// <param name="Key">As <see cref="FieldText.FieldKey"/>. It is stored in <c>erased.log</c> permanently.</param>
/// <param name="Text">Its words; the id of an attachment.</param>
/// <param name="Write">Hides it in the current version, or puts it back. Returns null if it cannot be put back.</param>
internal sealed record PublicPart<TState, TEvent>(
    string Key,
    string Text,
    Func<PartWrite<TState>, PartChange<TEvent>?> Write
)
{
    /// <summary>The limits of a text that staff can correct before they show it again; null for other parts.</summary>
    public TextField? EditableAs { get; init; }

    public PictureId? Picture { get; init; }

    public FileId? File { get; init; }
}

/// <summary>A request to hide a part, or to put it back.</summary>
/// <param name="State">The current version of the item.</param>
/// <param name="Texts">The stored texts of that version.</param>
/// <param name="Text">What the part says from now on; null to hide it.</param>
internal sealed record PartWrite<TState>(
    TState State,
    ImmutableDictionary<string, StoredText> Texts,
    string? Text,
    DateTimeOffset Now
)
{
    public bool IsHiding => Text is null;

    /// <summary>True if the lost edit came from another website, which may send it again.</summary>
    public bool IsAtSource { get; init; }
}

/// <summary>The event that writes a part, and the new texts whose hashes it has.</summary>
internal sealed record PartChange<TEvent>(TEvent Event, params ImmutableArray<StoredText> Texts);
