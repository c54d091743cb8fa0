namespace NetworkBackend.Updates;

/// <summary>Updates that announce an activity or a joint text.</summary>
[Alias("update-announcing")]
public interface IUpdateAnnouncing : IGrainWithStringKey
{
    /// <summary>
    /// Makes an announcement agree with its source in one transaction. Only the source's grain calls it. It is never
    /// refused, and throws if it has to be repeated. Idempotent.
    /// </summary>
    [Alias("sync-with-announced-item")]
    Task SyncWithAnnouncedItem(Command command, Announcement announcement, CancellationToken cancellation);
}
