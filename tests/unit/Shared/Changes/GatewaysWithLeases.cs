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
    public void are_waited_for_only_where_there_are_some() =>
        Assert.True(followers.WaitUntilAllServe(5).IsCompletedSuccessfully);

    [Fact]
    public void are_waited_for_until_each_has_come_back()
    {
        Task? seen = null;
        place.Do(() =>
        {
            followers.Renew("a", 4);
            followers.Renew("b", 4);
            seen = followers.WaitUntilAllServe(5);
        });
        At(1, () => followers.Renew("a", 5));
        At(2, () => Assert.False(seen!.IsCompleted));
        At(3, () => followers.Renew("b", 6));
        turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, 3.0), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(turns.Now).TotalSeconds));
    }

    [Fact]
    public void are_not_waited_for_once_they_left()
    {
        Task? seen = null;
        place.Do(() =>
        {
            followers.Renew("a", 4);
            seen = followers.WaitUntilAllServe(5);
        });
        At(1, () => followers.Release("a"));
        turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, 1.0), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(turns.Now).TotalSeconds));
    }

    [Fact]
    public void that_are_gone_hold_a_change_up_for_one_lease()
    {
        Task? seen = null;
        place.Do(() => followers.Renew("a", 4));
        At(1, () => seen = followers.WaitUntilAllServe(5));
        turns.Run(() => seen is not { IsCompleted: true }, TimeSpan.FromMinutes(1).Ticks, 0);
        Assert.Equal((true, IFeedGrain.Lease), (seen!.IsCompletedSuccessfully, TimeSpan.FromTicks(turns.Now)));
        Assert.True(followers.IsEmpty);
    }

    private void At(int seconds, Action what) => turns.After(TimeSpan.FromSeconds(seconds), place, what);
}
