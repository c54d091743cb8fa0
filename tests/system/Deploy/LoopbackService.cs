using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>Runs a proxy or a pooler for one test, on loopback.</summary>
internal static class LoopbackService
{
    /// <summary>Starts it, and waits until it listens.</summary>
    public static async Task<Server> Start(int port, params string[] command)
    {
        var service = Server.StartInstalled(command[0], command[1..]);
        await Waiting.Until(async () =>
        {
            Assert.False(service.HasExited, service.Errors);
            try
            {
                using TcpClient client = new();
                await client.ConnectAsync(IPAddress.Loopback, port);
                return true;
            }
            catch (SocketException)
            {
                return false;
            }
        });
        return service;
    }

    /// <summary>
    /// Writes <c>fullchain.pem</c> and <c>privkey.pem</c> for 127.0.0.1. The certificate is its own authority.
    /// </summary>
    public static (string Certificate, string Key) WriteCertificate(string folder)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var certificate = request.CreateSelfSigned(TestClock.Now.AddYears(-20), TestClock.Now.AddYears(100));
        var files = (Certificate: Path.Combine(folder, "fullchain.pem"), Key: Path.Combine(folder, "privkey.pem"));
        File.WriteAllText(files.Certificate, certificate.ExportCertificatePem());
        File.WriteAllText(files.Key, key.ExportPkcs8PrivateKeyPem());
        return files;
    }
}
