using NetworkBackend.Activities;
using NetworkBackend.Networks;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class ListingNameableNetworks
{
    [Fact]
    public void only_a_centre_other_than_the_owner_adds_networks()
    {
        Assert.Equal(Kbt, NameableNetworks.FindCentreThatAddsItsOwn(Confirmed, Editor(Kbt)));
        Assert.Null(NameableNetworks.FindCentreThatAddsItsOwn(Confirmed, Editor(Sagatun)));
    }

    [Fact]
    public void no_centre_adds_networks_to_the_activity_of_a_member() =>
        Assert.Null(NameableNetworks.FindCentreThatAddsItsOwn(Confirmed with { IsOwnedByMember = true }, Editor(Kbt)));

    [Fact]
    public void a_co_organiser_adds_only_the_networks_that_it_coordinates()
    {
        NetworkId ofOwner = new("east");
        NetworkStanding joined = new(new("west"), Exists: true, IsClosed: false, IsMember: true);
        var coordinated = joined with { Id = new("north"), Coordinates = true };

        var networks = NameableNetworks.ForCoOrganiser([ofOwner], [joined, coordinated]);

        Assert.Equal([ofOwner, coordinated.Id], networks.ToArray());
    }
}
