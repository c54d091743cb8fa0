using System.Security.Cryptography;
using System.Text;
using MailKit.Security;
using MimeKit;
using NetworkBackend.Notifications;

namespace NetworkBackend.Silo.Mail;

/// <summary>
/// A connection to the mail server, which is opened for the first message, and again if the mail server ends it.
/// </summary>
internal sealed class MailConnection(MailServer server) : IMailConnection
{
    private const int WithTls = 465;
    private const int Submission = 587;

    /// <summary>For a whole message. Each step has its own limit, and all of them together take less.</summary>
    private static readonly TimeSpan maxSendTime = TimeSpan.FromHours(1);

    /// <summary>The goodbye is worth no wait: the mail server has everything.</summary>
    private static readonly TimeSpan goodbye = TimeSpan.FromSeconds(2);

    private MailClient? _client;

    public Task Probe(CancellationToken cancellation) => Reconnect(cancellation);

    public async Task Send(MailMessage message, CancellationToken cancellation)
    {
        if (!MailboxAddress.TryParse(message.RecipientAddress, out var to))
        {
            throw new MailException(MailFault.Refused, "the e-mail address is invalid");
        }

        // Spam filters think less of text in Base64, which is the default for some servers.
        TextPart text = new("plain") { Text = message.Text, ContentTransferEncoding = ContentEncoding.QuotedPrintable };
        using MimeMessage mime = new([server.SenderAddress], [to], message.Subject, text);
        mime.MessageId =
            $"{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{message.Id}\n{message.RecipientAddress}")))[..40]}@{server.ClientHostName}";
        mime.Headers.Add("Auto-Submitted", "auto-generated");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(maxSendTime);
        var isUsed = _client is { IsConnected: true };
        var client = isUsed ? _client! : await Reconnect(limit.Token);
        try
        {
            await client.SendToOne(mime, limit.Token);
        }
        catch (Exception e) when (e is not OutOfMemoryException && !cancellation.IsCancellationRequested)
        {
            if (!isUsed || client.HasAcceptedRecipient || MailFailures.IsRecipientRefused(e))
            {
                throw MailFailures.ToMessageFailure(e);
            }

            // Many mail servers end a connection after a while or some messages. They have nothing of this one yet.
            await Close();
            await Send(message, cancellation);
        }
    }

    public async ValueTask DisposeAsync() => await Close();

    private async Task<MailClient> Reconnect(CancellationToken cancellation)
    {
        await Close();
        _client = new(server);
        try
        {
            var (security, defaultPort) = server.SmtpUrl.Scheme switch
            {
                "smtps" => (SecureSocketOptions.SslOnConnect, WithTls),
                _ when server.IsOnThisMachine => (SecureSocketOptions.StartTlsWhenAvailable, Submission),
                _ => (SecureSocketOptions.StartTls, Submission),
            };
            var port = server.SmtpUrl.Port > 0 ? server.SmtpUrl.Port : defaultPort;
            await _client.ConnectAsync(server.SmtpUrl.Host, port, security, cancellation);
            if (server.Credentials is [var name, var password])
            {
                await _client.AuthenticateAsync(name, password, cancellation);
            }

            return _client;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            throw MailFailures.ToServerFailure(e);
        }
    }

    private async Task Close()
    {
        if (_client is not { } client)
        {
            return;
        }

        _client = null;
        using (client)
        using (CancellationTokenSource limit = new(goodbye))
        {
            try
            {
                await client.DisconnectAsync(quit: true, limit.Token);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // The connection is gone, and so is what this is for.
            }
        }
    }
}
