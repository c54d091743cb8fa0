namespace NetworkBackend.Updates;

/// <summary>Another update of the same owner that has, or has had, a text or photo which an erasure covers.</summary>
/// <param name="Title">Its latest title that is not erased.</param>
/// <param name="Dated">When it was published, or else created.</param>
[GenerateSerializer, Immutable, Alias("similar-update")]
public sealed partial record SimilarUpdate(UpdateId Id, string Title, UpdateState State, DateTimeOffset Dated);

/// <summary>What staff are about to erase from an update.</summary>
/// <param name="IsWhole">True for all of it, false for what its current content lacks.</param>
/// <param name="Revision">The only revision to erase; null for all.</param>
/// <param name="Correction">The content that is saved with the erasure; null if it stays as it is.</param>
[GenerateSerializer, Immutable, Alias("planned-erasure")]
public sealed partial record PlannedErasure(bool IsWhole, int? Revision = null, UpdateContent? Correction = null)
{
    /// <summary>The update with all its versions.</summary>
    public static PlannedErasure Whole { get; } = new(IsWhole: true);

    /// <summary>All earlier revisions and drafts.</summary>
    public static PlannedErasure EarlierVersions { get; } = new(IsWhole: false);
}

/// <summary>The decision about similar updates.</summary>
/// <param name="Erase">Those to withdraw and erase, with all their versions.</param>
/// <param name="Keep">Those that stay as they are.</param>
[GenerateSerializer, Immutable, Alias("similar-updates-review")]
public sealed partial record SimilarUpdatesReview(ImmutableArray<UpdateId> Erase, ImmutableArray<UpdateId> Keep);
