namespace NetworkBackend.Outcomes;

/// <summary>Whether a passage is in both texts, only in the first, or only in the second.</summary>
public enum RunKind
{
    /// <summary>In both texts.</summary>
    Kept,

    /// <summary>In the old text only.</summary>
    Removed,

    /// <summary>In the new text only.</summary>
    Added,
}

/// <summary>A run of text in a word-level diff.</summary>
/// <param name="Kind">Whether it was kept, removed or added.</param>
[GenerateSerializer, Immutable, Alias("difference-run")]
public sealed partial record DifferenceRun(RunKind Kind, string Text);
