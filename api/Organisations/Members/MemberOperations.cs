using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Members;

internal static class MemberOperations
{
    private static readonly Access leaders = Access.RoleInOrganisationOrOperator(Role.Leader, "the member");

    public static Operation ListMembers { get; } = Operation.CreateRead("listMembers", "Lists the member organisations.") with { Cost = RequestCosts.Page };
    public static Operation GetMember { get; } = Operation.CreateRead("getMember", "Returns a member organisation.");
    public static Operation PutMember { get; } = Operation.CreateConditionalPut(
        "putMember", "Creates a member organisation, or changes its profile.", "members.write").WithAccess(leaders);
    public static Operation PatchMember { get; } = Operation.CreateConditionalWrite(
        "patchMember", "Changes single fields of a member organisation.", "members.write").WithAccess(leaders);
}
