using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Audit;

internal static class AuditOperations
{
    private static readonly Access leaders = Access.RoleInOrganisationOrOperator(Role.Leader, "the organisation whose stream it is");

    public static Operation ListAudit { get; } = Operation.CreateRead(
        "listAudit", "Lists the audit log, newest first. Operators see everything, leaders their own organisation's part.", "audit.read").WithAccess(Access.LeadersOfAnyOrganisation)
        with { Cost = RequestCosts.Page };

    // Up to two seconds each: sequential calls never wait for tokens, concurrent ones do.
    public static Operation VerifyAudit { get; } = Operation.CreateRead(
        "verifyAudit", "Verifies the integrity of a part of the audit log: hashes, positions, anchors and texts.", "audit.read").WithAccess(leaders)
        with { MayBeMissing = true, Cost = 1000 };
}
