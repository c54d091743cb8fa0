namespace NetworkBackend.StaffTasks;

/// <summary>Turns an organisation's own step into a reminder when it has been left undone.</summary>
internal sealed class OwnStepReminders(IReadModel readModel, TimeProvider clock) : ISingleton
{
    /// <summary>No change has this number, so the reminder is a new task.</summary>
    private const int LastReminderNumber = -1;

    /// <summary>A task with a deadline causes no reminder earlier than this before it.</summary>
    private static readonly TimeSpan maxWarningPeriod = TimeSpan.FromDays(7);

    private static readonly TimeSpan idleTimeWithDeadline = TimeSpan.FromDays(1);
    private static readonly TimeSpan idleTimeWithoutDeadline = TimeSpan.FromDays(3);

    /// <summary>It falls between the reminders to sign, so that it never doubles one.</summary>
    private static readonly TimeSpan lastWarning = TimeSpan.FromHours(36);

    /// <summary>Reminds a lead of a joint text that no other rule reminds of, such as one that all have signed.</summary>
    public async Task<StaffTask> AsLastReminderIfDue(StaffTask task, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var remindAt = task.Deadline - lastWarning;
        var wasRemindedByDeadline = task.Type == TaskTypes.Finishing && task.Deadline < now;
        if (remindAt is null || remindAt > now || wasRemindedByDeadline)
        {
            return task;
        }

        // After a recent answer, reminder or step of its own, the lead knows of the text.
        var stream = $"consultation/h:{task.Consultation}";
        var latest = await readModel.Query(
            $"""
            SELECT at FROM journal WHERE stream = {stream}
              AND type IN ('consultation.verdict_given', 'consultation.section_written', 'consultation.signing_begun',
                'consultation.centres_reminded', 'consultation.lead_changed', 'consultation.changed')
            ORDER BY version DESC LIMIT 1
            """,
            row => row.Time("at"),
            cancellation
        );
        var isForgotten = latest.All(it => it + idleTimeWithDeadline < now);
        return isForgotten ? task with { Origin = TaskOrigin.Reminder, Change = LastReminderNumber } : task;
    }

    /// <summary>A reminder is a new task, so it is also e-mailed to staff who have seen the step at the desk.</summary>
    /// <param name="task">A task about an update or a consultation.</param>
    /// <param name="organisation">The organisation that has the task.</param>
    public async Task<StaffTask> AsReminderIfDue(
        StaffTask task,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var now = clock.GetUtcNow();

        // A draft with unread answers is news only while an answer is the last thing that has happened to it.
        var hasUnreadAnswers = task is { Type: TaskTypes.Draft, Origin: TaskOrigin.Elsewhere };
        var isOwnWork = task.Origin == TaskOrigin.OwnStep || hasUnreadAnswers;
        if (!isOwnWork || task.Deadline > now + maxWarningPeriod)
        {
            return task;
        }

        var stream = task.Update is { } update ? $"update/u:{update}" : $"consultation/h:{task.Consultation}";
        var anybodysStepFlag = hasUnreadAnswers ? 1L : 0L;
        var found = await readModel.Query(
            $"""
            SELECT version, type, at, organisation FROM journal
            WHERE stream = {stream} AND (organisation = {organisation.Value} OR version = 1 OR {anybodysStepFlag} = 1)
            ORDER BY version DESC LIMIT 1
            """,
            row =>
                (
                    Version: (int)row.Long("version"),
                    Type: row.Text("type"),
                    At: row.Time("at"),
                    By: row.IdOrNull<OrganisationId>("organisation")
                ),
            cancellation
        );
        if (found is not [var lastStep])
        {
            return task;
        }

        // The staff believe that a scheduled update has been published, so they are reminded at once.
        var idleTime = task.Deadline is null ? idleTimeWithoutDeadline : idleTimeWithDeadline;
        var isDue = lastStep.Type == "update.schedule_missed" || lastStep.At + idleTime <= now;
        if (isDue)
        {
            return task with { Origin = TaskOrigin.Reminder, Change = lastStep.Version };
        }

        return lastStep.By == organisation ? task with { Origin = TaskOrigin.OwnStep } : task;
    }
}
