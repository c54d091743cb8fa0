namespace NetworkBackend.Monitoring;

/// <summary>The refusals for the status. Their codes are public and never change.</summary>
internal static class StatusRefusals
{
    public static Refusal NotAnOperator { get; } = new(
        RefusalKind.Forbidden, "status.not_operator", "Only operators can see the state of the installation. Use an operator's key.");
}
