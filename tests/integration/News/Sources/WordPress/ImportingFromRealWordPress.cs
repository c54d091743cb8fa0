using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>Editors paste the addresses of a real WordPress at the desk. <c>editor.php</c> has its posts.</summary>
[Trait("Size", "long")]
public sealed class ImportingFromRealWordPress(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private const string Confirm = "Ja, hent disse sakene";

    [Fact]
    public async Task twelve_kinds_of_post_arrive_with_their_texts_and_all_eighteen_photos()
    {
        await using RealWordPress site = new();
        await site.Start();
        await site.Call("publish_examples");
        var file = $"{site.Address}/wp-content/uploads/program.pdf";
        (string Title, string Body, string[] Captions)[] originals =
        [
            ("Nye lokaler", "Fra februar holder vi til i Prøvegata 1.", ["Huset fra gata"]),
            ("Tur til fjells", "Vi var ni på tur.", ["", "På toppen", "", "Ved bålet", ""]),
            (
                "Åpen dag",
                "Mange kom innom.\n\nSå var det samtale.",
                ["", "Gjestene i kafeen", "Til venstre: ordføreren", "Koret synger"]
            ),
            ("Julebord", "", [""]),
            ("Programmet er klart", $"Last ned programmet her:\n\n[Vårprogram](<{file}>)\n\nVel møtt.", []),
            ("Bli frivillig", "Vi trenger deg.\n\n[Meld deg](<https://skjema.example/frivillig>)", [""]),
            ("Åpningstider", "| Dag | Tid |\n|---|---|\n| Mandag | 10–14 |", []),
            (
                "Se filmen",
                "Her er filmen:\n\n<https://www.youtube.com/watch?v=abc123>\n\n"
                    + "Meld deg på i skjemaet under:\n\n<https://skjema.example/kurs>\n\nTakk.",
                []
            ),
            ("Min vei tilbake", "Det begynte med en kopp kaffe.\n\nTordis forteller resten.", []),
            ("Ti år", "Vi feiret lørdag.\n\nTakk til alle.", ["Kaken var stor"]),
            ("Dugnad i hagen", "Alle tok et tak.", ["Nye bed", "", "Benken er malt"]),
            ("Stengt fredag", "Vi holder stengt fredag 🙂", ["", ""]),
        ];

        using var staff = await Add(site.Address);

        // A poll on a slow machine leaves some photos for the next.
        await Waiting.Until(async () =>
        {
            await staff.Press("Les nå");
            var updates = await Task.WhenAll((await ReadIdsByTitle()).Keys.Select(ReadUpdate));
            return updates.Sum(it => PicturesOf(it).Length) >= 18;
        });
        await AssertPublic([.. originals.Select(it => it.Title)]);
        foreach (var (title, body, captions) in originals)
        {
            Assert.Equal(body, Body(await ReadUpdate(title)));
            Assert.Equal(captions, await ReadCaptions(title));
        }
    }

    [Fact]
    public async Task twelve_kinds_of_address_bring_the_right_posts_and_no_comment()
    {
        await using RealWordPress site = new();
        await site.Start();
        var category = (await site.Call("wp_create_category", "Huset")).GetInt32();
        var post = (
            await site.Call("publish", "Tur", "Vi går.", new { post_category = new[] { category } })
        ).GetInt32();
        await site.Call("publish", "Ledig stilling", "Stiftelsen søker.");
        await site.Call("publish", "Om oss", "Vi er et hus.", new { post_type = "page" });
        await site.Call("wp_insert_comment", new { comment_post_ID = post, comment_content = "Tordis var her." });
        string[] all = ["Ledig stilling", "Tur"];

        await AssertImports("/", asksFirst: false, all);
        await AssertImports("/tur/", asksFirst: true, all);
        await AssertImports("/category/huset/", asksFirst: false, "Tur");
        await AssertImports("/om-oss/", asksFirst: true, all);
        await AssertImports("/om-oss/feed", asksFirst: true, all);
        await AssertImports("/tur/feed", asksFirst: true, all);
        await AssertImports("/feed", asksFirst: false, all);
        await site.Call("set_permalinks", "");
        await AssertImports("/", asksFirst: false, all);
        await AssertImports("/feed", asksFirst: false, all);
        await AssertImports($"/?p={post}", asksFirst: true, all);
        await AssertImports($"/?cat={category}", asksFirst: false, "Tur");
        await AssertImports("/?feed=rss2", asksFirst: false, all);

        async Task AssertImports(string path, bool asksFirst, params string[] titles)
        {
            var centre = await Gateway.CreateCentre();
            using var staff = await Add(site.Address + path, centre);
            Assert.Equal((path, asksFirst), (path, staff.Text.Contains(Confirm, StringComparison.Ordinal)));
            if (asksFirst)
            {
                staff.Shows("Ledig stilling");
                await staff.Press(Confirm);
            }

            await staff.Press("Les nå");
            Assert.Equal(titles, (await ReadIdsByTitle(centre)).Keys.Order());
            staff.Shows("følger etter her");
        }
    }

    [Theory, InlineData("/%postname%/"), InlineData("")]
    public async Task older_posts_follow_edits_and_removals_while_the_api_is_open(string permalinks)
    {
        await using RealWordPress site = new();
        await site.Start();
        await site.Call("set_permalinks", permalinks);
        var category = (await site.Call("wp_create_category", "Huset")).GetInt32();
        Dictionary<string, int> ids = [];
        string[] titles = ["Rettet", "Kastet", "Slettet", "Privat", "Kladd", "Passord", "Flyttet", "Nyeste"];
        foreach (var title in titles)
        {
            var fields = new { post_category = new[] { category } };
            ids[title] = (await site.Call("publish", title, $"Tordis om {title}.", fields)).GetInt32();
        }

        using var staff = await Add($"{site.Address}/?cat={category}");
        await staff.Press("Les nå");
        await site.Call("update_option", "posts_per_rss", 1);
        await site.Call("update_option", "closes_api", true);
        await site.Call("edit", ids["Rettet"], new { post_content = "En deltaker forteller." });
        await site.Call("wp_trash_post", ids["Kastet"]);
        await site.Call("wp_delete_post", ids["Slettet"], true);
        await site.Call("edit", ids["Privat"], new { post_status = "private" });
        await site.Call("edit", ids["Kladd"], new { post_status = "draft" });
        await site.Call("edit", ids["Passord"], new { post_password = "hemmelig" });
        await site.Call("wp_set_post_categories", ids["Flyttet"], 1);

        await staff.Press("Les nå");
        await AssertPublic(titles);
        staff.Shows("Bare de nyeste sakene følger");

        await site.Call("update_option", "closes_api", false);
        await staff.Press("Les nå");
        await AssertPublic("Rettet", "Flyttet", "Nyeste");
        Assert.Equal("En deltaker forteller.", Body(await ReadUpdate("Rettet")));
        staff.ShowsNo("Bare de nyeste sakene følger");

        await site.Call("edit", ids["Privat"], new { post_status = "publish" });
        await site.Call("edit", ids["Passord"], new { post_password = "" });
        await staff.Press("Les nå");
        await AssertPublic("Rettet", "Flyttet", "Nyeste", "Privat", "Passord");
        Assert.Equal("Tordis om Passord.", Body(await ReadUpdate("Passord")));
    }

    [Theory, InlineData("/%postname%/"), InlineData("")]
    public async Task a_featured_image_follows_its_caption_in_the_media_library(string permalinks)
    {
        await using RealWordPress site = new();
        await site.Start();
        await site.Call("set_permalinks", permalinks);
        var photo = (await site.Call("upload", "portrett", "Tordis i kafeen"))[0].GetInt32();
        await site.Call("publish", "Min vei", "Hun forteller.", new { meta_input = new { _thumbnail_id = photo } });
        using var staff = await Add(site.Address);
        await staff.Press("Les nå");
        Assert.Equal(["Tordis i kafeen"], await ReadCaptions("Min vei"));

        await site.Call("edit", photo, new { post_excerpt = "" });
        await staff.Press("Les nå");

        Assert.Equal([""], await ReadCaptions("Min vei"));
    }

    [Fact]
    public async Task a_feed_of_summaries_gives_the_rest_only_after_the_tick()
    {
        await using RealWordPress site = new();
        await site.Start();
        await site.Call("update_option", "rss_use_excerpt", 1);
        var figure = (await site.Call("figure", "topp", "På toppen")).GetString();
        await site.Call("publish", "Tur", $"<p>Tordis forteller.</p>{figure}", new { post_excerpt = "Vi var på tur." });
        using var staff = await Add(site.Address);
        await staff.Press("Les nå");
        Assert.Equal("Vi var på tur.", Body(await ReadUpdate("Tur")));
        Assert.Empty(await ReadCaptions("Tur"));

        await staff.Press("Lagre valget", ("hele", "on"));
        await staff.Press("Les nå");

        Assert.Equal("Tordis forteller.", Body(await ReadUpdate("Tur")));
        Assert.Equal(["På toppen"], await ReadCaptions("Tur"));
    }

    [Theory, InlineData("/%postname%/"), InlineData("")]
    public async Task a_page_builders_post_has_only_its_shown_rows_also_after_it_has_left_the_feed(string permalinks)
    {
        await using RealWordPress site = new();
        await site.Start();
        await site.Call("set_permalinks", permalinks);
        var photo = (await site.Call("upload", "kafe"))[0].GetInt32();
        var post = (await site.Call("publish", "Kafé", RowsWith("Vi åpner på mandag."))).GetInt32();
        await site.Call("publish", "Vinterbrev", "<p>Her er nytt.</p><!-- wp:latest-posts /-->");
        using var staff = await Add(site.Address);
        await staff.Press("Les nå");
        Assert.Equal("Vi åpner på mandag.", Body(await ReadUpdate("Kafé")));
        Assert.Equal([""], await ReadCaptions("Kafé"));
        Assert.Equal("Her er nytt.", Body(await ReadUpdate("Vinterbrev")));

        await site.Call("update_option", "posts_per_rss", 1);
        await site.Call("edit", post, new { post_content = RowsWith("Vi åpner på tirsdag.") });
        await staff.Press("Les nå");

        Assert.Equal("Vi åpner på tirsdag.", Body(await ReadUpdate("Kafé")));
        Assert.Equal([""], await ReadCaptions("Kafé"));

        string RowsWith(string text) =>
            $"[vc_row][vc_column_text]{text}[/vc_column_text][vc_single_image image=\"{photo}\"][/vc_row]"
            + "[vc_row disable_element=\"yes\"][vc_column_text]Tordis forteller.[/vc_column_text][/vc_row]";
    }

    [Theory, InlineData(301), InlineData(410)]
    public async Task a_private_post_goes_into_the_task_where_missing_pages_do_not_answer_404(int status)
    {
        await using RealWordPress site = new();
        await site.Start();
        await site.Call("update_option", "missing_page_status", status);
        var story = (await site.Call("publish", "Min vei", "Tordis forteller.")).GetInt32();
        await site.Call("publish", "Dugnad", "Alle tok et tak.");
        using var staff = await Add(site.Address);
        await staff.Press("Les nå");

        await site.Call("edit", story, new { post_status = "private" });
        await staff.Press("Les nå");
        Assert.Equal([TaskTypes.MissingPosts], await ReadTaskTypes());

        await staff.Press("Trekk tilbake");
        await AssertPublic("Dugnad");
    }

    private async Task<Visitor> Add(string address, string? centre = null)
    {
        var staff = await OpenSources(centre);
        await staff.Press("Legg til", ("adresse", address), ("navn", "Nettsiden vår"));
        return staff;
    }
}
