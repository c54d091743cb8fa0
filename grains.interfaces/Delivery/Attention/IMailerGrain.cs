namespace NetworkBackend.Attention;

/// <summary>Sends all e-mail. A single grain, kept active by a reminder.</summary>
[Alias("mailer"), GrainKey('c', "mailer")]
public interface IMailerGrain : IGrainWithStringKey
{
    /// <summary>Starts the regular rounds. Idempotent.</summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);

    /// <summary>Runs a round immediately, because somebody is waiting for a message.</summary>
    [Alias("look-now")]
    Task LookNow(CancellationToken cancellation);

    /// <summary>Returns why no e-mail is sent; null if no failure is known.</summary>
    [Alias("trouble")]
    Task<MailServerTrouble?> Trouble(CancellationToken cancellation);

    /// <summary>
    /// Returns true if the last attempt to connect and sign in to the mail server succeeded; false before the first.
    /// </summary>
    [Alias("has-connected")]
    Task<bool> HasConnected(CancellationToken cancellation);
}
