using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.OpeningHours;

internal static class OpeningHoursOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre");
    private static readonly Access editorsOfAny = new(Role.Editor, Role.Editor, "any centre");

    public static Operation GetHours { get; } = Operation.CreateRead("getHours", "Returns a centre's opening hours, and what to know before a visit.");
    public static Operation PutHours { get; } = Operation.CreateConditionalPut("putHours", "Writes a centre's opening hours.", "hours.write")
        .WithAccess(editors);
    public static Operation PatchHours { get; } = Operation.CreateConditionalWrite(
        "patchHours", "Changes single fields of a centre's opening hours.", "hours.write").WithAccess(editors);
    public static Operation CheckHours { get; } = Operation.CreateWrite("checkHours", "Confirms that a centre's opening hours are still right.", "hours.write").WithAccess(editors);
    public static Operation ListDoors { get; } = Operation.CreateRead(
        "listDoors", "Lists which centres are open now, or which are nearest to a place.") with { Cost = RequestCosts.Page, MayBeMissing = true };
    public static Operation GetHelpWords { get; } = Operation.CreateRead("getHelpWords", "Returns the words for which the search shows help first.");
    public static Operation PutHelpWords { get; } = Operation.CreateConditionalPut(
        "putHelpWords", "Replaces the words for which the search shows help first.", "centres.write").WithAccess(editorsOfAny);
}
