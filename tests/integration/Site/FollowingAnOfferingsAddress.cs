using System.Text;

namespace NetworkBackend.Tests.Site;

[Collection("site")]
[Trait("Size", "rest")]
public class FollowingAnOfferingsAddress(RunningGateway gateway)
{
    [Fact]
    public async Task an_ended_offering_leads_to_its_centre_without_its_texts_until_it_is_erased()
    {
        var centre = await gateway.CreateCentre();
        var id = await CreateOffering(centre, publish: true);
        await gateway.Operator.Post($"/v1/offerings/{id}/end", null, IfMatch.Any).IsStatus(200);

        var page = await ReadPage(id);
        Assert.Contains("Dette tilbudet er avsluttet", page, StringComparison.Ordinal);
        Assert.Contains($"href=\"/sentre/{centre}\"", page, StringComparison.Ordinal);
        Assert.DoesNotContain("Vaffelgruppa", page, StringComparison.Ordinal);

        await gateway
            .Operator.Post($"/v1/offerings/{id}/redactions", new { reason = "Et navn" }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Public.Get($"/tilbud/{id}").IsStatus(404);
    }

    [Fact]
    public async Task an_offering_that_ended_as_a_draft_gets_404()
    {
        var id = await CreateOffering(await gateway.CreateCentre(), publish: false);
        await gateway.Operator.Post($"/v1/offerings/{id}/end", null, IfMatch.Any).IsStatus(200);

        await gateway.Public.Get($"/tilbud/{id}").IsStatus(404);
    }

    [Theory, InlineData("walk-in", true), InlineData("contact-first", false)]
    public async Task only_a_drop_in_shows_the_address_of_its_house_unasked(string access, bool isShown)
    {
        var centre = await gateway.CreateCentre();
        var profile = new { place = "Hamar", contact = new { address = "Storgata 1, Hamar" } };
        await gateway.Operator.Patch($"/v1/centres/{centre}", profile, IfMatch.Any).IsStatus(200);

        var page = await ReadPage(await CreateOffering(centre, publish: true, access));

        Assert.Equal(isShown, page.Contains("<p>Storgata 1, Hamar</p>", StringComparison.Ordinal));
    }

    private async Task<string> CreateOffering(string owner, bool publish, string access = "walk-in")
    {
        var offering = new
        {
            owner,
            kind = "open-group",
            access,
            town = "Hamar",
            location = new { kind = "house", centre = owner },
            texts = ExampleItems.InBokmal("Vaffelgruppa", "Velkommen."),
            publish,
        };
        return (await gateway.Operator.Post("/v1/offerings", offering).IsStatus(201)).Text("id");
    }

    private async Task<string> ReadPage(string id) =>
        Encoding.UTF8.GetString((await gateway.Public.Get($"/tilbud/{id}").IsStatus(200)).Body);
}
