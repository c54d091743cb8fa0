using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Bench;

/// <summary>
/// Passes connections on to a port of this machine, and delays every response, as if that server were far away. Each
/// line of its input sets another delay in milliseconds. Runs until it is killed.
/// </summary>
internal sealed class Distance(int target, int milliseconds)
{
    private static readonly BlockingCollection<Packet> underWay = [];
    private volatile int _delay = milliseconds;

    public static async Task<int> Run(string port, string target, string milliseconds)
    {
        Distance distance = new(Number(target), Number(milliseconds));
        new Thread(distance.ReadDelays) { IsBackground = true }.Start();
        new Thread(distance.Deliver) { IsBackground = true }.Start();
        using TcpListener listener = new(IPAddress.Loopback, Number(port));
        listener.Start();
        while (true)
        {
            _ = distance.Relay(await listener.AcceptTcpClientAsync());
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private void ReadDelays()
    {
        while (Console.ReadLine() is { } line)
        {
            _delay = Number(line);
        }
    }

    private async Task Relay(TcpClient accepted)
    {
        using var client = accepted;
        using TcpClient server = new() { NoDelay = true };
        client.NoDelay = true;
        await server.ConnectAsync(IPAddress.Loopback, target);
        var responses = Receive(server.GetStream(), client.GetStream());
        await Task.WhenAny(client.GetStream().CopyToAsync(server.GetStream()), responses);
    }

    private async Task Receive(Stream from, Stream to)
    {
        var buffer = new byte[64 * 1024];
        var sent = Task.CompletedTask;
        while (await from.ReadAsync(buffer) is > 0 and var read)
        {
            sent = Send(sent, Travel(), buffer[..read], to);
        }

        await sent;
    }

    private static async Task Send(Task earlier, Task travel, byte[] bytes, Stream to)
    {
        await earlier;
        await travel;
        await to.WriteAsync(bytes);
    }

    private Task Travel()
    {
        if (_delay == 0)
        {
            return Task.CompletedTask;
        }

        Packet packet = new(Stopwatch.GetTimestamp(), new());
        underWay.Add(packet);
        return packet.Arrived.Task;
    }

    /// <summary>
    /// A thread sleeps for the time that it asks for. Timers follow a clock that can tick only every 4 ms.
    /// </summary>
    private void Deliver()
    {
        foreach (var packet in underWay.GetConsumingEnumerable())
        {
            var left = (int)Math.Round(_delay - Stopwatch.GetElapsedTime(packet.Sent).TotalMilliseconds);
            if (left > 0)
            {
#pragma warning disable RS0030 // See the summary.
                Thread.Sleep(left);
#pragma warning restore RS0030
            }

            packet.Arrived.SetResult();
        }
    }

    private sealed record Packet(long Sent, TaskCompletionSource Arrived);
}
