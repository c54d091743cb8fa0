using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// Passes connections on to PostgreSQL, and stops in the middle of what the client sends. The connection stays open, as
/// if it hung.
/// </summary>
internal sealed class StallingRelay : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _stalled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _resumed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly NpgsqlConnectionStringBuilder _server;
    private readonly byte[] _marker;
    private readonly Task _accepting;

    /// <param name="connection">The connection string of the server.</param>
    /// <param name="marker">It stops before these bytes.</param>
    public StallingRelay(string connection, byte[] marker)
    {
        (_server, _marker) = (new(connection), marker);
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

    public Task Stalled => _stalled.Task;

    public void Resume() => _resumed.TrySetResult();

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
        using TcpClient server = new();
        await server.ConnectAsync(_server.Host!, _server.Port, stopping);
        await Task.WhenAny(
            Send(client.GetStream(), server.GetStream(), stopping),
            server.GetStream().CopyToAsync(client.GetStream(), stopping)
        );
    }

    private async Task Send(Stream from, Stream to, CancellationToken stopping)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReadAsync(buffer, stopping) is > 0 and var read)
        {
            var before = buffer.AsSpan(0, read).IndexOf(_marker);
            if (before >= 0)
            {
                await to.WriteAsync(buffer.AsMemory(0, before), stopping);
                _stalled.TrySetResult();
                await _resumed.Task.WaitAsync(stopping);
            }

            await to.WriteAsync(buffer.AsMemory(Math.Max(before, 0)..read), stopping);
        }
    }
}
