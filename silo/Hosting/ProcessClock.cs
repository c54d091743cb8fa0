#if FAILURE_POINTS
using System.Globalization;

#endif
namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// The clock of a server. In a test build, <c>NETWORK_CLOCK_STARTS</c> sets it to an instant at the start, so that data of an earlier release can be read
/// before its deadlines have passed. Release builds always use the system's.
/// </summary>
internal static class ProcessClock
{
#if FAILURE_POINTS
    public static TimeProvider Current { get; } = Environment.GetEnvironmentVariable("NETWORK_CLOCK_STARTS") is { Length: > 0 } instant
        ? StartingAt(DateTimeOffset.Parse(instant, CultureInfo.InvariantCulture))
        : TimeProvider.System;
#else
    public static TimeProvider Current => TimeProvider.System;
#endif

    /// <summary>A running clock that shows this instant now.</summary>
    public static TimeProvider StartingAt(DateTimeOffset instant) => new Shifted(instant - TimeProvider.System.GetUtcNow());

    private sealed class Shifted(TimeSpan by) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + by;
    }
}
