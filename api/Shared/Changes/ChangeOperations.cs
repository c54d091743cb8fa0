using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Changes;

internal static class ChangeOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "a member of the network");

    public static Operation ListChanges { get; } = Operation.CreateRead(
        "listChanges", "Lists public changes, oldest first.") with { MayBeGone = true, Cost = RequestCosts.Page };
    public static Operation ListChangesOfMembers { get; } = Operation.CreateRead(
        "listChangesOfMembers", "Lists changes to content for a network's members, oldest first. Only for its members.").WithAccess(staff)
        with { PermissionForMore = UpdatePermissions.Read, MayBeGone = true, Cost = RequestCosts.Page };
    public static Operation ListExportParts { get; } = Operation.CreateRead(
        "listExportParts", "Lists the parts of an export of all public data, with their hashes and the position in the list of changes. Always follow `next`.")
        with { MayBeGone = true, Cost = 100 };
    public static Operation GetExportPart { get; } = Operation.CreateRead(
        "getExportPart", "Returns a part of an export, as one JSON object per line.") with { MayBeGone = true, Cost = 100 };
}
