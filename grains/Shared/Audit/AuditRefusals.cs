namespace NetworkBackend.Shared.Audit;

/// <summary>The refusals for the audit log. Their codes are public and never change.</summary>
internal static class AuditRefusals
{
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "audit.not_leader",
        "Leaders can read the audit log of their own organisation, and operators all of it. Use a key with one of these roles.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "audit.not_operator",
        "Only operators can verify the whole audit log. Name a `stream` of your own organisation, or use an operator's key.");
    public static Refusal NoStream { get; } = new(
        RefusalKind.NotFound, "audit.no_stream", "The stream does not exist, or you may not see it. `/v1/audit` names the available streams in `stream`.");
}
