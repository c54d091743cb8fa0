using System.Globalization;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests;

/// <summary>
/// The running clock of tests and of the servers that they start. It begins on the same day in every run, unless
/// <c>NETWORK_TEST_DAY</c> names another instant.
/// </summary>
/// <remarks>
/// <para>Opening hours, holidays and deadlines depend on the date. A test on the system's clock could pass or fail
/// depending on the day on which it runs.</para>
/// <para>Tests, their silos and their server processes share one running clock, which is shifted to an ordinary
/// Tuesday. The linter refuses <c>TimeProvider.System</c> in tests.</para>
/// <para>Only test builds can shift their clock.</para>
/// <para>A bug that appears only on certain days is therefore found by the long test run (<c>--long</c>), and not by
/// the tests that run for every change. Tests of certificates, generated clients and the rolling upgrade use the
/// system's clock, because they involve TLS, webhook libraries and earlier releases of the server, whose clocks the
/// tests cannot shift.</para>
/// <para>Rejected alternative: A frozen clock. It would give all events the same time, and deadlines would never pass.
/// A test that needs a frozen clock sets one up itself.</para>
/// <para>Rejected alternative: libfaketime. It would also shift the clocks of PostgreSQL and browsers, but every
/// contributor would have to install it, and a test that is started without the test script would not use it.</para>
/// </remarks>
internal static class TestClock
{
    /// <summary>A Tuesday morning, weeks from any holiday and with no change of the clocks ahead.</summary>
    public static DateTimeOffset OrdinaryDay { get; } = new(2026, 11, 3, 8, 0, 0, TimeSpan.Zero);

    /// <summary>
    /// The system's clock, for what other programs compare with theirs: certificates, and PostgreSQL's <c>now()</c>.
    /// </summary>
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
