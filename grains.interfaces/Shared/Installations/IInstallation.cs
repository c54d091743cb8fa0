namespace NetworkBackend.Installations;

/// <summary>Information about the installation as a whole. Stateless; any key works.</summary>
[Alias("installation"), GrainKey('q', "installation")]
public interface IInstallation : IGrainWithStringKey
{
    /// <summary>
    /// True if the journal has reached a position; a read then sees that event and everything derived from it. For the
    /// public, the last position is that of the last public change, so that other activity stays hidden.
    /// </summary>
    [Alias("reached")]
    Task<bool> HasReachedPosition(Caller by, long position, CancellationToken cancellation);

    /// <summary>
    /// Returns the epoch, which changes only when the database is restored from a backup. Every cursor into the change
    /// log contains it.
    /// </summary>
    [Alias("epoch")]
    Task<long> GetEpoch(CancellationToken cancellation);

    /// <summary>Returns when the database was last restored, or null, without a database query.</summary>
    [Alias("restored-at")]
    Task<DateTimeOffset?> GetLastRestoreTime(CancellationToken cancellation);

    /// <summary>Confirms that a silo responds, without a database query.</summary>
    [Alias("present")]
    Task Ping(CancellationToken cancellation);
}
