using System.Collections.Concurrent;

namespace NetworkBackend.Api.Start.Logging;

/// <summary>
/// Creates loggers that write the same warning or error a few times a minute and count the rest. While a database or
/// another server is unavailable, the same errors occur many times a second.
/// </summary>
internal sealed class LimitedLoggerFactory(ILoggerFactory inner, TimeProvider clock) : ILoggerFactory
{
    private readonly ConcurrentDictionary<string, LimitedLogger> _loggers = new(StringComparer.Ordinal);

    public ILogger CreateLogger(string categoryName) =>
        _loggers.GetOrAdd(categoryName, name => new(inner.CreateLogger(name), clock));

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    public void Dispose() => inner.Dispose();
}
