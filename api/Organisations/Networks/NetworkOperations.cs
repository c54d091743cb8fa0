using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Networks;

internal static class NetworkOperations
{
    private static readonly Access leadersOfCoordinator = Access.RoleInOrganisationOrOperator(Role.Leader, "a coordinator of the network");
    private static readonly Access leadersOfMember = Access.RoleInOrganisationOrOperator(Role.Leader, "the member");

    public static Operation ListNetworks { get; } = Operation.CreateRead("listNetworks", "Lists the networks.") with { Cost = RequestCosts.Page };
    public static Operation GetNetwork { get; } = Operation.CreateRead("getNetwork", "Returns a network.");
    public static Operation PutNetwork { get; } = Operation.CreateConditionalPut(
        "putNetwork", "Creates a network, or changes its profile.", "networks.write").WithAccess(leadersOfCoordinator);
    public static Operation PatchNetwork { get; } = Operation.CreateConditionalWrite(
        "patchNetwork", "Changes single fields of a network.", "networks.write").WithAccess(leadersOfCoordinator);
    public static Operation GetNetworkReport { get; } = Operation.CreateRead(
        "getNetworkReport", "Returns a network's report: its members over time, and its updates, activities and responses.") with { Cost = RequestCosts.Page };
    public static Operation ListMemberships { get; } = Operation.CreateRead(
        "listMemberships",
        "Lists a network's present and former members, and the invitations and applications that you may see.")
        with { Cost = RequestCosts.Page };
    public static Operation GetMembership { get; } = Operation.CreateRead("getMembership", "Returns an organisation's membership of a network, also a former one.");
    public static Operation InviteMember { get; } = Operation.CreateWrite(
        "inviteMember", "Invites an organisation to a network.", "memberships.write", 201).WithAccess(leadersOfCoordinator);
    public static Operation ApplyForMembership { get; } = Operation.CreateWrite(
        "applyForMembership", "Applies for membership of a network.", "memberships.write", 201).WithAccess(leadersOfMember);
    public static Operation AcceptMembership { get; } = Operation.CreateWrite(
        "acceptMembership", "Accepts an invitation or an application.", "memberships.write").WithAccess(leadersOfCoordinator);
    public static Operation RecordYes { get; } = Operation.CreateWrite(
        "recordYes", "Records the yes of an invited organisation without staff, or takes it back.", "memberships.write").WithAccess(leadersOfCoordinator);
    public static Operation SyncMemberships { get; } = Operation.CreateWrite(
        "syncMemberships",
        "Updates a network's memberships from a list. "
        + "Organisations that are not in the list keep their membership.",
        "memberships.write").WithAccess(leadersOfCoordinator);
    public static Operation LeaveNetwork { get; } = Operation.CreateWrite("leaveNetwork", "Ends a membership.", "memberships.write")
        .WithAccess(leadersOfMember);

    public static Operation RemoveUpdate { get; } = Operation.CreateWrite(
        "removeUpdateFromNetwork", "Removes a network from a published update for good.", "networks.write", 204).WithAccess(leadersOfCoordinator);

    public static Operation RemoveActivity { get; } = Operation.CreateWrite(
        "removeActivityFromNetwork", "Removes a network from a published activity for good.", "networks.write", 204).WithAccess(leadersOfCoordinator);

    public static Operation RemoveOffering { get; } = Operation.CreateWrite(
        "removeOfferingFromNetwork", "Removes a network from a published offering for good.", "networks.write", 204)
        .WithAccess(leadersOfCoordinator);

    public static Operation RemoveConsultation { get; } = Operation.CreateWrite(
        "removeConsultationFromNetwork", "Removes a network from a consultation and its joint text for good.", "networks.write", 204)
        .WithAccess(leadersOfCoordinator);
}
