using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace NetworkBackend.Tests.Start;

/// <summary>
/// A certificate by an authority that vouches for the one who signs it, as the usual issuers do, in the files of a
/// test.
/// </summary>
[Trait("Size", "long")]
public sealed class AnsweringByTls : IDisposable
{
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly X509Certificate2 _root;
    private readonly X509Certificate2 _issuer;
    private readonly string _folder = Databases.CreateFolder();

    public AnsweringByTls()
    {
        _root = Authority("Root", null);
        _issuer = Authority("Issuer", _root);
    }

    private string Certificate => Path.Combine(_folder, "tls.crt");

    private string Key => Path.Combine(_folder, "tls.key");

    public void Dispose()
    {
        _key.Dispose();
        _root.Dispose();
        _issuer.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task the_tls_port_serves_http_1_and_2_and_refuses_plain_http()
    {
        Renew();
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            Server.OnRealClock,
            "--tls-certificate",
            Certificate,
            "--tls-key",
            Key
        );
        Assert.Equal("https", server.Address.Scheme);
        using var client = Trusting(server, []);

        foreach (var version in new[] { HttpVersion.Version11, HttpVersion.Version20 })
        {
            using HttpRequestMessage request = new(HttpMethod.Get, "/v1/centres")
            {
                Version = version,
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using var response = await client.SendAsync(request);
            Assert.Equal((HttpStatusCode.OK, version), (response.StatusCode, response.Version));
            Assert.Equal("max-age=31536000", response.Headers.GetValues("Strict-Transport-Security").Single());
        }

        // A redirect would come after the key was sent for all to read.
        UriBuilder plain = new(server.Address) { Scheme = "http" };
        using HttpClient careless = new(new SocketsHttpHandler());
        await Assert.ThrowsAsync<HttpRequestException>(() => careless.GetAsync(plain.Uri));
        Assert.Equal(0, await server.Stop());
        Assert.DoesNotContain("Microsoft.AspNetCore", server.Complaints, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_renewed_certificate_is_served_without_a_restart()
    {
        Renew();
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            Server.OnRealClock,
            "--tls-certificate",
            Certificate,
            "--tls-key",
            Key
        );
        ConcurrentQueue<string> shown = [];
        using var client = Trusting(server, shown);
        await client.GetAsync("/v1/centres");
        var first = Assert.Single(shown.Distinct());

        // The new certificate with the old key, as between the two writes of a renewal.
        using var next = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await File.WriteAllTextAsync(Certificate, Issued(next));
        await Waiting.Until(async () =>
            (await client.GetAsync("/v1/centres")).IsSuccessStatusCode
            && server.Errors.Contains("The files of the TLS certificate cannot be used", StringComparison.Ordinal)
        );
        Assert.Equal([first], shown.Distinct());

        await File.WriteAllTextAsync(Key, next.ExportPkcs8PrivateKeyPem());
        await Waiting.Until(async () =>
            (await client.GetAsync("/v1/centres")).IsSuccessStatusCode && shown.Distinct().Count() == 2
        );
        Assert.Equal(0, await server.Stop());
    }

    /// <summary>HTTP/2 has no header that closes a connection.</summary>
    [Fact]
    public async Task a_draining_server_makes_clients_open_new_connections()
    {
        Renew();
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            Server.OnRealClock,
            "--tls-certificate",
            Certificate,
            "--tls-key",
            Key,
            "--drain-delay-seconds",
            "300"
        );
        ConcurrentQueue<string> connections = [];
        using var client = Trusting(server, connections, TimeSpan.FromHours(1));
        client.DefaultRequestVersion = HttpVersion.Version20;
        client.DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact;
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/health/ready")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/v1/centres")).StatusCode);
        Assert.Single(connections);

        server.Signal("TERM");
        await Waiting.Until(async () =>
            (await client.GetAsync("/health/ready")).StatusCode == HttpStatusCode.ServiceUnavailable
        );

        await Waiting.Until(async () =>
            (await client.GetAsync("/v1/centres")).StatusCode == HttpStatusCode.OK && connections.Count > 2
        );
        server.Signal("TERM");
        Assert.Equal(0, await server.WaitForExit());
    }

    [Theory]
    [InlineData(1, "The certificate expires at ")]
    [InlineData(-1, "The certificate has expired at ")]
    public async Task an_expiring_or_expired_certificate_logs_a_warning(int hours, string sentence)
    {
        File.WriteAllText(Certificate, Issued(_key, TestClock.Real.GetUtcNow().AddHours(hours)));
        File.WriteAllText(Key, _key.ExportPkcs8PrivateKeyPem());
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            Server.OnRealClock,
            "--tls-certificate",
            Certificate,
            "--tls-key",
            Key
        );

        await Waiting.Until(() => server.Errors.Contains(sentence, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false, "nothing", "cannot be used: ")]
    [InlineData(true, "nothing", "cannot be used: ")]
    [InlineData(true, "other", "cannot be used: ")]
    public async Task a_missing_certificate_or_wrong_key_refuses_the_start_with_a_reason(
        bool hasCertificate,
        string with,
        string sentence
    )
    {
        Renew();
        if (!hasCertificate)
        {
            File.Delete(Certificate);
        }

        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await File.WriteAllTextAsync(Key, with == "other" ? other.ExportPkcs8PrivateKeyPem() : "");
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = Server.Begin([
            .. Server.Places(database),
            "--port",
            "0",
            "--empty",
            "--tls-certificate",
            Certificate,
            "--tls-key",
            Key,
        ]);
        Assert.Equal(1, await server.WaitForExit());
        Assert.Contains(sentence, Assert.Single(server.Errors.Split('\n')), StringComparison.Ordinal);
    }

    /// <summary>
    /// Who trusts the root alone, so that it takes all that is between it and the server's own; each connection is new.
    /// </summary>
    private HttpClient Trusting(Server server, ConcurrentQueue<string> shown, TimeSpan lifetime = default) =>
        new(
            new SocketsHttpHandler
            {
                PooledConnectionLifetime = lifetime,
                SslOptions = new()
                {
                    RemoteCertificateValidationCallback = (_, certificate, sent, errors) =>
                    {
                        using X509Chain chain = new()
                        {
                            ChainPolicy =
                            {
                                TrustMode = X509ChainTrustMode.CustomRootTrust,
                                RevocationMode = X509RevocationMode.NoCheck,
                            },
                        };
                        chain.ChainPolicy.CustomTrustStore.Add(_root);
                        chain.ChainPolicy.ExtraStore.AddRange(sent!.ChainPolicy.ExtraStore);
                        shown.Enqueue(certificate!.GetCertHashString());
                        return (errors & SslPolicyErrors.RemoteCertificateNameMismatch) == 0
                            && chain.Build((X509Certificate2)certificate);
                    },
                },
            }
        )
        {
            BaseAddress = server.Address,
        };

    private void Renew()
    {
        File.WriteAllText(Certificate, Issued(_key));
        File.WriteAllText(Key, _key.ExportPkcs8PrivateKeyPem());
    }

    /// <summary>A certificate for this machine and the one that vouches for it.</summary>
    private string Issued(ECDsa of, DateTimeOffset? until = null)
    {
        CertificateRequest request = new("CN=network", of, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using var made = request.Create(
            _issuer,
            _issuer.NotBefore,
            until ?? _issuer.NotAfter,
            RandomNumberGenerator.GetBytes(8)
        );
        return $"{made.ExportCertificatePem()}\n{_issuer.ExportCertificatePem()}\n";
    }

    private static X509Certificate2 Authority(string name, X509Certificate2? by)
    {
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new($"CN={name}", own, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TestClock.Real.GetUtcNow();
        if (by is null)
        {
            return request.CreateSelfSigned(now.AddDays(-2), now.AddDays(2));
        }

        using var made = request.Create(by, now.AddDays(-1), now.AddDays(1), RandomNumberGenerator.GetBytes(8));
        return made.CopyWithPrivateKey(own);
    }
}
