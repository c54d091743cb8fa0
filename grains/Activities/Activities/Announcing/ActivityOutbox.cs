using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Keeps an activity's announcement up to date, and opens its evaluation. One per activation.</summary>
internal sealed class ActivityOutbox(ActivityAnnouncer announcer, IGrainFactory grains, TimeProvider clock) : IScoped
{
    private const string AskParticipants = """{"asksParticipants":true}""";
    private const string DaysChanged = """{"daysChanged":true}""";

    private Task _announcing = Task.CompletedTask;

    /// <summary>
    /// The message for a change; null for none. One is enough, because being held changes no announcement.
    /// </summary>
    public static string? OutboxMessageForChange(Activity before, Activity after)
    {
        if (after.Reporting.OpensEvaluation && !before.Reporting.OpensEvaluation)
        {
            return AskParticipants;
        }

        if (AnnounceActivityMessage.ForChange(before, after) is { } announcement)
        {
            return JournalJson.Write(announcement);
        }

        return after.IsAnnounced && HaveDaysChanged(before, after) ? DaysChanged : null;
    }

    /// <inheritdoc cref="OutboxDelivery"/>
    public Task Deliver(ActivityId id, IJournal<Activity, ActivityEvent> journal, long version, string message) =>
        message switch
        {
            AskParticipants => OpenEvaluation(id, journal.LastCommit.State),
            DaysChanged => RunOneAtATime(() => announcer.RefreshAnnouncementText(id, journal, haveDaysChanged: true)),
            _ => RunOneAtATime(() =>
                announcer.DeliverAnnouncement(id, journal, version, JournalJson.Read<AnnounceActivityMessage>(message))
            ),
        };

    /// <summary>True if an announcement of the activity has texts that it no longer shows.</summary>
    public async Task<bool> HasOutdatedAnnouncementTexts(ActivityId id, Activity activity)
    {
        foreach (var update in ActivityAnnouncement.IdsFor(id, activity))
        {
            var versions = await grains.VersionQueries.ListUpdateVersions(
                Caller.System,
                update,
                long.MaxValue,
                int.MaxValue,
                CancellationToken.None
            );
            if (versions.Succeeded && versions.Value.SelectMany(it => it.Texts).Except(versions.Value[0].Texts).Any())
            {
                return true;
            }
        }

        return false;
    }

    /// <inheritdoc cref="IActivityAnnouncing.RefreshAnnouncement"/>
    public async Task<bool> RefreshAnnouncementText(
        ActivityId id,
        IJournal<Activity, ActivityEvent> journal,
        CancellationToken cancellation
    )
    {
        await RunOneAtATime(() => announcer.RefreshAnnouncementText(id, journal, haveDaysChanged: false))
            .WaitAsync(cancellation);
        return true;
    }

    /// <inheritdoc cref="IActivityAnnouncing.ListAnnouncements"/>
    public async Task<ImmutableArray<UpdateView>> LoadAnnouncements(
        ActivityId id,
        Activity activity,
        Caller by,
        CancellationToken cancellation
    )
    {
        List<UpdateView> updates = [];
        foreach (var update in ActivityAnnouncement.IdsFor(id, activity))
        {
            if ((await grains.Update(update).Get(by, cancellation)).Value is { Content.Texts.IsEmpty: false } view)
            {
                updates.Add(view);
            }
        }

        return [.. updates];
    }

    /// <summary>A new programme can move a day without raising the sequence.</summary>
    private static bool HaveDaysChanged(Activity before, Activity after) =>
        after.Sequence != before.Sequence
        || (
            after.Revision != before.Revision && !after.Schedule.MeetingDays.SequenceEqual(before.Schedule.MeetingDays)
        );

    /// <summary>One at a time, or a renaming could bring back the text from before a cancellation.</summary>
    private async Task RunOneAtATime(Func<Task> announce)
    {
        while (!_announcing.IsCompleted)
        {
            // Its own caller is notified of a failure.
            await _announcing.ConfigureAwait(
                ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing
            );
        }

        _announcing = announce();
        await _announcing;
    }

    private Task OpenEvaluation(ActivityId id, Activity activity)
    {
        Caller editor = new(Person: null, activity.Owner, Role.Editor, Scopes: [], Key: null);
        var view = ActivityViews.Of(id, activity, reason: null, editor);
        var standing = activity.StatusForCaller(editor, [], clock.Now());
        return grains.Evaluation(id).OpenWithDefaultPlan(editor, view, standing, CancellationToken.None);
    }
}
