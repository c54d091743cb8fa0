using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

internal sealed partial class ActivityUpdates
{
    /// <inheritdoc cref="IActivityGrain.RefreshAnnouncement"/>
    public async Task<bool> Refresh(ActivityId id, IJournal<Activity, ActivityEvent> journal, CancellationToken cancellation)
    {
        var update = grains.Update(ActivityAnnouncement.IdFor(id, journal.Durable.State.TimesUnlisted));
        if ((await update.Get(Caller.System, cancellation)).Value is not { State: UpdateState.Published } published)
        {
            return true;
        }

        // The activity is read after the update, so that a newer announcement makes this command stale.
        var activity = journal.Durable.State;
        var fresh = (await Content(activity, journal.Stream, published.Content.Networks)).Texts[0];
        var current = published.Content.Texts.FirstOrDefault(it => it.Language == fresh.Language);
        if (current is null || current == fresh || !await HasWritten(id, published.Id, current, cancellation))
        {
            return true;
        }

        Command command = new(Caller.System, $"{CommandsOf(id, activity)}:refresh@{published.Version}", "", published.Version);
        var texts = published.Content.Texts.Replace(current, fresh);
        UpdateChange change = new(texts, Topics: null, Tags: null, Networks: null, Invite: null, Kind: UpdateChangeKind.Automatic);
        var outcome = await Revise(update, command, change);
        if (outcome.Refusal?.Kind == RefusalKind.Stale)
        {
            return false;
        }

        Check(id, outcome);
        return true;
    }

    /// <summary>True if a command of the activity wrote the text. Staff may have added a picture or a tag since.</summary>
    private async Task<bool> HasWritten(ActivityId id, UpdateId update, UpdateText text, CancellationToken cancellation)
    {
        var stream = $"update/u:{update}";
        var commands = $"{id}:announce%";
        var payloads = await readModel.Query(
            $"SELECT payload FROM journal WHERE stream = {stream} AND command LIKE {commands}", row => row.Text("payload"), cancellation);
        var hash = WrittenText.Hash(text.Title, text.Body);
        return payloads.Any(it => it.Contains(hash, StringComparison.Ordinal));
    }
}
