using System.Globalization;
using System.Text;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// <c>erased.log</c>: a line for each erasure with number, kind, owner and id, and one for each
/// <see cref="LoggedRemoval"/>. It has no names and no texts. A crash can leave an incomplete line at the end, which is
/// ignored.
/// </summary>
internal sealed class ErasureFile(string file)
{
    public bool Exists => File.Exists(file);

    /// <summary>All erasures in the file, oldest first.</summary>
    public IEnumerable<Erasure> ReadErasures() => ReadLines().Select(Parse).OfType<Erasure>();

    /// <summary>All removals in the file, and their reversals.</summary>
    public IEnumerable<LoggedRemoval> ReadRemovals() => ReadLines().Select(LoggedRemoval.Parse).OfType<LoggedRemoval>();

    /// <summary>The lines that have ended, because a server may be appending the last one.</summary>
    public IEnumerable<string> ReadCompleteLines() =>
        Exists ? File.ReadAllText(file, Encoding.Latin1).Split('\n').SkipLast(1) : [];

    /// <summary>Adds lines and syncs them to disk. Creates the file, also without any lines.</summary>
    public void AppendLines(IEnumerable<string> lines)
    {
        using var stream = PrivateFile.Open(file, FileMode.OpenOrCreate, FileShare.Read);
        var isNew = stream.Length == 0;
        stream.Seek(0, SeekOrigin.End);
        var text = string.Concat(lines.Select(it => $"{it}\n"));
        stream.Write(Encoding.ASCII.GetBytes($"{(EndsWithIncompleteLine(stream) ? "\n" : "")}{text}"));
        stream.Flush(flushToDisk: true);
        if (isNew)
        {
            DurableFiles.SyncToDisk(Path.GetDirectoryName(Path.GetFullPath(file))!);
        }
    }

    /// <summary>Copies the file to a new one, or does nothing if there is none.</summary>
    public void CopyTo(string other)
    {
        if (Exists)
        {
            new ErasureFile(other).AppendLines(ReadLines());
        }
    }

    private IEnumerable<string> ReadLines() => Exists ? File.ReadLines(file, Encoding.ASCII) : [];

    private static bool EndsWithIncompleteLine(FileStream stream)
    {
        if (stream.Length == 0)
        {
            return false;
        }

        stream.Seek(-1, SeekOrigin.End);
        return stream.ReadByte() != '\n';
    }

    private static Erasure? Parse(string line) =>
        line.Split(' ')
            is [
                var number,
                not (LoggedRemoval.Kind or LoggedRemoval.EditKind)
                and var kind,
                var owner,
                { Length: > 0 } id,
            ]
        && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var order)
            ? new(order, kind, owner == Erasure.NoOwner ? "" : owner, id)
            : null;
}
