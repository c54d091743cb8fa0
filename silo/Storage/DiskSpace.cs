namespace NetworkBackend.Silo.Storage;

/// <summary>The free space and the size of a disk, in bytes.</summary>
internal sealed record DiskSpace(long FreeBytes, long TotalBytes)
{
    /// <summary>Measures the disk that holds a folder; null if its file system does not report its size.</summary>
    public static DiskSpace? Measure(string folder)
    {
        try
        {
            DriveInfo disk = new(Path.GetFullPath(folder));
            return disk.TotalSize > 0 ? new(disk.AvailableFreeSpace, disk.TotalSize) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }
}
