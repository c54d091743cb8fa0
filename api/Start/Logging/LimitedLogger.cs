using System.Collections.Concurrent;

namespace NetworkBackend.Api.Start.Logging;

/// <summary>
/// Removes the content of grain calls, and limits repeated warnings and errors. Entries are considered equal if they
/// have the same event, template and type of exception. Other levels are never limited.
/// </summary>
internal sealed partial class LimitedLogger(ILogger inner, TimeProvider clock) : ILogger
{
    /// <summary>
    /// The maximum number of distinct entries to track. Protects the memory from callers that build a new template for
    /// each entry.
    /// </summary>
    private const int MaxLines = 1_000;

    private readonly ConcurrentDictionary<(int Event, string? Template, Type? Exception), LogEntryThrottle> _lines =
        new();

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => inner.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (logLevel is LogLevel.Warning or LogLevel.Error && IsEnabled(logLevel))
        {
            if (_lines.Count > MaxLines)
            {
                _lines.Clear();
            }

            var throttle = _lines.GetOrAdd((eventId.Id, FindTemplate(state), exception?.GetType()), _ => new(clock));
            if (!throttle.TryAdmitEntry(out var leftOut))
            {
                return;
            }

            if (leftOut > 0)
            {
                LeftOut(inner, logLevel, leftOut);
            }
        }

        if (!IsEnabled(logLevel))
        {
            return;
        }

        var redactedException = GrainCallLogRedaction.Redact(exception);
        if (GrainCallLogRedaction.Redact(state) is { } values)
        {
            inner.Log(logLevel, eventId, values, redactedException, static (it, _) => it.ToString());
        }
        else
        {
            inner.Log(logLevel, eventId, state, redactedException, formatter);
        }
    }

    /// <summary>The template of an entry, which .NET's logging passes as the last value.</summary>
    private static string? FindTemplate<TState>(TState state) =>
        state is IReadOnlyList<KeyValuePair<string, object?>> { Count: > 0 } values
        && values[values.Count - 1] is { Key: "{OriginalFormat}", Value: string template }
            ? template
            : null;

    [LoggerMessage(Message = "{Number} entries like the next one were suppressed")]
    private static partial void LeftOut(ILogger logger, LogLevel level, long number);
}
