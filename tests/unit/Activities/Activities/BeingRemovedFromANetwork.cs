using NetworkBackend.Activities;
using NetworkBackend.Networks;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class BeingRemovedFromANetwork
{
    private static readonly NetworkId east = new("east");
    private static readonly NetworkId west = new("west");
    private static readonly NetworkRemoval removal = new(east, "Passer ikke.");

    private static readonly ActivityNetworks removed = ActivityNetworks
        .None.With(new ActivityNetworkRemoved(east, "Passer ikke.", Noon))
        .With(new ActivityNetworkRemoved(west, "Feil region.", Noon));

    [Fact]
    public void a_network_cannot_remove_an_activity_of_another() =>
        Assert.Equal(NetworkRefusals.NoSuchItem, ActivityNetworks.None.Remove(removal, west, Noon).Refusal);

    [Fact]
    public void a_repeated_removal_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(removed.Remove(removal, publishedIn: null, Noon)));

    [Fact]
    public void erasing_one_reason_keeps_the_other()
    {
        var redacted = Assert.IsType<ActivityRedacted>(removed.EraseReason(east, ["hash"]).Events[0]);

        Assert.Equal([null, "Feil region."], removed.With(redacted).Removals.Select(it => it.Reason));
    }
}
