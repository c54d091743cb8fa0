using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks.Desk;

[Collection("desk")]
public sealed class RecordingAYes(RunningGateway gateway) : IAsyncLifetime
{
    private SmallNetwork _network = null!;
    private Visitor _coordinator = null!;
    private string _town = "";

    private string Membership => $"{_network.Path}/members/{_town}";

    private string AtDesk => $"/desk/{_network.Centre}/nettverk/{_network.Id}";

    public async Task InitializeAsync()
    {
        _network = await SmallNetwork.Start(gateway);
        _town = await gateway.CreateMember();
        await Invite();
        _coordinator = await Visitor.SignInAt(gateway, _network.Centre, "leader");
        await _coordinator.Open(AtDesk);
        await _coordinator.Press(_coordinator.Page.QuerySelector("[value=har-sagt-ja]")!.TextContent);
    }

    public Task DisposeAsync()
    {
        _coordinator.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task an_invitee_with_a_recorded_acceptance_is_listed_until_the_coordinator_retracts_the_record()
    {
        Assert.Equal("invited", (await _network.Coordinator.Get(Membership)).Text("state"));
        await ExpectNamed(true);

        await _coordinator.Open($"{AtDesk}?medlem={_town}");
        await _coordinator.Press("Ta tilbake svaret");

        await ExpectNamed(false);
    }

    [Fact]
    public async Task an_acceptance_cannot_be_recorded_after_the_operator_declined_for_the_organisation()
    {
        await gateway.Operator.Post($"{Membership}/leave", null).IsStatus(200);
        await Invite();

        var again = await _network.Coordinator.Post($"{Membership}/record-yes", new { takesPart = true });

        again.IsProblem(409, "membership.has_declined");
        await ExpectNamed(false);
    }

    [Fact]
    public async Task a_leader_can_decline_and_remove_the_organisations_name_after_the_network_has_ended()
    {
        await EndNetwork();
        using var leader = await Visitor.SignInAt(gateway, _town, "leader");
        await leader.Open($"/nettverk/{_network.Id}");
        leader.Shows("3, av dem 1 ifølge koordinatoren");

        await leader.Open($"/desk/{_town}/nettverk");
        await leader.Press("Si nei, og fjern navnet for godt");

        await ExpectNamed(false);
    }

    [Fact]
    public async Task only_the_coordinator_can_plan_an_activity_after_the_network_has_ended()
    {
        await EndNetwork();
        var ofMember = ExampleItems.Activity(_network.Member, period: "2099", network: _network.Id);
        Assert.Equal(
            "activity.needs_network",
            (await _network.Municipality.Post("/v1/activities", ofMember)).Text("code")
        );

        await _coordinator.Open(AtDesk);
        await _coordinator.Follow("Ny aktivitet");
        await _coordinator.PublishActivity(("tittel", "Erfaringskonferanse"), ("fra", "2099-03-19T09:00"));

        Assert.Equal(
            _network.Id,
            (await gateway.Public.Get($"/v1/activities/{_coordinator.CurrentId}")).Text("network")
        );
        await _coordinator.Follow("Evaluering");
        await _coordinator.PressEnter(("antall", "2"));
        Assert.Equal(2, _coordinator.Page.QuerySelectorAll(".slips li").Length);
    }

    private async Task Invite() =>
        await _network.Coordinator.Post($"{_network.Path}/invitations", new { member = _town }).IsStatus(201);

    private async Task EndNetwork() =>
        await gateway.Operator.Patch(_network.Path, new { to = "2020-01-01" }, IfMatch.Any).IsStatus(200);

    private Task ExpectNamed(bool isNamed) =>
        SmallNetwork.Expect(gateway, _town, isNamed, $"/nettverk/{_network.Id}", $"{_network.Path}/report");
}
