using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using AngleSharp.Html.Parser;
using NetworkBackend.Files;

namespace NetworkBackend.Tests.Files;

/// <summary>A centre shares a report through the API.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class SharingFiles(RunningGateway gateway)
{
    private const string Pdf = "application/pdf";

    [Fact]
    public async Task a_files_permanent_url_serves_the_newest_version_after_three_replacements()
    {
        var centre = await gateway.CreateCentre();
        var first = Papers.Pdf("Utgave 1");
        var file = await Upload(centre, first, "Årsrapport 2026.pdf");
        var (printed, exact) = (file.Text("url"), file.Text("versionUrl"));
        Assert.EndsWith("/arsrapport-2026.pdf", printed, StringComparison.Ordinal);
        await gateway.Public.Get(printed).IsProblem(404, "file.not_found");
        var update = await Publish(centre, file.Text("id"));
        var last = first;
        for (var number = 2; number <= 4; number++)
        {
            last = Papers.Pdf($"Utgave {number}");
            file = await Upload(centre, last, $"rapport-{number}.pdf", $"&replaces={file.Text("id")}");
            await gateway.Public.Get(file.Text("versionUrl")).IsStatus(404);
            update = await gateway
                .Operator.Patch(
                    $"/v1/updates/{update.Text("id")}",
                    new { files = new[] { file.Text("id") } },
                    ("If-Match", update.Tag!)
                )
                .IsStatus(200);
        }

        var current = await gateway.Public.Get(printed).IsStatus(200);

        Assert.Equal(last, current.Body);
        Assert.Equal("public, no-cache", current.Header("Cache-Control"));
        Assert.Contains("rapport-4.pdf", current.Header("Content-Disposition"), StringComparison.Ordinal);
        Assert.Equal(4, update.Json.GetProperty("revision").GetInt32());
        var old = await gateway.Operator.Get(exact).IsStatus(200);
        Assert.Equal(first, old.Body);
        Assert.Contains("gammel versjon 1", old.Header("Content-Disposition"), StringComparison.Ordinal);
        Assert.Contains("latest-version", old.Header("Link"), StringComparison.Ordinal);
    }

    [Theory, InlineData("removed"), InlineData("new version"), InlineData("other file"), InlineData("mirrored")]
    public async Task only_its_owner_reads_a_file_that_an_update_no_longer_has(string how)
    {
        var centre = await gateway.CreateCentre();
        var word = $"deltaker{Guid.NewGuid():N}"[..20];
        var old = await Upload(centre, Papers.Pdf(word), "liste.pdf");
        var replaces = how == "new version" ? $"&replaces={old.Text("id")}" : "";
        var next = await Upload(centre, Papers.Pdf("Program"), "program.pdf", replaces);
        var update = how == "mirrored" ? await Mirror(old.Text("id")) : await Publish(centre, old.Text("id"));
        var shown = await gateway.Public.Get(old.Text("versionUrl")).IsStatus(200);

        string[] files = how == "removed" ? [] : [next.Text("id")];
        if (how == "mirrored")
        {
            await Mirror(files);
        }
        else
        {
            await gateway.Operator.Patch($"/v1/updates/{update.Text("id")}", new { files }, IfMatch.Any).IsStatus(200);
        }

        foreach (
            var outsider in new[] { gateway.Public, await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader") }
        )
        {
            await outsider.Get(old.Text("versionUrl"), ("If-None-Match", shown.Tag!)).IsProblem(404, "file.not_found");
            await outsider.Get($"/v1/files/{old.Text("id")}").IsProblem(404, "file.not_found");
            Assert.NotEqual(shown.Body, (await outsider.Get(old.Text("url"))).Body);
        }

        Assert.Empty((await gateway.Public.Get($"/v1/search?q={word}").IsStatus(200)).Items);
        var owner = await gateway.IssueKeyFor(centre, "reader");
        var kept = await owner.Get(old.Text("versionUrl")).IsStatus(200);
        Assert.Equal(shown.Body, kept.Body);
        Assert.Equal("no-store, private", kept.Header("Cache-Control"));

        // Those who have copied it while it was public hear of its erasure.
        var laterChanges = await gateway.Public.ReadToEnd("/v1/changes");
        await gateway.Operator.Delete($"/v1/files/{old.Text("id")}").IsStatus(204);
        Assert.Contains((await gateway.Public.Get(laterChanges)).Items, it =>
            $"{it.GetProperty("id")}" == old.Text("id")
        );

        async Task<Reply> Mirror(params string[] files)
        {
            var post = new { texts = ExampleItems.InBokmal("Fra nettsiden", "Les den."), files };
            var mirrored = await gateway.Operator.Put($"/v1/external-updates/{centre}/17", post);
            Assert.InRange(mirrored.Status, 200, 201);
            return mirrored;
        }
    }

    [Fact]
    public async Task one_patch_replaces_a_file_and_erases_its_earlier_versions()
    {
        var centre = await gateway.CreateCentre();
        var old = await Upload(centre, Papers.Pdf("Kari Nordmann"), "Kari Nordmann.pdf");
        var update = await Publish(centre, old.Text("id"));
        var corrected = await Upload(centre, Papers.Pdf("En deltaker"), "rapport.pdf", $"&replaces={old.Text("id")}");

        update = await gateway
            .Operator.Patch(
                $"/v1/updates/{update.Text("id")}",
                new { files = new[] { corrected.Text("id") }, eraseOldFiles = true },
                ("If-Match", update.Tag!)
            )
            .IsStatus(200);

        await gateway.Operator.Get(old.Text("versionUrl")).IsProblem(404, "file.not_found");
        Assert.Contains(
            "rapport.pdf",
            (await gateway.Public.Get(old.Text("url"))).IsStatus(200).Header("Content-Disposition"),
            StringComparison.Ordinal
        );
        var before = await gateway.Operator.Get($"/v1/updates/{update.Text("id")}/revisions/1").IsStatus(200);
        Assert.DoesNotContain("Kari", Encoding.UTF8.GetString(before.Body), StringComparison.Ordinal);
        Assert.Equal("rapport.pdf", update.Json.GetProperty("files")[0].GetProperty("name").GetString());
    }

    [Fact]
    public async Task the_search_finds_an_update_by_a_word_in_its_pdf_or_word_file()
    {
        var centre = await gateway.CreateCentre();
        var pdf = await Upload(
            centre,
            Papers.Pdf("Forord", "Vi prøvde brukerstyrte fløyelsblomster i to år."),
            "rapport.pdf"
        );
        var word = await Upload(centre, Papers.Word("Samarbeid om tungvektsperler"), "hefte.docx");
        Assert.Equal("everything", pdf.Text("textRead"));
        var update = await Draft(centre, pdf.Text("id"), word.Text("id"));
        Assert.Empty((await gateway.Public.Get("/v1/search?q=fl%C3%B8yelsblomst")).Items);

        await gateway
            .Operator.Post($"/v1/updates/{update.Text("id")}/publish", null, ("If-Match", update.Tag!))
            .IsStatus(200);

        foreach (var wanted in new[] { "fløyelsblomst", "tungvektsperler" })
        {
            var found = await gateway.Public.Get($"/v1/search?q={Uri.EscapeDataString(wanted)}").IsStatus(200);
            Assert.Equal(update.Text("id"), Assert.Single(found.Items).GetProperty("id").GetString());
        }
    }

    [Fact]
    public async Task a_word_file_is_published_without_its_author_and_the_same_upload_is_recognised()
    {
        var centre = await gateway.CreateCentre();
        var story = Papers.WordBy("Torunn Viksveen", "En deltaker forteller");
        var key = ("Idempotency-Key", $"historie-{centre}");
        var file = await Send(centre, story, "historie.docx", "", key).IsStatus(201);
        await Publish(centre, file.Text("id"));

        var download = await gateway.Public.Get(file.Text("url")).IsStatus(200);

        Assert.DoesNotContain("Torunn", Papers.Unzip(download.Body), StringComparison.Ordinal);
        Assert.Contains("En deltaker forteller", Papers.Unzip(download.Body), StringComparison.Ordinal);
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(download.Body)), file.Text("sha256"));
        Assert.Equal(file.Text("id"), (await Send(centre, story, "historie.docx", "", key)).Text("id"));
        await Send(centre, story[..^30], "avkortet.docx").IsProblem(422, "file.other_kind");
    }

    [Fact]
    public async Task an_empty_oversized_or_mistyped_file_is_refused_with_its_problem_code()
    {
        var centre = await gateway.CreateCentre();
        await Send(centre, "<html><script>alert(1)</script>%PDF-"u8.ToArray(), "rapport.pdf")
            .IsProblem(422, "file.other_kind");
        await Send(centre, [], "rapport.pdf").IsProblem(422, "file.empty");
        await Send(centre, Papers.Pdf("Hei"), "rapport.exe").IsProblem(422, "file.unknown_kind");
        await Send(centre, new byte[FileIntake.Largest + 1], "rapport.pdf", "", ("Expect", "100-continue"))
            .IsProblem(413, "file.too_large");
        await Send(centre, Papers.Pdf("Hei"), "rapport.pdf", "&replaces=fil-aaaaaaaaaaaa")
            .IsProblem(422, "file.nothing_to_replace");
        await (await gateway.IssueKeyFor(centre, "reader"))
            .Send("POST", $"/v1/files?owner={centre}&name=a.pdf", Body(Papers.Pdf("Hei")))
            .IsProblem(403, "file.not_editor");
    }

    [Fact]
    public async Task a_file_download_supports_range_requests_and_304()
    {
        var centre = await gateway.CreateCentre();
        var long_ = Papers.Pdf("Lang").Concat(new byte[700_000].Select((_, i) => (byte)(i % 251))).ToArray();
        var file = await Upload(centre, long_, "lang.pdf");
        await Publish(centre, file.Text("id"));
        var whole = await gateway.Public.Get(file.Text("url")).IsStatus(200);
        Assert.Equal(long_, whole.Body);

        (string, string)[] middle = [("Range", "bytes=262000-524999"), ("If-Range", whole.Tag!)];
        var part = await gateway.Public.Get(file.Text("url"), middle).IsStatus(206);
        Assert.Equal(long_[262_000..525_000], part.Body);
        Assert.Equal($"bytes 262000-524999/{long_.Length}", part.Header("Content-Range"));
        Assert.Equal(
            long_[^10..],
            (await gateway.Public.Get(file.Text("url"), ("Range", "bytes=-10"))).IsStatus(206).Body
        );
        await gateway.Public.Get(file.Text("url"), ("Range", $"bytes={long_.Length}-")).IsStatus(416);
        Assert.Equal(
            long_,
            (await gateway.Public.Get(file.Text("url"), ("Range", $"bytes=0-{long.MaxValue}"))).IsStatus(206).Body
        );
        await gateway.Public.Get(file.Text("url"), ("Range", "bytes=100-"), ("If-Match", whole.Tag!)).IsStatus(206);
        await gateway
            .Public.Get(file.Text("url"), ("Range", "bytes=100-"), ("If-Match", "\"of-an-earlier-version\""))
            .IsStatus(412);
        await gateway.Public.Get(file.Text("url"), ("If-None-Match", whole.Tag!)).IsStatus(304);
        Assert.Contains("sandbox", whole.Header("Content-Security-Policy"), StringComparison.Ordinal);
        Assert.Equal("nosniff", whole.Header("X-Content-Type-Options"));
    }

    [Fact]
    public async Task materials_are_filtered_by_kind_audience_and_language()
    {
        var centre = await gateway.CreateCentre();
        var topic = "meaning";
        async Task<string> Add(object? material) => (
                await gateway.Operator.Post(
                    "/v1/updates",
                    new
                    {
                        owner = centre,
                        texts = new[]
                        {
                            new
                            {
                                language = "nn",
                                title = "Hefte",
                                body = "Les.",
                            },
                        },
                        topics = new[] { topic },
                        material,
                        publish = true,
                        media = new[]
                        {
                            new
                            {
                                kind = "film",
                                url = "https://film.example/1",
                                seconds = 720,
                                captions = true,
                            },
                        },
                    }
                )
            ).IsStatus(201).Text("id");
        var booklet = await Add(new { kind = "booklet", forWhom = new[] { "relatives" } });
        var forAll = await Add(new { kind = "guide" });
        var news = await Add(null);

        async Task<string[]> Listed(string query) =>
            [
                .. (await gateway.Public.Get($"/v1/updates?centre={centre}&{query}"))
                    .IsStatus(200)
                    .Items.Select(it => it.GetProperty("id").GetString()!)
                    .Order(),
            ];
        Assert.Equal(new[] { booklet, forAll }.Order(), await Listed("isMaterial=true"));
        Assert.Equal([booklet], await Listed("material=booklet"));
        Assert.Equal(new[] { booklet, forAll }.Order(), await Listed("forWhom=relatives&language=nn"));
        Assert.Equal([forAll], await Listed("forWhom=staff"));
        Assert.Empty(await Listed("isMaterial=true&language=en"));
        Assert.Contains(news, await Listed("limit=10"));

        var page = Encoding.UTF8.GetString(
            (await gateway.Public.Get($"/nn/ressurser?slag=booklet&senter={centre}", ("Accept", "text/html")))
                .IsStatus(200)
                .Body
        );
        Assert.Contains(booklet, page, StringComparison.Ordinal);
        Assert.DoesNotContain(forAll, page, StringComparison.Ordinal);
        Assert.Contains("12 min, med teksting", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_podcasts_audio_is_an_enclosure_in_rss_atom_and_json_feeds()
    {
        var centre = await gateway.CreateCentre();
        await gateway
            .Operator.Post(
                "/v1/updates",
                new
                {
                    owner = centre,
                    texts = ExampleItems.InBokmal("Episode 1", "Hør."),
                    publish = true,
                    media = new[]
                    {
                        new
                        {
                            kind = "sound",
                            url = "https://lyd.example/1.mp3",
                            seconds = 750,
                            mediaType = "audio/mpeg",
                            bytes = 12_000_000,
                        },
                    },
                }
            )
            .IsStatus(201);
        async Task<string> Feed(string format) =>
            Encoding.UTF8.GetString((await gateway.Public.Get($"/feeds/centres/{centre}.{format}")).IsStatus(200).Body);

        var rss = await Feed("rss");
        Assert.Contains(
            "<enclosure url=\"https://lyd.example/1.mp3\" length=\"12000000\" type=\"audio/mpeg\"",
            rss,
            StringComparison.Ordinal
        );
        Assert.Contains(">750</itunes:duration>", rss, StringComparison.Ordinal);
        Assert.Contains(
            "rel=\"enclosure\" type=\"audio/mpeg\" length=\"12000000\" href=\"https://lyd.example/1.mp3\"",
            await Feed("atom"),
            StringComparison.Ordinal
        );
        Assert.Contains("\"duration_in_seconds\":750", await Feed("json"), StringComparison.Ordinal);
    }

    [Theory, InlineData("atom"), InlineData("rss"), InlineData("json"), InlineData("html")]
    public async Task every_feed_format_links_to_all_attached_files_in_its_text(string format)
    {
        var centre = await gateway.CreateCentre();
        var invitation = await Upload(centre, Papers.Pdf("Velkommen"), "Invitasjon.pdf");
        var programme = await Upload(centre, Papers.Pdf("Klokka 10"), "Mat & program.pdf");
        await Publish(centre, invitation.Text("id"), programme.Text("id"));

        var feed = await gateway.Public.Get($"/feeds/centres/{centre}.{format}").IsStatus(200);

        var text = Encoding.UTF8.GetString(feed.Body);
        var html = format switch
        {
            "html" => text,
            "json" => feed.Items.Single().GetProperty("content_html").GetString()!,
            _ => XDocument.Parse(text).Descendants().Single(it => it.Name.LocalName is "content" or "encoded").Value,
        };
        var links = new HtmlParser().ParseDocument(html).QuerySelectorAll("li a[href*='/filer/']");
        var site = format == "html" ? "" : gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);
        Assert.Equal(
            [("Invitasjon.pdf", site + invitation.Text("url")), ("Mat & program.pdf", site + programme.Text("url"))],
            links.Select(it => (it.TextContent, it.GetAttribute("href")!))
        );
    }

    private static ByteArrayContent Body(byte[] file) => new(file) { Headers = { ContentType = new(Pdf) } };

    private Task<Reply> Send(
        string centre,
        byte[] file,
        string name,
        string more = "",
        params (string, string)[] headers
    ) =>
        gateway.Operator.Send(
            "POST",
            $"/v1/files?owner={centre}&name={Uri.EscapeDataString(name)}{more}",
            Body(file),
            headers
        );

    private async Task<Reply> Upload(string centre, byte[] file, string name, string more = "") =>
        await Send(centre, file, name, more).IsStatus(201);

    private async Task<Reply> Draft(string owner, params string[] files) =>
        await gateway
            .Operator.Post(
                "/v1/updates",
                new
                {
                    owner,
                    texts = ExampleItems.InBokmal("Ny rapport", "Les den."),
                    files,
                }
            )
            .IsStatus(201);

    private async Task<Reply> Publish(string owner, params string[] files)
    {
        var draft = await Draft(owner, files);
        return await gateway
            .Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);
    }
}
