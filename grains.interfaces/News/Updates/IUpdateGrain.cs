using NetworkBackend.Deadlines;
using NetworkBackend.Journals;

namespace NetworkBackend.Updates;

/// <summary>A piece of news that one centre owns and others can co-publish. Keyed by <see cref="UpdateId"/>.</summary>
/// <remarks>
/// A change is recorded together with the entries of its feeds. It returns when no gateway serves an older version of
/// them.
/// </remarks>
[Alias("update"), GrainKey<UpdateId>('u')]
public interface IUpdateGrain
    : IUpdateDrafting,
        IUpdateRevising,
        IUpdatePublishing,
        IUpdateCoPublishing,
        IUpdateErasure,
        IUpdateMirroring,
        IUpdateAnnouncing,
        IOutboxOwner,
        IHasDeadlines
{
    /// <summary>
    /// Returns what the caller may see of the update; <c>update.not_found</c> if it does not exist or the caller may
    /// see nothing.
    /// </summary>
    [Alias("get")]
    Task<Outcome<UpdateView>> Get(Caller by, CancellationToken cancellation);
}
