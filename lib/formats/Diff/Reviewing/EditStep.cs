using NetworkBackend.Consultations;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>The smallest part of an edit: a sentence or a block that is written, deleted or moved.</summary>
/// <param name="removed">The words that it takes away, in Markdown.</param>
/// <param name="written">The words that it writes.</param>
internal sealed class EditStep(string removed, string written, ChangeDoubt doubt)
{
    public string Removed => removed;

    public string Written => written;

    public ChangeDoubt Doubt => doubt;

    /// <summary>Its paragraph, before and after this step alone.</summary>
    public PassageChange Passage { get; set; } = new(From: 0, removed, written);

    /// <inheritdoc cref="ListedChange.MovedAfter"/>
    public string? MovedAfter { get; init; }

    /// <summary>The step that adds its words and removes nothing; null unless they rival newer ones.</summary>
    /// <seealso cref="WordingHistory.IsRivalOf"/>
    public EditStep? KeepingBoth { get; private init; }

    public bool OnlyRemovesNewerWords => doubt == ChangeDoubt.RemovesAddition && written.Length == 0;

    public static EditStep OfRivals(string present, string written) =>
        new(present, written, ChangeDoubt.RemovesAddition)
        {
            KeepingBoth = new(removed: "", written, ChangeDoubt.None),
        };

    /// <summary>The first of several doubts, in the order of <see cref="ChangeDoubt"/>.</summary>
    public static ChangeDoubt FirstOf(IEnumerable<ChangeDoubt> doubts) =>
        doubts.Where(it => it != ChangeDoubt.None).Order().FirstOrDefault();
}

/// <summary>A piece of a text, which has one form with its step and another without it.</summary>
/// <param name="Step">Null if the edit leaves the piece as it is.</param>
internal sealed record Alternative<T>(EditStep? Step, List<T> Without, List<T> With)
{
    public List<T> Choose(IReadOnlySet<EditStep> applied) =>
        Step switch
        {
            { } step when applied.Contains(step) => With,
            { KeepingBoth: { } addition } when applied.Contains(addition) => [.. Without, .. With],
            _ => Without,
        };
}
