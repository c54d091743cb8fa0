using NetworkBackend.Changes;
using NetworkBackend.Tests.Simulation.Time;

namespace NetworkBackend.Tests.Changes;

/// <summary>A change is answered once no gateway can show the feed from before it.</summary>
public class GatewaysWithLeases
{
    private static readonly TimeSpan lease = TimeSpan.FromSeconds(5);

    private readonly Turns _turns = new(new(1));
    private readonly Place _place;
    private readonly GatewayLeases _leases;

    public GatewaysWithLeases()
    {
        _place = new(_turns, "here");
        _leases = new(lease, new PlaceClock(_turns, _place));
    }

    [Fact]
    public void a_change_does_not_wait_when_no_gateway_holds_a_lease() =>
        Assert.True(_leases.WaitUntilGatewaysServeVersion(5).IsCompletedSuccessfully);

    [Fact]
    public void a_change_waits_until_every_gateway_has_seen_the_new_version()
    {
        Task? seen = null;
        _place.Do(() =>
        {
            _leases.Renew("a", 4);
            _leases.Renew("b", 4);
            seen = _leases.WaitUntilGatewaysServeVersion(5);
        });
        At(1, () => _leases.Renew("a", 5));
        At(2, () => Assert.False(seen!.IsCompleted));
        At(3, () => _leases.Renew("b", 6));
        _turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, 3.0), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(_turns.Now).TotalSeconds));
    }

    [Fact]
    public void a_change_stops_waiting_for_a_gateway_that_released_its_lease()
    {
        Task? seen = null;
        _place.Do(() =>
        {
            _leases.Renew("a", 4);
            seen = _leases.WaitUntilGatewaysServeVersion(5);
        });
        At(1, () => _leases.Release("a"));
        _turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, 1.0), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(_turns.Now).TotalSeconds));
    }

    [Fact]
    public void an_unresponsive_gateway_delays_a_change_by_one_lease_at_most()
    {
        Task? seen = null;
        _place.Do(() => _leases.Renew("a", 4));
        At(1, () => seen = _leases.WaitUntilGatewaysServeVersion(5));
        _turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, lease), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(_turns.Now)));
        Assert.True(_leases.IsEmpty);
    }

    private void At(int seconds, Action what) => _turns.After(TimeSpan.FromSeconds(seconds), _place, what);
}
