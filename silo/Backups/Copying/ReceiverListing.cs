using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>The files in all subfolders of the copy, by their paths below the target.</summary>
internal sealed partial class ReceiverListing(IReadOnlyDictionary<string, FileStamp> files)
{
    /// <summary>Every run of a server's job writes its <c>erased.log</c>.</summary>
    private static readonly TimeSpan maxSilenceInUse = TimeSpan.FromDays(1);

    /// <summary>Reads lines of <c>rsync --list-only</c> in UTC, from the size onwards.</summary>
    /// <exception cref="StartRefusedException">A line has another form.</exception>
    public static ReceiverListing Parse(IEnumerable<string> lines)
    {
        Dictionary<string, FileStamp> files = [];
        foreach (var line in lines)
        {
            var fields = LinePattern().Match(line).Groups;
            var hasTime = DateTimeOffset.TryParse(
                fields["time"].Value,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out var time
            );
            if (!hasTime || !long.TryParse(fields["size"].Value, CultureInfo.InvariantCulture, out var size))
            {
                throw new StartRefusedException($"The line '{line}' is invalid: give a size, a time and a path.");
            }

            files[fields["path"].Value] = new(size, time);
        }

        return new(files);
    }

    public ImmutableArray<ReceivedBackup> ListBackups(string subfolder)
    {
        var prefix = $"{subfolder}/backups/";
        var inside = ListFolders().Where(it => it.Name.StartsWith(prefix, StringComparison.Ordinal));
        return [.. inside.Select(it => it with { Name = it.Name[prefix.Length..] })];
    }

    /// <summary>Each backup in the other subfolders, with the time from which its 30 days count.</summary>
    public IEnumerable<KeptData> ListOtherBackups(string ownSubfolder, DateTimeOffset now)
    {
        foreach (var backup in ListFolders())
        {
            var subfolder = backup.Name.Split('/')[0];
            var hasData = backup.Files.Keys.Any(it => it != DataFiles.Erased && CopiedFiles.Names.Contains(it));
            if (subfolder == ownSubfolder || !(hasData || backup.Keys.Any()))
            {
                continue;
            }

            // The receiver's clock has dated this file, so it corrects a backup that is dated in the future.
            var isKnown = files.TryGetValue($"{subfolder}/{DataFiles.Erased}", out var log);
            var lastRun = isKnown ? log.Written : backup.LastWritten;
            DateTimeOffset[] times = [backup.Made, backup.LastWritten, lastRun];
            var since = times.Min();

            // A server that still runs deletes its oldest nightly backup on the 30th night.
            var expiresByItself = backup.IsRegular && now - lastRun < maxSilenceInUse;
            yield return new(backup.Name, expiresByItself ? since + KeptData.NightlyAllowance : since);
        }
    }

    private IEnumerable<ReceivedBackup> ListFolders() =>
        from file in files
        group file by Path.GetDirectoryName(file.Key) ?? "" into folder
        let stamps = folder.ToImmutableDictionary(it => Path.GetFileName(it.Key), it => it.Value)
        select new ReceivedBackup(folder.Key, stamps);

    [GeneratedRegex("^(?<size>[0-9]+) (?<time>[0-9/]+ [0-9:]+) (?<path>.+)$", RegexOptions.CultureInvariant)]
    private static partial Regex LinePattern();
}
