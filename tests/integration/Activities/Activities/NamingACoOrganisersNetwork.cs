using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities;

[Collection("desk")]
[Trait("Size", "rest")]
public class NamingACoOrganisersNetwork(RunningGateway gateway)
{
    [Fact]
    public async Task only_the_coordinating_co_organiser_can_set_the_network_and_the_owner_can_still_edit()
    {
        var owner = await gateway.CreateCentre();
        var coordinator = await gateway.CreateCentre();
        var member = await gateway.CreateCentre();
        var network = $"n-{coordinator}";
        var leader = await gateway.IssueKeyFor(coordinator, "leader");
        var profile = new { kind = "regional", name = network };
        await leader.Put($"/v1/networks/{network}", profile, ("If-None-Match", "*")).IsStatus(201);
        var membership = gateway.Services.GetRequiredService<IGrainFactory>().Membership(new(network), new(member));
        await membership.InviteOrganisation(new(Caller.System, $"{network}:invite", ""), "member", default);
        await membership.Accept(new(Caller.System, $"{network}:accept", ""), null, default).Succeeds();
        var created = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                "2099-03-03T12:00",
                "2099-03-03T14:00",
                "Fagdag",
                kind: "seminar",
                organisers: [coordinator, member]
            )
        );
        var path = $"/v1/activities/{created.IsStatus(201).Text("id")}";
        foreach (var step in new[] { $"organisers/{coordinator}/accept", $"organisers/{member}/accept", "confirm" })
        {
            await gateway.Operator.Post($"{path}/{step}", null, IfMatch.Any).IsStatus(200);
        }

        var ofOwner = await gateway.IssueKeyFor(owner, "editor");
        foreach (var other in new[] { ofOwner, await gateway.IssueKeyFor(member, "editor") })
        {
            await other.Patch(path, new { network }, IfMatch.Any).IsProblem(403, "network.not_a_member");
        }

        using var staff = await Visitor.SignInAt(gateway, coordinator);
        await staff.Open($"/desk/{coordinator}/aktiviteter/{created.Text("id")}");
        Assert.NotNull(staff.Page.QuerySelector($"[name=nettverk][value={network}]"));
        await staff.Press("Lagre", ("nettverk", network));

        var edited = await ofOwner.Patch(path, new { title = "Samling" }, IfMatch.Any);
        Assert.Equal(network, edited.IsStatus(200).Text("network"));
    }
}
