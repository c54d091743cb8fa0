using Microsoft.Extensions.Logging;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Installations;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>When the server doubts its clock, and when it counts as having been down.</summary>
/// <param name="JumpThreshold">A clock that is further ahead of the last trusted time is doubted.</param>
/// <param name="DowntimeThreshold">
/// A longer gap is downtime. A running server notes the time several times within it.
/// </param>
internal sealed record ClockLimits(TimeSpan JumpThreshold, TimeSpan DowntimeThreshold)
{
    public static ClockLimits Default { get; } = new(TimeSpan.FromDays(30), TimeSpan.FromMinutes(3));
}

/// <summary>
/// Compares this silo's clock with the last trusted time, which is in the database. A doubted time is never stored
/// there.
/// </summary>
/// <remarks>
/// <para>A wrong system clock could trigger deadlines and erase data too early. So each silo stores the current time in
/// the database every minute, and compares its clock with that time before it acts on a deadline or deletes old data.
/// The server cannot tell a wrong clock from a long downtime. If the clock is more than 30 days ahead of the stored
/// time, the server therefore keeps serving requests, but postpones deadlines and deletions for a day, or until the
/// operator confirms the time. That day is measured with the monotonic clock, which a change of the system's time does
/// not affect.</para>
/// <para>The stored time also tells the server that it has been down. Participants who missed a deadline during the
/// downtime, such as for accepting a seat, then get more time. Other deadlines are not extended, because staff can
/// repair the effects of missing them.</para>
/// <para>Rejected alternative: Refuse to start when the clock is far ahead. After a long downtime, the site would stay
/// unavailable although the clock is right.</para>
/// <para>Rejected alternative: Postpone deletions until the operator confirms the time, however long that takes. If the
/// operator missed the warning, the server would keep participants' names indefinitely.</para>
/// </remarks>
internal sealed partial class ClockWatch(
    IReadModel readModel,
    IEventStore store,
    ClockLimits limits,
    TimeProvider clock,
    ILogger<ClockWatch> log
) : ISingleton
{
    /// <summary>A clock that differs more than this from the expected time has been set.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromHours(1);

    /// <summary>The row of <c>installation</c> with the last trusted time.</summary>
    public const string Trusted = "clock-trusted";

    private const string Resumed = "clock-resumed";
    private static readonly TimeSpan steadyRun = TimeSpan.FromDays(1);

    private volatile ClockReading? _trusted;
    private volatile ClockReading? _firstDoubted;

    /// <summary>
    /// True if the clock is too far ahead of what the last <see cref="VerifyClockAndStoreTime"/> found. It needs no
    /// query.
    /// </summary>
    public bool IsClockSuspectedWrong => clock.GetUtcNow() - _trusted?.WallClockTime > limits.JumpThreshold;

    /// <summary>The time for deletion by age: it stands still while the clock is doubted.</summary>
    public DateTimeOffset NowOrLastTrustedTime => IsClockSuspectedWrong ? _trusted!.WallClockTime : clock.Now();

    /// <summary>The last trusted time, or that of the last event if an earlier release has stored none.</summary>
    public static async Task<DateTimeOffset?> ReadLastTrustedTime(IReadModel readModel, CancellationToken cancellation)
    {
        if (await InstallationTimes.Read(readModel, Trusted, cancellation) is { } trusted)
        {
            return trusted;
        }

        var last = await readModel.Query(
            $"SELECT at FROM journal ORDER BY position DESC LIMIT 1",
            row => row.TimeOrNull("at"),
            cancellation
        );
        return last.FirstOrDefault();
    }

    /// <summary>Returns true, and notes the time, if the clock can be trusted.</summary>
    public async Task<bool> VerifyClockAndStoreTime(CancellationToken cancellation)
    {
        var trusted = await ReadOrInitialiseTrustedTime(cancellation);
        var now = clock.Now();
        if (now - trusted > limits.JumpThreshold && !HasRunSteadily(trusted, now))
        {
            _trusted = new(trusted, clock.GetTimestamp());
            return false;
        }

        await StoreTrustedAndResumedTimes(trusted, now, cancellation);
        return true;
    }

    /// <summary>Trusts the clock if it still shows about the time that an operator has seen.</summary>
    public async Task<bool> AcceptOperatorConfirmedTime(DateTimeOffset seen, CancellationToken cancellation)
    {
        var now = clock.Now();
        if ((now - seen).Duration() > Tolerance)
        {
            return false;
        }

        await StoreTrustedAndResumedTimes(await ReadOrInitialiseTrustedTime(cancellation), now, cancellation);
        return true;
    }

    /// <summary>What operators see. It writes nothing, so it also works on a full disk.</summary>
    public async Task<ClockStatus> ReadStatus(CancellationToken cancellation)
    {
        var now = clock.Now();
        var trusted = await ReadLastTrustedTime(readModel, cancellation) ?? now;
        return new(now, trusted, IsDoubted: now - trusted > limits.JumpThreshold);
    }

    /// <summary>When the last downtime or doubt ended; null if there was none.</summary>
    public Task<DateTimeOffset?> ReadLastResumedAt(CancellationToken cancellation) =>
        InstallationTimes.Read(readModel, Resumed, cancellation);

    private async Task<DateTimeOffset> ReadOrInitialiseTrustedTime(CancellationToken cancellation)
    {
        if (await InstallationTimes.Read(readModel, Trusted, cancellation) is { } trusted)
        {
            return trusted;
        }

        // Stored at once, because later events can have a wrong time.
        var first = await ReadLastTrustedTime(readModel, cancellation) ?? clock.Now();
        await store.Write([InstallationTimes.SetStatement(Trusted, first)], clock.Now(), cancellation);
        return first;
    }

    private async Task StoreTrustedAndResumedTimes(
        DateTimeOffset before,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var gap = (now - before).Duration();
        if (gap > limits.DowntimeThreshold)
        {
            await store.Write(
                [
                    InstallationTimes.SetStatement(Trusted, now),
                    InstallationTimes.SetStatement(Resumed, now),
                    .. Downtimes.RecordStatements(before, now),
                ],
                now,
                cancellation
            );
        }
        else if (gap > limits.DowntimeThreshold / 4)
        {
            await store.Write([InstallationTimes.SetStatement(Trusted, now)], now, cancellation);
        }

        _trusted = new(now, clock.GetTimestamp());
        if (_firstDoubted is not null)
        {
            _firstDoubted = null;
            TrustedAgain(now);
        }
    }

    /// <summary>Measured without the doubted clock. Another jump or a restart begins the day again.</summary>
    private bool HasRunSteadily(DateTimeOffset trusted, DateTimeOffset now)
    {
        if (_firstDoubted is { } first)
        {
            var elapsed = clock.GetElapsedTime(first.MonotonicTimestamp);
            if ((now - first.WallClockTime - elapsed).Duration() <= Tolerance)
            {
                return elapsed >= steadyRun;
            }
        }

        _firstDoubted = new(now, clock.GetTimestamp());
        Doubted(now, trusted);
        return false;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The clock shows {Now:u}, but the last trusted time is {Trusted:u}. Deadlines and deletion by age wait for a day. Correct the clock, or confirm it at /drift"
    )]
    private partial void Doubted(DateTimeOffset now, DateTimeOffset trusted);

    [LoggerMessage(LogLevel.Information, "The clock is trusted again at {Now:u}. Deadlines and deletion by age go on")]
    private partial void TrustedAgain(DateTimeOffset now);

    private sealed record ClockReading(DateTimeOffset WallClockTime, long MonotonicTimestamp);
}
