using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Changes;

internal static class ChangeOperations
{
    private static readonly Access staff = Access.Of(Role.Reader, "a member of the network");

    public static Operation ListChanges { get; } = Operation.Read(
        "listChanges", "Lists public changes, oldest first.") with { MayBeGone = true, Cost = RequestCosts.Page };
    public static Operation ListChangesOfMembers { get; } = Operation.Read(
        "listChangesOfMembers", "Lists changes to content for a network's members, oldest first. Only for its members.").For(staff)
        with { PermissionForMore = UpdatePermissions.Read, MayBeGone = true, Cost = RequestCosts.Page };
    public static Operation ListExportParts { get; } = Operation.Read(
        "listExportParts", "Lists the parts of an export of all public data, with their hashes and the position in the list of changes.")
        with { MayBeGone = true, Cost = 100 };
    public static Operation GetExportPart { get; } = Operation.Read(
        "getExportPart", "Returns a part of an export, as one JSON object per line.") with { MayBeGone = true, Cost = 100 };
}
