using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Api.Http.Documents.Pages;
using NetworkBackend.Tests.Start;
using NetworkBackend.Web.Desk.Programs;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// Every page that one comes to from the root, as somebody's browser has it who has no other network.
/// </summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public partial class ReadingTheDocumentation(RunningGateway gateway)
{
    /// <summary>The pages do not change, and the tests of a class run one after the other.</summary>
    private static Dictionary<string, IDocument>? crawled;

    [Fact]
    public async Task a_nullable_field_of_a_named_type_has_its_own_description()
    {
        var pages = await Pages();

        var cells = pages.Values.SelectMany(it => it.QuerySelectorAll("table.fields td"));

        Assert.Contains(cells, it =>
            it.TextContent.StartsWith("How the person attends. Required only if", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task the_docs_have_a_section_for_every_operation_and_no_broken_links()
    {
        var pages = await Pages();
        var anchors = pages.ToDictionary(
            it => it.Key,
            it => it.Value.QuerySelectorAll("[id]").Select(element => element.Id).ToHashSet()
        );
        var wrong =
            from page in pages
            from link in page.Value.QuerySelectorAll("a[href]")
            let parts = Absolute(page.Key, link.GetAttribute("href")!).Split('#')
            where parts[0].StartsWith('/') && parts[0] != "/openapi/v1.json"
            where !anchors.TryGetValue(parts[0], out var there) || (parts.Length > 1 && !there.Contains(parts[1]))
            select $"{page.Key}: {link.OuterHtml}";

        Assert.Empty(wrong.Distinct());
        var sections = pages.Values.SelectMany(it => it.QuerySelectorAll("section[id]")).Select(it => it.Id!).ToArray();
        Assert.Superset(gateway.Description.Operations.Select(it => it.Name).ToHashSet(), sections.ToHashSet());
        Assert.Equal(sections.Length, sections.Distinct().Count());
    }

    [Fact]
    public async Task the_docs_front_page_begins_with_the_quickstart_and_groups_all_chapters()
    {
        var front = (await Pages())["/docs"];
        var tags = Api.ApiConcepts.Chapters().Select(it => it.Name);
        Assert.Equal("/docs/manual/api/quickstart", front.QuerySelector("main a")!.GetAttribute("href"));
        Assert.Equal(
            ["Directory", "News", "Consultations", "Activities", "Operations"],
            front.QuerySelectorAll("h3.group").Select(it => it.TextContent)
        );
        Assert.Equal(
            tags.Concat(Api.ApiReferenceChapterGroups.Parts.Select(it => it.Name)).Order(),
            front.QuerySelectorAll("main h4").Select(it => it.TextContent).Order()
        );
    }

    [Fact]
    public async Task the_operations_of_the_main_jobs_come_first_and_the_complete_list_is_folded()
    {
        var front = (await Pages())["/docs"];
        var lists = front.QuerySelectorAll("ol.steps");

        Assert.Equal(
            [
                "/docs/centres#listCentres",
                "/docs/updates#draftUpdate",
                "/docs/external-programme#putExternalOffering",
                "/docs/activities#proposeActivity",
                "/docs/changes#listExportParts",
                "/docs/consultations#listConsultations",
            ],
            lists.Select(it => it.QuerySelector("a")!.GetAttribute("href"))
        );
        Assert.Equal(Api.MainJobs.All.Select(it => it.Steps.Count), lists.Select(it => it.ChildElementCount));
        Assert.All(front.QuerySelectorAll("ul.operations"), it => Assert.NotNull(it.Closest("details:not([open])")));
    }

    [Theory]
    [InlineData("activities", "proposeActivity", "aktiviteter")]
    [InlineData("registrations", "register", "pamelding deltakere")]
    [InlineData("updates", "listUpdates", "nettsted aktiviteter")]
    [InlineData("signing", "putVerdict", "")]
    [InlineData("centres", "putCentre", "")]
    public async Task a_permission_names_its_key_purposes_or_the_operator(
        string page,
        string operation,
        string expected
    )
    {
        var text = (await Pages())[$"/docs/{page}"].QuerySelector($"#{operation} p")!.TextContent;

        var english = DeskWords.ForLanguage("en");
        var named = ProgramPurpose.All.Where(it => text.Contains($"“{it.Label(english)}”", StringComparison.Ordinal));
        Assert.Equal(expected, string.Join(' ', named.Select(it => it.FormValue)));
        Assert.Equal(expected is "", text.Contains("The operator must make the key.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_docs_load_no_external_resources_and_run_no_scripts()
    {
        Assert.All(await Pages(), page =>
        {
            Assert.Empty(page.Value.QuerySelectorAll("script, style, iframe, object, embed, [style]"));
            Assert.Empty(page.Value.QuerySelectorAll("[src]:not(img[src^='/docs/manual/pictures/'])"));
            Assert.Equal(
                ["/docs/style.css"],
                page.Value.QuerySelectorAll("link[rel=stylesheet]").Select(it => it.GetAttribute("href"))
            );
        });
        var style = await gateway.Public.Get("/docs/style.css");
        Assert.Equal("text/css; charset=utf-8", style.Header("Content-Type"));
        Assert.DoesNotMatch("url\\(|@import", System.Text.Encoding.UTF8.GetString(style.Body));
        var policy = (await gateway.Public.Get("/docs")).Header("Content-Security-Policy");
        Assert.Equal(
            "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            policy
        );
    }

    [Fact]
    public async Task the_served_manual_has_the_picture_of_the_webmasters_guide()
    {
        var guide = (await Pages())["/docs/manual/partners/embed"];
        var image = Assert.Single(guide.QuerySelectorAll("main img"));
        var file = Path.Combine(Repository.Root, "docs", "pictures", "embed.png");

        var picture = await gateway.Public.Get(image.GetAttribute("src")!).IsStatus(200);

        Assert.Equal("image/png", picture.Header("Content-Type"));
        Assert.Equal(await File.ReadAllBytesAsync(file), picture.Body);
    }

    /// <summary>
    /// What screen readers go by (WCAG 2.2: 1.3.1, 2.4.1, 2.4.2, 3.1.1), and what keeps a page as wide as a phone.
    /// </summary>
    [Fact]
    public async Task every_docs_page_has_a_language_a_title_landmarks_and_ordered_headings()
    {
        Assert.All(await Pages(), page =>
        {
            var document = page.Value;
            Assert.Equal("en", document.DocumentElement.GetAttribute("lang"));
            Assert.NotEmpty(document.Title!);
            Assert.Equal(
                "width=device-width, initial-scale=1",
                document.QuerySelector("meta[name=viewport]")?.GetAttribute("content")
            );
            Assert.All(new[] { "header", "main", "nav[aria-label]", "h1", "a.skip[href='#main']" }, it =>
                Assert.Single(document.QuerySelectorAll(it))
            );
            var levels = document
                .QuerySelectorAll("main h1, main h2, main h3, main h4")
                .Select(it => it.LocalName[1] - '0')
                .ToArray();
            Assert.Equal(1, levels[0]);
            Assert.All(levels.Zip(levels.Skip(1)), it =>
                Assert.True(it.Second <= it.First + 1, $"{page.Key}: a heading is missing")
            );
            var ids = document.QuerySelectorAll("[id]").Select(it => it.Id).ToArray();
            Assert.Equal(ids.Length, ids.Distinct().Count());
        });
    }

    [Fact]
    public async Task a_list_field_shows_the_limits_of_the_list_and_of_its_items()
    {
        var rows = (await Pages())["/docs/external-updates"].QuerySelectorAll("tr");
        var topics = rows.First(it => it.QuerySelector("th")?.TextContent == "topics");

        Assert.Equal("minimum length 1, maximum length 64, up to 10 items", topics.QuerySelector("small")!.TextContent);
    }

    [Fact]
    public async Task an_operation_lists_its_own_errors_that_share_a_status()
    {
        var pages = await Pages();
        var links = pages["/docs/submissions"].QuerySelectorAll("#submitResponse a");

        Assert.Contains(links, it => it.TextContent == "response.file_fixed");
        Assert.Contains(links, it => it.TextContent == "response.findings_open");
    }

    [Theory]
    [InlineData("Keys never expire, so use new ones", "/docs/common#Idempotency-Key")]
    [InlineData("auth.acts_for_nobody", "/docs/common#errors-of-all-requests")]
    [InlineData("Those who are named because they dissented.", "/docs/submissions#object-SubmissionResponse")]
    public async Task a_text_shared_by_several_operations_is_printed_once_and_linked(string text, string link)
    {
        var pages = await Pages();
        var reference = pages.Where(it => it.Key.Split('/') is ["", "docs", _]);

        Assert.Equal(1, reference.Sum(it => it.Value.Body!.TextContent.AsSpan().Count(text)));
        Assert.NotNull(pages["/docs/submissions"].QuerySelector($"#submitResponse a[href='{link}']"));
    }

    [Fact]
    public async Task an_unknown_docs_page_gets_404() =>
        await gateway.Public.Get("/docs/nothing").IsProblem(404, "route.not_found");

    [Fact]
    public async Task the_manuals_menu_links_to_every_manual_page()
    {
        var pages = await Pages();
        var links = pages["/docs/manual"].QuerySelectorAll("nav a");

        Assert.Empty(
            Manual.PagesByFileName.Values.Select(it => it.Address).Except(links.Select(it => it.GetAttribute("href")))
        );
    }

    [Fact]
    public async Task an_operation_shows_its_fields_before_the_example_request_and_response()
    {
        var updates = (await Pages())["/docs/updates"];
        var withdrawal = updates.GetElementById("withdrawUpdate")!;

        Assert.Equal(
            ["Body", "Parameters", "Example request", "Response 200", "Rules"],
            withdrawal.QuerySelectorAll("h3").Select(it => it.TextContent)
        );
        Assert.Null(withdrawal.QuerySelector("table")!.Closest("details"));
        Assert.Matches(
            "(?s)^curl -X POST .*/withdraw.*Bearer.*If-Match.*--json.*reason",
            withdrawal.QuerySelector(".request")!.TextContent
        );
        Assert.Contains(
            "\"state\": \"withdrawn\"",
            withdrawal.QuerySelector(".response")!.TextContent,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "consent.not_accepted",
            updates.QuerySelector("#answerInvitation .rules table")!.TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task every_operation_has_a_curl_example_without_placeholders()
    {
        var calls = (await Pages()).Values.SelectMany(it => it.QuerySelectorAll("section .request")).ToArray();

        Assert.Equal(
            gateway.Description.Operations.Select(it => it.Name).Order(),
            calls.Select(it => it.Closest("section")!.Id!).Order()
        );
        Assert.All(calls, it => Assert.Matches("""^curl (-X [A-Z]+ )?"\$api/[^{}\s"$`]+"( |$)""", it.TextContent));
    }

    [Theory]
    [InlineData("post  WITHDRAW permanently", "/docs/updates#withdrawUpdate")]
    [InlineData("/v1/updates/{id}/texts", "/docs/updates#putUpdateText")]
    [InlineData("\"><b>nothing", "")]
    public async Task the_docs_filter_lists_the_operations_that_match_all_words(string filter, string expected)
    {
        var reply = await gateway.Public.Get($"/docs?q={Uri.EscapeDataString(filter)}").IsStatus(200);
        var page = new HtmlParser().ParseDocument(System.Text.Encoding.UTF8.GetString(reply.Body));

        Assert.Equal(
            expected,
            string.Join(' ', page.QuerySelectorAll(".operations a").Select(it => it.GetAttribute("href")))
        );
        Assert.Equal(filter, page.GetElementById("q")!.GetAttribute("value"));
    }

    [Theory]
    [InlineData("sign up", "/docs/registrations#register")]
    [InlineData("Participants", "/docs/registrations#listRegistrations")]
    [InlineData("footnote", "/docs/sections#putSection")]
    [InlineData("hearing", "/docs/consultations#listConsultations")]
    public async Task the_docs_filter_finds_everyday_words_among_its_first_results(string filter, string expected)
    {
        var html = await gateway.Public.Http.GetStringAsync($"/docs?q={Uri.EscapeDataString(filter)}");

        var links = new HtmlParser().ParseDocument(html).QuerySelectorAll(".operations a");
        Assert.Contains(expected, links.Take(5).Select(it => it.GetAttribute("href")));
    }

    [Fact]
    public async Task the_page_of_an_operations_tag_has_its_anchor_even_if_the_chapter_is_split()
    {
        var pages = await Pages();

        Assert.All(gateway.Description.Operations, operation =>
        {
            var tag = operation.Operation.GetProperty("tags")[0].GetString()!;
            var anchor = pages[$"/docs/{tag.ToLowerInvariant().Replace(' ', '-')}"].GetElementById(operation.Name);
            var link = anchor?.QuerySelector("a")?.GetAttribute("href");
            Assert.EndsWith($"#{operation.Name}", link, StringComparison.Ordinal);
        });
        Assert.NotNull(pages["/docs/consultations"].GetElementById("object-SubmissionResponse"));
    }

    [Fact]
    public async Task every_page_of_the_reference_has_between_one_and_thirty_operations()
    {
        var pages = await Pages();
        var chapters = pages["/docs"].QuerySelectorAll("main h4 a").Select(it => it.GetAttribute("href")!);

        Assert.All(chapters, it => Assert.InRange(pages[it].QuerySelectorAll("section[id]").Length, 1, 30));
    }

    [Fact]
    public async Task requests_in_the_manual_link_to_the_api_reference()
    {
        var page = (await Pages())["/docs/manual/api/activities"];

        Assert.Equal("POST …/shape", page.QuerySelector("a[href$='#reshapeActivity']")?.TextContent);
    }

    /// <summary>All pages, by their addresses: those that other pages lead to.</summary>
    private async Task<Dictionary<string, IDocument>> Pages() => crawled ??= await Crawl();

    private async Task<Dictionary<string, IDocument>> Crawl()
    {
        Dictionary<string, IDocument> pages = [];
        Queue<string> next = new(["/docs"]);
        while (next.TryDequeue(out var address))
        {
            if (pages.ContainsKey(address))
            {
                continue;
            }

            var reply = await gateway.Public.Get(address).IsStatus(200);
            var page = pages[address] = new HtmlParser().ParseDocument(System.Text.Encoding.UTF8.GetString(reply.Body));
            foreach (
                var to in page.QuerySelectorAll("a[href]")
                    .Select(it => Absolute(address, it.GetAttribute("href")!).Split('#')[0])
                    .Where(it => Documentation().IsMatch(it))
            )
            {
                next.Enqueue(to);
            }
        }

        return pages;
    }

    /// <summary>
    /// The path with the place on the page, as a browser finds it; other servers keep their whole address.
    /// </summary>
    private static string Absolute(string page, string address)
    {
        Uri to = new(new Uri($"http://here{page}"), address);
        return to.Host == "here" ? to.AbsolutePath + Uri.UnescapeDataString(to.Fragment) : to.AbsoluteUri;
    }

    [GeneratedRegex("^/(docs|problems)(/|$)")]
    private static partial Regex Documentation();
}
