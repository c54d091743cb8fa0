using NetworkBackend.Tests.Desk;
using static NetworkBackend.Tests.Updates.AnnouncedSources;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>Staff cannot take an announcement for its source.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class OpeningAnAnnouncement(RunningGateway gateway)
{
    [Theory, OnDatabases]
    public Task an_announcement_can_be_erased_at_the_desk_without_cancelling_the_activity(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var owner = await host.CreateCentre();
            var (activity, update) = await AnnounceDinner(host, owner);
            using var kari = await Visitor.SignInAt(host, owner);
            foreach (var list in new[] { "", "?sok=middag", "?vis=publisert" })
            {
                await kari.Open($"/desk/{owner}/saker{list}");
                kari.ShowsNo("Middag for alle");
            }

            foreach (var page in new[] { "fjern", "versjoner", "versjoner/1" })
            {
                await kari.Open($"/desk/{owner}/saker/{update}/{page}");
                await kari.Follow("Nyheten om aktiviteten");
            }

            await kari.Follow("Gå til aktiviteten");
            await kari.Follow("Nyheten om aktiviteten");
            kari.Shows("Dette avlyser ikke aktiviteten");
            await kari.Press("Slett for godt");

            kari.Shows("Aktiviteten og siden dens er som før");
            Assert.DoesNotContain(
                "Middag",
                $"{(await host.Operator.Get($"/v1/updates/{update}")).Json}",
                StringComparison.Ordinal
            );
            Assert.Equal("confirmed", (await host.Public.Get($"/v1/activities/{activity}")).Text("state"));
        });

    [Fact]
    public async Task the_announcement_of_an_unlisted_activity_hides_the_title_but_links_the_owner_to_the_activity()
    {
        var owner = await gateway.CreateCentre();
        var other = await gateway.CreateCentre();
        var (activity, update) = await AnnounceDinner(gateway, owner);
        await Unlist(gateway, activity, update);
        using var kari = await Visitor.SignInAt(gateway, owner);
        using var ola = await Visitor.SignInAt(gateway, other);

        await kari.Open($"/desk/{owner}/saker?vis=trukket");
        await ola.Open($"/desk/{other}/saker/{update}/fjern");

        Assert.DoesNotContain("Middag for alle", kari.Text + ola.Text, StringComparison.Ordinal);
        await kari.Open($"/desk/{owner}/saker/{update}/fjernet");
        await kari.Follow("Gå til aktiviteten");
    }

    [Fact]
    public async Task an_announcement_shows_the_new_name_after_each_renaming_of_the_host_centre()
    {
        var house = await gateway.CreateCentre();
        var (_, update) = await AnnounceDinner(gateway, await gateway.CreateCentre(), house);
        foreach (var name in new[] { "Lånehuset", "Nabohuset", "Lånehuset" })
        {
            await gateway.Operator.Patch($"/v1/centres/{house}", new { name }, IfMatch.Any).IsStatus(200);
            var shown = await gateway.Public.Get($"/v1/updates/{update}");
            var body = shown.Json.GetProperty("texts")[0].GetProperty("body").GetString();
            Assert.Contains($"Sted: {name}.", body, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task a_co_organiser_gets_a_link_to_an_unlisted_activity_until_leaving()
    {
        var partner = await gateway.CreateCentre();
        var (activity, update) = await AnnounceDinner(gateway, await gateway.CreateCentre(), partner: partner);
        using var ola = await Visitor.SignInAt(gateway, partner);
        var pagePath = $"/desk/{partner}/saker/{update}";
        await ola.Open(pagePath);
        ola.ShowsNo("Ta bort navnet");

        await Unlist(gateway, activity, update);
        await ola.Open(pagePath);
        await ola.Follow("Gå til aktiviteten");
        Assert.Equal($"/desk/{partner}/aktiviteter/{activity}", ola.Address);

        await gateway.Operator.Post($"/v1/activities/{activity}/organisers/{partner}/leave", null).IsStatus(200);
        await ola.Open(pagePath);
        Assert.DoesNotContain(activity, ola.Page.Body!.OuterHtml, StringComparison.Ordinal);
    }

    [Fact]
    public async Task erasing_the_announcement_of_an_op_ed_leaves_the_op_ed_public()
    {
        var lead = await gateway.CreateCentre();
        var (text, update) = await AnnounceOpEd(gateway, lead, signer: lead);
        using var kari = await Visitor.SignInAt(gateway, lead);
        await kari.Follow("Saker");
        kari.ShowsNo("Ettervern");
        await kari.Open($"/desk/{lead}/saker/{update}/fjern");
        Assert.Equal($"/desk/{lead}/svar/{text}", kari.Address);
        await kari.Open($"/desk/{lead}/saker?sok=ettervern");
        await kari.Follow("Kronikk: Ettervern");

        await kari.Press("Slett for godt");

        kari.Shows("Selve teksten står fortsatt");
        Assert.Empty((await gateway.Public.Get($"/v1/feeds/centres/{lead}")).Items);
        await kari.Open($"/horingssvar/{text}");
        kari.Shows("fire uker");
    }

    [Fact]
    public async Task the_owner_publishes_a_draft_announcement()
    {
        var lead = await gateway.CreateCentre();
        var (_, update) = await AnnounceOpEd(gateway, lead, signer: await gateway.CreateMember());
        using var kari = await Visitor.SignInAt(gateway, lead);
        await kari.Follow("Kronikk: Ettervern");

        await kari.Press("Publiser nyheten");

        await gateway.Public.Get($"/v1/updates/{update}").IsStatus(200);
        kari.ShowsNo("Publiser nyheten");
    }
}
