using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Anchors prove the state of the event log at some positions. They are outside of the database, in <c>anchors.log</c>,
/// and reveal a truncated log and a database that was replaced by an older copy.
/// </summary>
internal sealed class Anchors(
    StorageOptions options,
    IDatabase database,
    JournalKey key,
    RestoreDueFile due,
    TimeProvider clock
) : IDisposable
{
    /// <summary>The one doubt that says nothing about the database.</summary>
    public const string Unreadable = "a line at the end of that file is unreadable";

    private const int Page = 10_000;
    private readonly SemaphoreSlim _writing = new(1);
    private readonly AnchorFile _file = new(Path.Combine(options.DataFolder, DataFiles.Anchors));

    /// <summary>The position of the last anchor; 0 for none.</summary>
    public long LastAnchoredPosition() => _file.ReadLastTwoAnchors() is [.., { } last] ? last.Position : 0;

    /// <summary>Adds an anchor at the end of the event log, if there are new events.</summary>
    /// <exception cref="InvalidDataException">The log is shorter than its last anchor.</exception>
    public async Task AddAnchor(CancellationToken cancellation)
    {
        await _writing.WaitAsync(cancellation);
        try
        {
            var last = _file.ReadLastTwoAnchors() is [.., var anchor]
                ? anchor ?? throw new InvalidDataException("the last line of anchors.log is unreadable")
                : Anchor.BeforeFirst;
            var head = await ReadHeadPosition(cancellation);
            if (head < last.Position)
            {
                throw new InvalidDataException($"the event log ends at position {head}, before its last anchor");
            }

            if (head > last.Position && await ComputeDigest(last, head, cancellation) is { } digest)
            {
                _file.AppendLine($"{head} {digest} {clock.GetUtcNow():O}");
            }
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>How the event log differs from its last anchor, as half a sentence; null if it matches.</summary>
    public async Task<string?> DescribeMismatch(CancellationToken cancellation)
    {
        var lines = _file.ReadLastTwoAnchors();
        if (lines.Contains(null))
        {
            return Unreadable;
        }

        if (lines is not [.., { } last])
        {
            return null;
        }

        var head = await ReadHeadPosition(cancellation);
        if (head < last.Position)
        {
            return $"the event log ends at position {head}, but there is an anchor at {last.Position}";
        }

        var before = last.StartsChain || lines.Length == 1 ? Anchor.BeforeFirst : lines[0]!;
        return await ComputeDigest(before, last.Position, cancellation) == last.Digest
            ? null
            : $"the events up to position {last.Position} do not match their anchor";
    }

    /// <summary>Starts a new chain of anchors after a restore.</summary>
    /// <exception cref="StartRefusedException">An event is missing.</exception>
    public async Task BeginNewChain(long epoch, CancellationToken cancellation)
    {
        var head = await ReadHeadPosition(cancellation);
        var digest = await ComputeDigest(Anchor.BeforeFirst, head, cancellation)
            ?? throw new StartRefusedException(
                "The event log in this database is not intact: --verify shows the first problem."
            );
        _file.AppendLine($"{head} {digest} {clock.GetUtcNow():O} restored {epoch}");
    }

    /// <summary>Compares the event log with the anchors since the last restore, beginning after one of them.</summary>
    /// <param name="after">The position of the last compared anchor; 0 to begin.</param>
    /// <param name="maxEvents">Anchors over more events than this are skipped.</param>
    /// <param name="isLate">Called after each anchor; true stops.</param>
    /// <param name="cancellation">Stops the comparison.</param>
    /// <returns>The position to continue after, if there are more; a skipped anchor; and the first mismatch.</returns>
    public async Task<(long? Next, long? Left, JournalBreak? Break)> VerifyAgainstJournal(
        long after,
        long maxEvents,
        Func<bool> isLate,
        CancellationToken cancellation
    )
    {
        // In this order: anchors that are added meanwhile may be beyond this head.
        var length = due.ApplicableAnchorsLength ?? _file.Length();
        var head = await ReadHeadPosition(cancellation);
        var last = Anchor.BeforeFirst;
        long? left = null;
        foreach (var lastAnchor in _file.ReadAnchorsUpToLength(length).Skip(IndexOfLastRestore(length)))
        {
            if (lastAnchor is not { } anchor)
            {
                return (
                    null,
                    left,
                    new(last.Position + 1, Stream: null, Version: null, "A line of anchors.log is unreadable.")
                );
            }

            if (anchor.Position > head && (options.IsBackupCopy || due.Exists))
            {
                return (null, left, null);
            }

            if (anchor.Position > head)
            {
                return (
                    null,
                    left,
                    new(
                        head + 1,
                        Stream: null,
                        Version: null,
                        $"The event log ends at position {head}, but there is an anchor at {anchor.Position}."
                    )
                );
            }

            if (anchor.Position > after)
            {
                if (last.Position > after && isLate())
                {
                    return (last.Position, left, null);
                }

                if (anchor.Position - last.Position > maxEvents)
                {
                    left ??= anchor.Position;
                }
                else if (await ComputeDigest(last, anchor.Position, cancellation) != anchor.Digest)
                {
                    return (
                        null,
                        left,
                        new(
                            last.Position + 1,
                            Stream: null,
                            Version: null,
                            $"The events from {last.Position + 1} to {anchor.Position} do not match their anchor."
                        )
                    );
                }
            }

            last = anchor;
        }

        return (null, left, null);
    }

    public void Dispose() => _writing.Dispose();

    private int IndexOfLastRestore(long length) =>
        _file
            .ReadAnchorsUpToLength(length)
            .Index()
            .Where(it => it.Item is { StartsChain: true })
            .Select(it => it.Index)
            .LastOrDefault();

    /// <summary>The keyed digest over an anchor and the hashes after it; null if an event is missing.</summary>
    private async Task<string?> ComputeDigest(Anchor from, long to, CancellationToken cancellation)
    {
        using var digest = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key.Bytes);
        digest.AppendData(Encoding.ASCII.GetBytes(from.Digest));
        for (var after = from.Position; after < to; after += Page)
        {
            var until = Math.Min(after + Page, to);
            var hashes = await database.Read(
                Statement.Of(
                    $"SELECT hash FROM journal WHERE position > {after} AND position <= {until} ORDER BY position"
                ),
                row => row.Bytes("hash"),
                cancellation
            );
            if (hashes.Length != until - after)
            {
                return null;
            }

            foreach (var hash in hashes)
            {
                digest.AppendData(hash);
            }
        }

        return Convert.ToHexStringLower(digest.GetHashAndReset());
    }

    private async Task<long> ReadHeadPosition(CancellationToken cancellation)
    {
        var positions = await database.Read(
            Statement.Of($"SELECT position FROM journal_head"),
            row => row.Long("position"),
            cancellation
        );
        return positions[0];
    }
}
