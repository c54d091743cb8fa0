using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Keys;

internal static class KeyOperations
{
    private static readonly Access leaders = Access.RoleInOrganisationOrOperator(Role.Leader, "the organisation that the key acts for");
    private static readonly Access leadersOrOneself =
        Access.RoleInOrganisationOrOperator(Role.Leader, "the organisation that the key acts for") with { Oneself = true };

    public static Operation ListKeys { get; } = Operation.CreateRead(
        "listKeys", "Lists API keys, without their secrets.", "keys.read").WithAccess(Access.LeadersOfAnyOrganisation) with { Cost = RequestCosts.Page };
    public static Operation IssueKey { get; } = Operation.CreateWrite(
        "issueKey", "Issues an API key. Only this response, and a repeat with the same Idempotency-Key, contain the secret.", "keys.write", 201).WithAccess(leaders)
        with { MayBeGone = true };
    public static Operation GetCurrentKey { get; } = Operation.CreateRead(
        "getCurrentKey", "Returns the organisation, role, permissions and expiry of the key or token in the request.").WithAccess(Access.AnyCredential)
        with { NeedsKey = true };
    public static Operation RotateKey { get; } = Operation.CreateWrite(
        "rotateKey",
        "Replaces an API key with a new one with the same permissions. Both are valid for a while. "
        + "A key can rotate itself.",
        "keys.rotate", 201).WithAccess(leadersOrOneself)
        with { MayBeGone = true };
    public static Operation RevokeKey { get; } = Operation.CreateWrite("revokeKey", "Revokes an API key.", "keys.write", 204).WithAccess(leaders);
}
