using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Api.Start;

/// <summary>
/// Locks the data folder for this process. Two processes on one SQLite file would each assume to be the only one. Two
/// that share a PostgreSQL database would write their anchors into the same file. The lock also prevents restoring a
/// backup while a server runs.
/// </summary>
internal static class DataFolderLock
{
    // EWOULDBLOCK and ERROR_SHARING_VIOLATION, the errors for a lock that another process holds.
    private const int WouldBlock = 11;
    private const int SharingViolation = unchecked((int)0x80070020);

    /// <summary>Acquires the lock. The operating system releases it when the process ends.</summary>
    /// <exception cref="SiloRefusedException">
    /// Another process holds the lock, or the folder is not writable.
    /// </exception>
    public static IDisposable AcquireLock(StartOptions options)
    {
        try
        {
            var folder = PrivateFolder.Create(options.Data);
            return new FileStream(
                Path.Combine(folder, DataFiles.Lock),
                FileMode.OpenOrCreate,
                FileAccess.ReadWrite,
                FileShare.None
            );
        }
        catch (IOException e) when (e.HResult is WouldBlock or SharingViolation)
        {
            throw new SiloRefusedException(
                $"Another server uses the data folder '{options.Data}': stop it, or choose another folder with --data.",
                e
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SiloRefusedException($"The data folder '{options.Data}' is not writable: {e.Message}", e);
        }
    }
}
