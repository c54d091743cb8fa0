using Microsoft.Extensions.Logging;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Notifications;

/// <summary>Connects to the mail server after a start or a failed connection, and again until that succeeds.</summary>
/// <remarks>
/// Messages never wait for it. Only the <see cref="Mailer"/> and its deliveries call it, so it needs no lock.
/// </remarks>
internal sealed partial class MailServerProbe(IMailSender mailSender, TimeProvider clock, ILogger<MailServerProbe> log)
    : ISingleton
{
    private static readonly TimeSpan timeout = TimeSpan.FromMinutes(1);

    private Task _attempt = Task.CompletedTask;
    private DateTimeOffset _nextAttempt;
    private int _failures;

    public bool HasLastConnectionSucceeded { get; private set; }

    /// <summary>Why the last connection failed; null if it succeeded, or there was none.</summary>
    public MailServerTrouble? ConnectionTrouble { get; private set; }

    /// <summary>Starts an attempt in the background, if one is due.</summary>
    public void RunIfDue()
    {
        // An attempt that is too far ahead was planned by a wrong clock.
        var wait = _nextAttempt - clock.GetUtcNow();
        var isDue = wait <= TimeSpan.Zero || wait > ClockWatch.Tolerance;
        if (isDue && !HasLastConnectionSucceeded && _attempt.IsCompleted)
        {
            _attempt = TryConnect();
        }
    }

    public void RecordSuccess()
    {
        HasLastConnectionSucceeded = true;
        ConnectionTrouble = null;
        _failures = 0;
    }

    public void RecordFailure(string reason)
    {
        var now = clock.Now();
        HasLastConnectionSucceeded = false;
        ConnectionTrouble = new(ConnectionTrouble?.Since ?? now, reason);
        _failures++;
        _nextAttempt = now + MailRetrySchedule.PauseAfterServerFailures(_failures);
    }

    private async Task TryConnect()
    {
        using CancellationTokenSource limit = new(timeout, clock);
        await using var connection = mailSender.Connect();
        try
        {
            await connection.Probe(limit.Token);
            RecordSuccess();
        }
        catch (MailException e)
        {
            RecordFailure(e.Message);
            NotConnected(e.Message, _nextAttempt);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "No e-mail is sent: {Reason}. It is tried again at {Next:u}")]
    private partial void NotConnected(string reason, DateTimeOffset next);
}
