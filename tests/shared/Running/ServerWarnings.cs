using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace NetworkBackend.Tests.Running;

/// <summary>
/// The newest warnings and errors of the servers of one test collection. Its tests run one after the other, so the
/// lines since the last test belong to the current one.
/// </summary>
internal sealed class ServerWarnings : ILoggerProvider
{
    private const int MaxLines = 20;
    private static readonly AsyncLocal<ServerWarnings?> current = new();
    private readonly ConcurrentQueue<string> _lines = [];

    /// <summary>
    /// Those of the running collection. Take it when a server starts: its threads do not know their collection.
    /// </summary>
    public static ServerWarnings Current
    {
        get => current.Value ?? new();
        set => current.Value = value;
    }

    public IReadOnlyCollection<string> Lines => _lines;

    public void Add(string line)
    {
        _lines.Enqueue(line.ReplaceLineEndings(" "));
        if (_lines.Count > MaxLines)
        {
            _lines.TryDequeue(out _);
        }
    }

    public void Clear() => _lines.Clear();

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    public void Dispose()
    {
        // The lines are needed after the server has stopped.
    }

    private sealed class Logger(ServerWarnings warnings, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (IsEnabled(logLevel))
            {
                var cause = exception is null ? "" : $" ({exception.GetType().Name}: {exception.Message})";
                warnings.Add($"{logLevel}: {category}: {formatter(state, exception)}{cause}");
            }
        }
    }
}
