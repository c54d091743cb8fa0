using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class SeeingTheNetworksActivities(RunningGateway gateway)
{
    [Fact]
    public async Task the_desk_lists_running_and_coming_activities_and_no_past_ones()
    {
        var network = await SmallNetwork.Start(gateway);
        await Confirm(network, "Forbi", startsInHours: -50, endsInHours: -48);
        await Confirm(network, "Pågår", startsInHours: -24, endsInHours: 24);
        await Confirm(network, "Kommer", startsInHours: 48, endsInHours: 50);
        using var coordinator = await Visitor.SignInAt(gateway, network.Centre, "leader");

        await coordinator.Open($"/desk/{network.Centre}/nettverk/{network.Id}");

        var links = coordinator.Page.QuerySelectorAll("h2 + ul.found > li > a[href^='/aktiviteter/']");
        Assert.Equal(["Pågår", "Kommer"], links.Select(it => it.TextContent));
    }

    private static async Task Confirm(SmallNetwork network, string title, int startsInHours, int endsInHours)
    {
        var starts = TestClock.Now.AddHours(startsInHours);
        var ends = TestClock.Now.AddHours(endsInHours);
        var activity = ExampleItems.Activity(
            network.Centre,
            starts,
            ends,
            title,
            kind: "seminar",
            place: "Hamar",
            network: network.Id
        );
        var created = await network.Coordinator.Post("/v1/activities", activity);
        await network.Coordinator.Post($"/v1/activities/{created.Text("id")}/confirm", null, IfMatch.Any).IsStatus(200);
    }
}
