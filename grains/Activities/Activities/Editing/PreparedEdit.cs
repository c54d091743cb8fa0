namespace NetworkBackend.Activities;

/// <summary>An organiser's edit, with all that was looked up for it. Pure.</summary>
/// <param name="BasedOn">The expected revision; null for any.</param>
/// <param name="Reason">The reason for its change of format or schedule; empty for none.</param>
internal sealed record PreparedEdit(
    long? BasedOn,
    ActivityChange Change,
    StoredText Reason,
    ActivityContext Context,
    OrganiserCommandChecks Checks
)
{
    /// <summary>A whole profile keeps the stored picture and questions if it names none.</summary>
    public static ActivityChange FillOmitted(ActivityChange change, ActivityProfile? stored)
    {
        if (change.Profile is not { } profile)
        {
            return change;
        }

        var picture = Activity.PictureOrNull(profile.Picture ?? stored?.Picture);
        var questions = profile.QuestionsAfter(stored?.Questions);
        return change with { Profile = profile with { Picture = picture, Questions = questions } };
    }

    /// <inheritdoc cref="IActivityEditing.Edit"/>
    public Decision<ActivityEvent> Decide(Activity activity, DateTimeOffset now)
    {
        if (Change.Shape is not { } shape)
        {
            return activity.Edit(Checks.By, BasedOn, Change, Context, now);
        }

        var explained = shape with { Reason = Reason.Body };
        return StoreReason(activity.EditWithShape(BasedOn, Change, explained, Reason.Hash, Context, Checks, now));
    }

    /// <inheritdoc cref="IActivityEditing.EditAndReschedule"/>
    public Decision<ActivityEvent> DecideAndReschedule(Activity activity, ActivityFormat? format, DateTimeOffset now)
    {
        ActivityEdit edit = new(Change, format, Reason.Body);
        return StoreReason(activity.EditAndReschedule(BasedOn, edit, Reason.Hash, Context, Checks, now));
    }

    /// <summary>With the events that show whom it notifies. Only an edit with a shape is answered with them.</summary>
    public (Decision<ActivityEvent> Decision, ImmutableArray<ActivityEvent> Notices) DecideWithNotices(
        Activity activity,
        DateTimeOffset now
    )
    {
        var decision = Decide(activity, now);
        var notices = Change.Shape is null ? [] : Checks.EnforceAndAddNotifications(activity, decision, now).Events;
        return (decision, notices);
    }

    /// <summary>An empty reason is not stored, so it reads as none.</summary>
    private Decision<ActivityEvent> StoreReason(Decision<ActivityEvent> decision) =>
        Reason.Body.Length == 0 ? decision : decision.Storing(Reason);
}
