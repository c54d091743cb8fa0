using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Journals;

/// <summary>A grain whose event log may have texts that people wrote.</summary>
[Alias("erases-again")]
public interface IReplaysErasures : IGrainWithStringKey
{
    /// <summary>
    /// Records that texts are erased, after a restore has erased them again. Safe to repeat, also under another command
    /// id.
    /// </summary>
    /// <param name="command">Its id and caller.</param>
    /// <param name="reason">Why. It stays readable.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("erase-again")]
    Task ReplayErasure(Command command, ImmutableArray<string> hashes, string reason, CancellationToken cancellation);

    /// <summary>
    /// Puts a placeholder where a restore has deleted a current text, because it was replaced after the backup. Safe to
    /// repeat.
    /// </summary>
    [Alias("replace-missing-texts")]
    Task ReplaceMissingTexts(Command command, CancellationToken cancellation);

    /// <summary>Takes away again what a step in <c>erased.log</c> took away after the backup. Safe to repeat.</summary>
    /// <returns>True if the command has changed something.</returns>
    [Alias("remove-again")]
    Task<bool> ReplayRemoval(Command command, [Verbatim] string removal, CancellationToken cancellation);

    /// <summary>
    /// Returns a part that a restore has hidden; null if it is no longer hidden. Whoever calls this has checked that
    /// the reader has a task about it.
    /// </summary>
    /// <param name="version">The last version of the item that showed it.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("find-hidden-part")]
    Task<HiddenPart?> GetHiddenPart(string key, long version, CancellationToken cancellation);

    /// <summary>Puts such a part back. Refused as stale if somebody has written it meanwhile.</summary>
    /// <param name="command">Its id and caller, who has a task about the part.</param>
    /// <param name="version">The last version of the item that showed it.</param>
    /// <param name="correctedText">Its text from now on; null for a part that cannot be corrected.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("show-hidden-part")]
    Task<Refusal?> RepublishHiddenPart(
        Command command,
        string key,
        long version,
        string? correctedText,
        CancellationToken cancellation
    );
}
