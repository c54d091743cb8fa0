using System.Globalization;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using NetworkBackend.Notifications;

namespace NetworkBackend.Silo.Mail;

/// <summary>
/// Describes why the mail server did not accept a message, for the log. Mail servers repeat the recipient's address in
/// their answers, so that of answers about a message only the codes are reported.
/// </summary>
internal static partial class MailFailures
{
    private const int MaxLength = 300;

    /// <summary>The reason why nothing can be sent: no connection, or no sign-in.</summary>
    public static MailException ToServerFailure(Exception e) =>
        new(
            MailFault.Server,
            e switch
            {
                AuthenticationException => $"the mail server refused the sign-in: {RedactReply(e.Message)}",
                SslHandshakeException { ServerCertificate: null } =>
                    "the mail server does not answer with TLS on this port: in NETWORK_SMTP, use smtp:// for the ports "
                        + "25 and 587, and smtps:// for 465",
                SslHandshakeException =>
                    $"the certificate of the mail server was not accepted: {RedactReply((e.InnerException ?? e).Message)}",
                NotSupportedException =>
                    $"the mail server does not offer what NETWORK_SMTP needs: {RedactReply(e.Message)}",
                SmtpCommandException command =>
                    $"the mail server refused the connection: {(int)command.StatusCode} {RedactReply(e.Message)}",
                SocketException => $"the mail server cannot be reached: {RedactReply(e.Message)}",
                TimeoutException or OperationCanceledException => "the mail server did not answer in time",
                _ => $"the connection to the mail server failed: {RedactReply(e.Message)}",
            },
            e
        )
        {
            IsConnectionFailure = true,
        };

    /// <summary>
    /// The reason why a message was not accepted. Before the recipient is named, it concerns all messages.
    /// </summary>
    public static MailException ToMessageFailure(Exception e) =>
        e switch
        {
            SmtpCommandException { ErrorCode: SmtpErrorCode.SenderNotAccepted } sender => new(
                MailFault.Server,
                $"the mail server refused the sender: {(int)sender.StatusCode} {RedactReply(e.Message)}",
                e
            ),
            ServiceNotAuthenticatedException => new(
                MailFault.Server,
                $"the mail server wants a user and password in NETWORK_SMTP: {RedactReply(e.Message)}",
                e
            ),
            SmtpCommandException command when IsSenderRefused(command) => new(
                MailFault.Server,
                $"the mail server refused the sender ({FormatStatusCodes(command)})",
                e
            ),
            SmtpCommandException command => new(
                IsPermanentRecipientFailure(command) ? MailFault.Refused : MailFault.Message,
                $"the mail server refused the {(IsRecipientRefused(e) ? "recipient's address" : "message")} ({FormatStatusCodes(command)})",
                e
            ),
            TimeoutException or OperationCanceledException => new(
                MailFault.Message,
                "the mail server did not answer in time",
                e
            ),
            _ => new(
                MailFault.Message,
                $"the connection to the mail server ended before it had accepted the message ({e.GetType().Name})",
                e
            ),
        };

    /// <summary>True if the mail server refused the recipient, and not the whole connection.</summary>
    public static bool IsRecipientRefused(Exception e) =>
        e
            is SmtpCommandException
            {
                ErrorCode: SmtpErrorCode.RecipientNotAccepted,
                StatusCode: not SmtpStatusCode.ServiceNotAvailable
            };

    /// <summary>
    /// True if the answer says that the recipient does not exist, has moved or is disabled (RFC 3463, RFC 7505). Any
    /// other can come from a wrong setting, which the operator can correct, and many servers give no such code at all.
    /// Some use the same codes for the sender's mailbox.
    /// </summary>
    private static bool IsPermanentRecipientFailure(SmtpCommandException e) =>
        EnhancedStatusCode(e) switch
        {
            _ when (int)e.StatusCode < 500 || SenderProblemPattern().IsMatch(RedactReply(e.Message)) => false,
            "5.1.1" or "5.1.2" or "5.1.3" or "5.1.4" or "5.1.6" or "5.1.10" => true,
            "5.2.1" => IsRecipientRefused(e),
            _ => false,
        };

    /// <summary>
    /// Many servers check the sender only when they have the recipient, or the whole message. The last two codes are
    /// Microsoft's.
    /// </summary>
    private static bool IsSenderRefused(SmtpCommandException e) =>
        EnhancedStatusCode(e) is "5.1.7" or "5.1.8" or "5.2.252" or "5.7.60";

    private static string EnhancedStatusCode(SmtpCommandException e) =>
        EnhancedStatusPattern().Match(e.Message).Value.Trim();

    private static string FormatStatusCodes(SmtpCommandException e) =>
        string.Create(CultureInfo.InvariantCulture, $"{(int)e.StatusCode} {EnhancedStatusCode(e)}").TrimEnd();

    /// <summary>An answer in one line, without e-mail addresses.</summary>
    private static string RedactReply(string text)
    {
        var line = EmailAddressPattern()
            .Replace(string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)), "…");
        return new([.. line.Where(it => !char.IsControl(it)).Take(MaxLength)]);
    }

    [GeneratedRegex(@"^\s*[45]\.\d{1,3}\.\d{1,3}\b")]
    private static partial Regex EnhancedStatusPattern();

    [GeneratedRegex(
        @"\b(?:sender|from address|relaying|relay (?:access|not)|authenticat)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex SenderProblemPattern();

    [GeneratedRegex(@"[^\s<>]+@[^\s<>]+")]
    private static partial Regex EmailAddressPattern();
}
