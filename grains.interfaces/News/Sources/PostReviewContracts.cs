using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>An imported update that is missing on its website, or is a reader's comment.</summary>
/// <param name="Language">The language of the title.</param>
/// <param name="Date">When it was published, or else imported.</param>
[GenerateSerializer, Immutable, Alias("post-to-review")]
public sealed partial record PostToReview(UpdateId Update, string Title, string Language, DateTimeOffset Date);

/// <summary>What staff decide about posts that wait for a review.</summary>
/// <param name="Updates">The posts. The answer is refused if one is no longer listed, or cannot be kept.</param>
/// <param name="Withdraws">True to withdraw them, false to keep them.</param>
[GenerateSerializer, Immutable, Alias("post-review-answer")]
public sealed partial record PostReviewAnswer(ImmutableArray<UpdateId> Updates, bool Withdraws);
