using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using NetworkBackend.Attention.SignInByMail;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Attention;

/// <summary>A queued message as it is sent.</summary>
/// <param name="Message">The message; null if nobody needs it any more.</param>
/// <param name="WhenSettled">What to record when it has arrived, is not needed, or is given up.</param>
internal sealed record WrittenMail(MailMessage? Message, ImmutableArray<Statement> WhenSettled)
{
    public static WrittenMail Unneeded { get; } = new(Message: null, WhenSettled: []);

    /// <summary>What to record only when it has arrived.</summary>
    public ImmutableArray<Statement> WhenArrived { get; init; } = [];

    /// <summary>Tells a grain that it has arrived. The message stays queued until that has succeeded, so it must be safe to repeat.</summary>
    public Func<CancellationToken, Task>? ReportArrival { get; init; }
}

/// <summary>Decides who gets e-mail, and writes it: to participants, and to staff.</summary>
internal sealed partial class MailWriters(
    MailQueue mails,
    SignUpMailer signUps,
    TaskMailer tasks,
    CentreMailer centres,
    SignInMailer signIns,
    RestoreMail restored,
    ILogger<MailWriters> log
) : ISingleton
{
    /// <summary>Queues a message for each new reason, and removes those to people who were erased. Never throws, because the next round tries again.</summary>
    public async Task Queue(CancellationToken cancellation)
    {
        var steps = new[] { signIns.Queue, mails.Clean, signUps.Queue, signUps.Remind, tasks.Queue, centres.Queue };
        foreach (var step in steps)
        {
            try
            {
                await step(cancellation);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                NotQueued(e.GetType().Name);
            }
        }
    }

    /// <summary>Writes a queued message as things are now.</summary>
    public async Task<WrittenMail> Write(QueuedMail mail, CancellationToken cancellation) =>
        mail.Type switch
        {
            TaskMailer.Type => await tasks.Write(mail, cancellation),
            CentreMailer.Type => await centres.Write(mail, cancellation),
            SignInMailer.Confirmation or SignInMailer.Links or SignInMailer.Replacement => await signIns.Write(
                mail,
                cancellation
            ),
            _ => await restored.WithWarning(mail, await signUps.Write(mail, cancellation), cancellation),
        };

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The recipients of e-mails could not be read ({Cause}); it is tried again"
    )]
    private partial void NotQueued(string cause);
}
