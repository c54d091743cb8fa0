using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Notifications;

/// <summary>
/// Sends the messages that are due, several at a time: while the mail server thinks about one, the others go on. The
/// <see cref="Mailer"/> runs it on one silo.
/// </summary>
internal sealed partial class MailDelivery(
    MailQueue queue,
    MailWriters writers,
    IMailSender mailSender,
    MailServerProbe probe,
    MailRefusalRecord refusalRecord,
    TimeProvider clock,
    ClockWatch clockWatch,
    ILogger<MailDelivery> log
) : ISingleton
{
    /// <summary>Large providers refuse more than three connections of one account.</summary>
    private const int Connections = 3;

    /// <summary>
    /// After so many refusals in a row the mail server may want fewer messages. The others wait a moment, instead of
    /// being refused, too.
    /// </summary>
    private const int TooMany = 5;
    private static readonly TimeSpan moment = TimeSpan.FromMinutes(1);

    /// <summary>
    /// If new messages to so many people fail, and none arrives between them, the cause is hardly their addresses.
    /// </summary>
    private const int ManyRecipients = 3;

    private readonly ConcurrentDictionary<string, bool> _failedSinceLastArrival = [];
    private readonly Task[] _senders = [.. Enumerable.Repeat(Task.CompletedTask, Connections)];
    private readonly ConcurrentDictionary<string, bool> _taken = [];

    /// <summary>Messages that have arrived while the database did not answer.</summary>
    private readonly ConcurrentDictionary<(string Recipient, string Type, DateTimeOffset At), WrittenMail> _arrived =
    [];
    private DateTimeOffset _resumes;
    private int _failures;
    private int _refusals;
    private volatile bool _isEnding;

    /// <summary>A pause that ends too far ahead was set by a wrong clock.</summary>
    private bool IsPaused => _resumes > clock.GetUtcNow() && _resumes < clock.GetUtcNow() + ClockWatch.Tolerance;

    /// <summary>
    /// Starts to send. The task completes when nothing more is due. That can take long, and this can be called again
    /// meanwhile.
    /// </summary>
    public Task StartSending()
    {
        _isEnding = false;
        for (var i = 0; i < Connections; i++)
        {
            if (_senders[i].IsCompleted)
            {
                _senders[i] = SendDueMailsUntilNoneLeft();
            }
        }

        return Task.WhenAll(_senders);
    }

    /// <summary>
    /// Takes no further messages. The task completes when the mail server has answered for those that it has.
    /// </summary>
    public Task FinishSending()
    {
        _isEnding = true;
        return Task.WhenAll(_senders);
    }

    /// <summary>
    /// Makes the waiting messages due if the mail server is known to refuse them. Returns false if the database failed.
    /// </summary>
    public async Task<bool> TryMakeRefusedMailsDue(CancellationToken cancellation)
    {
        try
        {
            if (await refusalRecord.Read(cancellation) is not null)
            {
                await queue.RepeatLastAttempts(cancellation);
            }

            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            QueueFailed(e.GetType().Name);
            return false;
        }
    }

    /// <summary>Never throws, because the next run tries again.</summary>
    private async Task SendDueMailsUntilNoneLeft()
    {
        try
        {
            // Once it is in memory, the status can report on e-mail while the database is down.
            await refusalRecord.Read(CancellationToken.None);

            // Ending a connection takes a moment, in which another message can have become due.
            while (await SendDueMailsOverOneConnection()) { }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            QueueFailed(e.GetType().Name);
        }
    }

    /// <summary>Returns false if there was nothing to send.</summary>
    private async Task<bool> SendDueMailsOverOneConnection()
    {
        await using var connection = mailSender.Connect();
        var sent = false;
        while (!_isEnding && !IsPaused && await ClaimNextDueMail() is { } mail)
        {
            sent = true;
            try
            {
                await WriteAndSendMail(mail, connection);
            }
            finally
            {
                _taken.TryRemove(mail.RecipientKey, out _);
            }
        }

        return sent;
    }

    /// <summary>The next message, for one sender alone.</summary>
    private async Task<QueuedMail?> ClaimNextDueMail()
    {
        while (await queue.NextDue([.. _taken.Keys], CancellationToken.None) is { } next)
        {
            if (_taken.TryAdd(next.RecipientKey, true))
            {
                return next;
            }
        }

        return null;
    }

    private async Task WriteAndSendMail(QueuedMail mail, IMailConnection connection)
    {
        var key = (mail.RecipientKey, mail.Type, mail.CausedAt);
        if (!_arrived.TryGetValue(key, out var writtenMail))
        {
            if (!await queue.TryBeginAttempt(mail, CancellationToken.None))
            {
                return;
            }

            if (await TryWriteMail(mail) is not { } composed)
            {
                await RetryOrGiveUpMail(
                    mail,
                    WrittenMail.Unneeded,
                    new MailException(MailFault.Message, "it could not be written")
                );
                return;
            }

            if (composed.Message is not { } message)
            {
                // A wrong clock makes each activity seem over. The message then stays for its next attempt.
                if (!clockWatch.IsClockSuspectedWrong)
                {
                    await queue.DeleteUnneededMail(mail, composed.StatementsWhenSettled, CancellationToken.None);
                }

                return;
            }

            try
            {
                await connection.Send(message, CancellationToken.None);
            }
            catch (MailException e)
            {
                await RetryOrGiveUpMail(mail, composed, e);
                return;
            }

            FailurePoint.TriggerIfSelected("before-mail-recorded");
            _failures = 0;
            _refusals = 0;
            refusalRecord.NoteAcceptance();
            probe.RecordSuccess();
            _failedSinceLastArrival.Clear();
            writtenMail = composed;
            _arrived[key] = writtenMail;
        }

        if (writtenMail.OnDelivered is { } report)
        {
            await report(CancellationToken.None);
        }

        await queue.DeleteDeliveredMail(
            mail,
            [
                .. writtenMail.StatementsWhenSettled,
                .. writtenMail.StatementsWhenArrived,
                MailRefusalRecord.ClearStatement,
            ],
            CancellationToken.None
        );
        _arrived.TryRemove(key, out _);
    }

    /// <summary>
    /// Returns null if it could not be written. It then waits like one that was refused, so that it holds up no others.
    /// </summary>
    private async Task<WrittenMail?> TryWriteMail(QueuedMail mail)
    {
        try
        {
            return await writers.WriteMail(mail, CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotWritten(mail.Type, e.GetType().Name);
            return null;
        }
    }

    private async Task RetryOrGiveUpMail(QueuedMail mail, WrittenMail writtenMail, MailException e)
    {
        var now = clock.Now();
        switch (e.Fault)
        {
            case MailFault.Server:
                await queue.UndoAttempt(mail, CancellationToken.None);
                if (!IsPaused)
                {
                    _resumes = now + MailRetrySchedule.PauseAfterServerFailures(++_failures);
                    ServerFailed(e.Message, _resumes);
                    await RecordServerTrouble(e);
                }

                return;
            case MailFault.Message when MailRetrySchedule.DelayAfterAttempts(mail.Attempts + 1) is { } wait:
                await queue.ScheduleRetry(mail, now + wait, CancellationToken.None);
                NotSent(e.Message, now + wait);
                if (++_refusals >= TooMany)
                {
                    _refusals = 0;
                    _resumes = now + moment;
                }

                if (
                    mail.Attempts == 0
                    && _failedSinceLastArrival.TryAdd(mail.RecipientKey, true)
                    && _failedSinceLastArrival.Count >= ManyRecipients
                )
                {
                    await RecordServerTrouble(e);
                }

                return;
            default:
                await queue.MarkUndeliverable(mail, writtenMail.StatementsWhenSettled, CancellationToken.None);
                GivenUp(e.Message);
                return;
        }
    }

    private async Task RecordServerTrouble(MailException failure)
    {
        if (failure.IsConnectionFailure)
        {
            probe.RecordFailure(failure.Message);
        }
        else
        {
            await refusalRecord.RecordRefusal(failure.Message, CancellationToken.None);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "No e-mail is sent: {Reason}. It is tried again at {Next:u}")]
    private partial void ServerFailed(string reason, DateTimeOffset next);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "An e-mail was not sent: {Reason}. It is tried again at {Next:u}, and others are sent meanwhile"
    )]
    private partial void NotSent(string reason, DateTimeOffset next);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "An e-mail was not sent: {Reason}. It is not tried again. The desk says whom to call"
    )]
    private partial void GivenUp(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "An e-mail of the type {Type} could not be written: {Cause}")]
    private partial void NotWritten(string type, string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The e-mails that are due could not be read or recorded ({Cause}); it is tried again"
    )]
    private partial void QueueFailed(string cause);
}
