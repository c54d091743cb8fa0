using Microsoft.Extensions.Logging;
using NetworkBackend.Notifications.SignInByMail;

namespace NetworkBackend.Notifications;

/// <summary>A queued message as it is sent.</summary>
/// <param name="Message">The message; null if nobody needs it any more.</param>
/// <param name="StatementsWhenSettled">What to record when it has arrived, is not needed, or is given up.</param>
internal sealed record WrittenMail(MailMessage? Message, ImmutableArray<Statement> StatementsWhenSettled)
{
    public static WrittenMail Unneeded { get; } = new(Message: null, StatementsWhenSettled: []);

    /// <summary>What to record only when it has arrived.</summary>
    public ImmutableArray<Statement> StatementsWhenArrived { get; init; } = [];

    /// <summary>
    /// Notifies a grain that it has arrived. The message stays queued until that has succeeded, so it must be safe to
    /// repeat.
    /// </summary>
    public Func<CancellationToken, Task>? OnDelivered { get; init; }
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
    /// <summary>
    /// Queues the messages to participants and about signing in, and removes those to people who were erased.
    /// </summary>
    public Task QueuePersonalMails(CancellationToken cancellation) =>
        RunSteps(
            [
                signIns.QueueWarningsAndEraseExpired,
                mails.DeleteMailsToErasedPeople,
                signUps.QueueMails,
                signUps.QueueReminders,
            ],
            cancellation
        );

    /// <summary>Queues the messages about new tasks. It lists the tasks of every organisation, which is costly.</summary>
    public Task QueueTaskMails(CancellationToken cancellation) =>
        RunSteps([tasks.QueueMails, centres.QueueMails], cancellation);

    /// <summary>Writes a queued message as things are now.</summary>
    public async Task<WrittenMail> WriteMail(QueuedMail mail, CancellationToken cancellation) =>
        mail.Type switch
        {
            TaskMailer.Type => await tasks.WriteMail(mail, cancellation),
            CentreMailer.Type => await centres.WriteMail(mail, cancellation),
            SignInMailer.Confirmation or SignInMailer.Links or SignInMailer.Replacement => await signIns.WriteMail(
                mail,
                cancellation
            ),
            _ => await restored.AddRingFirstWarning(mail, await signUps.WriteMail(mail, cancellation), cancellation),
        };

    /// <summary>Never throws, because the next round tries again.</summary>
    private async Task RunSteps(Func<CancellationToken, Task>[] steps, CancellationToken cancellation)
    {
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

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The recipients of e-mails could not be read ({Cause}); it is tried again"
    )]
    private partial void NotQueued(string cause);
}
