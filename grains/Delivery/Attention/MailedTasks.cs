using NetworkBackend.Waiting;

namespace NetworkBackend.Attention;

/// <summary>Decides what one recipient is e-mailed, given what it has been e-mailed before. Pure.</summary>
/// <param name="KnownTaskKeys">The open tasks and events that it knows of, as a <see cref="NameListColumn"/>.</param>
/// <param name="IsPublicAddress">True for a centre's public address, which gets only what it must act on.</param>
internal sealed record MailedTasks(string KnownTaskKeys, bool IsPublicAddress)
{
    /// <summary>
    /// Returns the tasks to e-mail, with only their new events. A task comes once for each kind of event, so that a
    /// no and a cancellation each get their own heading.
    /// </summary>
    public WaitingTask[] FindTasksToMail(IEnumerable<WaitingTask> tasks)
    {
        var known = NameListColumn.Split(KnownTaskKeys).ToHashSet();
        var active = tasks.Where(it => !it.IsPaused && ShouldBeMailed(it));
        return [.. active.SelectMany(it => UnmailedPartsByEventKind(it, known))];
    }

    /// <summary>Completed tasks are forgotten, so that they are e-mailed again if they return.</summary>
    public MailedTasks WithTasksMarkedAsMailed(IReadOnlyCollection<WaitingTask> tasks)
    {
        var known = NameListColumn.Split(KnownTaskKeys).ToHashSet();
        var current = tasks
            .Where(ShouldBeMailed)
            .SelectMany(it => it.IsPaused ? KeysOf(it).Where(known.Contains) : KeysOf(it));

        // A draft stays announced while other tasks about its text come and go.
        var drafts = tasks.Select(DraftKeyOf).Intersect(known);
        var written = tasks.Where(it => it.Type == WaitingTypes.Section).Select(DraftKeyOf);
        return this with { KnownTaskKeys = NameListColumn.Join(current.Union(drafts).Union(written)) };
    }

    private IEnumerable<WaitingTask> UnmailedPartsByEventKind(WaitingTask task, HashSet<string> known)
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

    private bool ShouldBeMailed(WaitingTask task) =>
        task switch
        {
            { Origin: TaskOrigin.OwnStep } => false,

            // Staff have caused an activity's "call first" themselves, or have another task that reports its cause.
            { Type: WaitingTypes.RingFirst, Activity: not null } => false,

            // Nobody asks a lead for its own signature.
            { Type: WaitingTypes.Signature, AskedBy: null } when IsPublicAddress => false,
            _ => ReceivesTasksOfThisType(task) || task.Events.Any(IsDeclineOrObjection),
        };

    private bool ShouldBeMailed(WaitingTask task, TaskEvent taskEvent) =>
        taskEvent.Kind switch
        {
            TaskEventKind.Accepted => false,
            TaskEventKind.Renamed => !IsPublicAddress,
            _ => ReceivesTasksOfThisType(task) || IsDeclineOrObjection(taskEvent),
        };

    private bool ReceivesTasksOfThisType(WaitingTask task) =>
        TaskKinds.For(task.Type).MailedTo switch
        {
            MailedTo.Centre => true,
            MailedTo.Staff or MailedTo.StaffAsReminder => !IsPublicAddress,
            _ => false,
        };

    private static bool IsDeclineOrObjection(TaskEvent taskEvent) =>
        taskEvent.Kind is TaskEventKind.Declined or TaskEventKind.Objected;

    private IEnumerable<string> KeysOf(WaitingTask task) =>
        task switch
        {
            { Parts.IsEmpty: false } => task.Parts,
            { Events.IsEmpty: true } => [KeyOf(task), .. RepeatKeysOf(task)],
            _ => task.Events.Where(it => ShouldBeMailed(task, it)).Select(it => KeyOf(task, it)),
        };

    /// <summary>A request comes again with an earlier reply date. Only staff are also reminded to read.</summary>
    private IEnumerable<string> RepeatKeysOf(WaitingTask task)
    {
        if (task.TimesMovedEarlier > 0)
        {
            yield return $"earlier {task.Consultation} {task.TimesMovedEarlier}";
        }

        if (!IsPublicAddress && task is { Type: WaitingTypes.Reading, Origin: TaskOrigin.Reminder })
        {
            yield return task.Name;
        }
    }

    private string KeyOf(WaitingTask task) =>
        task.Type switch
        {
            WaitingTypes.Joined or WaitingTypes.Reading => DraftKeyOf(task),
            WaitingTypes.Section when IsPublicAddress => DraftKeyOf(task),
            WaitingTypes.Signature when IsPublicAddress => RequestKeyOf(task),
            _ => task.Name,
        };

    private static string KeyOf(WaitingTask task, TaskEvent taskEvent) =>
        (task with { Change = taskEvent.Number }).Name;

    private static string DraftKeyOf(WaitingTask task) => $"{WaitingTypes.Reading} {task.Consultation}";

    /// <summary>
    /// A reminder is the same request. A correction that sets the centre's answer aside is a new one.
    /// </summary>
    private static string RequestKeyOf(WaitingTask request)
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
