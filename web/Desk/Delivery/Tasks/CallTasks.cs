using NetworkBackend.StaffTasks;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>All tasks to call about an activity open the same list, so the desk shows them as one.</summary>
internal static class CallTasks
{
    /// <summary>The first of an activity stands for the others. An offer comes first, as it does in that list.</summary>
    private static readonly ImmutableArray<string> types = [TaskTypes.Call, TaskTypes.Unheard, TaskTypes.Untold];

    public static bool IsCall(StaffTask task) => types.Contains(task.Type);

    /// <summary>The tasks that get no card of their own, by the name of the task that stands for them.</summary>
    public static ILookup<string, StaffTask> FindMerged(IEnumerable<StaffTask> tasks)
    {
        var merged =
            from task in tasks
            where IsCall(task)
            orderby types.IndexOf(task.Type)
            group task by task.Activity into calls
            from further in calls.Skip(1)
            select (Card: calls.First().Name, Task: further);
        return merged.ToLookup(it => it.Card, it => it.Task);
    }
}
