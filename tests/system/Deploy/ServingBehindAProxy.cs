using System.Net;
using System.Security.Cryptography.X509Certificates;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// The examples in deploy/proxy, on loopback with a local certificate. Of Compose's two gateways, one is down.
/// </summary>
[Trait("Size", "packages")]
public sealed class ServingBehindAProxy : IDisposable
{
    private const string Caddy = "/usr/bin/caddy";
    private const string Nginx = "/usr/sbin/nginx";

    private readonly string _folder = Databases.CreateFolder();
    private readonly int _port = Ports.Take();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [ProgramFact(Caddy)]
    public Task the_site_works_behind_caddy() => VisitThroughCaddy(hasTwoGateways: false);

    [ProgramFact(Caddy)]
    public Task the_site_works_behind_caddy_with_two_gateways() => VisitThroughCaddy(hasTwoGateways: true);

    [ProgramFact(Nginx)]
    public async Task nginx_proxies_the_site_serves_acme_challenges_and_logs_no_query_strings()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, "--trusted-proxies", "127.0.0.1/32");
        var (certificate, _) = LoopbackService.WriteCertificate(_folder);
        var plain = $"127.0.0.1:{Ports.Take()}";
        var site = Adapt(
            "nginx.conf",
            ("listen 80", $"listen {plain}"),
            ("listen 443", $"listen 127.0.0.1:{_port}"),
            ("listen [::]", "# "),
            ("/etc/letsencrypt/live/nettverk.example.org", _folder),
            ("/var/log/nginx", _folder),
            ("/var/www/html", _folder),
            ("127.0.0.1:8080", $"127.0.0.1:{Ports.Take()}; server {server.Address.Authority}")
        );
        var temporary = string.Concat(
            "client_body proxy fastcgi uwsgi scgi".Split(' ').Select(it => $"{it}_temp_path {_folder}/{it};")
        );
        await File.WriteAllTextAsync(
            $"{_folder}/main.conf",
            $$"""
            daemon off; master_process off; pid {{_folder}}/pid; events {}
            http { access_log off; {{temporary}} include {{site}}; }
            """
        );
        await File.WriteAllTextAsync(
            $"{Directory.CreateDirectory($"{_folder}/.well-known/acme-challenge").FullName}/token",
            "proof"
        );
        await using var proxy = await LoopbackService.Start(_port, Nginx, "-e", "stderr", "-c", $"{_folder}/main.conf");
        using var client = ClientTrusting(certificate);

        Assert.Equal("proof", await client.GetStringAsync($"http://{plain}/.well-known/acme-challenge/token"));
        Assert.Equal(
            HttpStatusCode.MovedPermanently,
            (await client.GetAsync($"http://{plain}/sok?q=hemmelig")).StatusCode
        );
        await Visit(client, server);

        await proxy.Stop();
        var log = proxy.Errors + string.Concat(Directory.GetFiles(_folder, "*.log").Select(File.ReadAllText));
        Assert.Contains("GET /sok 200", log, StringComparison.Ordinal);
        Assert.DoesNotContain("hemmelig", log, StringComparison.Ordinal);
    }

    private async Task VisitThroughCaddy(bool hasTwoGateways)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, "--trusted-proxies", "127.0.0.1/32");
        var (certificate, key) = LoopbackService.WriteCertificate(_folder);
        var file = Adapt(
            "Caddyfile",
            ("\n{\n", "\n{\n\tadmin off\n\tauto_https off\n\tocsp_stapling off\n"),
            (
                "\nnettverk.example.org {",
                $"\nhttps://127.0.0.1:{_port} {{\n\tbind 127.0.0.1\n\ttls {certificate} {key}"
            ),
            ("# health_", hasTwoGateways ? "health_" : "# health_"),
            (
                "127.0.0.1:8080",
                hasTwoGateways ? $"127.0.0.1:{Ports.Take()} {server.Address.Authority}" : server.Address.Authority
            )
        );
        await using var proxy = await LoopbackService.Start(
            _port,
            "env",
            $"XDG_DATA_HOME={_folder}",
            $"XDG_CONFIG_HOME={_folder}",
            Caddy,
            "run",
            "--config",
            file
        );
        using var client = ClientTrusting(certificate);

        // Until its first health check, Caddy chooses a gateway at random.
        await Waiting.Until(async () =>
            (await Task.WhenAll(Enumerable.Range(0, 30).Select(_ => client.GetAsync("/health/live")))).All(it =>
                it.IsSuccessStatusCode
            )
        );

        await Visit(client, server);

        await proxy.Stop();
        Assert.DoesNotContain("hemmelig", proxy.Output + proxy.Errors, StringComparison.Ordinal);
    }

    private static async Task Visit(HttpClient client, Server server)
    {
        using var page = (await client.GetAsync("/sok?q=hemmelig")).EnsureSuccessStatusCode();
        Assert.True(
            page.Headers.Contains("Strict-Transport-Security"),
            "The server does not know that the visitor has TLS."
        );

        client.DefaultRequestHeaders.Authorization = new("Bearer", server.OperatorKey);
        (await Story.PutCentre(client, "kbt")).EnsureSuccessStatusCode();
        await ContinueADownload(client);

        await server.Stop();
        foreach (var method in new[] { HttpMethod.Get, HttpMethod.Post })
        {
            using HttpRequestMessage request = new(method, "/pamelding/act-1/hemmelig");
            using var down = await client.SendAsync(request);
            Assert.Contains(down.StatusCode, new[] { HttpStatusCode.BadGateway, HttpStatusCode.ServiceUnavailable });
            Assert.Contains("tel:116123", await down.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    private static async Task ContinueADownload(HttpClient client)
    {
        byte[] file = [.. Papers.Pdf("Rapport"), .. new byte[2_000_000]];
        using ByteArrayContent upload = new(file) { Headers = { ContentType = new("application/pdf") } };
        using var stored = (
            await client.PostAsync("/v1/files?owner=kbt&name=rapport.pdf", upload)
        ).EnsureSuccessStatusCode();
        var path = $"/filer/{stored.Headers.Location!.OriginalString.Split('/')[^1]}/rapport.pdf";
        using var whole = (await client.GetAsync(path)).EnsureSuccessStatusCode();

        Assert.Equal(
            file[100..],
            await (await Continue("If-Match", whole.Headers.ETag!.Tag)).Content.ReadAsByteArrayAsync()
        );
        Assert.Equal(HttpStatusCode.PreconditionFailed, (await Continue("If-Match", "\"earlier\"")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await Continue("If-Range", "\"earlier\"")).StatusCode);

        async Task<HttpResponseMessage> Continue(string condition, string tag)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, path)
            {
                Headers = { { "Range", "bytes=100-" }, { condition, tag } },
            };
            return await client.SendAsync(request);
        }
    }

    /// <summary>
    /// Fails if a part is missing, so that a reworded example never listens beyond loopback or orders a certificate.
    /// </summary>
    private string Adapt(string example, params (string Part, string Replacement)[] changes)
    {
        var text = new DeploymentFile($"proxy/{example}").Text;
        foreach (
            var (part, replacement) in changes.Append(
                ("/opt/network-backend", Path.Combine(DeploymentFile.Root, "proxy"))
            )
        )
        {
            Assert.Contains(part, text, StringComparison.Ordinal);
            text = text.Replace(part, replacement, StringComparison.Ordinal);
        }

        var file = Path.Combine(_folder, example);
        File.WriteAllText(file, text);
        return file;
    }

    private HttpClient ClientTrusting(string certificate)
    {
        SocketsHttpHandler handler = new() { AllowAutoRedirect = false, UseProxy = false };
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        handler.SslOptions.CertificateChainPolicy.CustomTrustStore.ImportFromPemFile(certificate);
        return new(handler) { BaseAddress = new($"https://127.0.0.1:{_port}") };
    }
}
