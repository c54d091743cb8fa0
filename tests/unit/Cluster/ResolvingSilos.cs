using System.Net;
using System.Net.Sockets;
using NetworkBackend.Silo.Engine.Probes;

namespace NetworkBackend.Tests.Cluster;

public class ResolvingSilos
{
    private static readonly IPEndPoint a = IPEndPoint.Parse("192.0.2.1:30000");
    private static readonly IPEndPoint b = IPEndPoint.Parse("192.0.2.2:30000");
    private readonly SiloDnsResolver _silos;
    private Task<IPAddress[]> _answer = Task.FromResult<IPAddress[]>([a.Address]);
    private int _lookups;

    public ResolvingSilos() => _silos = new([new("silos", 30000), new("silos", 30000)], _ =>
        {
            _lookups++;
            return _answer;
        });

    [Fact]
    public async Task a_changed_dns_answer_changes_the_silo_addresses()
    {
        Assert.Equal<IPEndPoint>([a], await _silos.ResolveEndpoints());
        _answer = Task.FromResult<IPAddress[]>([b.Address]);
        Assert.Equal<IPEndPoint>([b], await _silos.ResolveEndpoints());
    }

    [Fact]
    public async Task the_first_lookup_waits_for_the_dns_answer()
    {
        TaskCompletionSource<IPAddress[]> late = new();
        _answer = late.Task;
        var finding = _silos.ResolveEndpoints();
        late.SetResult([b.Address]);
        Assert.Equal<IPEndPoint>([b], await finding);
    }

    [
        Theory,
        InlineData(SocketError.TryAgain, 1),
        InlineData(SocketError.HostNotFound, 0),
        InlineData(SocketError.NoData, 0)
    ]
    public async Task silos_are_forgotten_for_an_unknown_host_but_not_for_a_temporary_dns_failure(
        SocketError error,
        int left
    )
    {
        await _silos.ResolveEndpoints();
        _answer = Task.FromException<IPAddress[]>(new SocketException((int)error));
        Assert.Equal(left, (await _silos.ResolveEndpoints()).Length);
    }

    [Fact]
    public async Task the_last_known_silos_are_used_while_dns_hangs()
    {
        await _silos.ResolveEndpoints();
        _answer = new TaskCompletionSource<IPAddress[]>().Task;
        Assert.Equal<IPEndPoint>([a], await _silos.ResolveEndpoints());
        Assert.Equal<IPEndPoint>([a], await _silos.ResolveEndpoints());
        Assert.Equal(2, _lookups);
    }
}
