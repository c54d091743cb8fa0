using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;

namespace NetworkBackend.Tests.Streams;

/// <summary>
/// A gateway that waits for nobody long. What the system and the server keep for a client who is slow is small here, so
/// that a test need not send megabytes.
/// </summary>
public class ImpatientGateway : RunningGateway
{
    internal override GatewayOptions Options =>
        new()
        {
            StreamsPerClient = 3,
            Timeouts = new() { ForAPiece = TimeSpan.FromSeconds(2), BetweenPings = TimeSpan.FromMilliseconds(100) },
        };

    protected override void Add(IServiceCollection services)
    {
        // Kestrel's own limit would do here, too; it does not for who took much before, as one who follows has.
        services.PostConfigure<KestrelServerOptions>(it => it.Limits.MinResponseDataRate = null);
        services.Configure<SocketTransportOptions>(options =>
        {
            options.MaxWriteBufferSize = 4096;
            options.CreateBoundListenSocket = endpoint =>
            {
                var socket = SocketTransportOptions.CreateDefaultBoundListenSocket(endpoint);
                socket.SendBufferSize = 4096;
                return socket;
            };
        });
    }

    /// <summary>
    /// Somebody who asks for something and takes no more of it than the system does without asking them.
    /// </summary>
    internal async Task<Socket> SendWithoutReading(string path, string fields = "")
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            ReceiveBufferSize = 2048,
        };
        var address = Public.Http.BaseAddress!;
        await socket.ConnectAsync(address.Host, address.Port);
        await socket.SendAsync(
            System.Text.Encoding.ASCII.GetBytes($"GET {path} HTTP/1.0\r\nHost: {address.Authority}\r\n{fields}\r\n")
        );
        return socket;
    }

    /// <summary>What has come until the other side ended it, within a minute.</summary>
    internal static async Task<string> ReadToEnd(Socket socket)
    {
        using MemoryStream all = new();
        using CancellationTokenSource timeout = new(TimeSpan.FromMinutes(1));
        var buffer = new byte[4096];
        try
        {
            while (await socket.ReceiveAsync(buffer, timeout.Token) is > 0 and var read)
            {
                all.Write(buffer, 0, read);
            }
        }
        catch (SocketException)
        {
            // It was broken off, which is an end too.
        }

        return System.Text.Encoding.UTF8.GetString(all.ToArray());
    }
}
