using System.Globalization;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests;

/// <summary>
/// The running clock of tests and of the servers that they start. It begins on the same day in every run, unless <c>NETWORK_TEST_DAY</c>
/// names another instant.
/// </summary>
internal static class TestClock
{
    /// <summary>A Tuesday morning, weeks from any holiday and with no change of the clocks ahead.</summary>
    public static DateTimeOffset OrdinaryDay { get; } = new(2026, 11, 3, 8, 0, 0, TimeSpan.Zero);

    /// <summary>The system's clock, for what other programs compare with theirs: certificates, and PostgreSQL's <c>now()</c>.</summary>
#pragma warning disable RS0030 // This is the one place that names it.
    public static TimeProvider Real => TimeProvider.System;
#pragma warning restore RS0030

    /// <summary>How far it is ahead of the system's clock.</summary>
    public static TimeSpan Shift { get; } = FirstInstant() - Real.GetUtcNow();

    public static TimeProvider Provider { get; } = ProcessClock.ShiftedBy(Shift);

    public static DateTimeOffset Now => Provider.GetUtcNow();

    private static DateTimeOffset FirstInstant() =>
        Environment.GetEnvironmentVariable("NETWORK_TEST_DAY") is { Length: > 0 } instant
            ? DateTimeOffset.Parse(instant, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal)
            : OrdinaryDay;
}
