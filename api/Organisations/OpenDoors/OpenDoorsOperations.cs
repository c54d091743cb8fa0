using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.OpenDoors;

internal static class OpenDoorsOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "the centre");
    private static readonly Access editorsOfAny = new(Role.Editor, Role.Editor, "any centre");

    public static Operation GetHours { get; } = Operation.Read("getHours", "Returns a centre's opening hours, and what to know before a visit.");
    public static Operation PutHours { get; } = Operation.Put("putHours", "Writes a centre's opening hours.", "centres.write").For(editors);
    public static Operation PatchHours { get; } = Operation.Change(
        "patchHours", "Changes single fields of a centre's opening hours.", "centres.write").For(editors);
    public static Operation CheckHours { get; } = Operation.Write("checkHours", "Confirms that a centre's opening hours are still right.", "centres.write").For(editors);
    public static Operation ListDoors { get; } = Operation.Read(
        "listDoors", "Lists which centres are open now, or which are nearest to a place.") with { Cost = RequestCosts.Page, MayBeMissing = true };
    public static Operation GetHelpWords { get; } = Operation.Read("getHelpWords", "Returns the words for which the search shows help first.");
    public static Operation PutHelpWords { get; } = Operation.Put(
        "putHelpWords", "Replaces the words for which the search shows help first.", "centres.write").For(editorsOfAny);
}
