using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Sources;

internal static class SourceOperations
{
    private static readonly Access staff = Access.Of(Role.Reader, "the source's centre");
    private static readonly Access editors = Access.Of(Role.Editor, "the source's centre");

    public static Operation ListSources { get; } = Operation.Read(
        "listSources", "Lists the external feeds from which a centre's news is imported. Only for its staff.", "sources.read").For(staff)
        with { Cost = RequestCosts.Page };
    public static Operation RegisterSource { get; } = Operation.Write(
        "registerSource", "Adds an external feed from which a centre's news is imported.", "sources.write", 201).For(editors);
    public static Operation GetSource { get; } = Operation.Read("getSource", "Returns a source. Only for the centre's staff.", "sources.read").For(staff);
    public static Operation ChangeSource { get; } = Operation.Change(
        "changeSource", "Changes, stops or resumes a source.", "sources.write").For(editors) with { MayBeGone = true };
    public static Operation RemoveSource { get; } = Operation.Write(
        "removeSource", "Removes a source permanently. Imported updates remain.", "sources.write", 204).For(editors);
    public static Operation PollSource { get; } = Operation.Write("pollSource", "Polls a source now, and returns the result.", "sources.write").For(editors);
    public static Operation GetSourceHealth { get; } = Operation.Read(
        "getSourceHealth", "Returns a source's health. Only for the centre's staff.", "sources.read").For(staff);
}
