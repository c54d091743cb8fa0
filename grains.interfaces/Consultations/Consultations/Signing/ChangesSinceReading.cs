namespace NetworkBackend.Consultations;

/// <summary>What has changed in a joint text since a party gave its verdict, or else replied to the draft.</summary>
/// <param name="Sections">The sections that were changed, added or deleted.</param>
/// <param name="IsReordered">True if sections have changed places.</param>
/// <param name="IsUnknown">True if the party may have read an earlier text, but has not replied to any.</param>
[GenerateSerializer, Immutable, Alias("changes-since-reading")]
public sealed partial record ChangesSinceReading(
    ImmutableArray<ChangedSection> Sections,
    bool IsReordered = false,
    bool IsUnknown = false
);

/// <summary>A section that differs from the version that a party read.</summary>
/// <param name="Change">Its title and text, then and now; null if the version that was read is erased.</param>
[GenerateSerializer, Immutable, Alias("changed-section")]
public sealed partial record ChangedSection(int Number, PassageChange? Change);
