namespace NetworkBackend.Notifications;

/// <summary>Sends all e-mail. A single grain, kept active by a reminder.</summary>
[Alias("mailer"), GrainKey('c', "mailer")]
public interface IMailerGrain : IGrainWithStringKey
{
    /// <summary>Runs a round now, and then every minute. Idempotent.</summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);

    /// <summary>
    /// Sends at once, because somebody is waiting for a message. New tasks are e-mailed by the next round.
    /// </summary>
    [Alias("look-now")]
    Task SendQueuedMail(CancellationToken cancellation);

    /// <summary>Returns why no e-mail is sent; null if no failure is known.</summary>
    [Alias("trouble")]
    Task<MailServerTrouble?> GetServerTrouble(CancellationToken cancellation);

    /// <summary>
    /// Returns true if the last attempt to connect and sign in to the mail server succeeded; false before the first.
    /// </summary>
    [Alias("has-connected")]
    Task<bool> HasConnected(CancellationToken cancellation);
}
