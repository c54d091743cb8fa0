using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Api.Http.Auth;

/// <summary>
/// Remembers credentials that were valid at their last lookup, as hashes. The size is limited, and the least recently
/// used ones are dropped.
/// </summary>
internal sealed class ValidCredentialCache(int generation = 10_000)
{
    private readonly Lock _rotating = new();

    // Used hashes are in the newer half. When it is full, it replaces the older one.
    private volatile ConcurrentDictionary<UInt128, byte> _newer = new();
    private volatile ConcurrentDictionary<UInt128, byte> _older = new();

    /// <summary>The number of hashes.</summary>
    internal int Count => _newer.Count + _older.Count;

    public bool Contains(string token)
    {
        var hash = HashOf(token);
        return _newer.ContainsKey(hash) || _older.ContainsKey(hash);
    }

    /// <summary>Records whether a credential was valid.</summary>
    public void RecordValidity(string token, bool isValid)
    {
        var hash = HashOf(token);
        if (!isValid)
        {
            _newer.TryRemove(hash, out _);
            _older.TryRemove(hash, out _);
        }
        else if (!_newer.ContainsKey(hash) && _newer.TryAdd(hash, 0))
        {
            RotateGenerations();
        }
    }

    private void RotateGenerations()
    {
        lock (_rotating)
        {
            if (_newer.Count >= generation)
            {
                _older = _newer;
                _newer = new();
            }
        }
    }

    /// <summary>Half of a SHA-256, which is enough to prevent collisions with an unknown credential.</summary>
    private static UInt128 HashOf(string token)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(token), hash);
        return BinaryPrimitives.ReadUInt128BigEndian(hash);
    }
}
