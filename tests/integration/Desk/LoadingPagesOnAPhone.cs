using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Desk;

/// <summary>On a server of its own, because a form that lists the centres grows with those of other tests.</summary>
[Trait("Size", "rest")]
public sealed class LoadingPagesOnAPhone(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    [Fact]
    public async Task the_desk_compresses_only_requests_that_no_other_site_can_have_caused()
    {
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);
        using HttpClient browser = new(new SocketsHttpHandler(), disposeHandler: true);
        browser.BaseAddress = gateway.Public.Http.BaseAddress;

        Assert.Equal("br", await CodingFor("same-origin", "gzip, br"));
        Assert.Equal("gzip", await CodingFor("none", "gzip"));
        Assert.Null(await CodingFor("same-origin", "identity"));
        Assert.Null(await CodingFor("cross-site", "br"));
        Assert.Null(await CodingFor("same-site", "br"));
        Assert.Null(await CodingFor("", "br"));

        async Task<string?> CodingFor(string site, string accepted)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, $"/desk/{centre}");
            request.Headers.Add("Cookie", editor.Cookies);
            request.Headers.Add("Sec-Fetch-Site", site);
            request.Headers.Add("Accept-Encoding", accepted);
            using var response = await browser.SendAsync(request);
            Assert.True(response.EnsureSuccessStatusCode().Headers.CacheControl!.NoStore);
            return response.Content.Headers.ContentEncoding.SingleOrDefault();
        }
    }

    [Fact]
    public async Task a_first_visit_to_a_desk_page_downloads_at_most_70_kilobytes_among_65_centres()
    {
        var centres = await Task.WhenAll(Enumerable.Range(0, 65).Select(_ => gateway.CreateCentre()));
        using var leader = await Visitor.SignInAt(gateway, centres[0], "leader");
        using HttpClient browser = new(new SocketsHttpHandler(), disposeHandler: true);
        browser.BaseAddress = gateway.Public.Http.BaseAddress;
        browser.DefaultRequestHeaders.Add("Cookie", leader.Cookies);
        browser.DefaultRequestHeaders.Add("Sec-Fetch-Site", "same-origin");
        browser.DefaultRequestHeaders.Add("Accept-Encoding", "gzip"); // it compresses less than Brotli
        var styles = await gateway.Public.Http.GetStringAsync("/site/desk.css");
        string[] pages = ["", "/saker", "/saker/ny", "/aktiviteter/ny", "/hjelp"];

        await Assert.AllAsync(pages, async page =>
        {
            await leader.Open($"/desk/{centres[0]}{page}");
            var linked = leader.Page.QuerySelectorAll("link, [src]");
            var files = linked.Select(it => it.GetAttribute("href") ?? it.GetAttribute("src")!).ToList();
            files.AddRange(styles.Split("url(").Skip(1).Select(it => $"/site/{it.Split(')')[0]}"));
            var downloads = await Task.WhenAll(files.Append(leader.Path).Distinct().Select(browser.GetByteArrayAsync));

            Assert.InRange(downloads.Sum(it => it.Length), 20_000, 70_000);
        });
    }

    [Fact]
    public async Task only_the_public_page_of_an_update_offers_its_largest_picture()
    {
        var owner = await gateway.CreateCentre();
        using ByteArrayContent drawing = new(Drawings.Png(1600, 40));
        var uploaded = await gateway.Operator.Send(
            "POST",
            $"/v1/pictures?owner={owner}&alt=Fjell",
            drawing,
            ("Content-Type", "image/png")
        );
        var picture = uploaded.Text("id");
        var texts = ExampleItems.InBokmal("Tur", "Vi gikk.");
        var id = (
            await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner,
                    texts,
                    picture,
                    publish = true,
                }
            )
        ).Text("id");
        using var editor = await Visitor.SignInAt(gateway, owner);

        Assert.Equal("1600w", await WidestOn($"/nyheter/{id}"));

        // The newest story is shown large, so another one has to come before this.
        await gateway.Operator.Post("/v1/updates", ExampleItems.Update(owner, "Nyere", publish: true)).IsStatus(201);
        Assert.Equal("960w", await WidestOn("/nyheter"));
        Assert.Contains(" 32vw", editor.Page.QuerySelector(".teaser img")!.GetAttribute("sizes"));
        Assert.Equal("480w", await WidestOn($"/desk/{owner}/saker/{id}"));

        async Task<string> WidestOn(string page)
        {
            await editor.Open(page);
            return editor.Page.QuerySelector($"img[src*='{picture}']")!.GetAttribute("srcset")!.Split(' ')[^1];
        }
    }
}
