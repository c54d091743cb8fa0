namespace NetworkBackend.StaffTasks;

/// <summary>
/// The order of tasks in e-mails, and at the desk among those with the same deadline. The API keeps the order of
/// deadlines, on which its cursors rely.
/// </summary>
public static class TaskOrder
{
    /// <summary>
    /// Objections and calls, then invitations with the newest update first, the rest as given, and notices.
    /// </summary>
    public static ImmutableArray<StaffTask> Sort(IEnumerable<StaffTask> tasks) =>
        [
            .. tasks
                .OrderBy(GroupOf)
                .ThenByDescending(it => it.TellsOf(TaskEventKind.Objected))
                .ThenByDescending(it => it.UpdateTime),
        ];

    /// <summary>True for a task that only tells of something, and needs no answer.</summary>
    public static bool IsNotice(StaffTask task) => GroupOf(task) == TaskGroup.Notice;

    /// <summary>True if somebody else asks for the organisation's yes or no.</summary>
    public static bool IsRequest(StaffTask task) =>
        GroupOf(task) == TaskGroup.Invitation
        || task is { Type: TaskTypes.Signature, AskedBy: not null, IsPaused: false };

    /// <summary>An objection can ask for a photo of somebody to be taken down.</summary>
    private static TaskGroup GroupOf(StaffTask task) =>
        task switch
        {
            { IsPaused: true } => TaskGroup.Notice,
            _ when task.TellsOf(TaskEventKind.Objected) => TaskGroup.Urgent,
            _ => TaskKinds.For(task.Type).Group,
        };
}
