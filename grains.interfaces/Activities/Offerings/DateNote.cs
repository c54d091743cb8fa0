using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Offerings;

/// <summary>A public line about one date of an offering, e.g. <c>Vi møtes på stasjonen</c>.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="Text">The line; null erases it.</param>
[GenerateSerializer, Immutable, Alias("date-note")]
public sealed partial record DateNote(DateOnly Day, [Text(200, ErasedBy.Change, Public = true)] string? Text);
