using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace NetworkBackend.Keys;

/// <summary>
/// Records the last use of each key, rounded to the hour. Precise enough to find unused keys, and cheap.
/// </summary>
internal sealed partial class KeyUsage(IEventStore store, TimeProvider clock, ILogger<KeyUsage> log) : ISingleton
{
    private static readonly TimeSpan grain = TimeSpan.FromHours(1);

    // One entry for each key used since the process started, so never more than there are key grains.
    private readonly ConcurrentDictionary<KeyId, DateTimeOffset> _written = new();

    /// <summary>Records a use of the key. Never throws, because authentication must not fail because of it.</summary>
    public async Task RecordUse(KeyId key)
    {
        var now = clock.Now();
        DateTimeOffset hour = new(now.Ticks - (now.Ticks % grain.Ticks), TimeSpan.Zero);
        if (_written.TryGetValue(key, out var last) && last == hour)
        {
            return;
        }

        _written[key] = hour;
        try
        {
            var use = Statement.Of(
                $"INSERT INTO key_use (id, at) VALUES ({key.Value}, {hour}) ON CONFLICT (id) DO UPDATE SET at = excluded.at WHERE key_use.at < excluded.at"
            );
            await store.Write([use], now, CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            _written.TryRemove(key, out _);
            NotWritten(e);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The last use of a key could not be recorded")]
    private partial void NotWritten(Exception e);
}
