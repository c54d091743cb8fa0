using MailKit.Net.Smtp;
using MimeKit;

namespace NetworkBackend.Silo.Mail;

/// <summary>
/// An SMTP client with the time limits of RFC 5321, section 4.5.3.2, for each answer of the mail server.
/// </summary>
internal sealed class MailClient : SmtpClient
{
    private static readonly int commandTimeout = (int)TimeSpan.FromMinutes(5).TotalMilliseconds;

    /// <summary>
    /// The server may check the whole message before its last answer. To give up before it means to send the message
    /// again although it has arrived.
    /// </summary>
    private static readonly int messageTimeout = (int)TimeSpan.FromMinutes(10).TotalMilliseconds;

    public MailClient(MailServer server)
    {
        Timeout = commandTimeout;
        LocalDomain = server.ClientHostName;

        // Like other mail programs: the lists of revoked certificates are often out of reach, and certificates of a
        // municipality's own authority have none.
        CheckCertificateRevocation = false;
        if (server.IsOnThisMachine)
        {
#pragma warning disable CA5359 // Debian's mail servers have a certificate that they issued themselves, and nobody is between two programs on one machine.
            ServerCertificateValidationCallback = (_, _, _, _) => true;
#pragma warning restore CA5359
        }
    }

    /// <summary>True from the moment when the mail server has accepted the recipient of the last message.</summary>
    public bool HasAcceptedRecipient { get; private set; }

    /// <summary>Sends a message to its recipient.</summary>
    public Task SendToOne(MimeMessage message, CancellationToken cancellation)
    {
        HasAcceptedRecipient = false;
        Timeout = commandTimeout;
        return SendAsync(message, cancellation);
    }

    protected override void OnRecipientAccepted(MimeMessage message, MailboxAddress mailbox, SmtpResponse response)
    {
        HasAcceptedRecipient = true;
        Timeout = messageTimeout;
        base.OnRecipientAccepted(message, mailbox, response);
    }
}
