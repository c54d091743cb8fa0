using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start.Tls;

/// <summary>
/// The server's TLS certificate with its intermediate certificates. Renewed files are used from the next connection on,
/// and open connections continue. Incomplete files, or a certificate and key that do not match yet, are ignored.
/// </summary>
internal sealed partial class ServerCertificate
{
    /// <summary>
    /// The minimum time between two checks of the files. Their content is compared, not their timestamps, because
    /// mounted secrets are links whose own timestamps do not change.
    /// </summary>
    private static readonly TimeSpan between = TimeSpan.FromSeconds(1);

    private readonly string _certificate;
    private readonly string _key;
    private readonly Lock _checking = new();
    private (string Certificate, string Key) _seen;
    private string? _complaint;
    private long _lastCheck = TimeProvider.System.GetTimestamp();
    private volatile SslStreamCertificateContext _shown;

    private ServerCertificate(string certificate, string key)
    {
        _certificate = certificate;
        _key = key;
        _seen = ReadPemFiles();
        _shown = CreateContext(_seen);
    }

    /// <summary>The configured certificate; null if there is none.</summary>
    /// <exception cref="SiloRefusedException">The files cannot be read or do not match.</exception>
    public static ServerCertificate? LoadIfConfigured(StartOptions options)
    {
        if (options.TlsCertificate is not { } certificate)
        {
            return null;
        }

        try
        {
            return new(certificate, options.TlsKey ?? certificate);
        }
        catch (Exception e) when (IsCertificateFileError(e))
        {
            throw new SiloRefusedException(
                $"The TLS certificate in '{certificate}' with the key in '{options.TlsKey ?? certificate}' cannot be used: {e.Message.ReplaceLineEndings(" ")}",
                e
            );
        }
    }

    /// <summary>
    /// The expiry of the certificate for the next connection, in UTC. Reads the files, like a connection does.
    /// </summary>
    public DateTime ExpiresAt(ILogger log) => ReloadAndGetContext(log).TargetCertificate.NotAfter.ToUniversalTime();

    /// <summary>Enables TLS on an endpoint, without plain HTTP.</summary>
    public void EnableTls(ListenOptions listen)
    {
        var log = listen.ApplicationServices.GetRequiredService<ILogger<ServerCertificate>>();
        listen.UseHttps(
            new TlsHandshakeCallbackOptions
            {
                OnConnection = _ =>
                    new(new SslServerAuthenticationOptions { ServerCertificateContext = ReloadAndGetContext(log) }),
            }
        );
    }

    private SslStreamCertificateContext ReloadAndGetContext(ILogger log)
    {
        if (TimeProvider.System.GetElapsedTime(Volatile.Read(ref _lastCheck)) >= between && _checking.TryEnter())
        {
            try
            {
                ReloadIfChanged(log);
                Volatile.Write(ref _lastCheck, TimeProvider.System.GetTimestamp());
            }
            finally
            {
                _checking.Exit();
            }
        }

        return _shown;
    }

    private void ReloadIfChanged(ILogger log)
    {
        try
        {
            var found = ReadPemFiles();
            if (found != _seen)
            {
                _seen = found;
                _shown = CreateContext(found);
                _complaint = null;
                Renewed(log, _shown.TargetCertificate.NotAfter.ToUniversalTime());
            }
        }
        catch (Exception e) when (IsCertificateFileError(e))
        {
            if (_complaint != e.Message)
            {
                _complaint = e.Message;
                NotTaken(log, _shown.TargetCertificate.NotAfter.ToUniversalTime(), e.Message);
            }
        }
    }

    private (string Certificate, string Key) ReadPemFiles() => (File.ReadAllText(_certificate), File.ReadAllText(_key));

    /// <summary>
    /// Uses the first certificate as the server's own and the others as intermediates, which is the usual order.
    /// </summary>
    private static SslStreamCertificateContext CreateContext((string Certificate, string Key) texts)
    {
        var own = X509Certificate2.CreateFromPem(texts.Certificate, texts.Key);
        X509Certificate2Collection others = [];
        others.ImportFromPem(texts.Certificate);
        others.RemoveAt(0);
        return SslStreamCertificateContext.Create(own, others, offline: true);
    }

    private static bool IsCertificateFileError(Exception e) =>
        e is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;

    [LoggerMessage(1, LogLevel.Information, "Uses the renewed TLS certificate, valid until {Until:O}")]
    private static partial void Renewed(ILogger log, DateTime until);

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "The files of the TLS certificate cannot be used. The previous certificate stays in use, valid until {Until:O}: {Cause}"
    )]
    private static partial void NotTaken(ILogger log, DateTime until, string cause);
}
