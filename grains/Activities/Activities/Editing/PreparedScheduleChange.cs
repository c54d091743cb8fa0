namespace NetworkBackend.Activities;

/// <summary>An organiser's change of format or schedule, with all that was looked up for it. Pure.</summary>
/// <param name="BasedOn">The expected revision; null for any.</param>
internal sealed record PreparedScheduleChange(
    long? BasedOn,
    ScheduleChange Change,
    StoredText Reason,
    OrganiserCommandChecks Checks
)
{
    /// <inheritdoc cref="IActivityEditing.ChangeFormatScheduleOrCancel"/>
    public Decision<ActivityEvent> Decide(Activity activity, DateTimeOffset now)
    {
        var decision = activity.ChangeFormatScheduleOrCancel(Checks.By, BasedOn, Change, Reason, Checks.Venues, now);
        return Checks.EnforceAndAddNotifications(activity, decision, now);
    }
}
