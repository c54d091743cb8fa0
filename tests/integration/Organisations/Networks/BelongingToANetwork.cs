using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks;

[Collection("gateway")]
[Trait("Size", "rest")]
public class BelongingToANetwork(RunningGateway gateway)
{
    [Fact]
    public async Task only_a_coordinator_posts_news_and_activities_after_the_last_day()
    {
        var network = await SmallNetwork.Start(gateway, membersPublish: false);
        var members = new[]
        {
            new { member = network.Member, role = "coordinator" },
            new { member = network.Centre, role = "member" },
        };
        await gateway.Operator.Put($"{network.Path}/members:sync", new { members }).IsStatus(200);
        var seminar = ExampleItems.Seminar(network.Member, network.Id);
        await network.Municipality.Post("/v1/activities", seminar).IsStatus(201);

        await gateway.Operator.Patch(network.Path, new { to = "2020-01-01" }, IfMatch.Any).IsStatus(200);

        await network.Municipality.Post("/v1/activities", seminar).IsStatus(201);
        await network.Coordinator.Post("/v1/updates", network.Update(network.Centre)).IsProblem(409, "network.closed");
        var ofCentre = ExampleItems.Seminar(network.Centre, network.Id);
        await network.Coordinator.Post("/v1/activities", ofCentre).IsProblem(403, "network.not_a_member");
        using var editor = await Visitor.SignInAt(gateway, network.Member);
        await editor.Follow("Skriv en sak");
        await editor.Press("Publiser", ("tittel-nb", "Dette lærte vi"), ("tekst-nb", "Mye."));
        Assert.Single((await gateway.Public.Get($"/v1/feeds/networks/{network.Id}")).Items);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task minutes_and_copies_of_an_activity_inherit_the_network_only_while_the_owner_is_a_member(
        bool belongs
    )
    {
        var network = await SmallNetwork.Start(gateway);
        var centre = network.Coordinator;
        var id = (await centre.Post("/v1/activities", ExampleItems.Seminar(network.Centre, network.Id))).Text("id");
        await centre.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        if (!belongs)
        {
            await gateway.Operator.Post($"{network.Path}/members/{network.Centre}/leave", null).IsStatus(200);
        }

        using var editor = await Visitor.SignInAt(gateway, network.Centre);
        await editor.Open($"/desk/{network.Centre}/aktiviteter/{id}/referat");
        await editor.Press("Lagre", ("tittel-tekst", "Referat"), ("tekst-tekst", "Vi møttes."));
        await editor.Press("Lagre, og lag en sak av teksten");
        var news = await centre.Get($"/v1/updates/{editor.CurrentId}");
        var by = TestCaller.Editor(new(network.Centre));
        ActivityCopyRequest again = new(new(TestClock.Now.AddDays(9), null), null, new(network.Centre));
        var copy = await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Activity(new(id))
            .PreviewCopy(by, again, default);

        Assert.Equal(belongs ? 1 : 0, news.IsStatus(200).Json.GetProperty("networks").GetArrayLength());
        Assert.Equal(belongs ? network.Id : null, copy.Value!.Profile.Network?.Value);
        await centre.Patch($"/v1/activities/{id}", new { title = "Rettet" }, IfMatch.Any).IsStatus(200);
    }

    [Fact]
    public async Task a_rejected_application_is_visible_only_to_the_applicant_and_the_coordinator()
    {
        var network = await SmallNetwork.Start(gateway);
        var member = await gateway.CreateMember();
        var applicant = await gateway.IssueKeyFor(member, "leader");
        await applicant.Post($"{network.Path}/applications", new { member }).IsStatus(201);
        await network.Coordinator.Post($"{network.Path}/members/{member}/leave", null).IsStatus(200);

        foreach (var client in new[] { applicant, network.Coordinator, gateway.Operator })
        {
            await client.Get($"{network.Path}/members/{member}").IsStatus(200);
            Assert.Single((await client.Get($"{network.Path}/members?state=left")).Items);
        }

        foreach (var client in new[] { gateway.Public, network.Municipality })
        {
            await client.Get($"{network.Path}/members/{member}").IsProblem(404, "membership.not_found");
            Assert.Equal(2, (await client.Get($"{network.Path}/members")).Json.GetProperty("items").GetArrayLength());
        }
    }

    [Theory, InlineData("applications", "applied"), InlineData("invitations", "invited")]
    public async Task a_pending_membership_is_visible_only_to_the_organisation_and_the_coordinator(
        string requests,
        string state
    )
    {
        var network = await SmallNetwork.Start(gateway);
        var member = await gateway.CreateMember();
        await gateway.Operator.Post($"{network.Path}/{requests}", new { member }).IsStatus(201);

        foreach (var client in new[] { await gateway.IssueKeyFor(member, "reader"), network.Coordinator })
        {
            Assert.Single((await client.Get($"{network.Path}/members?state={state}&role=member")).Items);
        }

        foreach (var client in new[] { gateway.Public, network.Municipality })
        {
            await client.Get($"{network.Path}/members/{member}").IsProblem(404, "membership.not_found");
            Assert.Empty((await client.Get($"{network.Path}/members?state={state}")).Items);
            Assert.Empty((await client.Get($"{network.Path}/members?state=left")).Items);
            Assert.Single((await client.Get($"{network.Path}/members?role=member")).Items);
        }
    }

    [Fact]
    public async Task a_former_member_with_a_new_application_is_still_shown_as_left()
    {
        var network = await SmallNetwork.Start(gateway);
        var membersPath = $"{network.Path}/members";
        await gateway.Operator.Post($"{membersPath}/{network.Member}/leave", null).IsStatus(200);
        var before = await gateway.Public.Get(membersPath);

        var application = new { member = network.Member, role = "observer" };
        await gateway.Operator.Post($"{network.Path}/applications", application).IsStatus(201);

        Assert.Equal(before.Body, (await gateway.Public.Get(membersPath)).Body);
        Assert.Single((await gateway.Public.Get($"{membersPath}?state=left&role=member")).Items);
        Assert.Empty((await gateway.Public.Get($"{membersPath}?state=applied")).Items);
        Assert.Empty((await gateway.Public.Get($"{membersPath}?role=observer")).Items);
    }

    [Fact]
    public async Task a_centre_cannot_take_the_name_of_a_member_or_a_network()
    {
        var network = await SmallNetwork.Start(gateway);

        foreach (var name in new[] { network.Member, network.Id.ToUpperInvariant() })
        {
            var renamed = await network.Coordinator.Patch($"/v1/centres/{network.Centre}", new { name }, IfMatch.Any);
            renamed.IsProblem(409, "member.name_taken");
        }
    }
}
