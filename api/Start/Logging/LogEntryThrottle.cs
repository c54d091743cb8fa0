namespace NetworkBackend.Api.Start.Logging;

/// <summary>Limits a log entry to ten times a minute, and to once a minute while it exceeds that.</summary>
internal sealed class LogEntryThrottle(TimeProvider clock)
{
    private const int MaxPerWindow = 10;
    private static readonly TimeSpan window = TimeSpan.FromMinutes(1);
    private readonly Lock _gate = new();
    private long _began = clock.GetTimestamp();
    private int _limit = MaxPerWindow;
    private int _written;
    private long _leftOut;

    /// <param name="leftOut">The number of entries suppressed since the last one written. Reported once.</param>
    public bool TryAdmitEntry(out long leftOut)
    {
        lock (_gate)
        {
            leftOut = 0;
            if (clock.GetElapsedTime(_began) >= window)
            {
                _began = clock.GetTimestamp();
                _written = 0;
                _limit = _leftOut > 0 ? 1 : MaxPerWindow;
            }

            if (_written >= _limit)
            {
                _leftOut++;
                return false;
            }

            _written++;
            leftOut = _leftOut;
            _leftOut = 0;
            return true;
        }
    }
}
