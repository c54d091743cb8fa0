using NetworkBackend.StaffTasks;

namespace NetworkBackend.Notifications;

/// <summary>Decides what one recipient is e-mailed, given what it has been e-mailed before. Pure.</summary>
/// <param name="KnownTaskKeys">The open tasks and events that it knows of, as a <see cref="NameListColumn"/>.</param>
/// <param name="IsPublicAddress">True for a centre's public address, which gets only what it must act on.</param>
internal sealed record MailedTasks(string KnownTaskKeys, bool IsPublicAddress)
{
    /// <summary>
    /// Returns the tasks to e-mail, with only their new events. A task comes once for each kind of event, so that a
    /// no and a cancellation each get their own heading.
    /// </summary>
    public StaffTask[] FindTasksToMail(IEnumerable<StaffTask> tasks)
    {
        var known = NameListColumn.Split(KnownTaskKeys).ToHashSet();
        var active = tasks.Where(it => !it.IsPaused && ShouldBeMailed(it));
        return [.. active.SelectMany(it => UnmailedPartsByEventKind(it, known))];
    }

    /// <summary>Completed tasks are forgotten, so that they are e-mailed again if they return.</summary>
    public MailedTasks WithTasksMarkedAsMailed(IReadOnlyCollection<StaffTask> tasks)
    {
        var known = NameListColumn.Split(KnownTaskKeys).ToHashSet();
        var current = tasks
            .Where(ShouldBeMailed)
            .SelectMany(it => it.IsPaused ? KeysOf(it).Where(known.Contains) : KeysOf(it));

        // A draft stays announced while other tasks about its text come and go.
        var drafts = tasks.Select(DraftKeyOf).Intersect(known);
        var written = tasks.Where(it => it.Type == TaskTypes.Section).Select(DraftKeyOf);
        return this with { KnownTaskKeys = NameListColumn.Join(current.Union(drafts).Union(written)) };
    }

    private IEnumerable<StaffTask> UnmailedPartsByEventKind(StaffTask task, HashSet<string> known)
    {
        if (task.Events.IsEmpty)
        {
            return KeysOf(task).All(known.Contains) ? [] : [task];
        }

        var news = task.Events.Where(it => ShouldBeMailed(task, it) && !known.Contains(KeyOf(task, it)));
        return news.GroupBy(it => it.Kind)
            .OrderByDescending(it => it.Last().Number)
            .Select(it => task with { Events = [.. it] });
    }

    private bool ShouldBeMailed(StaffTask task) =>
        task switch
        {
            { Origin: TaskOrigin.OwnStep } => false,

            // Staff have caused an activity's "call first" themselves, or have another task that reports its cause.
            { Type: TaskTypes.RingFirst, Activity: not null } => false,

            // Nobody asks a lead for its own signature.
            { Type: TaskTypes.Signature, AskedBy: null } when IsPublicAddress => false,
            _ => ReceivesTasksOfThisType(task) || task.Events.Any(IsDeclineOrObjection),
        };

    private bool ShouldBeMailed(StaffTask task, TaskEvent taskEvent) =>
        taskEvent.Kind switch
        {
            TaskEventKind.Accepted => false,
            TaskEventKind.Renamed => !IsPublicAddress,
            _ => ReceivesTasksOfThisType(task) || IsDeclineOrObjection(taskEvent),
        };

    private bool ReceivesTasksOfThisType(StaffTask task) =>
        TaskKinds.For(task.Type).MailedTo switch
        {
            MailedTo.Centre => true,
            MailedTo.Staff or MailedTo.StaffAsReminder => !IsPublicAddress,
            _ => false,
        };

    private static bool IsDeclineOrObjection(TaskEvent taskEvent) =>
        taskEvent.Kind is TaskEventKind.Declined or TaskEventKind.Objected;

    private IEnumerable<string> KeysOf(StaffTask task) =>
        task switch
        {
            { Parts.IsEmpty: false } => task.Parts,
            { Events.IsEmpty: true } => [KeyOf(task), .. RepeatKeysOf(task)],
            _ => task.Events.Where(it => ShouldBeMailed(task, it)).Select(it => KeyOf(task, it)),
        };

    /// <summary>A request comes again with an earlier reply date. Only staff are also reminded to read.</summary>
    private IEnumerable<string> RepeatKeysOf(StaffTask task)
    {
        if (task.TimesMovedEarlier > 0)
        {
            yield return $"earlier {task.Consultation} {task.TimesMovedEarlier}";
        }

        if (!IsPublicAddress && task is { Type: TaskTypes.Reading, Origin: TaskOrigin.Reminder })
        {
            yield return task.Name;
        }
    }

    private string KeyOf(StaffTask task) =>
        task.Type switch
        {
            TaskTypes.Joined or TaskTypes.Reading => DraftKeyOf(task),
            TaskTypes.Section when IsPublicAddress => DraftKeyOf(task),
            TaskTypes.Signature when IsPublicAddress => RequestKeyOf(task),
            _ => task.Name,
        };

    private static string KeyOf(StaffTask task, TaskEvent taskEvent) => (task with { Change = taskEvent.Number }).Name;

    private static string DraftKeyOf(StaffTask task) => $"{TaskTypes.Reading} {task.Consultation}";

    /// <summary>
    /// A reminder is the same request. A correction that sets the centre's answer aside is a new one.
    /// </summary>
    private static string RequestKeyOf(StaffTask request)
    {
        var name = (request with { Change = null }).Name;
        return request switch
        {
            { IsAskedAgain: false } => name,
            { TimesAnswered: > 1 } => $"{name} again {request.TimesAnswered}",
            _ => $"{name} again",
        };
    }
}
