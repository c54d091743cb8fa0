using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Pages.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class PublishingACentresPage(RunningGateway gateway)
{
    [
        Theory,
        InlineData("Brukerstyret"),
        InlineData("Om brukerstyret, mandatet, vedtektene og alt det andre som årsmøtet har bestemt")
    ]
    public async Task a_second_page_with_the_same_title_does_not_replace_the_first(string title)
    {
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);

        var first = await Publish(editor, centre, title, "Mandatet.");
        var second = await Publish(editor, centre, title, "Vedtektene.");
        await editor.Open($"/desk/{centre}/sider/{second}");
        await editor.Press("Slett for godt");

        Assert.StartsWith($"{centre}-", first, StringComparison.Ordinal);
        await gateway.Public.Get($"/sider/{second}").IsStatus(404);
        await editor.Open($"/sentre/{centre}");
        await editor.Follow(title);
        editor.Shows("Mandatet.");
    }

    [Fact]
    public async Task the_address_has_no_word_of_the_title()
    {
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);

        var page = await Publish(editor, centre, "Torunn Vikesland forteller", "Jeg har gått her i tre år.");

        Assert.Matches($"^{centre}-[0-9a-f]{{10}}$", page);
        editor.Shows("Torunn Vikesland forteller");
    }

    [Fact]
    public async Task the_page_leaves_search_and_sitemap_when_the_centre_closes()
    {
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);
        var page = await Publish(editor, centre, "Styret", "Vi møtes i tindvedstua.");
        string[] lists = ["/v1/search?q=tindvedstua", "/sok?q=tindvedstua", "/sitemap-sider.xml"];
        await SmallNetwork.Expect(gateway, page, isListed: true, lists);

        await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, IfMatch.Any).IsStatus(200);

        await SmallNetwork.Expect(gateway, page, isListed: false, lists);
    }

    private static async Task<string> Publish(Visitor editor, string centre, string title, string text)
    {
        await editor.Open($"/desk/{centre}/sider");
        await editor.Follow("Ny side");
        await editor.Press("Publiser", ("tittel-side", title), ("tekst-side", text));
        return editor.Path["/sider/".Length..];
    }
}
