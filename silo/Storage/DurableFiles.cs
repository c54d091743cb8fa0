using System.Runtime.InteropServices;
using System.Text;

namespace NetworkBackend.Silo.Storage;

/// <summary>Syncs files and folder entries to disk. .NET cannot open folders, so this calls libc.</summary>
internal static class DurableFiles
{
    /// <summary>Returns when the file, or the list of files in the folder, survives a power cut.</summary>
    public static void SyncToDisk(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return; // NTFS journals folder entries itself
        }

        var descriptor = Open(Encoding.UTF8.GetBytes($"{path}\0"), 0);
        if (descriptor < 0)
        {
            throw SyncFailure(path);
        }

        var flushed = Sync(descriptor);
        var error = flushed == 0 ? null : SyncFailure(path);
        _ = Close(descriptor);
        if (error is not null)
        {
            throw error;
        }
    }

    /// <summary>Moves a file or folder to a free path, durably.</summary>
    public static void Move(string from, string to)
    {
        if (Directory.Exists(from))
        {
            Directory.Move(from, to);
        }
        else
        {
            File.Move(from, to);
        }

        SyncToDisk(Path.GetDirectoryName(Path.GetFullPath(to))!);
    }

    private static IOException SyncFailure(string path) =>
        new($"'{path}' could not be synced to disk: {Marshal.GetLastPInvokeErrorMessage()}");

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    private static extern int Open(byte[] path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int Sync(int descriptor);

    [DllImport("libc", EntryPoint = "close")]
    private static extern int Close(int descriptor);
}
