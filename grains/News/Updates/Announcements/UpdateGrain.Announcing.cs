using NetworkBackend.Journals;

namespace NetworkBackend.Updates;

/// <summary>Updates that announce an activity or a joint text.</summary>
internal sealed partial class UpdateGrain : IUpdateAnnouncing
{
    public async Task SyncWithAnnouncedItem(Command command, Announcement announcement, CancellationToken cancellation)
    {
        activationLimit.MarkUsedAndEvictOldest();
        var sourceTexts = announcement.ReplacesEdits
            ? []
            : await history.TextHashesWrittenByAnnouncedItem(Id, cancellation);
        AnnouncementDecision decision = new(announcement, sourceTexts, Clock.Now());
        var erasure = erasures.ForAnnouncement(announcement, cancellation);
        var outcome = await Execute(command, decision.Decide, cancellation, CommandOptions.SkipsEmptyCommand, erasure);
        if (!outcome.Succeeded)
        {
            // Another delivery has the same command in progress.
            throw new StorageException(outcome.Refusal.Code, outcome.Refusal.Detail);
        }

        if (announcement.ErasesEarlier && outcome.Value.State.State == UpdateState.Withdrawn)
        {
            await GrainFactory.Recommendations(Id).Erase(command.Step("recommendations"), cancellation);
        }
    }
}
