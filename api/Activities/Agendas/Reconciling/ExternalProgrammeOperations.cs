using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Agendas.Reconciling;

internal static class ExternalProgrammeOperations
{
    private const string Offerings = "offerings.write";
    private const string Activities = "activities.write";

    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the owner");

    public static Operation PutOffering { get; } = Operation.CreateWrite(
        "putExternalOffering", "Creates or changes an offering by your own id.", Offerings, 201)
        .WithAccess(editors) with { MayBeThere = true };
    public static Operation DeleteOffering { get; } = Operation.CreateWrite(
        "deleteExternalOffering", "Ends an offering until you send it again.", Offerings, 204).WithAccess(editors);
    public static Operation ListOfferings { get; } = Operation.CreateRead(
        "listExternalOfferings", "Lists the offerings that were sent for an owner, and have not ended.", Offerings)
        .WithAccess(editors) with { Cost = RequestCosts.Page };
    public static Operation PutActivity { get; } = Operation.CreateWrite(
        "putExternalActivity", "Creates or changes an activity by your own id.", Activities, 201)
        .WithAccess(editors) with { MayBeThere = true };
    public static Operation DeleteActivity { get; } = Operation.CreateWrite(
        "deleteExternalActivity", "Cancels an activity that has not begun, until you send it again.", Activities, 204)
        .WithAccess(editors);
    public static Operation ListActivities { get; } = Operation.CreateRead(
        "listExternalActivities", "Lists the activities that were sent for an owner, and are still to come.", Activities)
        .WithAccess(editors) with { Cost = RequestCosts.Page };
}
