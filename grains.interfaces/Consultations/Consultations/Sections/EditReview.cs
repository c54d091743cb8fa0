namespace NetworkBackend.Consultations;

/// <summary>Why a change may come from an older copy of a text, and so undo somebody's work.</summary>
public enum ChangeDoubt
{
    /// <summary>Nothing suggests that.</summary>
    None,

    /// <summary>It has new words, which build on a removed sentence or come with another of these doubts.</summary>
    BuildsOnEarlierWording,

    /// <summary>It replaces a sentence with a removed one.</summary>
    RestoresEarlierWording,

    /// <summary>It adds what has been removed.</summary>
    RestoresRemovedText,

    /// <summary>It deletes a sentence that an earlier version lacked.</summary>
    RemovesAddition,

    /// <summary>It moves a sentence.</summary>
    MovesText,

    /// <summary>A version is erased, so nobody can tell. An older copy can have the erased words.</summary>
    ErasedHistory,

    /// <summary>It writes a new sentence instead of a similar, newer one. The editor can also keep both.</summary>
    ResemblesNewerWords,
}

/// <summary>The request to compare a whole section, as somebody has edited it, with a stored version.</summary>
/// <param name="Section">The section's number.</param>
/// <param name="BasedOn">The version to compare with. If that is erased, the current one is taken.</param>
/// <param name="Text">Markdown.</param>
[GenerateSerializer, Immutable, Alias("edit-to-review")]
public sealed partial record EditToReview(int Section, int BasedOn, string Text)
{
    /// <summary>The keys of the changes to apply in <see cref="EditReview.Result"/>.</summary>
    [Id(0)]
    public ImmutableArray<string> ChosenKeys { get; init; } = [];

    /// <summary>
    /// The keys of changes with <see cref="ChangeDoubt.ResemblesNewerWords"/> that are to add their sentences, and to
    /// leave the newer ones.
    /// </summary>
    [Id(1)]
    public ImmutableArray<string> KeysKeepingBoth { get; init; } = [];
}

/// <summary>The changes that an edit makes to a version of a section.</summary>
/// <param name="Version">The version that it was compared with.</param>
/// <param name="Changes">In the order of the text.</param>
/// <param name="MustBeShown">True if the editor has to choose among them. Otherwise all of them apply.</param>
/// <param name="Result">That version with the chosen changes, in Markdown.</param>
[GenerateSerializer, Immutable, Alias("edit-review")]
public sealed partial record EditReview(
    int Version,
    ImmutableArray<ListedChange> Changes,
    bool MustBeShown,
    string Result
);

/// <summary>A change that can be applied or left out on its own.</summary>
/// <param name="Key">It stays the same while the change's own words do.</param>
/// <param name="Doubt">With a doubt, the change is applied only if the editor chooses it.</param>
/// <param name="Passages">Its paragraph with this change alone. A moved sentence has one for each end.</param>
[GenerateSerializer, Immutable, Alias("listed-change")]
public sealed partial record ListedChange(string Key, ChangeDoubt Doubt, ImmutableArray<PassageChange> Passages)
{
    /// <summary>The heading above it, in Markdown; null if there is none, and for a heading.</summary>
    [Id(0)]
    public string? Heading { get; init; }

    /// <summary>For a moved paragraph: the one that it would follow, in Markdown; empty if it comes first.</summary>
    [Id(1)]
    public string? MovedAfter { get; init; }
}
