namespace NetworkBackend.Shared.Journals;

internal static class MicrosecondClock
{
    /// <summary>The current time in whole microseconds, as both databases store it.</summary>
    public static DateTimeOffset Now(this TimeProvider clock)
    {
        var now = clock.GetUtcNow();
        return now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMicrosecond));
    }
}
