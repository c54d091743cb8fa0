using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Members;

internal static class Renamings
{
    /// <summary>Leaves a message if the name changes. A call would come back to the organisation's grain for that name.</summary>
    public static Decision<TEvent> WithRenaming<TEvent>(
        this Decision<TEvent> decision, IRenamingGrain grain, string? before, string after, DateTimeOffset now) =>
        before is null || before == after ? decision : decision with { Personal = [.. decision.Personal ?? [], OutboxCall.To(grain, now)] };
}
