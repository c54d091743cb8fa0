using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace NetworkBackend.Tests.Mail;

/// <summary>
/// Debian's Postfix with a configuration, queue and port of its own. It listens on this machine only, writes messages
/// into files, and has no program that could send them on. As on Debian, its certificate is one that it issued itself.
/// </summary>
internal sealed class PostfixOfItsOwn : IAsyncDisposable
{
    private const string Nobody = "65534";

    /// <summary>
    /// The services that Postfix needs to take and store messages. The usual one that sends them to other servers is
    /// not among them.
    /// </summary>
    private const string Services = """
        127.0.0.1:{port} inet n - n - - smtpd
        cleanup unix n - n - 0 cleanup
        qmgr unix n - n 300 1 qmgr
        tlsmgr unix - - n 1000? 1 tlsmgr
        rewrite unix - - n - - trivial-rewrite
        bounce unix - - n - 0 bounce
        defer unix - - n - 0 bounce
        error unix - - n - - error
        virtual unix - n n - - virtual
        anvil unix - - n - 1 anvil
        postlog unix-dgram n - n - 1 postlogd

        """;

    private const string Settings = """
        compatibility_level = 3.6
        queue_directory = {folder}/queue
        data_directory = {folder}/data
        maillog_file = {folder}/log
        maillog_file_prefixes = {folder}
        inet_interfaces = 127.0.0.1
        inet_protocols = ipv4
        myhostname = mail.example.org
        mydestination =
        relay_domains =
        default_transport = error:5.7.1 nothing leaves this machine
        relay_transport = error:5.7.1 nothing leaves this machine
        alias_maps =
        local_recipient_maps =
        virtual_mailbox_domains = example.org
        virtual_mailbox_base = {folder}/mail
        virtual_mailbox_maps = texthash:{folder}/etc/mailboxes
        virtual_minimum_uid = 1
        virtual_uid_maps = static:65534
        virtual_gid_maps = static:65534
        smtpd_peername_lookup = no
        smtpd_helo_required = yes
        smtpd_helo_restrictions = reject_invalid_helo_hostname, reject_non_fqdn_helo_hostname
        smtpd_relay_restrictions = check_recipient_access texthash:{folder}/etc/recipients, reject_unauth_destination
        smtpd_tls_security_level = may
        smtpd_tls_cert_file = {folder}/etc/certificate.pem
        smtpd_tls_key_file = {folder}/etc/key.pem

        """;

    private readonly string _folder = Databases.CreateFolder();
    private readonly int _port = Ports.Take();
    private Process? _process;

    /// <summary>Null if it can run here; otherwise the reason.</summary>
    public static string? Missing { get; } =
        !File.Exists("/usr/sbin/postfix") ? "there is no Postfix here (apt-get install postfix)"
        : Environment.IsPrivilegedProcess ? null
        : "Postfix starts as root only";

    /// <summary>The value of <c>--smtp</c>.</summary>
    public string Address => $"smtp://127.0.0.1:{_port}?from=nettverk@example.org";

    /// <summary>
    /// Starts one that has these mailboxes, and answers for <c>gmial.example</c> as it does for domains that do not
    /// exist.
    /// </summary>
    public static async Task<PostfixOfItsOwn> Start(IEnumerable<string> mailboxes)
    {
        PostfixOfItsOwn postfix = new();
        await postfix.Configure(mailboxes);
        postfix._process = Process.Start("/usr/sbin/postfix", ["-c", postfix.In("etc"), "start-fg"]);
        await Waiting.Until(postfix.Listens);
        return postfix;
    }

    /// <summary>The messages in somebody's mailbox.</summary>
    public string[] MessagesTo(string name) =>
        Directory.Exists(In($"mail/{name}/new"))
            ? [.. Directory.GetFiles(In($"mail/{name}/new")).Select(File.ReadAllText)]
            : [];

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await Run("/usr/sbin/postfix", "-c", In("etc"), "stop");
            await _process.WaitForExitAsync();
            _process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private string In(string name) => Path.Combine(_folder, name);

    private async Task Configure(IEnumerable<string> mailboxes)
    {
        foreach (var name in new[] { "etc", "queue", "data", "mail" })
        {
            Directory.CreateDirectory(In(name));
        }

        await Run("chown", "postfix", In("data"));
        await Run("chown", Nobody, In("mail"));
        await Write("main.cf", Settings);
        await Write("master.cf", Services);
        await Write("mailboxes", string.Concat(mailboxes.Select(it => $"{it}@example.org {it}/\n")));
        await Write("recipients", "gmial.example 450 4.1.2 Domain not found\n");
        using var key = RSA.Create(2048);
        var now = TestClock.Real.GetUtcNow();
        CertificateRequest request = new("CN=debian", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var certificate = request.CreateSelfSigned(now, now.AddDays(1));
        await Write("certificate.pem", certificate.ExportCertificatePem());
        await Write("key.pem", key.ExportPkcs8PrivateKeyPem());
    }

    private Task Write(string name, string text) =>
        File.WriteAllTextAsync(
            In($"etc/{name}"),
            text.Replace("{folder}", _folder, StringComparison.Ordinal)
                .Replace("{port}", $"{_port}", StringComparison.Ordinal)
        );

    private async Task<bool> Listens()
    {
        try
        {
            using TcpClient client = new();
            await client.ConnectAsync("127.0.0.1", _port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static async Task Run(string program, params string[] arguments)
    {
        using var running = Process.Start(program, arguments);
        await running.WaitForExitAsync();
        Assert.Equal(0, running.ExitCode);
    }
}
