namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>
/// Caches the last events of recently written streams, so that an append to them needs no query. Used by one loop only.
/// Outdated entries are harmless, because the insert checks version and hash.
/// </summary>
internal sealed class StreamHeads(int capacity)
{
    private readonly Dictionary<string, LinkedListNode<StreamHead>> heads = new(StringComparer.Ordinal);
    private readonly LinkedList<StreamHead> byUse = new();

    /// <summary>Other processes may have appended to streams whose cached event is not after this position.</summary>
    private long doubtful;

    public StreamHead? FindAtVersion(string stream, long version)
    {
        if (!heads.TryGetValue(stream, out var node) || node.Value.Version != version)
        {
            return null;
        }

        byUse.Remove(node);
        byUse.AddFirst(node);
        return node.Value;
    }

    /// <summary>The last event of a stream; null if another process may have appended since.</summary>
    public StreamHead? FindLastIfCurrent(string stream) =>
        heads.TryGetValue(stream, out var node) && node.Value.Position > doubtful
            ? FindAtVersion(stream, node.Value.Version)
            : null;

    /// <summary>Notes that another process has appended, up to this position.</summary>
    public void NoteOtherWriterUpTo(long position) => doubtful = position;

    public void Set(StreamHead head)
    {
        Evict(head.Stream);
        if (heads.Count >= capacity)
        {
            heads.Remove(byUse.Last!.Value.Stream);
            byUse.RemoveLast();
        }

        heads[head.Stream] = byUse.AddFirst(head);
    }

    public void Evict(string stream)
    {
        if (heads.Remove(stream, out var old))
        {
            byUse.Remove(old);
        }
    }
}

/// <summary>An event that the next append to a stream can follow.</summary>
/// <param name="Position">The event's position.</param>
/// <param name="Hash">The event's hash.</param>
/// <param name="WrittenByAppend">The append that wrote it.</param>
internal sealed record StreamHead(string Stream, long Version, long Position, byte[] Hash, Predecessor WrittenByAppend);
