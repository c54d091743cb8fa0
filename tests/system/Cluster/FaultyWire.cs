using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Tests.Cluster;

/// <summary>Passes connections on to a port, until a test makes them hang or cuts them.</summary>
internal sealed class FaultyWire : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly HashSet<Socket> _open = [];
    private readonly HashSet<Socket> _silenced = [];
    private readonly DnsEndPoint _target;
    private readonly Task _accepting;
    private TaskCompletionSource? _held;

    public FaultyWire(string host, int port)
    {
        _target = new(host, port);
        _listener.Start();
        _accepting = Accept();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>
    /// Passes nothing until <see cref="Resume"/>. Connections stay open, and new ones are accepted, as by a process
    /// that hangs.
    /// </summary>
    public void Hang() => Volatile.Write(ref _held, new(TaskCreationOptions.RunContinuationsAsynchronously));

    public void Resume() => Interlocked.Exchange(ref _held, null)?.SetResult();

    /// <summary>Resets all open connections, and loses what is on its way.</summary>
    public void Cut()
    {
        lock (_gate)
        {
            foreach (var socket in _open.ToArray())
            {
                socket.Close(timeout: 0);
            }
        }
    }

    /// <summary>
    /// Drops everything on the open connections from now on, and tells neither end, as a firewall that has forgotten
    /// them. New ones work.
    /// </summary>
    public void Silence()
    {
        lock (_gate)
        {
            _silenced.UnionWith(_open);
        }
    }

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
            _ = Relay(await _listener.AcceptSocketAsync(_stopping.Token), _stopping.Token);
        }
    }

    private async Task Relay(Socket accepted, CancellationToken stopping)
    {
        using var client = accepted;
        using Socket server = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        client.NoDelay = true;
        await server.ConnectAsync(_target, stopping);
        lock (_gate)
        {
            _open.UnionWith([client, server]);
        }

        await Task.WhenAny(Carry(client, server, stopping), Carry(server, client, stopping));
        lock (_gate)
        {
            _open.ExceptWith([client, server]);
        }
    }

    private async Task Carry(Socket from, Socket to, CancellationToken stopping)
    {
        var buffer = new byte[64 * 1024];
        while (await from.ReceiveAsync(buffer, stopping) is > 0 and var read)
        {
            await (Volatile.Read(ref _held)?.Task.WaitAsync(stopping) ?? Task.CompletedTask);
            if (!IsSilenced(from))
            {
                await to.SendAsync(buffer.AsMemory(..read), stopping);
            }
        }
    }

    private bool IsSilenced(Socket socket)
    {
        lock (_gate)
        {
            return _silenced.Contains(socket);
        }
    }
}
