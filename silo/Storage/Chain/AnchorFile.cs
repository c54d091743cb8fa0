using System.Globalization;
using System.Text;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>Proves the state of the event log at a position.</summary>
/// <param name="Digest">A keyed digest over the previous anchor and the hashes of all events since.</param>
/// <param name="StartsChain">
/// True if it has no previous anchor: the very first one, and the first after a restore.
/// </param>
internal sealed record Anchor(long Position, string Digest, bool StartsChain)
{
    /// <summary>The predecessor of the first anchor.</summary>
    public static Anchor BeforeFirst { get; } = new(0, Convert.ToHexStringLower(HashedEvent.Beginning), true);
}

/// <summary>
/// <c>anchors.log</c>: one line for each anchor, with position, digest and time, and after a restore also
/// <c>restored</c> and the new epoch. A crash can leave an incomplete line at the end, which is ignored.
/// </summary>
internal sealed class AnchorFile(string file)
{
    // In bytes; longer than two lines.
    private const int Tail = 4096;

    /// <summary>The last two lines in order, or fewer; null for an unreadable line.</summary>
    public ImmutableArray<Anchor?> ReadLastTwoAnchors()
    {
        if (!File.Exists(file))
        {
            return [];
        }

        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var end = LengthOfCompleteLines(stream);
        var bytes = new byte[Math.Min(Tail, end)];
        stream.Position = end - bytes.Length;
        stream.ReadExactly(bytes);
        var lines = Encoding.ASCII.GetString(bytes).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return [.. lines[Math.Max(0, lines.Length - 2)..].Select(Parse)];
    }

    /// <summary>
    /// All lines up to a length, so without those that are added meanwhile; null for an unreadable line.
    /// </summary>
    public IEnumerable<Anchor?> ReadAnchorsUpToLength(long length) =>
        ReadLines(length).Where(it => it.Length > 0).Select(Parse);

    /// <summary>The length of the lines before the first restore at or after an offset, in bytes.</summary>
    public long LengthBeforeNextRestore(long after)
    {
        long end = 0;
        foreach (var line in ReadLines(Length()))
        {
            if (end >= after && Parse(line) is { StartsChain: true })
            {
                break;
            }

            end += line.Length + 1;
        }

        return end;
    }

    /// <summary>The length of all complete lines, in bytes.</summary>
    public long Length()
    {
        if (!File.Exists(file))
        {
            return 0;
        }

        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        return LengthOfCompleteLines(stream);
    }

    /// <summary>Copies all complete lines to a new file, or does nothing if there are none.</summary>
    public void CopyTo(string other) => CopyTo(other, Length());

    /// <summary>Copies the lines up to a length to a new file.</summary>
    public void CopyTo(string other, long length)
    {
        if (length > 0)
        {
            using var from = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using var to = PrivateFile.Open(other, FileMode.CreateNew);
            for (var left = length; left > 0; )
            {
                var some = new byte[Math.Min(left, 65_536)];
                from.ReadExactly(some);
                to.Write(some);
                left -= some.Length;
            }

            to.Flush(flushToDisk: true);
        }
    }

    /// <summary>Adds a line and syncs it to disk.</summary>
    public void AppendLine(FormattableString line)
    {
        using var stream = PrivateFile.Open(file, FileMode.OpenOrCreate, FileShare.Read);
        stream.Position = LengthOfCompleteLines(stream);
        stream.SetLength(stream.Position);
        stream.Write(Encoding.ASCII.GetBytes($"{FormattableString.Invariant(line)}\n"));
        stream.Flush(flushToDisk: true);
    }

    /// <summary>The text of all lines up to a length.</summary>
    public IEnumerable<string> ReadLines(long length)
    {
        if (length == 0)
        {
            yield break;
        }

        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var reader = new StreamReader(stream, Encoding.ASCII);
        for (long read = 0; read < length && reader.ReadLine() is { } line; read += line.Length + 1)
        {
            yield return line;
        }
    }

    private static Anchor? Parse(string line) =>
        line.Split(' ') is [var position, var digest, .. var rest]
        && long.TryParse(position, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new(number, digest, rest is [_, "restored", ..])
            : null;

    private static long LengthOfCompleteLines(FileStream stream)
    {
        for (var end = stream.Length; end > 0; end--)
        {
            stream.Position = end - 1;
            if (stream.ReadByte() == '\n')
            {
                return end;
            }
        }

        return 0;
    }
}
