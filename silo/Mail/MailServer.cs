using System.Net;
using MimeKit;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.Mail;

/// <summary>The installation's mail server.</summary>
/// <param name="SmtpUrl">
/// <c>smtp://</c> with STARTTLS or <c>smtps://</c> with implicit TLS, including user and password.
/// </param>
/// <param name="PublicAddress">The public URL of the installation.</param>
internal sealed record MailServer(Uri SmtpUrl, MailboxAddress SenderAddress, Uri PublicAddress) : IMailSender
{
    public bool IsConfigured => true;

    public string SiteUrl { get; } = PublicAddress.AbsoluteUri.TrimEnd('/');

    /// <summary>
    /// The name under which this server introduces itself, also in message ids. Mail servers refuse names without a
    /// domain, such as those of containers (RFC 5321, section 4.1.1.1).
    /// </summary>
    public string ClientHostName { get; } =
        PublicAddress.HostNameType == UriHostNameType.Dns
        && PublicAddress.IdnHost.Contains('.', StringComparison.Ordinal)
            ? PublicAddress.IdnHost
            : MailboxAddress.EncodeAddrspec(SenderAddress.Address).Split('@')[^1];

    /// <summary>User and password; empty to send without signing in.</summary>
    public string[] Credentials =>
        [.. SmtpUrl.UserInfo.Split(':', 2, StringSplitOptions.RemoveEmptyEntries).Select(Uri.UnescapeDataString)];

    /// <summary>True if the mail server runs on this machine, so that nobody is in between.</summary>
    public bool IsOnThisMachine =>
        IPAddress.TryParse(SmtpUrl.Host.Trim('[', ']'), out var ip)
            ? IPAddress.IsLoopback(ip)
            : SmtpUrl.Host == "localhost";

    /// <summary>Parses the option <c>--smtp</c>.</summary>
    /// <exception cref="SiloRefusedException">It is incomplete.</exception>
    public static IMailSender CreateSender(string? setting, Uri? publicAddress)
    {
        if (setting is null)
        {
            return new DisabledMailSender();
        }

        const string form = "--smtp must be like smtps://user:password@smtp.example.org?from=nettverk@example.org";
        if (
            !Uri.TryCreate(WithUrlEncodedCredentials(setting), UriKind.Absolute, out var address)
            || address.Scheme is not ("smtp" or "smtps")
            || address.Host.Length == 0
        )
        {
            throw new SiloRefusedException($"{form}.");
        }

        var query = address.Query.TrimStart('?');
        var sender = query.StartsWith("from=", StringComparison.Ordinal)
            ? Uri.UnescapeDataString(query["from=".Length..])
            : Uri.UnescapeDataString(address.UserInfo.Split(':')[0]);
        if (!MailboxAddress.TryParse(sender, out var from))
        {
            throw new SiloRefusedException($"{form}; the sender is missing or invalid.");
        }

        if (publicAddress is null)
        {
            throw new SiloRefusedException("--smtp needs --public-address, for the links in e-mails.");
        }

        return new MailServer(address, from, publicAddress);
    }

    public IMailConnection Connect() => new MailConnection(this);

    /// <summary>The user is often an e-mail address, so the last @ before the sender ends the account.</summary>
    private static string WithUrlEncodedCredentials(string setting)
    {
        var start = setting.IndexOf("://", StringComparison.Ordinal) + "://".Length;
        var end = setting.Split(["?from=", "&from="], StringSplitOptions.None)[0].LastIndexOf('@');
        if (end < start)
        {
            return setting;
        }

        var account = setting[start..end];
        if (account.AsSpan().ContainsAny("#/?"))
        {
            throw new SiloRefusedException(
                "The user and the password in --smtp must be percent-encoded: "
                    + "write %23 for #, %2F for /, %3F for ? and %25 for %. The sender follows as ?from=address."
            );
        }

        var parts = account.Split(':', 2).Select(it => Uri.EscapeDataString(Uri.UnescapeDataString(it)));
        return $"{setting[..start]}{string.Join(':', parts)}{setting[end..]}";
    }
}
