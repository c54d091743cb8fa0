using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using static NetworkBackend.Tests.Feeds.Syndication.FeedRules;

namespace NetworkBackend.Tests.Feeds.Syndication;

[Collection("gateway")]
[Trait("Size", "rest")]
public partial class ReadingFeedFiles(RunningGateway gateway)
{
    private const string Hostile = "<b>Fet</b> & «sitat» 👩‍⚕️ ]]> &amp;";

    private string Site => gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);

    [Fact]
    public async Task atom_and_rss_feeds_pass_the_validators_rules()
    {
        var centre = await gateway.CreateCentre();
        var first = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Først", ["hope"]);
        await RunningGateway.PublishUpdate(gateway.Operator, centre, Hostile);
        await PublishJointUpdate(centre, await gateway.CreateCentre(), Hostile, "Skriv `<b>` og `&copy;` slik.");
        await Withdraw(await RunningGateway.PublishUpdate(gateway.Operator, centre, "Bort"));
        await Revise(first, "Nå");
        foreach (
            var name in new[]
            {
                $"centres/{centre}",
                "all",
                "topics/hope",
                "joint",
                $"centres/{await gateway.CreateCentre()}",
                $"all.X?centre={centre}&lang=nn",
            }
        )
        {
            var path = name.Contains(".X", StringComparison.Ordinal) ? $"/feeds/{name}" : $"/feeds/{name}.X";
            var (atom, rss) = (
                path.Replace(".X", ".atom", StringComparison.Ordinal),
                path.Replace(".X", ".rss", StringComparison.Ordinal)
            );
            var (asAtom, asRss) = (await GetOk(atom), await GetOk(rss));
            Assert.Empty(BrokenByAtom(asAtom.Body, Site + atom, asAtom.Header("Content-Type")));
            Assert.Empty(BrokenByRss(asRss.Body, Site + rss, asRss.Header("Content-Type")));
        }
    }

    [Fact]
    public async Task atom_rss_and_json_feeds_have_the_same_content_and_authors()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var update = await PublishJointUpdate(owner, other, "Sammen", "**Fet** tekst.");
        foreach (var feed in new[] { $"centres/{owner}", $"centres/{other}" })
        {
            var atom = Entries(await GetOk($"/feeds/{feed}.atom")).Single();
            var rss = Parse((await GetOk($"/feeds/{feed}.rss")).Body).Descendants("item").Single();
            var json = (await GetOk($"/feeds/{feed}.json")).Items.Single();
            var id = $"tag:recoveryknutepunkt.no,2018:updates/{update}";
            Assert.Equal(
                [id, id, id],
                [atom.Element(Atom + "id")!.Value, rss.Element("guid")!.Value, json.GetProperty("id").GetString()!]
            );
            Assert.Equal(
                ["Sammen", "Sammen", "Sammen"],
                [
                    atom.Element(Atom + "title")!.Value,
                    rss.Element("title")!.Value,
                    json.GetProperty("title").GetString()!,
                ]
            );
            string[] html =
            [
                atom.Element(Atom + "content")!.Value,
                rss.Elements().Single(it => it.Name.LocalName == "encoded").Value,
                json.GetProperty("content_html").GetString()!,
            ];
            Assert.All(html, it => Assert.Contains("<strong>Fet</strong> tekst.", it));
            Assert.Equal([owner, other], atom.Elements(Atom + "author").Select(it => it.Element(Atom + "name")!.Value));
            Assert.Equal(
                [owner, other],
                rss.Elements().Where(it => it.Name.LocalName == "creator").Select(it => it.Value)
            );
            Assert.Equal(
                [owner, other],
                json.GetProperty("authors").EnumerateArray().Select(it => it.GetProperty("name").GetString()!)
            );
        }
    }

    [Fact]
    public async Task a_co_published_entry_names_the_owners_feed_as_its_source()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        await PublishJointUpdate(owner, other, "Sammen", "");
        Assert.Null(Entries(await GetOk($"/feeds/centres/{owner}.atom")).Single().Element(Atom + "source"));
        var source = Entries(await GetOk($"/feeds/centres/{other}.atom")).Single().Element(Atom + "source")!;
        Assert.Equal(
            (owner, $"tag:recoveryknutepunkt.no,2018:feeds/centres/{owner}"),
            (source.Element(Atom + "title")!.Value, source.Element(Atom + "id")!.Value)
        );
        Assert.Equal(
            $"{Site}/feeds/centres/{owner}.rss",
            Parse((await GetOk($"/feeds/centres/{other}.rss")).Body)
                .Descendants("source")
                .Single()
                .Attribute("url")!
                .Value
        );
    }

    [Fact]
    public async Task a_revision_keeps_the_entrys_id_and_publication_time_and_adds_a_modified_time()
    {
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Før");
        var before = Entries(await GetOk($"/feeds/centres/{centre}.atom")).Single();
        await Revise(update, "Etter");
        var after = Entries(await GetOk($"/feeds/centres/{centre}.atom")).Single();
        Assert.Equal(before.Element(Atom + "id")!.Value, after.Element(Atom + "id")!.Value);
        Assert.Equal("Etter", after.Element(Atom + "title")!.Value);
        Assert.Equal(before.Element(Atom + "published")!.Value, after.Element(Atom + "published")!.Value);
        Assert.Contains(
            Parse((await GetOk($"/feeds/centres/{centre}.rss")).Body).Descendants("item").Single().Elements(),
            it => it.Name == Atom + "updated"
        );
        Assert.True(
            (await GetOk($"/feeds/centres/{centre}.json")).Items.Single().TryGetProperty("date_modified", out _)
        );
    }

    [Theory]
    [InlineData("atom")]
    [InlineData("rss")]
    [InlineData("json")]
    [InlineData("html")]
    public async Task an_unchanged_feed_answers_304_and_a_new_update_changes_the_etag(string format)
    {
        var centre = await gateway.CreateCentre();
        await RunningGateway.PublishUpdate(gateway.Operator, centre);
        var path = $"/feeds/centres/{centre}.{format}";
        var first = await GetOk(path);
        Assert.Equal(first.Tag, (await GetOk(path)).Tag);
        var since = first.Header("Last-Modified")!;
        Assert.Equal(304, (await gateway.Public.Get(path, ("If-None-Match", first.Tag!))).Status);
        Assert.Equal(
            200,
            (await gateway.Public.Get(path, ("If-Modified-Since", since), ("If-None-Match", "\"other\""))).Status
        );
        Assert.Equal(
            200,
            (await gateway.Public.Get(path, ("If-Modified-Since", "Mon, 01 Jan 2018 00:00:00 GMT"))).Status
        );
        await RunningGateway.PublishUpdate(gateway.Operator, centre);
        Assert.NotEqual(first.Tag, (await GetOk(path)).Tag);
    }

    [Theory]
    [InlineData("/feeds.opml")]
    [InlineData("/feeds.html")]
    public async Task a_new_centre_advances_the_last_modified_of_the_list_of_feeds(string path)
    {
        await gateway.CreateCentre();
        var since = (await GetOk(path)).Header("Last-Modified")!;
        var centre = await gateway.CreateCentre();
        var after = await gateway.Public.Get(path, ("If-Modified-Since", since));
        Assert.Equal(200, after.Status);
        Assert.Contains(centre, Encoding.UTF8.GetString(after.Body), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_lang_parameter_selects_the_language_of_an_atom_entry_and_its_link()
    {
        var centre = await gateway.CreateCentre();
        var texts = new[]
        {
            new
            {
                language = "nb",
                title = "Bokmål",
                body = "",
            },
            new
            {
                language = "nn",
                title = "Nynorsk",
                body = "",
            },
        };
        var draft = await gateway.Operator.Post("/v1/updates", new { owner = centre, texts });
        await gateway.Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        foreach (
            var (query, title, language) in new[]
            {
                ("", "Bokmål", "nb"),
                ("?lang=nn", "Nynorsk", "nn"),
                ("?lang=en", "Bokmål", "nb"),
            }
        )
        {
            var entry = Entries(await GetOk($"/feeds/centres/{centre}.atom{query}")).Single();
            Assert.Equal(
                (title, language),
                (entry.Element(Atom + "title")!.Value, entry.Attribute(XNamespace.Xml + "lang")!.Value)
            );
            Assert.Equal(
                [language],
                entry
                    .Elements(Atom + "link")
                    .Where(it => it.Attribute("rel")!.Value == "alternate")
                    .Select(it => it.Attribute("hreflang")!.Value)
            );
        }
    }

    [Fact]
    public async Task feeds_are_filtered_by_topic_and_centre_and_unknown_values_are_refused()
    {
        var (one, two) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        await RunningGateway.PublishUpdate(gateway.Operator, one, "Ett", ["hope"]);
        await RunningGateway.PublishUpdate(gateway.Operator, one, "To", ["identity"]);
        await RunningGateway.PublishUpdate(gateway.Operator, two, "Tre", ["hope"]);
        await PublishJointUpdate(two, one, "Fire", "");
        Assert.Equal(["Ett"], await Titles($"/feeds/all.json?centre={one}&topic=hope"));
        Assert.Equal(["Ett"], await Titles($"/feeds/topics/hope.json?centre={one}"));
        Assert.Equal(["Fire", "To", "Ett"], await Titles($"/feeds/all.json?centre={one}"));
        Assert.Equal(["Fire"], await Titles($"/feeds/joint.json?centre={one}"));
        Assert.Equal(["Fire"], await Titles($"/feeds/centres/{two}.json?centre={one}"));
        await gateway.Public.Get("/feeds/all.atom?centre=nobody").IsProblem(404, "feed.not_found");
        await gateway.Public.Get("/feeds/all.atom?topic=money").IsProblem(400, "query.invalid");
    }

    [Theory]
    [InlineData("")]
    [InlineData("&topic=hope")]
    public async Task following_next_url_returns_every_json_feed_item_once(string filter)
    {
        var centre = await gateway.CreateCentre();
        for (var i = 0; i < 7; i++)
        {
            await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nr {i}", ["hope"]);
        }

        List<string> seen = [];
        for (var next = $"/feeds/centres/{centre}.json?limit=3{filter}"; next is not null; )
        {
            var page = (await GetOk(next)).Json;
            seen.AddRange(
                page.GetProperty("items").EnumerateArray().Select(it => it.GetProperty("title").GetString()!)
            );
            next = page.TryGetProperty("next_url", out var address) ? address.GetString()![Site.Length..] : null;
        }

        Assert.Equal(Enumerable.Range(0, 7).Select(i => $"Nr {6 - i}"), seen);
        await gateway.Public.Get($"/feeds/centres/{centre}.json?cursor=abc").IsProblem(400, "cursor.invalid");
    }

    [Fact]
    public async Task tracking_parameters_do_not_change_a_feed_or_page()
    {
        var centre = await gateway.CreateCentre();
        var update = (await RunningGateway.PublishUpdate(gateway.Operator, centre, "Delt")).Text("id");
        foreach (
            var path in new[]
            {
                $"/updates/{update}.html?lang=nn",
                $"/feeds/centres/{centre}.html?limit=5",
                $"/feeds/centres/{centre}.rss?lang=nn",
                $"/feeds/centres/{centre}.atom?lang=nn",
                $"/v1/feeds/centres/{centre}?lang=nn",
            }
        )
        {
            Assert.Equal(
                (await GetOk(path)).Body,
                (await gateway.Public.Get($"{path}&fbclid=IwAR0abc&utm_source=nyhetsbrev")).Body
            );
        }
    }

    [Fact]
    public async Task a_dead_link_gives_browsers_an_html_error_page_and_other_clients_problem_json()
    {
        var update = await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre(), "Bort");
        await Withdraw(update);
        foreach (
            var (path, status, title) in new[]
            {
                ($"/updates/{update.Text("id")}.html", 410, "Siden er fjernet"),
                ("/updates/upd-finnesikke00.html", 404, "Siden finnes ikke"),
                ("/nyheter/noe", 404, "Siden finnes ikke"),
            }
        )
        {
            var page = await gateway.Public.Get(path, ("Accept", "text/html,application/xhtml+xml,*/*;q=0.8"));
            Assert.Equal((status, "text/html; charset=utf-8"), (page.Status, page.Header("Content-Type")));
            Assert.Contains($"<h1>{title}</h1>", Encoding.UTF8.GetString(page.Body), StringComparison.Ordinal);
            Assert.Equal("application/problem+json", (await gateway.Public.Get(path)).Header("Content-Type"));
        }
    }

    [Theory, InlineData("text/xml"), InlineData("application/xml"), InlineData("application/opml+xml")]
    public async Task feeds_are_served_for_the_varied_accept_headers_of_feed_readers(string accept)
    {
        foreach (var path in new[] { "/feeds/all.rss", "/feeds/all.atom", "/feeds.opml" })
        {
            Assert.Equal(200, (await gateway.Public.Get(path, ("Accept", accept))).Status);
        }
    }

    [Fact]
    public async Task each_atom_page_has_correct_self_first_and_next_links()
    {
        var centre = await gateway.CreateCentre();
        for (var i = 0; i < 5; i++)
        {
            await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nr {i}");
        }

        List<string> pages = [];
        for (var next = $"{Site}/feeds/centres/{centre}.atom?limit=2"; next is not null; )
        {
            var links = Parse((await GetOk(next[Site.Length..])).Body)
                .Root!.Elements(Atom + "link")
                .ToLookup(it => it.Attribute("rel")!.Value, it => it.Attribute("href")!.Value);
            Assert.Equal(next, Assert.Single(links["self"]));
            Assert.Equal(pages.Take(1), links["first"]);
            pages.Add(next);
            next = links["next"].SingleOrDefault();
        }

        Assert.Equal(3, pages.Count);
    }

    [Theory]
    [InlineData("rss", "<item>", 2)]
    [InlineData("json", "content_html", 2)]
    [InlineData("html", "<article>", 2)]
    [InlineData("atom", "<entry ", 5)]
    public async Task the_limit_applies_to_rss_json_and_html_but_atom_has_every_unarchived_entry(
        string format,
        string entry,
        int count
    )
    {
        var centre = await gateway.CreateCentre();
        for (var i = 0; i < 5; i++)
        {
            await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nr {i}");
        }

        Assert.Equal(
            count,
            Encoding.UTF8.GetString((await GetOk($"/feeds/centres/{centre}.{format}?limit=2")).Body).Split(entry).Length
                - 1
        );
    }

    [Fact]
    public async Task atom_updated_times_keep_fractions_of_a_second()
    {
        var centre = await gateway.CreateCentre();
        List<DateTimeOffset> published = [];
        for (var i = 0; i < 5; i++)
        {
            published.Add(
                (await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nr {i}"))
                    .Json.GetProperty("published")
                    .GetDateTimeOffset()
            );
        }

        Assert.Equal(
            published,
            Entries(await GetOk($"/feeds/centres/{centre}.atom"))
                .Select(it => DateTimeOffset.Parse(it.Element(Atom + "updated")!.Value, CultureInfo.InvariantCulture))
                .Reverse()
        );
    }

    [Fact]
    public async Task members_only_news_appears_only_in_the_members_private_feed()
    {
        var (network, inside) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        await gateway.Operator.Put(
            $"/v1/networks/{network}/members:sync",
            new
            {
                members = new[]
                {
                    new
                    {
                        member = inside,
                        role = "member",
                        since = "2018-01-01",
                    },
                },
            }
        );
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            ExampleItems.Update(inside, "Inne", body: "", audience: "members", networks: [network])
        );
        await gateway.Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        var (member, path) = (await gateway.IssueKeyFor(inside, "reader"), $"/feeds/networks/{network}/members.atom");
        await gateway.Public.Get(path).IsProblem(404, "feed.not_found");
        await (await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader"))
            .Get(path)
            .IsProblem(404, "feed.not_found");
        var seen = await member.Get(path);
        Assert.Equal(
            ("Inne", "no-cache, private"),
            (Entries(seen).Single().Element(Atom + "title")!.Value, seen.Header("Cache-Control"))
        );
        foreach (
            var open in new[]
            {
                $"/feeds/centres/{inside}.atom",
                $"/feeds/networks/{network}.atom",
                $"/feeds/all.atom?network={network}",
            }
        )
        {
            Assert.Empty(Entries(await GetOk(open)));
        }

        Assert.Equal(404, (await gateway.Public.Get($"/updates/{draft.Text("id")}.html")).Status);
    }

    [Fact]
    public async Task feeds_are_discoverable_through_alternate_links_and_the_opml_list()
    {
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre, "<i>Kurs</i>");
        foreach (
            var (page, feed) in new[]
            {
                (
                    $"/feeds/centres/{centre}.html",
                    $"type=\"application/atom+xml\" title=\"{centre} (Atom)\" href=\"{Site}/feeds/centres/{centre}.atom\""
                ),
                (
                    $"/updates/{update.Text("id")}.html",
                    $"type=\"application/rss&#x2B;xml\" title=\"{centre}\" href=\"/feeds/centres/{centre}.rss\""
                ),
            }
        )
        {
            var html = Encoding.UTF8.GetString((await GetOk(page)).Body);
            Assert.Contains($"<link rel=\"alternate\" {feed}", html);
            Assert.Contains("&lt;i&gt;Kurs", html);
        }

        var outlines = Parse((await GetOk("/feeds.opml")).Body).Descendants("outline").ToList();
        var mine = outlines.Single(it => it.Attribute("text")!.Value == centre);
        Assert.Equal(
            ($"{Site}/feeds/centres/{centre}.rss", "rss"),
            (mine.Attribute("xmlUrl")!.Value, mine.Attribute("type")!.Value)
        );
        foreach (var outline in outlines.Take(8))
        {
            Assert.Equal(200, (await GetOk(outline.Attribute("xmlUrl")!.Value[Site.Length..])).Status);
        }
    }

    [Theory]
    [InlineData("/feeds/joint.xml", "route.not_found")]
    [InlineData("/feeds/nothing.rss", "feed.not_found")]
    [InlineData("/feeds/centres/nobody.rss", "feed.not_found")]
    [InlineData("/feeds/topics/money.atom", "feed.not_found")]
    [InlineData("/feeds/joint/archives/99999-0.atom", "feed.archive_not_found")]
    [InlineData("/feeds/joint/archives/0-0.atom", "feed.archive_not_found")]
    [InlineData("/feeds/joint/archives/01-0.atom", "feed.archive_not_found")]
    [InlineData("/feeds/joint/archives/-1.atom", "feed.archive_not_found")]
    [InlineData("/feeds/joint/archives/x-y.atom", "feed.archive_not_found")]
    public async Task an_unknown_feed_or_update_gets_404_with_its_problem_code(string path, string code) =>
        await gateway.Public.Get(path).IsProblem(404, code);

    private static IEnumerable<XElement> Entries(Reply reply) => Parse(reply.Body).Descendants(Atom + "entry");

    private async Task<Reply> GetOk(string path)
    {
        var reply = await gateway.Public.Get(path);
        Assert.True(reply.Status == 200, $"{path}: {reply.Status} {Encoding.UTF8.GetString(reply.Body)}");
        return reply;
    }

    private async Task<IEnumerable<string>> Titles(string path) =>
        (await GetOk(path)).Items.Select(it => it.GetProperty("title").GetString()!);

    private async Task<string> PublishJointUpdate(string owner, string other, string title, string body)
    {
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            ExampleItems.Update(owner, title, body, inviteCentres: [other])
        );
        await gateway.Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!));
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/updates/{draft.Text("id")}/consents/{other}",
                    new { answer = "accept" }
                )
            ).Status
        );
        return draft.Text("id");
    }

    private static DateTimeOffset TimeOf(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);

    private async Task Revise(Reply update, string title) =>
        Assert.Equal(
            200,
            (
                await gateway.Operator.Patch(
                    $"/v1/updates/{update.Text("id")}",
                    new { texts = ExampleItems.InBokmal(title, "Tekst.") },
                    ("If-Match", update.Tag!)
                )
            ).Status
        );

    private async Task Withdraw(Reply update) =>
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/updates/{update.Text("id")}/withdraw",
                    new { reason = "Feil" },
                    ("If-Match", update.Tag!)
                )
            ).Status
        );
}
