using NetworkBackend.Agendas;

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
        ActivityEdit edit,
        CancellationToken cancellation
    );

    /// <summary>
    /// <see cref="Edit"/> and <see cref="ChangeFormatScheduleOrCancel"/> as one decision. The reason may be empty if no participant is
    /// affected. Seats, place and link come from the change: a place in the shape only says that staff confirm it.
    /// </summary>
    [Alias("edit-with-format-and-schedule")]
    Task<Outcome<ActivityView>> EditWithFormatAndSchedule(
        Command command,
        long? basedOn,
        ActivityChange change,
        ScheduleChange shape,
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

    /// <summary>Says whether a day takes place although its house is closed. For organisers. Idempotent.</summary>
    [Alias("overrule-venue-closing")]
    Task<Outcome<ActivityView>> OverruleVenueClosing(
        Command command,
        DateOnly day,
        bool goesOn,
        CancellationToken cancellation
    );

    /// <summary>Follows a change to its house or its offering, and tells those for whom something differs.</summary>
    [Alias("on-venue-or-offering-changed")]
    Task ApplyVenueOrOfferingChange(Command command, WatchedChange change, CancellationToken cancellation);

    /// <summary>Returns what <see cref="EditWithFormatAndSchedule"/> would do to the participants, and changes nothing.</summary>
    [Alias("preview-effect-on-participants")]
    Task<Outcome<ScheduleChangeResult>> PreviewEffectOnParticipants(
        Caller by,
        ActivityChange change,
        ScheduleChange? shape,
        CancellationToken cancellation
    );

    /// <summary>Returns whom <see cref="ApplyVenueOrOfferingChange"/> would tell, and changes nothing.</summary>
    [Alias("preview-venue-or-offering-change")]
    Task<AffectedActivity> PreviewVenueOrOfferingChange(
        Caller by,
        WatchedChange change,
        CancellationToken cancellation
    );
}
