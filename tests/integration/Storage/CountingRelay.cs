using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// Relays connections to PostgreSQL, and counts round trips: each ends with the protocol's Sync message. It can also
/// cut one.
/// </summary>
internal sealed class CountingRelay : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly NpgsqlConnectionStringBuilder _server;
    private readonly Task _accepting;
    private int _roundTrips;
    private byte[]? _marker;
    private bool _cutsAfterCommit;

    public CountingRelay(string connection)
    {
        _server = new(connection);
        _listener.Start();
        _accepting = Accept();
    }

    /// <summary>The connection string that leads through it.</summary>
    public string Connection =>
        new NpgsqlConnectionStringBuilder(_server.ConnectionString)
        {
            Host = "127.0.0.1",
            Port = ((IPEndPoint)_listener.LocalEndpoint).Port,
            SslMode = SslMode.Disable,
        }.ToString();

    /// <summary>The round trips since the last call.</summary>
    public int TakeCount() => Interlocked.Exchange(ref _roundTrips, 0);

    /// <summary>
    /// Breaks the connection that first sends these bytes: at once, or when PostgreSQL has carried out the round trip
    /// and begins to respond.
    /// </summary>
    public void CutAt(byte[] marker, bool afterCommit) => (_marker, _cutsAfterCommit) = (marker, afterCommit);

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        _stopping.Dispose();
    }

    private async Task Accept()
    {
        while (true)
        {
            _ = Relay(await _listener.AcceptTcpClientAsync(_stopping.Token), _stopping.Token);
        }
    }

    private async Task Relay(TcpClient accepted, CancellationToken stopping)
    {
        using var client = accepted;
        using TcpClient server = new() { NoDelay = true };
        client.NoDelay = true;
        await server.ConnectAsync(_server.Host!, _server.Port, stopping);
        TaskCompletionSource marked = new();
        await Task.WhenAny(
            Send(client.GetStream(), server.GetStream(), marked, stopping),
            Receive(server.GetStream(), client.GetStream(), marked.Task, stopping)
        );
    }

    private static async Task Receive(Stream from, Stream to, Task marked, CancellationToken stopping)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReadAsync(buffer, stopping) is > 0 and var read && !marked.IsCompleted)
        {
            await to.WriteAsync(buffer.AsMemory(0, read), stopping);
        }
    }

    private async Task Send(Stream from, Stream to, TaskCompletionSource marked, CancellationToken stopping)
    {
        var head = new byte[5];
        while (true)
        {
            // The first messages of a connection have no type, and begin with their length.
            await from.ReadExactlyAsync(head, stopping);
            var message = new byte[
                head[0] == 0
                    ? BinaryPrimitives.ReadInt32BigEndian(head)
                    : 1 + BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(1))
            ];
            head.CopyTo(message, 0);
            await from.ReadExactlyAsync(message.AsMemory(head.Length), stopping);
            Interlocked.Add(ref _roundTrips, head[0] == 'S' ? 1 : 0);
            if (_marker is { } marker && message.AsSpan().IndexOf(marker) >= 0)
            {
                _marker = null;
                marked.SetResult();
                if (!_cutsAfterCommit)
                {
                    return;
                }
            }

            await to.WriteAsync(message, stopping);
        }
    }
}
