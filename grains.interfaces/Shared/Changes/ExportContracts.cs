namespace NetworkBackend.Changes;

/// <summary>Selects resources of one type, in the order of their ids.</summary>
/// <param name="Position">Their state as of this journal position.</param>
/// <param name="After">Those after this id; null to start at the first.</param>
/// <param name="Until">Those up to this id; null for one page.</param>
[GenerateSerializer, Immutable, Alias("export-range")]
public sealed partial record ExportRange(long Position, string? After, string? Until);

/// <summary>Resources as they were public at a position, without what was withdrawn since.</summary>
/// <param name="Items">The resources.</param>
/// <param name="Last">The id of the last resource read, public or not; null if there was none.</param>
/// <param name="IsEnd">True if no more follow.</param>
/// <typeparam name="T">The type of the resources.</typeparam>
[GenerateSerializer, Immutable, Alias("export-slice`1")]
public sealed partial record ExportSlice<T>(ImmutableArray<T> Items, string? Last, bool IsEnd);
