using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace NetworkBackend.Bench;

/// <summary>Passes connections on to a port of this machine, and delays every response, as if that server were far away. Runs until it is killed.</summary>
internal static class Distance
{
    public static async Task<int> Run(string port, string target, string milliseconds)
    {
        using TcpListener listener = new(IPAddress.Loopback, Number(port));
        listener.Start();
        while (true)
        {
            _ = Relay(await listener.AcceptTcpClientAsync(), Number(target), TimeSpan.FromMilliseconds(Number(milliseconds)));
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static async Task Relay(TcpClient accepted, int target, TimeSpan delay)
    {
        using var client = accepted;
        using TcpClient server = new() { NoDelay = true };
        client.NoDelay = true;
        await server.ConnectAsync(IPAddress.Loopback, target);
        var underWay = Channel.CreateUnbounded<(long Sent, byte[] Bytes)>();
        _ = Receive(server.GetStream(), underWay.Writer);
        await Task.WhenAny(client.GetStream().CopyToAsync(server.GetStream()), Deliver(underWay.Reader, client.GetStream(), delay));
    }

    private static async Task Receive(Stream from, ChannelWriter<(long Sent, byte[] Bytes)> underWay)
    {
        var buffer = new byte[64 * 1024];
        try
        {
            while (await from.ReadAsync(buffer) is > 0 and var read)
            {
                await underWay.WriteAsync((Stopwatch.GetTimestamp(), buffer[..read]));
            }
        }
        finally
        {
            underWay.Complete();
        }
    }

    private static async Task Deliver(ChannelReader<(long Sent, byte[] Bytes)> underWay, Stream to, TimeSpan delay)
    {
        await foreach (var (sent, bytes) in underWay.ReadAllAsync())
        {
            if (delay - Stopwatch.GetElapsedTime(sent) is { Ticks: > 0 } left)
            {
                await Task.Delay(left); // the time that the bytes would travel
            }

            await to.WriteAsync(bytes);
        }
    }
}
