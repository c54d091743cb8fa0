using NetworkBackend.Feeds;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.WordPress;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Site;

[Collection("site")]
[Trait("Size", "rest")]
public sealed class ImportingFromWordPress(RunningGateway gateway) : IDisposable
{
    private static readonly (string, string) browser = ("Accept", "text/html");
    private readonly string _folder = Directory.CreateTempSubdirectory("wordpress-").FullName;
    private readonly WordPressFile _site = new($"{gateway.UniqueName("gammel")}.example");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task a_second_import_of_a_500_post_site_adds_only_the_new_post()
    {
        const int Posts = 500;
        var centre = await gateway.CreateCentre();
        var words = gateway.UniqueName("ord");
        for (var post = 0; post < Posts; post++)
        {
            _site.Add(
                $"Sak {post} &amp; {words}",
                $"Første avsnitt {post}.\n\nAndre avsnitt\nmed linjeskift.",
                $"{words}-{post}",
                category: centre
            );
        }

        var first = await Import();
        Assert.Equal(
            (Posts, 0, 0),
            (first.ImportedPostCount, first.AlreadyImportedCount, first.SkippedItemLines.Length)
        );
        var grains = (IGrainFactory)gateway.Services.GetService(typeof(IGrainFactory))!;
        Assert.Equal(
            Posts,
            (await grains.Feed(FeedId.OfCentre(new(centre))).GetNewestEntries(CancellationToken.None)).Count
        );

        _site.Add("Ny siden sist", "Tekst.", $"{words}-ny", category: centre);
        var second = await Import();
        Assert.Equal((1, Posts), (second.ImportedPostCount, second.AlreadyImportedCount));
    }

    [Fact]
    public async Task an_imported_post_keeps_title_date_text_tags_and_picture()
    {
        var centre = await gateway.CreateCentre();
        Directory.CreateDirectory(Path.Combine(_folder, "uploads", "2023", "05"));
        await File.WriteAllBytesAsync(
            Path.Combine(_folder, "uploads", "2023", "05", "bal.jpg"),
            Drawings.Jpeg(600, 400)
        );
        var post = _site.Add(
            "Vi «feirer» &#8211; kom!",
            "<!-- wp:paragraph -->\n<p>Møt opp <strong>lørdag 18. mai</strong>.</p>\n<!-- /wp:paragraph -->\n[gallery ids=\"1,2\"]",
            gateway.UniqueName("feiring"),
            category: centre,
            tag: "Fest",
            leadPicture: 2
        );
        Assert.Equal(2, _site.AddPicture("2023/05/bal.jpg", "Et bål"));

        Assert.Equal(
            (1, 1),
            await Import() is var report ? (report.ImportedPostCount, report.ImportedPictureCount) : default
        );

        var update = (await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Single();
        var whole = await gateway.Public.Get($"/v1/updates/{update.GetProperty("id").GetString()}");
        Assert.Equal("Vi «feirer» – kom!", whole.Json.GetProperty("texts")[0].GetProperty("title").GetString());
        Assert.Equal(
            "<p>Møt opp <strong>lørdag 18. mai</strong>.</p>",
            whole.Json.GetProperty("texts")[0].GetProperty("html").GetString()!.Trim()
        );
        Assert.Equal("2023-05-02T10:01:00Z", whole.Text("published")[..19] + "Z");
        Assert.Equal("Fest", whole.Json.GetProperty("tags")[0].GetString());
        Assert.Equal("Et bål", (await gateway.Public.Get($"/v1/pictures/{whole.Text("picture")}")).Text("alt"));
        Assert.Equal(1, post);
    }

    [Fact]
    public async Task a_wrongly_imported_picture_leaves_or_hides_its_post_and_is_reported_until_erased()
    {
        var centre = await gateway.CreateCentre();
        var month = Directory.CreateDirectory(Path.Combine(_folder, "uploads", "2023", "05")).FullName;
        await File.WriteAllBytesAsync(Path.Combine(month, "privat.jpg"), Drawings.Jpeg(60, 40));
        _site.AddPicture("2023/05/privat.jpg", "Privat");
        _site.Add("Urørt", "Tekst. [gallery ids=1]", gateway.UniqueName("urort"), category: centre);
        _site.Add("Redigert", "Tekst. [gallery ids=1]", gateway.UniqueName("redigert"), category: centre);
        Assert.Equal(0, (await Import()).WrongPictureCount);
        var listed = await gateway.Public.Get($"/v1/updates?centre={centre}");
        var paths = listed.Items.Select(it => $"/v1/updates/{it.GetProperty("id")}").ToArray();
        var edited = await gateway.Operator.Patch(paths[0], new { byline = "Styret" }, IfMatch.Any);
        var picturePath = $"/v1/pictures/{edited.Text("picture")}";

        // Release 0.6.0 read this plugin's shortcode as a gallery.
        var file = _site.Save(_folder);
        var export = await File.ReadAllTextAsync(file);
        await File.WriteAllTextAsync(file, export.Replace("[gallery", "[ngg", StringComparison.Ordinal));
        foreach (var report in new[] { await Again(), await Again() })
        {
            Assert.Equal(2, report.WrongPictureCount);
            Assert.All(report.SkippedItemLines.Take(2), line =>
                Assert.EndsWith(
                    $"no longer shows it; erase it with DELETE {picturePath}",
                    line,
                    StringComparison.Ordinal
                )
            );
        }

        await gateway.Public.Get(paths[0]).IsStatus(410);
        Assert.False((await gateway.Public.Get(paths[1])).Json.TryGetProperty("picture", out _));
        await gateway.Operator.Delete(picturePath).IsStatus(204);
        Assert.Equal(0, (await Again()).WrongPictureCount);

        Task<WordPressReport> Again() =>
            NetworkSilo.ImportWordPress(
                gateway.Services,
                new(file, _folder, OwningCentreId: null),
                (_, _) => { },
                default
            );
    }

    [Fact]
    public async Task old_wordpress_urls_redirect_to_the_new_pages()
    {
        var centre = await gateway.CreateCentre();
        var (slug, page) = (gateway.UniqueName("gammel-sak"), gateway.UniqueName("om-huset"));
        _site.Add(
            "Gammel sak",
            "Tekst.",
            slug,
            category: centre,
            more: WordPressFile.Field("_wp_old_slug", $"{slug}-utkast")
        );
        _site.Add("Om huset", "Huset er gult.", page, type: "page");
        await Import();

        var there = (await gateway.Public.Get($"/2023/05/{slug}", browser)).Header("Location")!;
        Assert.Equal(there, (await gateway.Public.Get($"/2023/05/{slug}-utkast/", browser)).Header("Location"));
        Assert.Equal(200, (await gateway.Public.Get(there, browser)).Status);
        Assert.Equal(
            (301, there),
            await gateway.Public.Get($"/2023/05/{slug}/", browser) is var reply
                ? (reply.Status, reply.Header("Location"))
                : default
        );
        Assert.Equal(
            (301, $"/sider/{page}"),
            await gateway.Public.Get($"/2023/05/{page}", browser) is var other
                ? (other.Status, other.Header("Location"))
                : default
        );
        Assert.Equal(
            (301, $"/nyheter?senter={centre}"),
            await gateway.Public.Get($"/category/{centre}", browser) is var category
                ? (category.Status, category.Header("Location"))
                : default
        );
        Assert.Equal(404, (await gateway.Public.Get("/2023/05/aldri-vaert-her", browser)).Status);
    }

    [Fact]
    public async Task the_import_report_lists_each_skipped_post_with_the_reason()
    {
        var centre = await gateway.CreateCentre();
        _site.Add("Kladd", "Tekst.", "kladd", status: "draft", category: centre);
        _site.Add("Hemmelig", "Tekst.", "hemmelig", category: centre, password: "abc");
        _site.Add("Uten senter", "Tekst.", "uten");
        _site.Add("Til styret", "Åpent. [private role=\"editor\"]Ikke åpent.[/private]", "styret", category: centre);
        _site.Add(
            "Til medlemmer",
            "Ikke åpent.",
            "medlemmer",
            category: centre,
            more: WordPressFile.Field("_members_access_role", "editor")
        );

        var report = await Import();

        Assert.Equal(0, report.ImportedPostCount);
        Assert.Equal(
            """
            post 1: it was not public (draft)
            post 2: it has a password
            post 3 'Uten senter': none of its categories is a centre; name the owner with --import-owner
            post 4: not everybody may have seen what is in [private]
            post 5: not everybody may have seen it (_members_access_role)
            """,
            string.Join('\n', report.SkippedItemLines)
        );
    }

    [Fact]
    public async Task the_import_report_has_no_words_of_a_private_page_its_photo_or_a_form_entry()
    {
        const string Menu = """<category domain="nav_menu" nicename="x"><![CDATA[Hovedmeny]]></category>""";
        var page = _site.Add("Torunn forteller", "Tekst.", "torunn", type: "page", status: "private");
        _site.Add(
            "",
            "",
            "a",
            type: "nav_menu_item",
            more: Menu + WordPressFile.Field("_menu_item_object_id", $"{page}")
        );
        _site.Add("Melding fra Torunn", "Tekst.", "melding", type: "flamingo_inbound");
        _site.AddPicture("2023/05/torunn.jpg", "Torunn", caption: "Torunn på tur", parent: page);

        var report = await Import();

        Assert.Equal(4, report.SkippedItemLines.Length);
        Assert.DoesNotContain("torunn", string.Join('\n', report.SkippedItemLines), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task a_file_other_than_a_wordpress_export_is_refused_with_instructions()
    {
        var file = Path.Combine(_folder, "brev.txt");
        await File.WriteAllTextAsync(file, "Hei");
        var refused = await Assert.ThrowsAsync<SiloRefusedException>(() =>
            NetworkSilo.ImportWordPress(gateway.Services, new(file, null, null), (_, _) => { }, CancellationToken.None)
        );
        Assert.Contains("Tools, Export", refused.Message, StringComparison.Ordinal);
    }

    private Task<WordPressReport> Import() =>
        NetworkSilo.ImportWordPress(
            gateway.Services,
            new(_site.Save(_folder), Path.Combine(_folder, "uploads"), null),
            (_, _) => { },
            CancellationToken.None
        );
}
