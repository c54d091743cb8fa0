using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Centres;

internal static class CentreOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre");
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "the centre");
    private static readonly Access leaders = Access.RoleInOrganisationOrOperator(Role.Leader, "the centre");

    public static Operation ListCentres { get; } = Operation.CreateRead("listCentres", "Lists the centres.") with { Cost = RequestCosts.Page };
    public static Operation GetCentre { get; } = Operation.CreateRead("getCentre", "Returns a centre.");
    public static Operation PutCentre { get; } = Operation.CreateConditionalPut("putCentre", "Creates a centre, or changes its profile.", "centres.write").WithAccess(editors);
    public static Operation PatchCentre { get; } = Operation.CreateConditionalWrite(
        "patchCentre", "Changes single fields of a centre's profile.", "centres.write").WithAccess(editors);
    public static Operation RedactCentre { get; } = Operation.CreateWrite(
        "redactCentre", "Permanently removes the texts of a centre's earlier profiles.", "centres.write").WithAccess(editors);
    public static Operation CloseCentre { get; } = Operation.CreateConditionalWrite(
        "closeCentre", "Closes a centre that has ended, or was added by mistake.", "centres.write");
    public static Operation ReopenCentre { get; } = Operation.CreateConditionalWrite("reopenCentre", "Opens a closed centre again.", "centres.write");
    public static Operation ListStaff { get; } = Operation.CreateRead(
        "listStaff", "Lists the people who act for a centre. Only for its staff.", "staff.read").WithAccess(staff) with { Cost = RequestCosts.Page };
    public static Operation PutStaff { get; } = Operation.CreateWrite("putStaff", "Assigns a person a role in a centre.", "staff.write").WithAccess(leaders);
    public static Operation DeleteStaff { get; } = Operation.CreateWrite("deleteStaff", "Removes a person's role in a centre.", "staff.write", 204)
        .WithAccess(leaders);
}
