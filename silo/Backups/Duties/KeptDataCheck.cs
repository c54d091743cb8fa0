using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Duties;

/// <summary>Records the data that is kept too long. It deletes nothing: the operator may have a reason.</summary>
internal sealed class KeptDataCheck(IDatabaseCopy copy, TimeProvider clock, Action<string> say)
{
    private const string OtherFolders = "other folders";

    public Task RecordBackups(string folder)
    {
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        return RecordOverdue(path, KeptData.ListBackups(path));
    }

    /// <summary>The same after a backup, which is valid even if this fails.</summary>
    public async Task TryRecordBackups(string folder)
    {
        try
        {
            await RecordBackups(folder);
        }
        catch (Exception error)
            when (error is StorageException or DbException or IOException or UnauthorizedAccessException)
        {
            say($"The overdue backups could not be recorded: {error.Message.ReplaceLineEndings(" ")}");
        }
    }

    /// <summary>Records folders that only root, or another machine, can read.</summary>
    /// <param name="lines">One for each folder, as <see cref="KeptData.Parse"/> reads it.</param>
    /// <exception cref="StartRefusedException">A line is invalid.</exception>
    public Task RecordOtherFolders(IEnumerable<string> lines) =>
        RecordOverdue(OtherFolders, lines.Where(it => !string.IsNullOrWhiteSpace(it)).Select(KeptData.Parse));

    private Task RecordOverdue(string place, IEnumerable<KeptData> kept)
    {
        var now = clock.GetUtcNow();
        var overdue = kept.Where(it => it.IsOverdue(now)).Select(it => it.Folder).ToList();
        foreach (var folder in overdue)
        {
            say($"{folder} is more than 30 days old, and may have people who were erased since: delete it.");
        }

        return copy.UseOriginalDatabase(database => KeptDataRows.Write(database, place, overdue, now));
    }
}
