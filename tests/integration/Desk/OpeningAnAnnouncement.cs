using NetworkBackend.Activities;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Desk;

/// <summary>Staff cannot take an announcement for its activity.</summary>
[Collection("desk")]
public class OpeningAnAnnouncement(RunningGateway gateway)
{
    private static readonly (string, string) anyVersion = ("If-Match", "*");

    [Theory, OnDatabases]
    public Task leads_to_the_activity_and_can_erase(DatabaseKind kind) => GatewayOnDatabase.Run(kind, gateway, async on =>
    {
        var owner = await on.Centre();
        var (activity, update) = await Announce(on, owner, house: owner);
        using var kari = await Visitor.For(on, owner);
        foreach (var list in new[] { "", "?sok=middag", "?vis=publisert" })
        {
            await kari.Open($"/desk/{owner}/saker{list}");
            Assert.DoesNotContain("Middag for alle", kari.Text, StringComparison.Ordinal);
        }

        foreach (var page in new[] { "fjern", "versjoner", "versjoner/1" })
        {
            await kari.Open($"/desk/{owner}/saker/{update}/{page}");
            await kari.Follow("Nyheten om aktiviteten");
        }

        await kari.Follow("Gå til aktiviteten");
        await kari.Follow("Nyheten om aktiviteten");
        Assert.Contains("Dette avlyser ikke aktiviteten", kari.Text, StringComparison.Ordinal);
        await kari.Press("Slett for godt");

        Assert.DoesNotContain("Middag", $"{(await on.Operator.Get($"/v1/updates/{update}")).Json}", StringComparison.Ordinal);
        Assert.Equal("confirmed", (await on.Public.Get($"/v1/activities/{activity}")).Text("state"));
    });

    [Fact]
    public async Task shows_an_unlisted_activity_only_to_its_owner()
    {
        var owner = await gateway.Centre();
        var other = await gateway.Centre();
        var (activity, update) = await Announce(gateway, owner, house: owner);
        (await gateway.Operator.Patch($"/v1/activities/{activity}", new { listed = false }, anyVersion)).IsStatus(200);
        await Tests.Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates/{update}")).Status == 410);
        using var kari = await Visitor.For(gateway, owner);
        using var ola = await Visitor.For(gateway, other);

        await kari.Open($"/desk/{owner}/saker?vis=trukket");
        await ola.Open($"/desk/{other}/saker/{update}/fjern");

        Assert.DoesNotContain("Middag for alle", kari.Text + ola.Text, StringComparison.Ordinal);
        await kari.Open($"/desk/{owner}/saker/{update}/fjernet");
        await kari.Follow("Gå til aktiviteten");
    }

    [Fact]
    public async Task shows_each_new_name_of_a_centre_that_only_lends_its_house()
    {
        var house = await gateway.Centre();
        var (_, update) = await Announce(gateway, await gateway.Centre(), house);
        foreach (var name in new[] { "Lånehuset", "Nabohuset", "Lånehuset" })
        {
            (await gateway.Operator.Patch($"/v1/centres/{house}", new { name }, anyVersion)).IsStatus(200);
            var shown = await gateway.Public.Get($"/v1/updates/{update}");
            var body = shown.Json.GetProperty("texts")[0].GetProperty("body").GetString();
            Assert.Contains($"Sted: {name}.", body, StringComparison.Ordinal);
        }
    }

    private static async Task<(string Activity, string Update)> Announce(RunningGateway on, string owner, string house)
    {
        var proposed = await on.Operator.Post("/v1/activities", new
        {
            owner, kind = "gathering", title = "Middag for alle", format = "physical",
            location = new { kind = "house", centre = house },
            starts = "2099-09-15T17:00", ends = "2099-09-15T19:00", pools = new { physical = new { } },
        });
        var id = proposed.IsStatus(201).Text("id");
        (await on.Operator.Post($"/v1/activities/{id}/confirm", null, anyVersion)).IsStatus(200);
        var update = ActivityAnnouncement.IdFor(new(id)).Value;
        await Tests.Waiting.Until(async () => (await on.Public.Get($"/v1/updates/{update}")).Status == 200);
        return (id, update);
    }
}
