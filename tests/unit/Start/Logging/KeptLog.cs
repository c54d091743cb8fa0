using Microsoft.Extensions.Logging;

namespace NetworkBackend.Tests.Start.Logging;

/// <summary>Keeps what is logged, a line each, with the exception after it.</summary>
internal sealed class KeptLog : ILoggerFactory, ILogger
{
    public List<string> Lines { get; } = [];

    public List<Exception?> Exceptions { get; } = [];

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider)
    {
        // It is the only one.
    }

    public void Dispose()
    {
        // It holds nothing.
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        Lines.Add(formatter(state, exception));
        Exceptions.Add(exception);
    }
}
