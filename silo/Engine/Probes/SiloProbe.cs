using System.Net;
using System.Net.Sockets;
using System.Text;

namespace NetworkBackend.Silo.Engine.Probes;

/// <summary>
/// Asks one silo whether it runs, for one caller at a time. It keeps a connection to the gateway port beside that of
/// Orleans, so a network fault that leaves open connections silent is noticed too. <see cref="ProbeResponder"/> is the
/// other side.
/// </summary>
/// <remarks>
/// <para>A silo that cannot reach the database still answers probes, so gateways keep using it. It serves what it has
/// in memory.</para>
/// <para>A probe calls no grain, so it cannot detect a silo that answers on the network but no longer runs grains. Only
/// the other silos can detect that.</para>
/// <para>Rejected alternative: A probe that only opens a connection. The kernel accepts connections even when the
/// process hangs.</para>
/// <para>Rejected alternative: Checking the silos' <c>/health/ready</c>, or listing only ready Kubernetes pods in DNS.
/// During a database outage no silo is ready, so the gateway would have none to call. DNS also lags by up to 30
/// seconds.</para>
/// </remarks>
internal sealed class SiloProbe(IPEndPoint silo) : IDisposable
{
    private Socket? _socket;

    /// <summary>Gives <see cref="ProbeResult.TimedOut"/> when it is cancelled.</summary>
    public async Task<ProbeResult> Probe(CancellationToken timeout)
    {
        var result = await SendProbe(timeout);
        if (result is ProbeResult.Responded)
        {
            return result;
        }

        // A late response must not be taken for the next one. Connecting again waits for the next round: the silo is
        // then left out once, so Orleans connects after the probe. An older connection of Orleans could be silent
        // without the probe noticing.
        Dispose();
        return result;
    }

    public void Dispose() => Interlocked.Exchange(ref _socket, null)?.Dispose();

    private async Task<ProbeResult> SendProbe(CancellationToken timeout)
    {
        try
        {
            if (_socket is not { } socket)
            {
                _socket = socket = new(silo.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(silo, timeout);
            }

            await socket.SendAsync(ProbeResponder.ProbeRequestBytes, timeout);
            return await ReadResponseLines(socket, timeout) is [var own, .. var dead]
                ? new ProbeResult.Responded(own, [.. dead])
                : new ProbeResult.Refused();
        }
        catch (OperationCanceledException)
        {
            return new ProbeResult.TimedOut();
        }
        catch (Exception error) when (error is SocketException or IOException or ObjectDisposedException)
        {
            return new ProbeResult.Refused();
        }
    }

    /// <summary>The lines before the empty one; none if the connection ends first.</summary>
    private static async Task<List<string>> ReadResponseLines(Socket socket, CancellationToken timeout)
    {
        using StreamReader reader = new(new NetworkStream(socket, ownsSocket: false), Encoding.ASCII);
        List<string> lines = [];
        while (await reader.ReadLineAsync(timeout) is { } line)
        {
            if (line.Length == 0)
            {
                return lines;
            }

            lines.Add(line);
        }

        return [];
    }
}
