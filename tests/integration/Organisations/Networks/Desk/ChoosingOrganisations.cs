using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Networks.Desk;

[Collection("desk")]
public class ChoosingOrganisations(RunningGateway gateway)
{
    [Theory]
    [InlineData("saker/ny", "spor")]
    [InlineData("nytt-nettverk", "hvem")]
    public async Task the_picker_suggests_no_strangers_and_offers_every_other_organisation_once(
        string form,
        string field
    )
    {
        var centre = await gateway.CreateCentre();
        var members = await NineMembers();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        await leader.Open($"/desk/{centre}/{form}");

        var offered = Values(leader, $"input[name={field}], [name={field}] option");
        var suggested = Values(leader, $"input[name={field}]:not([value=regionale])");
        Assert.InRange(suggested.Length, 0, 8);
        Assert.DoesNotContain(suggested, it => members.Contains(it));
        Assert.All(members, member => Assert.Single(offered, member));
        Assert.DoesNotContain(centre, offered);
    }

    [Fact]
    public async Task organisations_chosen_from_the_list_return_as_ticked_checkboxes_after_a_preview()
    {
        var members = await NineMembers();
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");

        await writer.Press("Forhåndsvis", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."), ("spor", members));

        Assert.Equivalent(members, Values(writer, "aside > fieldset input[name=spor][checked]"), strict: true);
    }

    [Fact]
    public async Task the_picker_suggests_the_municipality_of_the_centres_town()
    {
        await NineMembers();
        var centre = await gateway.CreateCentre();
        var member = await gateway.CreateMember();
        var town = gateway.UniqueName("Åsen");
        await gateway.Operator.Patch($"/v1/centres/{centre}", new { place = town }, IfMatch.Any).IsStatus(200);
        await gateway
            .Operator.Patch($"/v1/members/{member}", new { name = $"{town} kommune" }, IfMatch.Any)
            .IsStatus(200);
        using var writer = await Visitor.SignInAt(gateway, centre);

        await writer.Follow("Skriv en sak");

        Assert.Contains(member, Values(writer, "input[name=spor]"));
    }

    [Fact]
    public async Task the_picker_suggests_a_recently_invited_partner()
    {
        var centre = await gateway.CreateCentre();
        await NineMembers();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Follow("Skriv en sak");
        var partner = Values(writer, "[name=spor] option")[^1];
        await writer.Press("Publiser", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."), ("spor", partner));

        await writer.Open($"/desk/{centre}/saker/ny");

        Assert.Contains(partner, Values(writer, "input[name=spor]"));
    }

    private Task<string[]> NineMembers() => Task.WhenAll(Enumerable.Range(0, 9).Select(_ => gateway.CreateMember()));

    private static string[] Values(Visitor visitor, string selector) =>
        [.. visitor.Page.QuerySelectorAll(selector).Select(it => it.GetAttribute("value")!)];
}
