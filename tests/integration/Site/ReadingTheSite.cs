using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace NetworkBackend.Tests.Site;

/// <summary>The public site as visitors meet it, over HTTP.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class ReadingTheSite(RunningGateway gateway)
{
    private static readonly (string, string) browser = (
        "Accept",
        "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"
    );

    [Fact]
    public async Task a_published_update_appears_on_cached_pages_immediately()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        Assert.Equal(200, (await gateway.Public.Get("/nyheter", browser)).Status); // the page is in the gateway's memory from here on
        var title = gateway.UniqueName("Åpent hus");

        var published = await RunningGateway.PublishUpdate(editor, centre, title);

        Assert.Contains(title, Text(await Page("/nyheter")), StringComparison.Ordinal);
        Assert.Contains(title, Text(await Page($"/sentre/{centre}")), StringComparison.Ordinal);
        Assert.Equal(
            title,
            (await Page($"/nyheter/hva-som-helst-{published.Text("id")}")).QuerySelector("h1")!.TextContent
        );
    }

    [Fact]
    public async Task a_withdrawn_update_gets_410_and_leaves_the_news_page()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var title = gateway.UniqueName("Avlyst");
        var published = await RunningGateway.PublishUpdate(editor, centre, title);
        await Page($"/nyheter/{published.Text("id")}");

        Assert.Equal(
            200,
            (
                await editor.Post(
                    $"/v1/updates/{published.Text("id")}/withdraw",
                    new { reason = "Feil dag." },
                    ("If-Match", published.Tag!)
                )
            ).Status
        );

        Assert.Equal(410, (await gateway.Public.Get($"/nyheter/{published.Text("id")}", browser)).Status);
        Assert.DoesNotContain(title, Text(await Page("/nyheter")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task drafts_and_members_only_updates_appear_nowhere_on_the_site()
    {
        var (centre, network) = (await gateway.CreateCentre(), await gateway.CreateNetwork());
        var leader = await gateway.IssueKeyFor(centre, "leader");
        Assert.Equal(
            200,
            (
                await gateway.Operator.Put(
                    $"/v1/networks/{network}/members:sync",
                    new { members = new[] { new { member = centre, role = "coordinator" } } }
                )
            ).Status
        );

        // The sitemap of news exists only when something is public.
        await leader.Post("/v1/updates", ExampleItems.Update(centre, publish: true)).IsStatus(201);
        var secret = gateway.UniqueName("Hemmelig");
        var draft = await RunningGateway.Draft(leader, centre, secret);
        var forMembers = await leader.Post(
            "/v1/updates",
            ExampleItems.Update(centre, secret, body: "Bare for medlemmer.", audience: "members", networks: [network])
        );
        Assert.Equal(201, forMembers.Status);
        Assert.Equal(
            200,
            (
                await leader.Post($"/v1/updates/{forMembers.Text("id")}/publish", null, ("If-Match", forMembers.Tag!))
            ).Status
        );

        foreach (
            var page in new[]
            {
                "/",
                "/nyheter",
                $"/sentre/{centre}",
                $"/nettverk/{network}",
                $"/sok?q={secret}",
                "/sitemap-nyheter-1.xml",
            }
        )
        {
            var reply = await gateway.Public.Get(page, browser);
            Assert.Equal(200, reply.Status);
            Assert.DoesNotContain(
                secret,
                page.StartsWith("/sok", StringComparison.Ordinal)
                    ? Text(Parse(reply)).Replace($"«{secret}»", "", StringComparison.Ordinal)
                    : Encoding.UTF8.GetString(reply.Body),
                StringComparison.Ordinal
            );
        }

        Assert.Equal(404, (await gateway.Public.Get($"/nyheter/{draft.Text("id")}", browser)).Status);
        Assert.Equal(404, (await gateway.Public.Get($"/nyheter/{forMembers.Text("id")}", browser)).Status);
    }

    [Fact]
    public async Task an_example_centre_is_labelled_as_fictional_and_marked_noindex()
    {
        var centre = await gateway.CreateCentre();
        Assert.Null((await Page($"/sentre/{await gateway.CreateCentre()}")).QuerySelector("meta[name=robots], .demo"));
        await gateway
            .Operator.Put(
                $"/v1/centres/{centre}",
                new { kind = "local", name = $"Eksempelsenteret {centre}" },
                IfMatch.Any
            )
            .IsStatus(200);

        var page = await Page($"/sentre/{centre}");

        Assert.Contains(
            "Eksempelsentrene finnes ikke",
            page.QuerySelector(".demo")!.TextContent,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "noindex",
            page.QuerySelector("meta[name=robots]")!.GetAttribute("content"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Eksempelsentrene finnes ikke",
            Assert.Single((await Page("/sentre?sted=Hamar")).QuerySelectorAll(".demo")).TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task html_in_centre_names_and_update_titles_is_escaped()
    {
        const string Title = "<script>alert('1')</script> & \"to\" <b>tre</b>";
        var centre = gateway.UniqueName("centre");
        Assert.Equal(
            201,
            (
                await gateway.Operator.Put(
                    $"/v1/centres/{centre}",
                    new
                    {
                        kind = "local",
                        name = Title,
                        summary = Title,
                        place = Title,
                    },
                    ("If-None-Match", "*")
                )
            ).Status
        );
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var published = await RunningGateway.PublishUpdate(editor, centre, Title);

        foreach (var address in new[] { $"/sentre/{centre}", $"/nyheter/{published.Text("id")}" })
        {
            var page = await Page(address);
            Assert.Equal(Title, page.QuerySelector("h1")!.TextContent);
            Assert.StartsWith(Title, page.Title!, StringComparison.Ordinal);
            Assert.Empty(page.QuerySelectorAll("script:not([type='application/ld+json']), main b:not(.tag)"));
        }
    }

    [Fact]
    public async Task an_update_page_links_to_each_language_version()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var draft = await editor.Post(
            "/v1/updates",
            new
            {
                owner = centre,
                texts = new[]
                {
                    new
                    {
                        language = "nb",
                        title = "Vi flytter",
                        body = "Ny adresse.",
                    },
                    new
                    {
                        language = "en",
                        title = "We are moving",
                        body = "New address.",
                    },
                    new
                    {
                        language = "nb-x-lettlest",
                        title = "Vi flytter (lettlest)",
                        body = "Vi flytter.",
                    },
                },
            }
        );
        var published = await editor.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        var page = await Page($"/nyheter/{published.Text("id")}");

        Assert.Equal("Vi flytter", page.QuerySelector("h1")!.TextContent);
        var others = page.QuerySelectorAll<IHtmlAnchorElement>(".languages a")
            .ToDictionary(it => it.TextContent, it => it.GetAttribute("href")!);
        Assert.Equal(["English", "Lettlest"], others.Keys.Order(StringComparer.Ordinal));
        var english = await Page(others["English"]);
        Assert.Equal(
            ("We are moving", "en"),
            (english.QuerySelector("h1")!.TextContent, english.QuerySelector("article")!.GetAttribute("lang"))
        );
    }

    [Fact]
    public async Task a_page_returns_304_until_its_content_changes()
    {
        var first = await gateway.Public.Get("/sentre", browser);
        Assert.Equal(304, (await gateway.Public.Get("/sentre", browser, ("If-None-Match", first.Tag!))).Status);

        await gateway.CreateCentre();
        using CancellationTokenSource timeout = new(TimeSpan.FromMinutes(1));
        while ((await gateway.Public.Get("/sentre", browser, ("If-None-Match", first.Tag!))).Status == 304)
        {
            await Task.Delay(100, timeout.Token); // a change that is no update's may go unnoticed for a second
        }
    }

    [Fact]
    public async Task a_url_with_a_trailing_slash_redirects_with_301()
    {
        var reply = await gateway.Public.Get("/nyheter/?felles=ja", browser);
        Assert.Equal((301, "/nyheter?felles=ja"), (reply.Status, reply.Header("Location")));
    }

    /// <summary>
    /// Follows links as a visitor would, from both front pages, through whatever the other tests have made.
    /// </summary>
    [Fact]
    public async Task a_crawl_of_the_site_finds_no_broken_link_or_faulty_page()
    {
        const int MaxPages = 200;
        var centre = await gateway.CreateCentre("regional");
        await RunningGateway.PublishUpdate(
            await gateway.IssueKeyFor(centre, "editor"),
            centre,
            gateway.UniqueName("Nytt"),
            ["hope"]
        );
        Queue<string> next = new(["/", "/nn", "/sok?q=nytt", "/sitemap.xml", "/robots.txt"]);
        HashSet<string> seen = [.. next];
        List<string> faults = [];
        for (var read = 0; read < MaxPages && next.TryDequeue(out var address); read++)
        {
            var reply = await gateway.Public.Get(address, browser);
            if (reply.Status != 200)
            {
                faults.Add($"{address}: {reply.Status}");
            }

            if (reply.Header("Content-Type")?.StartsWith("text/html", StringComparison.Ordinal) != true)
            {
                continue;
            }

            var page = Parse(reply);
            faults.AddRange(Faults(page).Select(it => $"{address}: {it}"));
            foreach (
                var link in page.QuerySelectorAll("a[href]:not([rel~=nofollow]), link[href]")
                    .Select(it => it.GetAttribute("href")!.Split('#')[0])
                    .Where(it => it.StartsWith('/') && seen.Add(it))
            )
            {
                next.Enqueue(link);
            }
        }

        Assert.Empty(faults);
        Assert.True(seen.Count > 40, $"only {seen.Count} addresses were found");
    }

    private static IEnumerable<string> Faults(IHtmlDocument page)
    {
        if (page.QuerySelectorAll("main h1").Length == 0 || string.IsNullOrWhiteSpace(page.Title))
        {
            yield return "it has no heading, or no title";
        }

        if (page.QuerySelectorAll("[id]").GroupBy(it => it.Id).FirstOrDefault(it => it.Count() > 1) is { } twice)
        {
            yield return $"{twice.Key} is the id of several elements";
        }

        if (
            page.QuerySelectorAll("a[href], button")
                .FirstOrDefault(element =>
                    string.IsNullOrWhiteSpace(element.TextContent)
                    && !element.HasAttribute("aria-label")
                    && element.QuerySelector("img[alt]") is null
                ) is
            { } mute
        )
        {
            yield return $"{mute.OuterHtml} has no name";
        }

        if (
            page.QuerySelector("script[src], script:not([type='application/ld+json']), [style], [onclick]") is
            { } active
        )
        {
            yield return $"{active.OuterHtml} would not run, as the page's policy says";
        }
    }

    private async Task<IHtmlDocument> Page(string address)
    {
        var reply = await gateway.Public.Get(address, browser);
        Assert.Equal(200, reply.Status);
        return Parse(reply);
    }

    private static IHtmlDocument Parse(Reply reply) =>
        new HtmlParser().ParseDocument(Encoding.UTF8.GetString(reply.Body));

    private static string Text(IHtmlDocument page) => page.QuerySelector("main")!.TextContent;
}
