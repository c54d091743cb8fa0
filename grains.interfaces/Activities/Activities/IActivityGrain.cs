using NetworkBackend.Deadlines;
using NetworkBackend.Journals;

namespace NetworkBackend.Activities;

/// <summary>
/// An activity that centres organise together, and its registrations. Keyed by <see cref="ActivityId"/>. The journal
/// has no personal data: who a registration belongs to is stored outside of it, and what participants do with their own
/// registration is recorded without their identity.
/// </summary>
[Alias("activity"), GrainKey<ActivityId>('a')]
public interface IActivityGrain
    : IActivityPlanning,
        IActivityDays,
        IActivityEditing,
        IActivityReconciling,
        IActivityFollowing,
        IActivityErasure,
        IActivityCoOrganising,
        IActivityAnnouncing,
        IActivityRegistrations,
        IActivityPrivateLinks,
        IActivityNotifying,
        IActivityAttendance,
        IActivityReporting,
        IActivityWebhooks,
        IOutboxOwner,
        IHasDeadlines
{
    /// <summary>Returns the activity, or <c>activity.not_found</c> if the caller may not see it yet.</summary>
    [Alias("get")]
    Task<Outcome<ActivityView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>Returns the same as <see cref="Get"/>, with <see cref="ActivityView.Actions"/>.</summary>
    [Alias("get-with-actions")]
    Task<Outcome<ActivityView>> GetWithActions(Caller by, CancellationToken cancellation);

    /// <summary>Returns the same as <see cref="Get"/>, with <see cref="ActivityView.ScheduleHistory"/>.</summary>
    [Alias("get-with-schedule-history")]
    Task<Outcome<ActivityView>> GetWithScheduleHistory(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns its state and the caller's relation to it, for its minutes and evaluation; <c>activity.not_found</c> if
    /// the caller may not see it yet.
    /// </summary>
    [Alias("get-status-for-caller")]
    Task<Outcome<ActivityAccess>> GetAccess(Caller by, CancellationToken cancellation);
}
