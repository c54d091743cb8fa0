using System.Text;

namespace NetworkBackend.Tests.Pages;

[Collection("site")]
public class EditingTheSite(RunningGateway gateway)
{
    private static readonly (string, string) browser = ("Accept", "text/html");

    [Fact]
    public async Task an_edited_site_page_replaces_the_default_text_until_deleted()
    {
        await Write("tilgjengelighet", "Alle skal med", "Ring **oss**.");
        await UntilItSays("/tilgjengelighet", "Alle skal med");
        Assert.Contains("<strong>oss</strong>", await Page("/tilgjengelighet"), StringComparison.Ordinal);

        Assert.Equal(204, (await gateway.Operator.Delete("/v1/pages/tilgjengelighet")).Status);
        await UntilItSays("/tilgjengelighet", "Diskrimineringsnemnda");
    }

    [Fact]
    public async Task editing_a_page_erases_its_earlier_text_and_the_same_text_can_be_saved_again()
    {
        var id = gateway.UniqueName("side");
        await Write(id, "Kontakt", "Spør etter Kari.");
        await Write(id, "Kontakt", "Spør i resepsjonen.");
        Assert.Equal(["Spør i resepsjonen."], await Stored(id));

        await Write(id, "Kontakt", "Spør etter Kari.");
        Assert.Equal(["Spør etter Kari."], await Stored(id));
        Assert.Equal(
            "Spør etter Kari.",
            (await gateway.Public.Get($"/v1/pages/{id}")).Json.GetProperty("texts")[0].GetProperty("body").GetString()
        );
    }

    [Fact]
    public async Task a_centre_that_does_not_coordinate_the_national_network_gets_403_for_site_pages()
    {
        var editor = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        await editor
            .Put($"/v1/pages/{gateway.UniqueName("side")}", Said("Om", ""), ("If-None-Match", "*"))
            .IsProblem(403, "page.not_editor");
    }

    private static object Said(string title, string body) => new { texts = ExampleItems.InBokmal(title, body) };

    private async Task Write(string id, string title, string body)
    {
        var isThere = (await gateway.Public.Get($"/v1/pages/{id}")).Status == 200;
        Assert.Equal(
            isThere ? 200 : 201,
            (
                await gateway.Operator.Put(
                    $"/v1/pages/{id}",
                    Said(title, body),
                    (isThere ? "If-Match" : "If-None-Match", "*")
                )
            ).Status
        );
    }

    private async Task<string> Page(string address) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(address, browser)).Body);

    private async Task<IEnumerable<string>> Stored(string slug)
    {
        var id = (await gateway.Public.Get($"/v1/pages/{slug}")).Text("id");
        return await ((IReadModel)gateway.Services.GetService(typeof(IReadModel))!).Query(
            $"SELECT body FROM content WHERE stream = {$"page/g:{id}"}",
            row => row.Text("body"),
            CancellationToken.None
        );
    }

    /// <summary>A change that is no update's may take a second to show.</summary>
    private async Task UntilItSays(string address, string text)
    {
        using CancellationTokenSource timeout = new(TimeSpan.FromMinutes(1));
        while (!(await Page(address)).Contains(text, StringComparison.Ordinal))
        {
            await Task.Delay(100, timeout.Token);
        }
    }
}
