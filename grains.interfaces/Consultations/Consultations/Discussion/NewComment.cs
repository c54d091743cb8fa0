namespace NetworkBackend.Consultations;

/// <summary>The request to comment on a section.</summary>
/// <param name="Section">The section's number.</param>
/// <param name="Thread">The thread that it replies to; null to begin one.</param>
/// <param name="Text">Plain text.</param>
/// <param name="ResolvesThread">True if a reply also resolves its thread, in the same transaction.</param>
[GenerateSerializer, Immutable, Alias("new-comment")]
public sealed partial record NewComment(int Section, int? Thread, string Text, bool ResolvesThread = false);
