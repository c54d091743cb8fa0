using Microsoft.Extensions.Logging;

namespace NetworkBackend.Notifications;

/// <summary>
/// Mails what a centre must act on to its public address, if none of its staff gets notifications.
/// </summary>
internal sealed partial class CentreMailer(
    CentreMailboxes mailboxes,
    TaskMailer tasks,
    MailQueue mails,
    IEventStore store,
    TimeProvider clock,
    ILogger<CentreMailer> log
) : ISingleton
{
    /// <summary>The type in the queue.</summary>
    public const string Type = "centre.requests";

    public async Task QueueMails(CancellationToken cancellation)
    {
        foreach (var mailbox in await mailboxes.ListForCentresWithoutNotifiedStaff(cancellation))
        {
            try
            {
                await QueueMails(mailbox, cancellation);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                NotQueued(mailbox.Centre, e.GetType().Name);
            }
        }
    }

    /// <summary>Writes the message about the tasks that are new now.</summary>
    public async Task<WrittenMail> WriteMail(QueuedMail mail, CancellationToken cancellation)
    {
        var inUse = await mailboxes.ListForCentresWithoutNotifiedStaff(cancellation);
        if (inUse.FirstOrDefault(it => it.QueueRecipientKey == mail.RecipientKey) is not { } mailbox)
        {
            return WrittenMail.Unneeded;
        }

        var waiting = await tasks.ListWaitingTasks(mailbox.Centre, cancellation);
        var news = mailbox.AlreadyMailedTasks.FindTasksToMail(waiting);
        if (news is [])
        {
            return WrittenMail.Unneeded;
        }

        TaskMailRecipient recipient = new(
            mailbox.Centre,
            mailbox.EmailAddress,
            mailbox.Language,
            IsPublicAddress: true
        );
        var message = await tasks.ComposeTaskMail(mail, recipient, news, cancellation);
        return new(
            message,
            [CentreMailboxes.SaveStatement(mailbox.Centre, mailbox.AlreadyMailedTasks.WithTasksMarkedAsMailed(waiting))]
        );
    }

    private async Task QueueMails(CentreMailbox mailbox, CancellationToken cancellation)
    {
        // Queuing it again would start its attempts anew.
        if (await mails.HasPendingMail(mailbox.QueueRecipientKey, Type, cancellation))
        {
            return;
        }

        var waiting = await tasks.ListWaitingTasks(mailbox.Centre, cancellation);
        var upToDate = mailbox.AlreadyMailedTasks.WithTasksMarkedAsMailed(waiting);
        if (mailbox.AlreadyMailedTasks.FindTasksToMail(waiting) is not [])
        {
            await store.Write([MailQueue.Add(mailbox.QueueRecipientKey, Type, clock.Now())], clock.Now(), cancellation);
        }
        else if (upToDate != mailbox.AlreadyMailedTasks)
        {
            await store.Write([CentreMailboxes.SaveStatement(mailbox.Centre, upToDate)], clock.Now(), cancellation);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The requests to {Centre} could not be read for e-mail ({Cause}); it is tried again"
    )]
    private partial void NotQueued(OrganisationId centre, string cause);
}
