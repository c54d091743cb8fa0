using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Centres;

internal static class CentreOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "the centre");
    private static readonly Access staff = Access.Of(Role.Reader, "the centre");
    private static readonly Access leaders = Access.Of(Role.Leader, "the centre");

    public static Operation ListCentres { get; } = Operation.Read("listCentres", "Lists the centres.") with { Cost = RequestCosts.Page };
    public static Operation GetCentre { get; } = Operation.Read("getCentre", "Returns a centre.");
    public static Operation PutCentre { get; } = Operation.Put("putCentre", "Creates a centre, or changes its profile.", "centres.write").For(editors);
    public static Operation PatchCentre { get; } = Operation.Change(
        "patchCentre", "Changes single fields of a centre's profile.", "centres.write").For(editors);
    public static Operation RedactCentre { get; } = Operation.Write(
        "redactCentre", "Permanently removes the texts of a centre's earlier profiles.", "centres.write").For(editors);
    public static Operation CloseCentre { get; } = Operation.Change(
        "closeCentre", "Closes a centre that has ended, or was added by mistake.", "centres.write");
    public static Operation ReopenCentre { get; } = Operation.Change("reopenCentre", "Opens a closed centre again.", "centres.write");
    public static Operation ListStaff { get; } = Operation.Read(
        "listStaff", "Lists the people who act for a centre. Only for its staff.", "staff.read").For(staff) with { Cost = RequestCosts.Page };
    public static Operation PutStaff { get; } = Operation.Write("putStaff", "Assigns a person a role in a centre.", "staff.write").For(leaders);
    public static Operation DeleteStaff { get; } = Operation.Write("deleteStaff", "Removes a person's role in a centre.", "staff.write", 204).For(leaders);
}
