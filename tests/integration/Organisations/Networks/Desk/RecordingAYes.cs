using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks.Desk;

[Collection("desk")]
public sealed class RecordingAYes(RunningGateway gateway) : IAsyncLifetime
{
    private SmallNetwork network = null!;
    private Visitor coordinator = null!;
    private string town = "";

    private string Membership => $"{network.Path}/members/{town}";

    private string AtDesk => $"/desk/{network.Centre}/nettverk/{network.Id}";

    public async Task InitializeAsync()
    {
        network = await SmallNetwork.Start(gateway);
        town = await gateway.Member();
        await Invite();
        coordinator = await Visitor.For(gateway, network.Centre, "leader");
        await coordinator.Open(AtDesk);
        await coordinator.Press(coordinator.Page.QuerySelector("[value=har-sagt-ja]")!.TextContent);
    }

    public Task DisposeAsync()
    {
        coordinator.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task an_invitee_with_a_recorded_acceptance_is_listed_until_the_coordinator_retracts_the_record()
    {
        Assert.Equal("invited", (await network.Coordinator.Get(Membership)).Text("state"));
        await ExpectNamed(true);

        await coordinator.Open($"{AtDesk}?medlem={town}");
        await coordinator.Press("Ta tilbake svaret");

        await ExpectNamed(false);
    }

    [Fact]
    public async Task an_acceptance_cannot_be_recorded_after_the_operator_declined_for_the_organisation()
    {
        await gateway.Operator.Post($"{Membership}/leave", null).IsStatus(200);
        await Invite();

        var again = await network.Coordinator.Post($"{Membership}/record-yes", new { takesPart = true });

        again.IsProblem(409, "membership.has_declined");
        await ExpectNamed(false);
    }

    [Fact]
    public async Task a_leader_can_decline_and_remove_the_organisations_name_after_the_network_has_ended()
    {
        await EndNetwork();
        using var leader = await Visitor.For(gateway, town, "leader");
        await leader.Open($"/nettverk/{network.Id}");
        leader.Shows("3, av dem 1 ifølge koordinatoren");

        await leader.Open($"/desk/{town}/nettverk");
        await leader.Press("Si nei, og fjern navnet for godt");

        await ExpectNamed(false);
    }

    [Fact]
    public async Task only_the_coordinator_can_plan_an_activity_after_the_network_has_ended()
    {
        await EndNetwork();
        var ofMember = ExampleItems.Activity(network.Member, period: "2099", network: network.Id);
        Assert.Equal(
            "activity.needs_network",
            (await network.Municipality.Post("/v1/activities", ofMember)).Text("code")
        );

        await coordinator.Open(AtDesk);
        await coordinator.Follow("Ny aktivitet");
        await coordinator.PublishActivity(("tittel", "Erfaringskonferanse"), ("fra", "2099-03-19T09:00"));

        Assert.Equal(network.Id, (await gateway.Public.Get($"/v1/activities/{coordinator.CurrentId}")).Text("network"));
        await coordinator.Follow("Evaluering");
        await coordinator.PressEnter(("antall", "2"));
        Assert.Equal(2, coordinator.Page.QuerySelectorAll(".slips li").Length);
    }

    private async Task Invite() =>
        await network.Coordinator.Post($"{network.Path}/invitations", new { member = town }).IsStatus(201);

    private async Task EndNetwork() =>
        await gateway.Operator.Patch(network.Path, new { to = "2020-01-01" }, IfMatch.Any).IsStatus(200);

    private Task ExpectNamed(bool isNamed) =>
        SmallNetwork.Expect(gateway, town, isNamed, $"/nettverk/{network.Id}", $"{network.Path}/report");
}
