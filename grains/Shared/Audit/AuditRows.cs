namespace NetworkBackend.Shared.Audit;

/// <summary>
/// Assigns events to the audit logs of organisations: the caller's, and those whose resources changed.
/// </summary>
internal static class AuditRows
{
    public const string Table = "audit_row";

    /// <summary>One row for each organisation.</summary>
    public static IEnumerable<Statement> InsertStatements(
        IEnumerable<OrganisationId> concerned,
        string? organisation
    ) =>
        from one in concerned.Select(it => it.Value).Append(organisation).OfType<string>().Distinct()
        select Statement.Of(
            $"INSERT INTO audit_row (organisation, position) VALUES ({one}, {EventPosition.OfThisEvent})"
        );
}
