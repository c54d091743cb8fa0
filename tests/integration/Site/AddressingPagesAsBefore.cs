using System.Text;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace NetworkBackend.Tests.Site;

/// <summary>Addresses that other sites, feeds and calendars have kept.</summary>
[Collection("site")]
public class AddressingPagesAsBefore(RunningGateway gateway)
{
    [Fact]
    public async Task a_legacy_update_url_shows_the_site_page_with_a_canonical_link()
    {
        var update = (
            await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre(), "Åpen dag")
        ).Text("id");

        var reply = await gateway.Public.Get($"/updates/{update}.html", ("Accept", "text/html"));

        Assert.Equal(200, reply.Status);
        var page = new HtmlParser().ParseDocument(Encoding.UTF8.GetString(reply.Body));
        Assert.EndsWith(
            $"/nyheter/apen-dag-{update}",
            page.QuerySelector("link[rel=canonical]")!.GetAttribute("href")!,
            StringComparison.Ordinal
        );
        Assert.NotNull(page.QuerySelector(".help-bar a[href='tel:116123']"));
    }

    [Fact]
    public async Task each_language_of_an_update_has_one_canonical_url_and_hreflang_links()
    {
        var draft = await gateway
            .Operator.Post(
                "/v1/updates",
                new
                {
                    owner = await gateway.CreateCentre(),
                    texts = new[] { ("nn", "Ope hus"), ("nb", "Åpent hus") }.Select(text => new
                    {
                        language = text.Item1,
                        title = text.Item2,
                        body = "Kom innom.",
                    }),
                }
            )
            .IsStatus(201);
        var id = draft.Text("id");
        await gateway.Operator.Post($"/v1/updates/{id}/publish", null, ("If-Match", draft.Tag!)).IsStatus(200);
        var (bokmal, nynorsk) = ($"/nyheter/apent-hus-{id}", $"/nn/nyheter/ope-hus-{id}");

        Assert.Contains($"{bokmal}</loc>", await Sitemaps(), StringComparison.Ordinal);
        foreach (var (address, language) in new[] { (bokmal, "nb"), (nynorsk, "nn"), ($"/nyheter/{id}", "nb") })
        {
            var page = await Page(address);
            Assert.Equal(language == "nb" ? bokmal : nynorsk, PathIn(page, "link[rel=canonical]"));
            Assert.Equal([bokmal, nynorsk], new[] { "nb", "nn" }.Select(it => PathIn(page, $"link[hreflang={it}]")));
        }
    }

    private async Task<string> Sitemaps()
    {
        StringBuilder all = new();
        for (var i = 1; await gateway.Public.Get($"/sitemap-nyheter-{i}.xml") is { Status: 200 } list; i++)
        {
            all.Append(Encoding.UTF8.GetString(list.Body));
        }

        return all.ToString();
    }

    private async Task<IHtmlDocument> Page(string address) =>
        new HtmlParser().ParseDocument(
            Encoding.UTF8.GetString((await gateway.Public.Get(address, ("Accept", "text/html"))).IsStatus(200).Body)
        );

    private static string PathIn(IHtmlDocument page, string link) =>
        new Uri(page.QuerySelector(link)!.GetAttribute("href")!).AbsolutePath;
}
