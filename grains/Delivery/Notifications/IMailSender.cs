namespace NetworkBackend.Notifications;

/// <summary>Sends e-mail.</summary>
internal interface IMailSender
{
    /// <summary>False if no mail server is configured.</summary>
    bool IsConfigured { get; }

    /// <summary>The public URL of this installation, without a trailing slash.</summary>
    string SiteUrl { get; }

    /// <summary>Prepares a connection. The mail server is called for the first message.</summary>
    IMailConnection Connect();
}

/// <summary>
/// A connection to the mail server, for several messages after each other. Disposing it ends the connection.
/// </summary>
internal interface IMailConnection : IAsyncDisposable
{
    /// <summary>Connects and signs in, without sending a message.</summary>
    /// <exception cref="MailException">The server cannot be reached, or refused the sign-in.</exception>
    Task Probe(CancellationToken cancellation);

    /// <summary>Submits a message to the mail server.</summary>
    /// <exception cref="MailException">The server did not accept it.</exception>
    Task Send(MailMessage message, CancellationToken cancellation);
}

/// <summary>An e-mail.</summary>
/// <param name="Id">
/// Says which message this is: the same in each attempt to send it, so that mailboxes can drop copies.
/// </param>
internal sealed record MailMessage(string Id, string RecipientAddress, string Subject, string Text)
{
    /// <summary>Returns the type's name only, so that logs never contain personal data.</summary>
    public override string ToString() => nameof(MailMessage);
}

/// <summary>What a failure says about other messages and attempts.</summary>
internal enum MailFault
{
    /// <summary>The mail server accepts no message at the moment.</summary>
    Server,

    /// <summary>The mail server does not accept this message at the moment.</summary>
    Message,

    /// <summary>The mail server never accepts this message, for example because the address does not exist.</summary>
    Refused,
}

/// <summary>The mail server did not accept a message. Does not reveal the recipient.</summary>
internal sealed class MailException(MailFault fault, string message, Exception? cause = null)
    : Exception(message, cause)
{
    public MailFault Fault => fault;

    /// <summary>True if connecting or signing in failed, so that a probe can tell when the failure is over.</summary>
    public bool IsConnectionFailure { get; init; }
}

/// <summary>Used if no mail server is configured.</summary>
internal sealed class DisabledMailSender : IMailSender
{
    public bool IsConfigured => false;

    public string SiteUrl => "";

    public IMailConnection Connect() => throw new InvalidOperationException("there is no mail server");
}
