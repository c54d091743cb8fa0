namespace NetworkBackend.Consultations;

/// <summary>What the lead reads before it finishes a joint text.</summary>
/// <param name="Signers">The parties that stand behind the current text.</param>
/// <param name="LeftOut">The parties that the finished text will not name.</param>
/// <param name="HasQuorum">False if it goes out for fewer signers than the parties agreed on.</param>
/// <param name="Digest">Changes with the text, the parties, their verdicts and the open amendments.</param>
/// <param name="IsLeadSender">True if the letter will have the lead's name and address at its head.</param>
[GenerateSerializer, Immutable, Alias("finish-preview")]
public sealed partial record FinishPreview(
    ImmutableArray<OrganisationId> Signers,
    ImmutableArray<OrganisationId> LeftOut,
    bool HasQuorum,
    string Digest,
    bool IsLeadSender
);
