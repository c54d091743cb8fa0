using NetworkBackend.Journals;

namespace NetworkBackend.Silo.Storage;

/// <summary>Explains a start on a full disk. The message of a failed write is for callers, who can only wait.</summary>
internal static class FullDisk
{
    /// <summary>With less, SQLite fails to open its files, and reports other causes.</summary>
    private const long MinBytesToStart = 256 * 1024;

    /// <summary>ENOSPC.</summary>
    private const int NoSpaceLeft = 28;

    /// <exception cref="StartRefusedException">The disk with the SQLite file is full.</exception>
    public static void DemandRoomToStart(StorageOptions options)
    {
        var isSqlite = options.PostgresConnectionString is null;
        if (isSqlite && DiskSpace.Measure(options.DataFolder) is { FreeBytes: < MinBytesToStart })
        {
            throw StartError(options, cause: null);
        }
    }

    public static bool IsCauseOf(Exception? error) =>
        error switch
        {
            null => false,
            StorageException { IsFull: true } or IOException { HResult: NoSpaceLeft } => true,
            _ => IsCauseOf(error.InnerException),
        };

    public static StartRefusedException StartError(StorageOptions options, Exception? cause)
    {
        var isOfPostgres = options.PostgresConnectionString is not null && cause?.GetBaseException() is not IOException;
        var disk = isOfPostgres ? "PostgreSQL's disk" : $"The disk with the data folder '{options.DataFolder}'";
        return new($"{disk} is full, so the server cannot start: free some space, or enlarge the disk.", cause);
    }
}
