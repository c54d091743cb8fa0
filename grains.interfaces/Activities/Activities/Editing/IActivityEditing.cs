namespace NetworkBackend.Activities;

/// <summary>Changes of an activity's texts, format and schedule.</summary>
[Alias("activity-editing")]
public interface IActivityEditing : IGrainWithStringKey
{
    /// <summary>
    /// Changes the activity. <paramref name="basedOn"/> is its expected revision, or null for any. For organisers.
    /// </summary>
    [Alias("edit")]
    Task<Outcome<ActivityView>> Edit(
        Command command,
        long? basedOn,
        ActivityChange change,
        CancellationToken cancellation
    );

    /// <summary>
    /// <see cref="Edit"/> that also changes public times and the format, with one notice to each participant. It
    /// neither cancels nor resumes the activity.
    /// </summary>
    [Alias("edit-and-reschedule")]
    Task<Outcome<ActivityView>> EditAndReschedule(
        Command command,
        long? basedOn,
        ActivityEdit request,
        CancellationToken cancellation
    );

    /// <summary>
    /// Changes format, date or capacity, or postpones or cancels it, together with all registrations, atomically. A dry
    /// run returns the consequences and changes nothing. The current format or state with another reason only corrects
    /// the reason.
    /// </summary>
    [Alias("change-format-schedule-or-cancel")]
    Task<Outcome<ScheduleChangeResult>> ChangeFormatScheduleOrCancel(
        Command command,
        long? basedOn,
        ScheduleChange change,
        bool isDryRun,
        CancellationToken cancellation
    );

    /// <summary>Returns what <see cref="Edit"/> would do to the participants, and changes nothing.</summary>
    [Alias("preview-edit")]
    Task<Outcome<ScheduleChangeResult>> PreviewEdit(Caller by, ActivityChange change, CancellationToken cancellation);
}
