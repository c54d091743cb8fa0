using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Members;

internal static class MemberOperations
{
    private static readonly Access leaders = Access.Of(Role.Leader, "the member");

    public static Operation ListMembers { get; } = Operation.Read("listMembers", "Lists the member organisations.") with { Cost = RequestCosts.Page };
    public static Operation GetMember { get; } = Operation.Read("getMember", "Returns a member organisation.");
    public static Operation PutMember { get; } = Operation.Put(
        "putMember", "Creates a member organisation, or changes its profile.", "members.write").For(leaders);
    public static Operation PatchMember { get; } = Operation.Change(
        "patchMember", "Changes single fields of a member organisation.", "members.write").For(leaders);
}
