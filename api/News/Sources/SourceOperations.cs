using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Sources;

internal static class SourceOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "the source's centre");
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the source's centre");

    public static Operation ListSources { get; } = Operation.CreateRead(
        "listSources", "Lists the external feeds from which a centre's news is imported. Only for its staff.", "sources.read").WithAccess(staff)
        with { Cost = RequestCosts.Page };
    public static Operation RegisterSource { get; } = Operation.CreateWrite(
        "registerSource", "Adds an external feed from which a centre's news is imported.", "sources.write", 201).WithAccess(editors);
    public static Operation GetSource { get; } = Operation.CreateRead("getSource", "Returns a source. Only for the centre's staff.", "sources.read").WithAccess(staff);
    public static Operation ChangeSource { get; } = Operation.CreateConditionalWrite(
        "changeSource", "Changes, stops or resumes a source.", "sources.write").WithAccess(editors) with { MayBeGone = true };
    public static Operation RemoveSource { get; } = Operation.CreateWrite(
        "removeSource", "Removes a source permanently. Imported updates remain.", "sources.write", 204).WithAccess(editors);
    public static Operation PollSource { get; } = Operation.CreateWrite("pollSource", "Polls a source now, and returns the result.", "sources.write").WithAccess(editors);
    public static Operation GetSourceHealth { get; } = Operation.CreateRead(
        "getSourceHealth", "Returns a source's health. Only for the centre's staff.", "sources.read").WithAccess(staff);
}
