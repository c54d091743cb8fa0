namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>
/// Caches the last events of recently written streams, so that an append to them needs no query. Used by one loop only.
/// Outdated entries are harmless, because the insert checks version and hash.
/// </summary>
internal sealed class StreamHeads(int capacity)
{
    private readonly Dictionary<string, LinkedListNode<StreamHead>> _heads = new(StringComparer.Ordinal);
    private readonly LinkedList<StreamHead> _byUse = new();

    /// <summary>Other processes may have appended to streams whose cached event is not after this position.</summary>
    private long _doubtful;

    public StreamHead? FindAtVersion(string stream, long version)
    {
        if (!_heads.TryGetValue(stream, out var node) || node.Value.Version != version)
        {
            return null;
        }

        _byUse.Remove(node);
        _byUse.AddFirst(node);
        return node.Value;
    }

    /// <summary>The last event of a stream; null if another process may have appended since.</summary>
    public StreamHead? FindLastIfCurrent(string stream) =>
        _heads.TryGetValue(stream, out var node) && node.Value.Position > _doubtful
            ? FindAtVersion(stream, node.Value.Version)
            : null;

    /// <summary>Notes that another process has appended, up to this position.</summary>
    public void NoteOtherWriterUpTo(long position) => _doubtful = position;

    public void Set(StreamHead head)
    {
        Evict(head.Stream);
        if (_heads.Count >= capacity)
        {
            _heads.Remove(_byUse.Last!.Value.Stream);
            _byUse.RemoveLast();
        }

        _heads[head.Stream] = _byUse.AddFirst(head);
    }

    public void Evict(string stream)
    {
        if (_heads.Remove(stream, out var old))
        {
            _byUse.Remove(old);
        }
    }
}

/// <summary>An event that the next append to a stream can follow.</summary>
/// <param name="WrittenByAppend">The append that wrote it.</param>
internal sealed record StreamHead(string Stream, long Version, long Position, byte[] Hash, Predecessor WrittenByAppend);
