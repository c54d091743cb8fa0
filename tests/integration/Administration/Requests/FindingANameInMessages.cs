using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Requests;
using NetworkBackend.Tests.Activities.Desk;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Requests;

/// <summary>The owner of a trip writes to its participants, and a co-organiser searches for a name in that.</summary>
[Collection("passing months")]
[Trait("Size", "rest")]
public class FindingANameInMessages(AgeingSessions gateway)
{
    [Fact]
    public async Task a_co_organiser_finds_only_the_messages_that_it_may_read()
    {
        using var trip = await JointTrip.Create(gateway);
        await trip.Add("Bodil");
        await trip.Owner.Press("Send til alle", ("beskjed", "Torunn kjører bussen."), ("lesere", "Current"));
        await trip.Answer("ja");
        await trip.Owner.Press("Send til alle", ("beskjed", "Gunnvor tar med kaffe."), ("lesere", "Current"));

        Assert.Empty(await Search(trip.Partner, "Torunn"));
        var hit = Assert.Single(await Search(trip.Partner, "Gunnvor"));
        Assert.Equal("Gunnvor tar med kaffe.", Assert.Single(hit.Excerpts).Text);
    }

    private async Task<ImmutableArray<TextHit>> Search(Visitor staff, string name)
    {
        OrganisationId centre = new(staff.CurrentOrganisation);
        Command command = new(TestCaller.Leader(centre), Guid.NewGuid().ToString(), "");
        var found = await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Requests(centre)
            .SearchPeople(command, name, default);
        return found.Value!.Texts!.Hits;
    }
}
