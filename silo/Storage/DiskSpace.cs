namespace NetworkBackend.Silo.Storage;

/// <summary>The free space and the size of a disk, in bytes.</summary>
internal sealed record DiskSpace(long Free, long Size)
{
    /// <summary>Measures the disk with a folder; null if its file system does not tell.</summary>
    public static DiskSpace? Of(string folder)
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
