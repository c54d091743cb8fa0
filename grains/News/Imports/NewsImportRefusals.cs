namespace NetworkBackend.Imports;

/// <summary>The refusals for merge proposals. Their codes are public and never change.</summary>
internal static class NewsImportRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "proposal.not_found", "There is no such merge proposal. `/v1/centres/{id}/merge-proposals` lists the open ones.");
    public static Refusal NotYours { get; } = new(
        RefusalKind.Forbidden, "proposal.not_yours", "Only the centre's own staff can see its merge proposals. Use a key of that centre.");
}
