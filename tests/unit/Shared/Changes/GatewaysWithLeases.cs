using NetworkBackend.Changes;
using NetworkBackend.Feeds;
using NetworkBackend.Tests.Simulation.Time;

namespace NetworkBackend.Tests.Changes;

/// <summary>A change is answered once no gateway can show the feed from before it.</summary>
public class GatewaysWithLeases
{
    private readonly Turns turns = new(new(1));
    private readonly Place place;
    private readonly GatewayLeases followers;

    public GatewaysWithLeases()
    {
        place = new(turns, "here");
        followers = new(IFeedGrain.Lease, new PlaceClock(turns, place));
    }

    [Fact]
    public void a_change_does_not_wait_when_no_gateway_holds_a_lease() =>
        Assert.True(followers.WaitUntilGatewaysServeVersion(5).IsCompletedSuccessfully);

    [Fact]
    public void a_change_waits_until_every_gateway_has_seen_the_new_version()
    {
        Task? seen = null;
        place.Do(() =>
        {
            followers.Renew("a", 4);
            followers.Renew("b", 4);
            seen = followers.WaitUntilGatewaysServeVersion(5);
        });
        At(1, () => followers.Renew("a", 5));
        At(2, () => Assert.False(seen!.IsCompleted));
        At(3, () => followers.Renew("b", 6));
        turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, 3.0), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(turns.Now).TotalSeconds));
    }

    [Fact]
    public void a_change_stops_waiting_for_a_gateway_that_released_its_lease()
    {
        Task? seen = null;
        place.Do(() =>
        {
            followers.Renew("a", 4);
            seen = followers.WaitUntilGatewaysServeVersion(5);
        });
        At(1, () => followers.Release("a"));
        turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, 1.0), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(turns.Now).TotalSeconds));
    }

    [Fact]
    public void an_unresponsive_gateway_delays_a_change_by_one_lease_at_most()
    {
        Task? seen = null;
        place.Do(() => followers.Renew("a", 4));
        At(1, () => seen = followers.WaitUntilGatewaysServeVersion(5));
        turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, IFeedGrain.Lease), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(turns.Now)));
        Assert.True(followers.IsEmpty);
    }

    private void At(int seconds, Action what) => turns.After(TimeSpan.FromSeconds(seconds), place, what);
}
