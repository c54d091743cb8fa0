using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>Somebody deletes a draft or withdraws a published item, and wants it back.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class BringingItemsBack(RunningGateway gateway)
{
    [Fact]
    public async Task a_deleted_draft_can_be_restored_and_published()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        var update = await Draft(writer, "Halvferdig");

        await writer.Follow("Slett utkastet");
        await writer.Press("Slett utkastet");

        writer.Shows("Det blir borte for godt");
        Assert.Equal((410, "update.deleted"), await Refusal($"/v1/updates/{update}"));
        Assert.DoesNotContain((await gateway.Operator.Get($"/v1/updates?owner={centre}")).Items, it =>
            it.GetProperty("id").GetString() == update
        );
        await writer.Open($"/desk/{centre}/saker");
        writer.ShowsNo("Halvferdig");
        await writer.Follow("Fjernet");
        await writer.Follow("Halvferdig");

        await writer.Press("Hent tilbake");

        Assert.Equal($"/desk/{centre}/saker/{update}", writer.Address);
        await writer.Press("Publiser");
        await gateway.Public.Get($"/v1/updates/{update}").IsStatus(200);
    }

    [Fact]
    public async Task saving_a_draft_deleted_by_a_colleague_warns_and_keeps_the_typed_text()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        using var colleague = await Visitor.SignInAt(gateway, centre);
        var update = await Draft(writer, "Halvferdig");
        await colleague.Open($"/desk/{centre}/saker/{update}/fjern");
        await colleague.Press("Slett utkastet");

        await writer.Press("Lagre uten å publisere", ("tekst-nb", "Mye mer."));

        writer.Shows("Noen har slettet dette utkastet");
        Assert.Contains("Mye mer.", writer.Page.QuerySelector("textarea")!.TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task deleting_a_draft_permanently_erases_the_text_immediately(bool isDeletedBefore)
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        var update = await Draft(writer, "Kari Navngitt");
        await writer.Follow("Slett utkastet");
        if (isDeletedBefore)
        {
            await writer.Press("Slett utkastet");
            await writer.Open($"/desk/{centre}/saker?sok=navngitt"); // somebody asks what is written about them
            await writer.Follow("Kari Navngitt");
            await writer.Follow("Slett for godt");
            await writer.Press("Slett for godt");
        }
        else
        {
            await writer.Press("Slett utkastet", ("slett", "on"));
        }

        await writer.Open($"/desk/{centre}/saker?sok=navngitt");
        writer.Shows("Vi fant ingen saker");
        Assert.Empty(
            (await gateway.Operator.Get($"/v1/updates/{update}"))
                .IsStatus(200)
                .Json.GetProperty("texts")
                .EnumerateArray()
        );
    }

    [Fact]
    public async Task deleting_through_the_api_removes_a_draft_from_the_list_of_deleted_drafts()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        var update = await Draft(writer, "Halvferdig");
        await writer.Follow("Slett utkastet");
        await writer.Press("Slett utkastet");

        await gateway.Operator.Delete($"/v1/updates/{update}", IfMatch.Any).IsStatus(204);

        await writer.Open($"/desk/{centre}/saker?vis=slettet");
        writer.ShowsNo("Halvferdig");
    }

    [Fact]
    public async Task a_withdrawn_update_can_be_copied_into_a_new_draft()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Sommerfest"),
            ("tekst-nb", "Kom, alle sammen."),
            ("bilde", Drawings.Jpeg(900, 600)),
            ("alt", "Et bål"),
            ("tema", new[] { "hope" })
        );
        var old = writer.CurrentId;
        await gateway
            .Operator.Put($"/v1/updates/{old}/texts/nn", new { title = "Sommarfest", body = "Kom." }, IfMatch.Any)
            .IsStatus(200);
        await writer.Follow("Trekk saken tilbake");
        await writer.Press("Trekk saken tilbake", ("grunn", "Feil dato"));
        writer.Shows("Kom, alle sammen.");
        writer.Shows("Feil dato");

        await writer.Press("Lag ny sak av denne");

        var copy = writer.CurrentId;
        Assert.NotEqual(old, copy);
        Assert.Equal("Sommerfest", writer.Page.QuerySelector("[name=tittel-nb]")!.GetAttribute("value"));
        var (before, after) = (
            (await gateway.Operator.Get($"/v1/updates/{old}")).Json,
            (await gateway.Operator.Get($"/v1/updates/{copy}")).Json
        );
        Assert.Equal("draft", after.GetProperty("state").GetString());
        Assert.All(new[] { "texts", "topics", "picture", "audience" }, it =>
            Assert.Equal(before.GetProperty(it).ToString(), after.GetProperty(it).ToString())
        );
        await gateway.Public.Get($"/v1/updates/{old}").IsStatus(410);
    }

    private async Task<(int Status, string Code)> Refusal(string path)
    {
        var reply = await gateway.Operator.Get(path);
        return (reply.Status, reply.Text("code"));
    }

    private static async Task<string> Draft(Visitor writer, string title)
    {
        await writer.Follow("Skriv en sak");
        await writer.Press("Lagre uten å publisere", ("tittel-nb", title), ("tekst-nb", "Tekst."));
        return writer.CurrentId;
    }
}
