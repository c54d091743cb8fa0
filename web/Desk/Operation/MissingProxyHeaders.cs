using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The headers that a reverse proxy has lately not passed to this gateway. Thread-safe.</summary>
internal sealed class MissingProxyHeaders(TimeProvider clock) : ISingleton
{
    /// <summary>The warning ends by itself after the proxy is corrected.</summary>
    private static readonly TimeSpan retention = TimeSpan.FromMinutes(15);

    private readonly ConcurrentDictionary<string, DateTimeOffset> _noted = [];

    public ImmutableArray<string> Names => [.. _noted.Keys.Where(IsNoted).Order(StringComparer.Ordinal)];

    /// <summary>Returns true if the header was not known to be missing.</summary>
    public bool Note(string header)
    {
        var isNew = !IsNoted(header);
        _noted[header] = clock.GetUtcNow();
        return isNew;
    }

    private bool IsNoted(string header) =>
        _noted.TryGetValue(header, out var at) && (clock.GetUtcNow() - at).Duration() < retention;
}
