using Microsoft.Extensions.Logging;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>
/// Keeps the joint update that announces an activity up to date. Each step is a command with its own id, so that nothing happens twice after a crash between
/// two steps. Also opens its evaluation. One instance per activation.
/// </summary>
internal sealed partial class ActivityOutbox(ActivityUpdates updates, IGrainFactory grains, TimeProvider clock, ILogger<ActivityOutbox> log) : IScoped
{
    private const string AskParticipants = """{"asksParticipants":true}""";

    private readonly OutboxDispatcher _dispatcher = new(clock);

    /// <summary>The message for a change; null for none. One is enough, because being held changes no announcement.</summary>
    public static string? MessageFor(Activity before, Activity after)
    {
        if (after.AsksParticipants && !before.AsksParticipants)
        {
            return AskParticipants;
        }

        return AnnounceActivity.Between(before, after) is { } announcement ? JournalJson.Write(announcement) : null;
    }

    /// <summary>Dispatches messages and waits up to two seconds. <see cref="OutboxSweeperGrain"/> delivers the rest.</summary>
    public Task DispatchSoon(ActivityId id, IJournal<Activity, ActivityEvent> journal, CancellationToken cancellation) =>
        _dispatcher.DispatchSoon(journal, Deliver(id, journal), e => DeliveryFailed(e, id), cancellation);

    /// <summary>Delivers all undelivered messages in the database, whichever activation recorded them. Returns true if none is left.</summary>
    public Task<bool> DispatchAll(ActivityId id, IJournal<Activity, ActivityEvent> journal, CancellationToken cancellation) =>
        _dispatcher.DispatchAll(journal, Deliver(id, journal), e => DeliveryFailed(e, id), cancellation);

    /// <summary>True if an announcement of the activity has texts that it no longer shows.</summary>
    public async Task<bool> HasEarlierTexts(ActivityId id, Activity of)
    {
        foreach (var update in Enumerable.Range(0, of.IsAnnounced ? of.TimesUnlisted + 1 : 0).Select(it => ActivityAnnouncement.IdFor(id, it)))
        {
            var versions = await grains.VersionQueries.OfDraft(Caller.System, update, long.MaxValue, int.MaxValue, CancellationToken.None);
            if (versions.Succeeded && versions.Value.SelectMany(it => it.Texts).Except(versions.Value[0].Texts).Any())
            {
                return true;
            }
        }

        return false;
    }

    /// <inheritdoc cref="IActivityGrain.RefreshAnnouncement"/>
    public Task<bool> Refresh(ActivityId id, IJournal<Activity, ActivityEvent> journal, CancellationToken cancellation) =>
        updates.Refresh(id, journal, cancellation);

    private Func<long, string, Task> Deliver(ActivityId id, IJournal<Activity, ActivityEvent> journal) =>
        (version, message) => message == AskParticipants
            ? OpenEvaluation(id, journal.Durable.State)
            : updates.BringInLine(id, journal.Stream, journal.Durable.State, version, JournalJson.Read<AnnounceActivity>(message));

    private Task OpenEvaluation(ActivityId id, Activity activity)
    {
        Caller editor = new(Person: null, activity.Owner, Role.Editor, Scopes: [], Key: null);
        var view = ActivityViews.Of(id, activity, reason: null, editor);
        var standing = activity.StandingOf(editor, [], clock.Now());
        return grains.Evaluation(id).OpenUsual(editor, view, standing, CancellationToken.None);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The joint update on {Activity} is outdated; it is tried again")]
    private partial void DeliveryFailed(Exception error, ActivityId activity);
}
