using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications;

namespace NetworkBackend.Tests.Networks;

[Collection("gateway")]
[Trait("Size", "rest")]
public class RunningANetwork(RunningGateway gateway)
{
    [Fact]
    public async Task only_one_of_several_concurrent_requests_gets_a_network_name()
    {
        var leader = await gateway.IssueKeyFor(await gateway.CreateMember(), "leader");
        var body = new { kind = "regional", name = gateway.UniqueName("Sammen") };

        var replies = await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(_ => leader.Put($"/v1/networks/{gateway.UniqueName("n")}", body, SmallNetwork.IsNew))
        );

        Assert.Single(replies, it => it.Status == 201);
        Assert.All(replies.Where(it => it.Status != 201), it => it.IsProblem(409, "network.name_taken"));
    }

    [Fact]
    public async Task only_the_operator_can_give_a_member_a_name_already_in_use()
    {
        var network = await SmallNetwork.Start(gateway);
        var centre = (await gateway.Public.Get($"/v1/centres/{network.Centre}")).Text("name");

        await Rename(network.Municipality, $"{centre.ToUpperInvariant()}.").IsProblem(409, "member.name_taken");
        await Rename(network.Municipality, network.Id).IsProblem(409, "member.name_taken");
        await Rename(network.Municipality, gateway.UniqueName("Ledig")).IsStatus(200);
        await Rename(gateway.Operator, network.Id).IsStatus(200);
        await Rename(network.Municipality, network.Id.ToUpperInvariant()).IsStatus(200);

        Task<Reply> Rename(Client client, string name) =>
            client.Patch($"/v1/members/{network.Member}", new { name }, IfMatch.Any);
    }

    [Fact]
    public async Task a_put_without_the_newer_fields_keeps_their_values()
    {
        var network = await SmallNetwork.Start(gateway);
        await network.Coordinator.Patch(network.Path, new { contact = "Kari" }, IfMatch.Any).IsStatus(200);

        var put = await network.Coordinator.Put(
            network.Path,
            new
            {
                kind = "regional",
                name = network.Id,
                goals = new[] { "Dele" },
            },
            IfMatch.Any
        );

        Assert.Equal("Kari", put.IsStatus(200).Text("contact"));
        Assert.True(put.Json.GetProperty("membersPublish").GetBoolean());
    }

    [Fact]
    public async Task one_coordinator_remains_when_both_leave_concurrently()
    {
        var network = await SmallNetwork.Start(gateway);
        using var centre = await Visitor.SignInAt(gateway, network.Centre, "leader");
        using var member = await Visitor.SignInAt(gateway, network.Member, "leader");
        await centre.Follow("Nettverk");
        await centre.Follow(network.Id);
        centre.ShowsNo("Gjør til");
        await centre.Open(centre.Page.QuerySelector($"a[href*='medlem={network.Centre}']")!.GetAttribute("href")!);
        await centre.Press("Gjør til observatør");
        centre.Shows("må ha en koordinator");
        await centre.Follow(network.Member);
        await centre.Press("Gjør til koordinator");
        await member.Follow(network.Id);

        await Task.WhenAll(centre.Press("Ja, gå ut"), member.Press("Ja, gå ut"));

        Assert.Single((await gateway.Public.Get($"{network.Path}/members?state=active&role=coordinator")).Items);
    }

    [Fact]
    public async Task an_admitted_applicant_stays_active_after_a_stale_withdrawal_of_the_application()
    {
        var network = await SmallNetwork.Start(gateway);
        var other = await gateway.CreateMember();
        using var applicant = await Visitor.SignInAt(gateway, other, "leader");
        await applicant.Open($"/desk/{other}/nettverk/{network.Id}");
        await applicant.Press("Søk om å bli med");
        applicant.Shows("Søknaden er sendt.");
        using var coordinator = await Visitor.SignInAt(gateway, network.Centre, "leader");
        coordinator.Shows("Noen søker om å bli med");
        var mail = await TaskMail.Compose(gateway, network.Centre, "membership.applied");
        Assert.EndsWith($"fra {other}", mail.Subject, StringComparison.Ordinal);
        await coordinator.Follow("Nettverk");
        await coordinator.Follow(network.Id);
        await coordinator.Press("Ta dem med");
        coordinator.Shows("Organisasjonen er nå med i nettverket.");

        await applicant.Press("Trekk søknaden");

        Assert.Equal("active", (await gateway.Public.Get($"{network.Path}/members/{other}")).Text("state"));
    }

    [Fact]
    public async Task members_see_members_only_news_at_the_desk_until_they_leave()
    {
        var network = await SmallNetwork.Start(gateway);
        using var writer = await Visitor.SignInAt(gateway, network.Centre);
        await writer.Open($"/desk/{network.Centre}/saker/ny?nettverk={network.Id}");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Internt referat"),
            ("tekst-nb", "Mellom oss."),
            ("bare-medlemmer", "on")
        );
        using var reader = await Visitor.SignInAt(gateway, network.Member, "leader");

        Assert.Equal("Internt referat", reader.Page.QuerySelector(".notices a")?.TextContent);
        await reader.Follow("Nettverk");
        await reader.Follow(network.Id);
        await reader.Follow("Internt referat");
        reader.Shows("Mellom oss.");

        await reader.Open($"/desk/{network.Member}/nettverk/{network.Id}");
        await reader.Press("Ja, gå ut");
        reader.Shows("Dere står ikke lenger på lista til nettverket.");
        reader.ShowsNo("Internt referat");
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/networks/{network.Id}")).Items);
    }
}
