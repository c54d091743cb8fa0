using System.Text;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Pages;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Pictures;
using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Site;

/// <summary>Each centre has a website of its own, with the same names for other things.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public sealed class MovingACentresWebsite(RunningGateway gateway) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("wordpress-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task imported_pages_of_different_centres_and_the_network_keep_separate_urls()
    {
        var (one, other) = (await Moved("Ring 11 11 11 11."), await Moved("Ring 22 22 22 22."));

        foreach (var (centre, host, text) in new[] { one, other })
        {
            var there = await LocationOf("/kontakt/", host);
            Assert.Equal($"/sider/{centre}-kontakt", there);
            Assert.Contains(text, await Page(there!), StringComparison.Ordinal);
            Assert.Equal($"/sider/{centre}-kurs-kontakt", await LocationOf("/kurs/kontakt", host));
            Assert.Equal(
                (302, $"/sentre/{centre}"),
                await gateway.Public.Get("/", ("Accept", "text/html"), ("Host", host)) is var front
                    ? (front.Status, front.Header("Location"))
                    : default
            );
        }

        Assert.Equal("/kontakt", await LocationOf("/kontakt/", "nettverk.example"));
        Assert.Equal("/sok?q=om%20oss%20her", await LocationOf("/om-oss-her/", "nettverk.example"));
        Assert.DoesNotContain("piksel", await Page("/personvern"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task imported_pages_are_linked_from_the_centre_page_and_only_its_editors_can_edit()
    {
        var (centre, _, _) = await Moved("Vi har kvedarøkt laks på torsdager.");
        var address = $"/sider/{centre}-kontakt";
        var links = await Page($"/sentre/{centre}");
        Assert.Contains(address, links, StringComparison.Ordinal);
        Assert.Contains("Ring kurslederen.", links, StringComparison.Ordinal); // tells it from the other page with this title
        var id = (await gateway.Public.Get($"/v1/pages/{centre}-kontakt")).Text("id");
        Assert.Contains($"/sider/{id}", await Page("/sok?q=kvedarøkt"), StringComparison.Ordinal);
        await Waiting.Until(async () => (await Page("/sitemap-sider.xml")).Contains(address, StringComparison.Ordinal));

        var written = new { texts = ExampleItems.InBokmal("Kontakt", "Ny tekst.") };
        var outsider = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        await outsider.Put($"/v1/pages/{centre}-kontakt", written, IfMatch.Any).IsProblem(403, "page.not_editor");
        var changed = await (await gateway.IssueKeyFor(centre, "editor")).Put(
            $"/v1/pages/{centre}-kontakt",
            written,
            IfMatch.Any
        );
        Assert.Equal((200, centre), (changed.Status, changed.Text("centre")));
    }

    [Fact]
    public async Task a_repeated_import_does_not_duplicate_pages_imported_by_release_0_3_0()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var slug = gateway.UniqueName("huset");
        WordPressFile site = new(host);
        var page = site.Add("Huset", "Huset er gult.", slug, type: "page", path: $"/{slug}/");
        site.Add("Huset", "Et annet hus.", slug, type: "page", path: $"/hytta/{slug}/");
        Command command = new(Caller.System, $"wordpress:page:{Digest.Of($"{host} {page} ", 24)}", "");
        await Grains
            .Page(new(slug))
            .Revise(command, new PageChange([new("nb", "Huset", "Huset er gult.")], ErasesEarlier: true), default)
            .Succeeds();

        Assert.Equal(
            (1, 1),
            await Import(site, centre) is var report ? (report.ImportedPageCount, report.AlreadyImportedCount) : default
        );

        Assert.Equal($"/sider/{slug}", await LocationOf($"/{slug}/", host));
        Assert.Equal($"/sider/{centre}-hytta-{slug}", await LocationOf($"/hytta/{slug}/", host));
        Assert.Equal(centre, (await Grains.Page(new(slug)).Get(default)).Value!.Centre?.Value);
    }

    [Fact]
    public async Task a_repeated_import_applies_wordpress_changes_and_keeps_local_edits()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        Assert.Equal(2, (await Import(Site("Åpent hus."), centre)).ImportedPostCount);
        var updates = (await gateway.Public.Get($"/v1/updates?centre={centre}"))
            .Items.Select(it => it.GetProperty("id").GetString()!)
            .ToArray();
        var ours = (await gateway.Public.Get($"/v1/updates/{updates[0]}"))
            .Json.GetProperty("texts")[0]
            .GetProperty("title")
            .GetString()!;
        var change = new { texts = ExampleItems.InBokmal(ours, "Skrevet her.") };
        Assert.Equal(200, (await gateway.Operator.Patch($"/v1/updates/{updates[0]}", change, IfMatch.Any)).Status);

        Assert.Equal(
            (0, 2),
            await Import(Site("Åpent hus hver dag."), centre) is var report
                ? (report.ImportedPostCount, report.AlreadyImportedCount)
                : default
        );

        Assert.Equal(
            ["Skrevet her.", "Åpent hus hver dag."],
            await Task.WhenAll(
                updates.Select(async id =>
                    (await gateway.Public.Get($"/v1/updates/{id}"))
                        .Json.GetProperty("texts")[0]
                        .GetProperty("body")
                        .GetString()!
                )
            )
        );

        WordPressFile Site(string text)
        {
            WordPressFile site = new(host);
            site.Add("En", text, "en");
            site.Add("To", text, "to");
            return site;
        }
    }

    [Fact]
    public async Task two_wordpress_sites_on_one_host_are_imported_separately()
    {
        var host = $"{gateway.UniqueName("felles")}.example";
        foreach (var folder in new[] { "/nord", "/sor" })
        {
            var centre = await gateway.CreateCentre();
            WordPressFile site = new(host, folder);
            site.Add($"Fest i {folder}", "Velkommen.", "fest");
            Assert.Equal(
                (1, 0),
                await Import(site, centre) is var report
                    ? (report.ImportedPostCount, report.AlreadyImportedCount)
                    : default
            );
            Assert.Equal(
                (0, 1),
                await Import(site, centre) is var again
                    ? (again.ImportedPostCount, again.AlreadyImportedCount)
                    : default
            );

            var there = await LocationOf($"{folder}/2023/05/fest/", host);
            Assert.Contains($"Fest i {folder}", await Page(there!), StringComparison.Ordinal);
            Assert.Equal(there, await LocationOf($"{folder}/?p=1", host));
        }
    }

    [Fact]
    public async Task the_report_lists_imported_posts_since_made_private_or_deleted_in_wordpress()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        Assert.Equal(2, (await Import(Site("publish", "publish"), centre)).ImportedPostCount);

        var report = await Import(Site("private", null), centre);

        Assert.Equal(1, report.WronglyPublicTextCount);
        Assert.Collection(
            report.SkippedItemLines,
            message =>
                Assert.StartsWith(
                    "post 2: it is not in the export, perhaps because it was deleted, but an earlier import published it at /nyheter/upd-",
                    message,
                    StringComparison.Ordinal
                ),
            message =>
                Assert.StartsWith(
                    "post 1: it was not public (private), so it is now withdrawn here",
                    message,
                    StringComparison.Ordinal
                )
        );

        WordPressFile Site(string kari, string? ola)
        {
            WordPressFile site = new(host);
            site.Add("Kari fortalte", "Om seg selv.", "kari", status: kari);
            _ = ola is null ? 0 : site.Add("Ola fortalte", "Om seg selv.", "ola", status: ola);
            return site;
        }
    }

    [Theory]
    [InlineData("[contact-form]Skriv til oss.[/contact-form]", "_edit_last", "1")]
    [InlineData("", "_wp_page_template", "bli-medlem.php")]
    [InlineData("", "_members_access_role", "editor")]
    public async Task a_plugins_marker_withdraws_nothing_and_the_report_asks_first(
        string shortcode,
        string fieldName,
        string fieldValue
    )
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var slug = $"{centre}-kontakt";
        await Import(Site("Ring oss.", more: ""), centre);
        var id = (await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Single().GetProperty("id");

        var report = await Import(Site($"Kom innom. {shortcode}", WordPressFile.Field(fieldName, fieldValue)), centre);

        Assert.Equal(2, report.WronglyPublicTextCount);
        Assert.Matches($"^page 2: .* Should it stay public[?] .* DELETE /v1/pages/{slug}$", report.SkippedItemLines[0]);
        Assert.Matches(
            $"^post 3: .* Should it stay public[?] .* POST /v1/updates/{id}/withdraw ",
            report.SkippedItemLines[1]
        );
        Assert.Contains("Ring oss.", await Page($"/sider/{slug}"), StringComparison.Ordinal);
        Assert.Contains("Ring oss.", await Page($"/nyheter/{id}"), StringComparison.Ordinal);

        await Import(Site("Kom innom.", more: ""), centre);
        foreach (var path in new[] { $"/sider/{slug}", $"/nyheter/{id}" })
        {
            await Waiting.Until(async () => (await Page(path)).Contains("Kom innom.", StringComparison.Ordinal));
        }

        WordPressFile Site(string text, string more)
        {
            WordPressFile site = new(host);
            site.Add("Utkast", "Ikke ferdig.", "utkast", status: "draft");
            site.Add("Kontakt", text, "kontakt", type: "page", path: "/kontakt/", more: more);
            site.Add("Bli med", text, "bli-med", more: more);
            return site;
        }
    }

    [Fact]
    public async Task a_folder_that_looks_closed_takes_nothing_off_a_post_and_the_report_asks()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var uploads = Directory.CreateDirectory(Path.Combine(_folder, "uploads", "2023", "05")).FullName;
        await File.WriteAllBytesAsync(Path.Combine(uploads, "a.jpg"), Drawings.Jpeg(60, 40));
        await File.WriteAllTextAsync(Path.Combine(uploads, "kart.pdf"), "%PDF-1.4 kart");
        WordPressFile site = new(host);
        var text = $"Se <a href=\"https://{host}/wp-content/uploads/2023/05/kart.pdf\">kartet</a>.";
        site.Add("Tur", text, "tur", leadPicture: site.AddPicture("2023/05/a.jpg", "Skog"));
        await Import(site, centre);
        var id = (await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Single().GetProperty("id");
        var before = await gateway.Public.Get($"/v1/updates/{id}");
        await File.WriteAllTextAsync(Path.Combine(uploads, ".htaccess"), "Deny from all");

        var report = await Import(site, centre);

        Assert.Equal(before.Tag, (await gateway.Public.Get($"/v1/updates/{id}")).Tag);
        Assert.Matches("still shows pic-.* Should it stay public[?]", report.SkippedItemLines[0]);
        Assert.Matches("still has the file fil-.* Should it stay public[?]", report.SkippedItemLines[1]);
    }

    [Fact]
    public async Task an_edited_page_that_turns_private_is_hidden_until_an_editor_publishes_it()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var slug = $"{centre}-verter";
        await Import(Site("publish"), centre);
        var id = await Grains.PageQueries.GetId(new(slug), default);
        using var editor = await Visitor.SignInAt(gateway, centre);
        await editor.Open($"/desk/{centre}/sider/{id}");
        await editor.Press("Publiser", ("tekst-side", "Vertene sitter i skogstjernestua."));

        var report = await Import(Site("private"), centre);
        await Import(Site("private"), centre);
        await Import(Site("publish"), centre);

        Assert.Equal(0, report.WronglyPublicTextCount);
        await gateway.Public.Get($"/sider/{slug}").IsStatus(404);
        await gateway.Public.Get($"/v1/pages/{slug}").IsStatus(404);
        Assert.Empty((await gateway.Public.Get("/v1/search?q=skogstjernestua")).Items);
        Assert.DoesNotContain(slug, await Page($"/sentre/{centre}"), StringComparison.Ordinal);
        Assert.DoesNotContain(await Grains.PageQueries.List(after: null, 500, default), it => it.Id == id);
        Assert.False((await Grains.Page(id).GetIncludingHidden(Caller.Public, default)).Succeeded);

        await editor.Open($"/desk/{centre}/sider");
        await editor.Follow("Husvertene");
        editor.Shows("Siden er skjult");
        await editor.Press("Publiser");
        Assert.Contains("skogstjernestua", await Page($"/sider/{slug}"), StringComparison.Ordinal);

        WordPressFile Site(string status)
        {
            WordPressFile site = new(host);
            site.Add("Husvertene", "Vi har verter.", "verter", type: "page", status: status);
            return site;
        }
    }

    [Fact]
    public async Task the_import_keeps_the_excerpt_and_reports_dropped_theme_and_plugin_content()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        WordPressFile site = new(host);
        site.Add(
            "Kurs",
            "Meld deg på: [contact-form-7 id=\"5\"]",
            "kurs",
            excerpt: "Et kurs for deg.",
            more: """
            <wp:comment><wp:comment_approved>1</wp:comment_approved><wp:comment_type>comment</wp:comment_type></wp:comment>
            <wp:postmeta><wp:meta_key>ingress</wp:meta_key><wp:meta_value>Her kan du møte andre folk.</wp:meta_value></wp:postmeta>
            """
        );

        var report = await Import(site, centre);

        Assert.Equal(
            """
            post 1 'Kurs': its comments are not taken (1)
            post 1 'Kurs': its custom fields are not taken: ingress
            post 1 'Kurs': what WordPress and plugins showed in it is not taken: contact-form-7
            """,
            string.Join('\n', report.SkippedItemLines)
        );
        var id = (await gateway.Public.Get($"/v1/updates?centre={centre}"))
            .Items.Single()
            .GetProperty("id")
            .GetString();
        Assert.Equal(
            "Et kurs for deg.\n\nMeld deg på:",
            (await gateway.Public.Get($"/v1/updates/{id}")).Json.GetProperty("texts")[0].GetProperty("body").GetString()
        );
    }

    [Fact]
    public async Task the_report_lists_each_file_not_imported_and_the_posts_using_the_file()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var uploads = Directory.CreateDirectory(Path.Combine(_folder, "uploads", "2023", "05")).FullName;
        await File.WriteAllBytesAsync(Path.Combine(uploads, "en.jpg"), Drawings.Jpeg(600, 400));
        await File.WriteAllBytesAsync(Path.Combine(uploads, "to.jpg"), Drawings.Jpeg(60, 40));
        WordPressFile site = new(host);
        var there = $"https://{host}/wp-content/uploads/2023/05";
        site.Add(
            "Tur",
            $"<img src=\"{there}/en-300x200.jpg\"> <img src=\"{there}/to.jpg\"> <a href=\"{there}/skjema.pdf\">Skjema</a>",
            "tur"
        );
        site.AddPicture("2023/05/en.jpg", "");
        site.AddPicture("2023/05/to.jpg", "");
        site.AddPicture("2023/05/glemt.docx", "");

        var report = await Import(site, centre);

        Assert.Equal((1, 1), (report.ImportedPostCount, report.ImportedPictureCount));
        Assert.Equal(
            $"""
            file {there}/skjema.pdf: the file is missing in the uploads folder; used by post 1 'Tur'
            file {there}/glemt.docx: no imported text uses it
            picture {there}/to.jpg: the file is missing in the uploads folder, is no picture, or is too small; used by post 1 'Tur'
            """,
            string.Join('\n', report.SkippedItemLines)
        );
        Assert.Matches(
            "^/pictures/pic-[a-z0-9]+-300.jpg$",
            await LocationOf("/wp-content/uploads/2023/05/en-300x200.jpg", host)
        );
        Assert.Null(await LocationOf("/wp-content/uploads/2023/05/skjema.pdf", host));
    }

    [Theory, InlineData("nothing", 4), InlineData("edited", 1), InlineData("erased", 1)]
    public async Task a_repeated_import_adds_missing_pictures_and_captions_unless_staff_changed_the_post(
        string staff,
        int expected
    )
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var uploads = Directory.CreateDirectory(Path.Combine(_folder, "uploads", "2023", "05")).FullName;
        var there = $"https://{host}/wp-content/uploads/2023/05";
        WordPressFile site = new(host);
        var featured = site.AddPicture("2023/05/a.jpg", "", "Et notat som ingen så");
        var inGallery = site.AddPicture("2023/05/d.jpg", "", "Fra biblioteket");
        site.Add(
            "Tur",
            $"""
            Vi gikk. [caption id="x"]<img src="{there}/b.jpg"> Bål &amp; <b>kaffe</b>[/caption]
            <figure><img src="{there}/c.jpg"><figcaption>Toppen</figcaption></figure>
            <figure><img src="{there}/borte.jpg"><figcaption>Uten fil</figcaption></figure> [gallery ids="{inGallery}"]
            """,
            "tur",
            leadPicture: featured
        );
        await ImportWith("a");
        var path =
            $"/v1/updates/{(await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Single().GetProperty("id")}";
        if (staff == "edited")
        {
            await gateway.Operator.Patch(path, new { byline = "Styret" }, IfMatch.Any).IsStatus(200);
        }
        else if (staff == "erased")
        {
            await gateway
                .Operator.Delete($"/v1/pictures/{(await gateway.Public.Get(path)).Text("picture")}")
                .IsStatus(204);
        }

        await ImportWith("bcd");

        var update = await gateway.Public.Get(path);
        string[] captions = ["", "Bål & kaffe", "Toppen", "Fra biblioteket"];
        Assert.Equal(captions[..expected], ShowingAGallery.Captions(update));
        Assert.Equal(
            expected == 1 ? "Vi gikk. Bål & kaffe Toppen Uten fil" : "Vi gikk. Uten fil",
            StoredTextFactory.Summarise(update.Json.GetProperty("texts")[0].GetProperty("body").GetString()!)
        );
        await Import(site, centre);
        Assert.Equal(update.Tag, (await gateway.Public.Get(path)).Tag);

        async Task ImportWith(string files)
        {
            await Task.WhenAll(
                files.Select(it =>
                    File.WriteAllBytesAsync(Path.Combine(uploads, $"{it}.jpg"), Drawings.Jpeg(60 + it - 'a', 40))
                )
            );
            await Import(site, centre);
        }
    }

    [Fact]
    public async Task linked_documents_are_imported_once_and_shown_with_their_post()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        var uploads = Directory.CreateDirectory(Path.Combine(_folder, "uploads", "2023", "05")).FullName;
        await File.WriteAllTextAsync(Path.Combine(uploads, "rapport.pdf"), "%PDF-1.4 rapport");
        await File.WriteAllTextAsync(Path.Combine(uploads, "vedtekter.pdf"), "%PDF-1.4 vedtekter");
        WordPressFile site = new(host);
        var there = $"https://{host}/wp-content/uploads/2023/05";
        site.Add("Årsrapport", $"Les <a href=\"{there}/rapport.pdf\">rapporten</a>.", "arsrapport");
        site.Add(
            "Om oss",
            $"Se <a href=\"{there}/vedtekter.pdf\">vedtektene</a>.",
            "om-oss",
            type: "page",
            path: "/om-oss/"
        );

        Assert.Equal(
            (1, 1, 2, 0),
            await Import(site, centre) is var report
                ? (
                    report.ImportedPostCount,
                    report.ImportedPageCount,
                    report.ImportedDocumentCount,
                    report.SkippedItemLines.Length
                )
                : default
        );

        foreach (var name in new[] { "rapport", "vedtekter" })
        {
            var reply = await gateway.Public.Get((await LocationOf($"/wp-content/uploads/2023/05/{name}.pdf", host))!);
            Assert.Equal((200, $"%PDF-1.4 {name}"), (reply.Status, Encoding.UTF8.GetString(reply.Body)));
        }

        var news = (await gateway.Public.Get($"/v1/updates?centre={centre}"))
            .Items.Select(it => it.GetProperty("id").GetString())
            .ToArray();
        Assert.Equal(2, news.Length);
        Assert.Equal(
            (0, 2, 0),
            await Import(site, centre) is var again
                ? (again.ImportedPostCount, again.AlreadyImportedCount, again.ImportedDocumentCount)
                : default
        );
        Assert.Contains(
            "rapport.pdf",
            await Page((await LocationOf("/2023/05/arsrapport/", host))!),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task old_category_tag_author_and_archive_urls_redirect_to_the_centres_news()
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        WordPressFile site = new(host);
        site.Add(
            "Sommerfest",
            "Velkommen.",
            "sommerfest",
            category: "fest",
            tag: "Grill",
            path: "/nyheter/sommerfest/"
        );
        await Import(site, centre);

        Assert.StartsWith("/nyheter/upd-", await LocationOf("/nyheter/sommerfest", host), StringComparison.Ordinal);
        foreach (
            var address in new[]
            {
                "/category/fest/",
                "/tag/x/page/2/",
                "/2023/05/",
                "/2023/",
                "/author/kari/",
                "/?m=202305",
                "/?tag=x",
            }
        )
        {
            var there = await LocationOf(address, host);
            Assert.StartsWith($"/nyheter?senter={centre}", there, StringComparison.Ordinal);
            Assert.Contains("Sommerfest", await Page(there!), StringComparison.Ordinal);
        }
    }

    private IGrainFactory Grains => (IGrainFactory)gateway.Services.GetService(typeof(IGrainFactory))!;

    /// <summary>A new centre whose website was imported, with the host of that and a text on it.</summary>
    private async Task<(string Centre, string Host, string Text)> Moved(string text)
    {
        var (centre, host) = (await gateway.CreateCentre(), $"{gateway.UniqueName("gammel")}.example");
        WordPressFile site = new(host);
        site.Add("Kontakt", text, "kontakt", type: "page", path: "/kontakt/");
        site.Add("Kontakt", "Ring kurslederen.", "kontakt", type: "page", path: "/kurs/kontakt/");
        site.Add("Om oss her", "Vi holder til i sentrum.", "om-oss-her", type: "page", path: "/om-oss-her/");
        site.Add("Personvern", "Vi bruker en piksel.", "personvern", type: "page", path: "/personvern/");
        Assert.Equal(4, (await Import(site, centre)).ImportedPageCount);
        return (centre, host, text);
    }

    private Task<WordPressReport> Import(WordPressFile site, string centre) =>
        NetworkSilo.ImportWordPress(
            gateway.Services,
            new(site.Save(_folder), Path.Combine(_folder, "uploads"), centre),
            (_, _) => { },
            CancellationToken.None
        );

    private async Task<string?> LocationOf(string address, string host) =>
        await gateway.Public.Get(address, ("Accept", "text/html"), ("Host", host)) is { Status: 301 } reply
            ? reply.Header("Location")
            : null;

    private async Task<string> Page(string address) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(address, ("Accept", "text/html"))).Body);
}
