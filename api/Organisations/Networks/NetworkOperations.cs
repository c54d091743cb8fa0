using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Networks;

internal static class NetworkOperations
{
    private static readonly Access leadersOfCoordinator = Access.Of(Role.Leader, "a coordinator of the network");
    private static readonly Access leadersOfMember = Access.Of(Role.Leader, "the member");

    public static Operation ListNetworks { get; } = Operation.Read("listNetworks", "Lists the networks.") with { Cost = RequestCosts.Page };
    public static Operation GetNetwork { get; } = Operation.Read("getNetwork", "Returns a network.");
    public static Operation PutNetwork { get; } = Operation.Put(
        "putNetwork", "Creates a network, or changes its profile.", "networks.write").For(leadersOfCoordinator);
    public static Operation PatchNetwork { get; } = Operation.Change(
        "patchNetwork", "Changes single fields of a network.", "networks.write").For(leadersOfCoordinator);
    public static Operation GetNetworkReport { get; } = Operation.Read(
        "getNetworkReport", "Returns a network's report: its members over time, and its updates, activities and responses.") with { Cost = RequestCosts.Page };
    public static Operation ListMemberships { get; } = Operation.Read(
        "listMemberships",
        "Lists a network's present and former members, and the invitations and applications that you may see.")
        with { Cost = RequestCosts.Page };
    public static Operation GetMembership { get; } = Operation.Read("getMembership", "Returns an organisation's membership of a network, also a former one.");
    public static Operation InviteMember { get; } = Operation.Write(
        "inviteMember", "Invites an organisation to a network.", "memberships.write", 201).For(leadersOfCoordinator);
    public static Operation ApplyForMembership { get; } = Operation.Write(
        "applyForMembership", "Applies for membership of a network.", "memberships.write", 201).For(leadersOfMember);
    public static Operation AcceptMembership { get; } = Operation.Write(
        "acceptMembership", "Accepts an invitation or an application.", "memberships.write").For(leadersOfCoordinator);
    public static Operation RecordYes { get; } = Operation.Write(
        "recordYes", "Records the yes of an invited organisation without staff, or takes it back.", "memberships.write").For(leadersOfCoordinator);
    public static Operation SyncMemberships { get; } = Operation.Write(
        "syncMemberships",
        "Updates a network's memberships from a list. "
        + "Organisations that are not in the list keep their membership.",
        "memberships.write").For(leadersOfCoordinator);
    public static Operation LeaveNetwork { get; } = Operation.Write("leaveNetwork", "Ends a membership.", "memberships.write").For(leadersOfMember);

    public static Operation RemoveUpdate { get; } = Operation.Write(
        "removeUpdateFromNetwork", "Removes a network from a published update for good.", "networks.write", 204).For(leadersOfCoordinator);

    public static Operation RemoveActivity { get; } = Operation.Write(
        "removeActivityFromNetwork", "Removes a network from a published activity for good.", "networks.write", 204).For(leadersOfCoordinator);

    public static Operation RemoveOffering { get; } = Operation.Write(
        "removeOfferingFromNetwork", "Removes a network from a published offering for good.", "networks.write", 204)
        .For(leadersOfCoordinator);

    public static Operation RemoveConsultation { get; } = Operation.Write(
        "removeConsultationFromNetwork", "Removes a network from a consultation and its joint text for good.", "networks.write", 204)
        .For(leadersOfCoordinator);
}
