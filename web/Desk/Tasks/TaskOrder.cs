using System.Collections.Immutable;
using NetworkBackend.Waiting;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The order of tasks at the desk. The API keeps the order of deadlines, on which its cursors rely.</summary>
internal static class TaskOrder
{
    /// <summary>Calls to participants, then invitations with the newest update first, then the rest as given.</summary>
    public static ImmutableArray<WaitingTask> Sort(IEnumerable<WaitingTask> tasks) =>
        [.. tasks.OrderBy(Rank).ThenByDescending(it => it.UpdateTime)];

    private static int Rank(WaitingTask task) => task.Type switch
    {
        WaitingTypes.Call or WaitingTypes.Unheard or WaitingTypes.Untold => 0,
        WaitingTypes.Consent or WaitingTypes.Changed or WaitingTypes.Invitation or WaitingTypes.Membership => 1,
        _ => 2,
    };
}
