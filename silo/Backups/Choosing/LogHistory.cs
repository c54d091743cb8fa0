using System.Globalization;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Backups.Choosing;

/// <summary>The first start after a restore or a new journal key.</summary>
/// <param name="Position">Where the event log ended.</param>
/// <param name="Time">When the server started.</param>
internal sealed record PastRestore(long Position, DateTimeOffset Time);

/// <summary>What <c>anchors.log</c> in a backup or a data folder says about the origin of its event log.</summary>
internal sealed class LogHistory(string? firstAnchor, IReadOnlyList<PastRestore> restores)
{
    /// <summary>
    /// Identifies the installation, also through restores and new keys. Null in a server's first minute.
    /// </summary>
    public string? FirstAnchor => firstAnchor;

    /// <summary>The oldest first.</summary>
    public IReadOnlyList<PastRestore> Restores => restores;

    public PastRestore? LastRestore => restores is [.., var last] ? last : null;

    public static LogHistory Read(string folder)
    {
        var lines = ReadAnchors(folder);
        return new(lines.FirstOrDefault(), [.. lines.Select(ParseRestore).OfType<PastRestore>()]);
    }

    /// <summary>The lines of the file, the oldest first; empty if it is unreadable.</summary>
    public static List<string> ReadAnchors(string folder)
    {
        try
        {
            AnchorFile file = new(Path.Combine(folder, DataFiles.Anchors));
            return [.. file.ReadLines(file.Length())];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // One unreadable backup must not keep the others from being restored.
            return [];
        }
    }

    /// <summary>Null for the line of an ordinary anchor.</summary>
    public static PastRestore? ParseRestore(string line)
    {
        if (line.Split(' ') is not [var positionText, _, var timeText, "restored", ..])
        {
            return null;
        }

        var hasPosition = long.TryParse(positionText, CultureInfo.InvariantCulture, out var position);
        var hasTime = DateTimeOffset.TryParse(timeText, CultureInfo.InvariantCulture, out var time);
        return hasPosition && hasTime ? new(position, time) : null;
    }
}
