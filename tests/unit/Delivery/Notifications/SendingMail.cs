using MimeKit;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Mail;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications;

public class SendingMail
{
    private static readonly Uri site = new("https://network.example/");
    private static readonly MailMessage mail = new("1", "kari@senteret.example", "Bålkveld", "Vi tenner bål.");

    private static MailServer Of(MockMailServer server, string user = "") =>
        (MailServer)MailServer.CreateSender($"smtp://{user}{server.Address}?from=nettverk%40senteret.example", site);

    private static async Task Send(MockMailServer server, params MailMessage[] mails)
    {
        await using var connection = Of(server).Connect();
        foreach (var message in mails)
        {
            await connection.Send(message, CancellationToken.None);
        }
    }

    private static async Task<MailException> Refused(MockMailServer server, string user = "")
    {
        await using var connection = Of(server, user).Connect();
        return await Assert.ThrowsAsync<MailException>(() => connection.Send(mail, CancellationToken.None));
    }

    [Fact]
    public async Task a_probe_finds_a_wrong_password_and_sends_nothing()
    {
        using MockMailServer server = new()
        {
            Extensions = ["here", "AUTH PLAIN"],
            Answer = line => line.StartsWith("AUTH", StringComparison.Ordinal) ? "535 5.7.8 no" : null,
        };
        await using var anonymous = Of(server).Connect();
        await using var withPassword = Of(server, "kari:wrong@").Connect();

        await anonymous.Probe(default);
        var failure = await Assert.ThrowsAsync<MailException>(() => withPassword.Probe(default));

        Assert.True(failure.IsConnectionFailure);
        Assert.Contains("refused the sign-in", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(server.Heard, it => it.StartsWith("MAIL", StringComparison.Ordinal));
    }

    [Fact]
    public async Task implicit_tls_on_a_plain_port_is_reported_as_a_wrong_scheme_and_not_a_bad_certificate()
    {
        using MockMailServer server = new();
        var sender = MailServer.CreateSender($"smtps://{server.Address}?from=nettverk@senteret.example", site);
        await using var connection = sender.Connect();

        var failure = await Assert.ThrowsAsync<MailException>(() => connection.Probe(default));

        Assert.Contains("use smtp://", failure.Message, StringComparison.Ordinal);
    }

    [Fact, Trait("Size", "rest")]
    public async Task a_subject_with_norwegian_letters_and_a_line_break_injects_no_bcc_header()
    {
        using MockMailServer server = new();
        await Send(server, mail with { Subject = "Bålkveld\r\nBcc: all@other.example" });

        Assert.Contains("RCPT TO:<kari@senteret.example>", server.Heard);
        Assert.Single(server.Heard, it => it.StartsWith("RCPT TO:", StringComparison.Ordinal));
        Assert.DoesNotContain(server.Heard, it => it.StartsWith("Bcc:", StringComparison.Ordinal));
    }

    [Fact]
    public async Task ehlo_and_message_id_use_the_public_host_and_a_resent_mail_keeps_its_id()
    {
        using MockMailServer server = new();
        await Send(
            server,
            mail,
            mail with
            {
                Text = "Igjen.",
            },
            mail with
            {
                Id = "2",
            },
            mail with
            {
                RecipientAddress = "ola@senteret.example",
            }
        );

        Assert.Single(server.Heard, "EHLO network.example");
        var ids = server.Heard.Where(it => it.StartsWith("Message-Id:", StringComparison.OrdinalIgnoreCase)).ToArray();
        Assert.All(ids, it => Assert.EndsWith("@network.example>", it, StringComparison.Ordinal));
        Assert.Equal(ids[0], ids[1]);
        Assert.Equal(3, ids.Distinct().Count());
    }

    [Theory]
    [
        InlineData("http://localhost:8080/", "senteret.example"),
        InlineData("https://10.0.0.7/", "senteret.example"),
        InlineData("https://møteplass.example/", "xn--mteplass-54a.example")
    ]
    public void the_ehlo_name_falls_back_to_the_senders_domain_without_a_public_host(string address, string name) =>
        Assert.Equal(
            name,
            new MailServer(new("smtp://localhost"), new("", "nettverk@senteret.example"), new(address)).ClientHostName
        );

    [Fact]
    public async Task sending_continues_on_a_new_connection_after_the_server_closes_one()
    {
        var accepted = 0;
        using MockMailServer server = new()
        {
            Answer = line =>
                line == "." ? $"250 {++accepted}"
                : line.StartsWith("MAIL", StringComparison.Ordinal) && accepted == 2 ? $"421 {++accepted}"
                : null,
        };
        await Send(server, mail, mail, mail, mail);
        Assert.Equal(2, server.Heard.Count(it => it.StartsWith("EHLO", StringComparison.Ordinal)));
        Assert.Equal(4, server.Heard.Count(it => it == "."));
    }

    /// <summary>RFC 5321, section 4.5.3.2: a server may check a message for ten minutes.</summary>
    [Fact]
    public async Task the_timeout_is_ten_minutes_for_message_data_and_five_for_other_commands()
    {
        MailClient? client = null;
        List<(string Line, int Minutes)> waits = [];
        using MockMailServer server = new()
        {
            Answer = line =>
            {
                waits.Add((line.Split(' ')[0], (client?.Timeout ?? 0) / 60_000));
                return null;
            },
        };
        using (client = new(Of(server)))
        {
            Assert.False(client.CheckCertificateRevocation);
            await client.ConnectAsync(
                "127.0.0.1",
                int.Parse(server.Address.Split(':')[1], null),
                MailKit.Security.SecureSocketOptions.None
            );
            using MimeMessage message = new(
                [new MailboxAddress("", "a@senteret.example")],
                [new MailboxAddress("", mail.RecipientAddress)],
                "x",
                new TextPart("plain")
            );
            await client.SendToOne(message, CancellationToken.None);
            await client.SendToOne(message, CancellationToken.None);
        }

        Assert.Equal(
            [
                ("EHLO", 5),
                ("MAIL", 5),
                ("RCPT", 5),
                ("DATA", 10),
                (".", 10),
                ("MAIL", 5),
                ("RCPT", 5),
                ("DATA", 10),
                (".", 10),
            ],
            waits.Take(9)
        );
    }

    [Theory]
    [InlineData(
        "RCPT",
        "550 5.1.1 kari@senteret.example is unknown",
        MailFault.Refused,
        "the mail server refused the recipient's address (550 5.1.1)"
    )]
    [InlineData(
        "RCPT",
        "550 5.2.1 The account is disabled",
        MailFault.Refused,
        "the mail server refused the recipient's address (550 5.2.1)"
    )]
    [InlineData(
        "RCPT",
        "550 5.1.10 Recipient not found",
        MailFault.Refused,
        "the mail server refused the recipient's address (550 5.1.10)"
    )]
    [InlineData(
        "RCPT",
        "550 5.1.1 Sender address rejected",
        MailFault.Message,
        "the mail server refused the recipient's address (550 5.1.1)"
    )]
    [InlineData(
        "RCPT",
        "553 5.1.2 Relaying denied",
        MailFault.Message,
        "the mail server refused the recipient's address (553 5.1.2)"
    )]
    [InlineData(
        "RCPT",
        "450 5.1.1 Try later",
        MailFault.Message,
        "the mail server refused the recipient's address (450 5.1.1)"
    )]
    [InlineData(
        "RCPT",
        "550 5.1.1 <sender@a.example> unknown",
        MailFault.Refused,
        "the mail server refused the recipient's address (550 5.1.1)"
    )]
    [InlineData(
        ".",
        "550 5.2.1 Your mailbox is blocked",
        MailFault.Message,
        "the mail server refused the message (550 5.2.1)"
    )]
    [InlineData(
        "RCPT",
        "550 relay not permitted",
        MailFault.Message,
        "the mail server refused the recipient's address (550)"
    )]
    [InlineData(
        "RCPT",
        "550 5.1.0 Sender address rejected",
        MailFault.Message,
        "the mail server refused the recipient's address (550 5.1.0)"
    )]
    [InlineData(
        "RCPT",
        "550 5.1.8 Bad sender for kari@senteret.example",
        MailFault.Server,
        "the mail server refused the sender (550 5.1.8)"
    )]
    [InlineData(".", "554 5.2.252 SendAsDenied", MailFault.Server, "the mail server refused the sender (554 5.2.252)")]
    [InlineData(
        ".",
        "554 Message rejected: Email address is not verified",
        MailFault.Message,
        "the mail server refused the message (554)"
    )]
    [InlineData(
        ".",
        "550 5.1.90 Daily limit for recipients",
        MailFault.Message,
        "the mail server refused the message (550 5.1.90)"
    )]
    [InlineData(
        "RCPT",
        "450 4.1.2 senteret.example: Domain not found",
        MailFault.Message,
        "the mail server refused the recipient's address (450 4.1.2)"
    )]
    [InlineData(
        "RCPT",
        "554 5.7.1 kari@senteret.example: Relay denied",
        MailFault.Message,
        "the mail server refused the recipient's address (554 5.7.1)"
    )]
    [InlineData("RCPT", "421 4.3.2 too busy", MailFault.Message, "the mail server refused the message (421 4.3.2)")]
    [InlineData(
        ".",
        "554 5.6.0 looks like spam to kari@senteret.example",
        MailFault.Message,
        "the mail server refused the message (554 5.6.0)"
    )]
    [InlineData(
        ".",
        "550 5.4.5 daily limit exceeded",
        MailFault.Message,
        "the mail server refused the message (550 5.4.5)"
    )]
    [InlineData(
        "MAIL",
        "550 5.7.60 not as nettverk@senteret.example",
        MailFault.Server,
        "the mail server refused the sender: 550 5.7.60 not as …"
    )]
    [InlineData(
        "MAIL",
        "530 5.7.0 sign in first",
        MailFault.Server,
        "the mail server wants a user and password in NETWORK_SMTP: 5.7.0 sign in first"
    )]
    [Trait("Size", "rest")]
    public async Task an_smtp_refusal_is_classified_and_its_message_omits_the_recipient(
        string command,
        string answer,
        object fault,
        string reason
    )
    {
        using MockMailServer server = new()
        {
            Answer = line => line.StartsWith(command, StringComparison.Ordinal) ? answer : null,
        };
        var error = await Refused(server);
        Assert.Equal((fault, reason), (error.Fault, error.Message));
    }

    /// <summary>What Microsoft 365 says to a user name with a password.</summary>
    [Fact]
    public async Task a_refused_smtp_sign_in_is_reported_as_a_server_fault()
    {
        using MockMailServer server = new()
        {
            Extensions = ["AUTH LOGIN"],
            Answer = line =>
                line.StartsWith("AUTH", StringComparison.Ordinal)
                    ? "550 5.7.30 Basic authentication is not supported for Client Submission."
                    : null,
        };
        var error = await Refused(server, "post%40senteret.example:secret@");
        Assert.Equal(MailFault.Server, error.Fault);
        Assert.Equal(
            "the mail server refused the sign-in: 550: 5.7.30 Basic authentication is not supported for Client Submission.",
            error.Message
        );
    }

    [Fact]
    public async Task an_unreachable_mail_server_is_reported_as_a_server_fault()
    {
        MockMailServer server = new();
        server.Dispose();
        var error = await Refused(server);
        Assert.Equal(MailFault.Server, error.Fault);
        Assert.StartsWith("the mail server cannot be reached", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("smtp.example.org")]
    [InlineData("http://smtp.example.org")]
    [InlineData("smtp://smtp.example.org")]
    public void an_incomplete_mail_setting_is_refused_at_startup(string setting) =>
        Assert.Throws<SiloRefusedException>(() => MailServer.CreateSender(setting, site));

    [Fact]
    public void a_mail_setting_without_a_public_url_is_refused_at_startup() =>
        Assert.Throws<SiloRefusedException>(() =>
            MailServer.CreateSender("smtp://a%40b.example:c@smtp.example.org", null)
        );

    [Theory]
    [InlineData("post@example.org:hemmelig", "hemmelig"), InlineData("post%40example.org:a%23b%2F%25", "a#b/%")]
    [InlineData("post@example.org:p@ss:ord", "p@ss:ord"), InlineData("post@example.org:abcd efgh", "abcd efgh")]
    [InlineData(@"post@example.org:blå\[bær]100%", @"blå\[bær]100%")]
    public void the_smtp_user_name_can_be_an_email_address(string account, string password)
    {
        var server = (MailServer)
            MailServer.CreateSender($"smtps://{account}@smtp.example.org:465?from=fra@example.org", site);

        Assert.Equal(["post@example.org", password], server.Credentials);
        Assert.Equal(
            ("smtp.example.org:465", "fra@example.org"),
            (server.SmtpUrl.Authority, server.SenderAddress.Address)
        );
    }

    [Theory, InlineData("hemmelig#1"), InlineData("25/hemmelig"), InlineData("587?hemmelig")]
    public void a_password_that_needs_encoding_is_refused_without_being_shown(string password)
    {
        var setting = $"smtp://post@example.org:{password}@smtp.example.org";
        var message = Assert.Throws<SiloRefusedException>(() => MailServer.CreateSender(setting, site)).Message;

        Assert.Contains("percent-encoded", message, StringComparison.Ordinal);
        Assert.DoesNotContain("hemmelig", message, StringComparison.Ordinal);
    }

    [Fact]
    public void mail_is_off_without_a_mail_setting() => Assert.False(MailServer.CreateSender(null, null).IsConfigured);
}
