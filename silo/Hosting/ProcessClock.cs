#if FAILURE_POINTS
using System.Globalization;

#endif
namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// The clock of a server. Users' builds always have the system's. In a test build, <c>NETWORK_CLOCK_STARTS</c> sets it
/// to an instant at the start. <c>NETWORK_CLOCK_SHIFT</c> instead adds a time span to the system's clock, so that
/// several processes agree.
/// </summary>
internal static class ProcessClock
{
#if FAILURE_POINTS
    public static TimeProvider Current { get; } =
        (ReadEnvironmentVariable("NETWORK_CLOCK_STARTS"), ReadEnvironmentVariable("NETWORK_CLOCK_SHIFT")) switch
        {
            ({ Length: > 0 } instant, _) => StartingAt(DateTimeOffset.Parse(instant, CultureInfo.InvariantCulture)),
            (_, { Length: > 0 } shift) => ShiftedBy(TimeSpan.Parse(shift, CultureInfo.InvariantCulture)),
            _ => TimeProvider.System,
        };

    private static string? ReadEnvironmentVariable(string name) => Environment.GetEnvironmentVariable(name);
#else
    public static TimeProvider Current => TimeProvider.System;
#endif

    /// <summary>A running clock that shows this instant now.</summary>
    public static TimeProvider StartingAt(DateTimeOffset instant) =>
        ShiftedBy(instant - TimeProvider.System.GetUtcNow());

    /// <summary>A running clock that is this much ahead of the system's.</summary>
    public static TimeProvider ShiftedBy(TimeSpan shift) => new ShiftedSystemClock(shift);

    private sealed class ShiftedSystemClock(TimeSpan by) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + by;
    }
}
