namespace NetworkBackend.Monitoring;

/// <summary>Whether there is a recent backup.</summary>
public enum BackupState
{
    /// <summary>The server has never made one.</summary>
    Missing,

    /// <summary>The last one is at most two days old.</summary>
    Recent,

    /// <summary>The last one is older, or has a time in the future.</summary>
    Old,

    /// <summary>The operator has declared that other programs make the backups.</summary>
    Elsewhere,
}

/// <summary>Whether there is room to write.</summary>
public enum DiskState
{
    /// <summary>There is room.</summary>
    Sufficient,

    /// <summary>Less than a tenth, and less than 2 GiB, of the disk with the data folder is free.</summary>
    Low,

    /// <summary>
    /// Less than 1 MiB is free, or the database has refused a write for lack of room in the last five minutes.
    /// </summary>
    Full,
}

/// <summary>The disk, as one silo sees it.</summary>
/// <param name="State">Whether there is room.</param>
/// <param name="Free">The free bytes on the disk with the data folder; null if they are unknown.</param>
[GenerateSerializer, Immutable, Alias("disk-status")]
public sealed partial record DiskStatus(DiskState State, long? Free);

/// <summary>The clock of one silo.</summary>
/// <param name="Now">What it shows.</param>
/// <param name="LastTrusted">The last time that the installation has trusted.</param>
/// <param name="IsDoubted">True while deadlines and deletion by age wait.</param>
[GenerateSerializer, Immutable, Alias("clock-status")]
public sealed partial record ClockStatus(DateTimeOffset Now, DateTimeOffset LastTrusted, bool IsDoubted);
