namespace NetworkBackend.Updates;

/// <summary>A deleted draft.</summary>
/// <param name="Update">The draft, in the state <see cref="UpdateState.Deleted"/>.</param>
/// <param name="ErasedAt">When its texts and pictures are erased.</param>
[GenerateSerializer, Immutable, Alias("deleted-update")]
public sealed partial record DeletedUpdate(UpdateView Update, DateTimeOffset ErasedAt);
