using Microsoft.Extensions.Logging;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Reads and saves the snapshots of one journal. They are a cache: without one, the next activation only takes longer.
/// </summary>
internal sealed partial class JournalSnapshots<TState, TEvent>(
    string stream,
    ISnapshots store,
    IAggregateDefinition<TState, TEvent> definition,
    ILogger log
)
    where TEvent : class
{
    private long _savedVersion;
    private Task _saving = Task.CompletedTask;
    private int _suspended;

    /// <summary>The state as of the newest snapshot; null if there is none that can be read.</summary>
    public async Task<Versioned<TState>?> Read()
    {
        if (
            await store.Read() is not { State: { } json } savedSnapshot
            || savedSnapshot.Form != definition.SnapshotFormatVersion
        )
        {
            return null;
        }

        _savedVersion = savedSnapshot.Version;
        return new(JournalJson.Read<TState>(json), savedSnapshot.Version);
    }

    /// <summary>
    /// Begins to save a durable state if enough events have followed the last snapshot. Never throws.
    /// </summary>
    public void BeginSaveIfDue(Versioned<TState> durable)
    {
        if (
            _suspended == 0
            && _saving.IsCompleted
            && durable.Version - _savedVersion >= definition.EventsBetweenSnapshots(durable.State)
        )
        {
            _saving = Save(durable);
        }
    }

    /// <summary>
    /// Removes the snapshot, which can have texts that are about to be erased, and saves none until
    /// <see cref="ResumeSaving"/>.
    /// </summary>
    /// <exception cref="Exception">The storage is unavailable.</exception>
    public async Task RemoveAndSuspend()
    {
        _suspended++;
        await _saving;
        await store.Remove();
        _savedVersion = 0;
    }

    /// <summary>Must follow each <see cref="RemoveAndSuspend"/>, also one that failed.</summary>
    public void ResumeSaving() => _suspended--;

    private async Task Save(Versioned<TState> durable)
    {
        try
        {
            await store.Save(
                new Snapshot()
                {
                    Version = durable.Version,
                    Form = definition.SnapshotFormatVersion,
                    State = JournalJson.Write(durable.State),
                }
            );
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotSaved(e, stream);
        }
        finally
        {
            _savedVersion = durable.Version; // also after an error, so that the next attempt is made after as many events again
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The snapshot of {Stream} could not be written")]
    private partial void NotSaved(Exception error, string stream);
}
