using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using NetworkBackend.Api;

namespace NetworkBackend.Tests.Gateway;

/// <summary>A gateway that works on four requests at once, and lets four wait.</summary>
public class CrowdedGateway : RunningGateway
{
    internal override GatewayOptions Options => new() { RequestsAtOnce = 4, RequestsWaiting = 4 };

    /// <summary>
    /// Repeats a refused request. Others hold a slot for a moment, also those that give it up to wait.
    /// </summary>
    internal static async Task<Reply> RetryUntilAdmitted(Func<Task<Reply>> send)
    {
        Reply? reply = null;
        await Waiting.Until(async () =>
        {
            reply = await send();
            return reply.Status != 503;
        });
        return reply!;
    }
}

public class ReadingALot(CrowdedGateway gateway) : IClassFixture<CrowdedGateway>
{
    private static readonly string[] dear =
    [
        "/v1/search?q=nytt",
        "/v1/updates?limit=100",
        "/v1/changes?limit=100",
        "/v1/audit?limit=100",
        "/v1/audit/verify",
        "/v1/members",
    ];

    /// <summary>
    /// Four times as many as there is room for ask for what is dear, one after the other as fast as they are answered;
    /// some from where staff is, too.
    /// </summary>
    [Fact]
    public async Task writes_succeed_while_an_overload_of_reads_gets_503()
    {
        var centre = await gateway.CreateCentre();
        var staff = await gateway.IssueKeyFor(centre, "editor");
        using CancellationTokenSource stopping = new();
        ConcurrentDictionary<int, int> statuses = new();
        var readers = Enumerable
            .Range(0, 32)
            .Select(it => Task.Run(() => Read(it, statuses, stopping.Token)))
            .ToArray();
        await Waiting.Until(() => statuses.ContainsKey(503));
        for (var i = 0; i < 10; i++)
        {
            await RunningGateway.PublishUpdate(staff, centre, $"Nytt {i}");
        }

        await stopping.CancelAsync();
        await Task.WhenAll(readers);
        Assert.Equal([200, 503], statuses.Keys.Where(it => it != 429).Order());
    }

    private async Task Read(int number, ConcurrentDictionary<int, int> statuses, CancellationToken stopping)
    {
        using SocketsHttpHandler handler = new()
        {
            ConnectCallback = (context, cancellation) =>
                Connect(IPAddress.Parse($"127.0.0.{1 + (number % 8)}"), context.DnsEndPoint, cancellation),
        };
        using HttpClient http = new(handler) { BaseAddress = gateway.Public.Http.BaseAddress };
        Client client = new(http, gateway.Operator.Key);
        for (var i = number; !stopping.IsCancellationRequested; i++)
        {
            var status = (await client.Get(dear[i % dear.Length])).Status;
            statuses.AddOrUpdate(status, 1, (_, times) => times + 1);
        }
    }

    private static async ValueTask<Stream> Connect(IPAddress from, DnsEndPoint to, CancellationToken cancellation)
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        socket.Bind(new IPEndPoint(from, 0));
        await socket.ConnectAsync(IPAddress.Loopback, to.Port, cancellation);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
