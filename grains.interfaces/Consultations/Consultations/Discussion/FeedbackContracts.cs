using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>The request to accept an amendment.</summary>
/// <param name="Amendment">Its number.</param>
/// <param name="BasedOn">The section's version that the caller saw; null for any. A text requires it.</param>
/// <param name="Text">The whole section in the caller's own wording; null to merge the amendment.</param>
/// <param name="Confirmed">The findings in the resulting section that the caller confirms.</param>
[GenerateSerializer, Immutable, Alias("amendment-acceptance")]
public sealed partial record AmendmentAcceptance(
    int Amendment,
    int? BasedOn,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string? Text,
    ImmutableArray<FindingId> Confirmed
);

/// <summary>Why an amendment was proposed. The parties read it, and it never enters the letter.</summary>
/// <param name="Amendment">Its number.</param>
/// <param name="Text">Plain text; empty to show none.</param>
[GenerateSerializer, Immutable, Alias("amendment-explanation")]
public sealed partial record AmendmentExplanation(
    int Amendment,
    [Text(4000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string Text
);

/// <summary>The request to withdraw an open amendment.</summary>
/// <param name="Amendment">Its number.</param>
[GenerateSerializer, Immutable, Alias("amendment-withdrawal")]
public sealed partial record AmendmentWithdrawal(int Amendment);

/// <summary>When the lead wants the feedback or the verdicts that it asks for. It locks nothing.</summary>
/// <param name="Day">The last day, in Norwegian time; null for none.</param>
[GenerateSerializer, Immutable, Alias("reply-date")]
public sealed partial record ReplyDate(DateOnly? Day);

/// <summary>The reply that a party has read the draft and wants no change. It is no signature.</summary>
[GenerateSerializer, Immutable, Alias("nothing-to-add")]
public sealed partial record NothingToAdd(OrganisationId Party)
{
    /// <inheritdoc cref="NewComment.ReadVersion"/>
    [Id(0)]
    public long? ReadVersion { get; init; }
}

/// <summary>How a party has replied to a draft.</summary>
public enum FeedbackReply
{
    /// <summary>It has not replied.</summary>
    Pending,

    /// <summary>It has proposed an amendment, or commented.</summary>
    GaveFeedback,

    NothingToAdd,
}

/// <summary>A party's reply to the current draft.</summary>
[GenerateSerializer, Immutable, Alias("party-feedback")]
public sealed partial record PartyFeedback(OrganisationId Party, FeedbackReply Reply);
