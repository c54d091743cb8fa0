using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Gateway.Conventions;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Site;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Updates;

/// <summary>
/// Staff translate, edit or erase from a post that a source, a mirror or an export brought, and its website goes on.
/// </summary>
[Trait("Size", "rest")]
public sealed class ChangingAnEditedOriginal(RunningGateway gateway) : NewsFromSources(gateway)
{
    private readonly string _name =
        $"torunn{string.Concat(Guid.NewGuid().ToByteArray().Select(it => (char)('a' + (it % 26))))}";
    private string? _source;

    private string Slug => $"{_name}-er-rusfri";

    private string WithName => $"Vi var på tur med {_name}.";

    private MockWordPress Site => field ??= new(Elsewhere);

    [Theory, InlineData("source"), InlineData("mirror"), InlineData("export")]
    public async Task a_post_that_loses_a_name_is_hidden_until_a_program_corrects_it(string way)
    {
        await Post(way, $"{WithName} Det var fnit.");
        var path = await Edit($"{WithName} Det var fint.");
        await Post(way, $"{WithName} Det var fnit. Takk til alle.");
        await Gateway.Public.Get(path).IsStatus(200);

        await Post(way, "Vi var på tur. Det var fnit. Takk til alle.");

        await Gateway.Public.Get(path).IsStatus(410);
        Assert.Empty(await ReadFeedUpdateIds());
        Assert.Empty((await Gateway.Public.Get($"/v1/search?q={_name}")).Items);
        Assert.Contains(TaskTypes.OriginalChanged, await ReadTaskTypes());
        var original = (await Editor.Get(path)).Json.GetProperty("changedOriginal");
        Assert.Contains(_name, original.GetProperty("missingWords").ToString(), StringComparison.Ordinal);
        var correction = new
        {
            texts = Texts("Vi var på tur. Det var fint."),
            comparedOriginal = original.GetProperty("number").GetInt32(),
        };
        await Editor.Patch(path, correction, IfMatch.Any).IsStatus(200);
        await Post(way, "Vi var på tur. Det var fnit. Takk til alle.");
        Assert.Equal("Vi var på tur. Det var fint.", Body(await Gateway.Public.Get(path).IsStatus(200)));
        Assert.Single(await ReadFeedUpdateIds());
        Assert.Empty(await ReadTaskTypes());
    }

    [Theory, InlineData("source"), InlineData("mirror"), InlineData("export")]
    public async Task a_translated_post_takes_its_correction_and_only_the_translation_waits(string way)
    {
        await Post(way, "Vi møtes kl. 18.");
        var path = await Translate();
        await Post(way, "Vi møtes kl. 18.");
        Assert.Equal(2, (await Gateway.Public.Get(path)).Json.GetProperty("texts").GetArrayLength());

        await Post(way, "Vi møtes kl. 19.");

        var shown = await Gateway.Public.Get(path).IsStatus(200);
        Assert.Equal(("Vi møtes kl. 19.", 1), (Body(shown), shown.Json.GetProperty("texts").GetArrayLength()));
        Assert.Equal([TaskTypes.TranslationOutdated], await ReadTaskTypes());
        await Translate();
        Assert.Empty(await ReadTaskTypes());
    }

    [Fact]
    public async Task staff_correct_a_waiting_translation_at_the_desk_without_taking_the_post_over()
    {
        await Post("mirror", "Vi møtes kl. 18.");
        var path = await Translate();
        await Post("mirror", "Vi møtes kl. 19.");
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Follow("Se gjennom");

        await staff.Press(staff.Page.QuerySelector<IHtmlButtonElement>("button[name=sprak][value=en]")!, []);
        await staff.Press("Lagre endringen", ("tekst-en", "We meet at 19."));

        var update = await Editor.Get(path);
        Assert.Equal("A walk", update.Json.GetProperty("texts")[1].GetProperty("title").GetString());
        Assert.True(update.Json.GetProperty("followsOriginal").GetBoolean());
    }

    [Theory, InlineData("source"), InlineData("mirror")]
    public async Task the_desk_edits_a_post_only_after_a_tick_and_lets_it_follow_again(string way)
    {
        await Post(way, "Det var fnit.");
        var id = Assert.Single(await ReadFeedUpdateIds());
        var path = $"/v1/updates/{id}";
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Open($"/desk/{Centre}/saker/{id}");

        await staff.Press("Lagre endringen", ("tekst-nb", "Det var fint."));
        staff.Shows("saken følger nettsiden deres");
        Assert.Equal("Det var fnit.", Body(await Gateway.Public.Get(path)));
        await staff.Press("Lagre endringen", ("overta", "on"));
        await Post(way, "Det var fnit. Takk til alle.");
        Assert.Equal("Det var fint.", Body(await Gateway.Public.Get(path)));

        // The page does not show the original's last version yet.
        await staff.Press("Bruk denne versjonen");
        staff.Shows("Ingenting er lagret");
        staff.Shows("Takk til alle.");
        await staff.Press("Bruk denne versjonen");
        Assert.Equal("Det var fnit. Takk til alle.", Body(await Gateway.Public.Get(path)));
        await Post(way, "Det var flott.");
        Assert.Equal("Det var flott.", Body(await Gateway.Public.Get(path)));
    }

    [Theory, InlineData(false, 200), InlineData(true, 409)]
    public async Task a_hidden_post_follows_again_unless_words_were_erased(bool erases, int status)
    {
        await Post("mirror", $"{WithName} Kari var med.");
        var path = await Edit("Vi var på tur. Kari var med.", erases);
        await Post("mirror", "Vi var på tur.");

        await Editor.Post($"{path}/follow", null, IfMatch.Any).IsStatus(status);

        await Gateway.Public.Get(path).IsStatus(erases ? 410 : 200);
    }

    [Theory, InlineData("source", false), InlineData("mirror", false), InlineData("export", false)]
    [InlineData("mirror", true)]
    public async Task a_link_that_the_original_loses_leaves_without_hiding_the_post(string way, bool erases)
    {
        await Post(way, "Det var fnit. Se <a href=\"https://example.org/album\">bildene</a> her.");
        var path = await Edit(
            "Det var fint. Se [bildene](https://example.org/album) [her](https://example.org/).",
            erases
        );

        await Post(way, "Det var fnit. Se bildene her.");

        var shown = await Gateway.Public.Get(path).IsStatus(200);
        Assert.Equal("Det var fint. Se bildene [her](https://example.org/).", Body(shown));
    }

    [Fact]
    public async Task a_file_and_a_tag_that_a_mirror_removes_leave_and_the_tag_of_staff_stays()
    {
        var address = $"/v1/external-updates/{Centre}/1";
        var file = await Editor.Send(
            "POST",
            $"/v1/files?owner={Centre}&name=Deltakere.pdf",
            new ByteArrayContent(Papers.Pdf("Liste")),
            ("Content-Type", "application/octet-stream")
        );
        string[] files = [file.Text("id")];
        string[] tags = [_name];
        await Editor
            .Put(
                address,
                new
                {
                    texts = Texts("Det var fnit."),
                    files,
                    tags,
                }
            )
            .IsStatus(201);
        var path = await Edit("Det var fint.");
        await Editor.Patch(path, new { tags = tags.Append("tur") }, IfMatch.Any).IsStatus(200);

        await Editor.Put(address, new { texts = Texts("Det var fnit.") });

        var shown = await Gateway.Public.Get(path).IsStatus(200);
        Assert.Equal("tur", Assert.Single(shown.Json.GetProperty("tags").EnumerateArray()).GetString());
        Assert.NotEqual(200, (await Gateway.Public.Get(file.Text("url"))).Status);
    }

    [Fact]
    public async Task the_sound_of_a_source_outlasts_a_mirror_that_never_sent_it()
    {
        const string Sound = """<enclosure url="https://lyd.example/1.mp3" length="1200" type="audio/mpeg"/>""";
        var item = Named($"https://example.org/{Slug}", Slug, "Tur", "Det var fnit.");
        Serve(Feed(item.Replace("</item>", $"{Sound}</item>", StringComparison.Ordinal)));
        await Poll();
        await Post("mirror", "Det var fnit.");
        var path = await Edit("Det var fint.");

        await Post("mirror", "Det var fnit. Takk til alle.");
        await Editor.Post($"{path}/follow", null, IfMatch.Any).IsStatus(200);

        var shown = await Gateway.Public.Get(path).IsStatus(200);
        Assert.Single(shown.Json.GetProperty("media").EnumerateArray());
    }

    [Fact]
    public async Task staff_see_both_and_show_the_post_again_at_the_desk()
    {
        await Post("source", $"{WithName} Det var fnit.");
        var path = await Edit($"{WithName} Det var fint.");
        await Post("source", "Vi var på tur med flere. Det var fnit.");
        using var staff = await Visitor.SignInAt(Gateway, Centre);

        await staff.Follow("Se gjennom");
        staff.Shows("Vi var på tur med flere.");
        staff.Shows(WithName);
        await staff.PressEnter(("tittel-nb", "Tur"), ("tekst-nb", "Vi var på tur. Det var fint."));
        staff.Shows("fortsatt skjult");
        await Gateway.Public.Get(path).IsStatus(410);
        await staff.Press("Lagre og vis saken igjen", ("slett-gammelt", "on"));

        Assert.Equal("Vi var på tur. Det var fint.", Body(await Gateway.Public.Get(path).IsStatus(200)));
        await AssertNameIsInNoTable();
    }

    [Theory, InlineData("source"), InlineData("mirror"), InlineData("export")]
    public async Task an_erasure_takes_the_link_along_and_the_website_brings_back_neither(string way)
    {
        await Post(way, $"{WithName} Kari var med.");
        var path = await Edit("Vi var på tur med en gjest. Kari var med.", erasesEarlier: true);
        await AssertNameIsInNoTable();

        await Post(way, $"{WithName} Kari var med. Takk til alle.");
        await AssertNameIsInNoTable();
        await Post(way, "Vi var på tur med noen. Kari var med. Takk til alle.");
        Assert.Equal(path, $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}");
        var feed = await Gateway.Public.Get($"/feeds/centres/{Centre}.atom");
        Assert.DoesNotContain(_name, Encoding.UTF8.GetString(feed.Body), StringComparison.Ordinal);

        await Post(way, "Vi var på tur med noen. Takk til alle.");
        await Gateway.Public.Get(path).IsStatus(410);
        await AssertNameIsInNoTable();
    }

    [Fact]
    public async Task a_mirror_that_erases_keeps_its_byline_and_its_corrections_but_not_its_link()
    {
        var address = $"/v1/external-updates/{Centre}/17";
        var link = $"https://example.org/{Slug}";
        object PostWith(string body) =>
            new
            {
                texts = Texts(body),
                originalUrl = link,
                byline = "Ola",
                eraseEarlier = true,
            };
        await Editor.Put(address, PostWith(WithName));
        Assert.Equal(link, (await Editor.Put(address, PostWith(WithName))).Text("originalUrl"));

        await Editor.Put(address, PostWith("Vi var på tur."));

        var again = await Editor.Put(address, PostWith("Vi var på tur."));
        Assert.Equal(("unchanged", "Ola"), (again.Text("result"), again.Text("byline")));
        Assert.Single((await Editor.Get($"/v1/external-updates/{Centre}")).Items);
        await AssertNameIsInNoTable();
    }

    [Fact]
    public async Task a_source_no_longer_lists_the_erased_link_of_a_post_that_it_drops()
    {
        await Post("mirror", WithName);
        await Post("source", WithName);
        var health = await Editor.Get($"/v1/sources/{_source}/health");
        Assert.Contains(_name, Encoding.UTF8.GetString(health.Body), StringComparison.Ordinal);

        await Edit("Vi var på tur.", erasesEarlier: true);

        await AssertNameIsInNoTable();
        await Post("source", $"{WithName} Takk.");
        await AssertNameIsInNoTable();
    }

    [Fact]
    public async Task a_photo_that_a_mirror_removes_is_hidden_with_the_edited_post()
    {
        var address = $"/v1/external-updates/{Centre}/1";
        var picture = await Editor.UploadPicture(Centre);
        await Editor.Put(address, new { texts = Texts("Det var fnit."), picture });
        var path = await Edit("Det var fint.");

        await Editor.Put(address, new { texts = Texts("Det var fnit.") });

        await Gateway.Public.Get(path).IsStatus(410);
        await Gateway.Public.Get($"/v1/pictures/{picture}").IsStatus(404);
        await Editor.Delete(address).IsStatus(204);
        await Editor.Patch(path, new { comparedOriginal = 1 }, IfMatch.Any).IsProblem(409, "update.is_withdrawn");
    }

    [Fact]
    public async Task the_comparison_shows_staff_which_photo_the_original_has_lost()
    {
        var address = $"/v1/external-updates/{Centre}/1";
        var picture = await Editor.UploadPicture(Centre);
        await Editor.Put(address, new { texts = Texts("Det var fnit."), picture });
        var path = await Edit("Det var fint.");

        await Editor.Put(address, new { texts = Texts("Det var fnit.") });

        var original = (await Editor.Get(path)).Json.GetProperty("changedOriginal");
        Assert.Equal(picture, Assert.Single(original.GetProperty("missingPictures").EnumerateArray()).GetString());
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Follow("Se gjennom");
        staff.Shows("Bilder som står her, men mangler i originalen:");
    }

    [Fact]
    public async Task a_photo_that_staff_have_erased_is_no_loss_on_the_website()
    {
        var address = $"/v1/external-updates/{Centre}/1";
        var picture = await Editor.UploadPicture(Centre);
        await Editor.Put(address, new { texts = Texts("Det var fnit."), picture });
        var path = await Edit("Det var fint.");
        await Editor.Delete($"/v1/pictures/{picture}").IsStatus(204);

        await Editor.Put(address, new { texts = Texts("Det var fnit.") });

        await Gateway.Public.Get(path).IsStatus(200);
    }

    [Theory, InlineData("private", 410), InlineData("trash", 410), InlineData("draft", 200)]
    public async Task an_export_withdraws_a_mirrored_post_unless_it_may_be_older(string status, int expected)
    {
        var post = new { texts = Texts(WithName), originalUrl = $"https://{Centre}.example/2023/05/{Slug}/" };
        var mirrored = await Editor.Put($"/v1/external-updates/{Centre}/17", post).IsStatus(201);

        await Export(WithName, status);

        await Gateway.Public.Get($"/v1/updates/{mirrored.Text("id")}").IsStatus(expected);
    }

    [Fact]
    public async Task a_change_to_summaries_hides_nothing_and_the_whole_post_is_compared_when_it_is_back()
    {
        var post = Site.Publish("Tur", $"<p>{WithName} Det var fnit.</p>");
        await Poll();
        var path = await Edit($"{WithName} Det var fint.");

        Site.ApiFailure = "401 Unauthorized";
        Site.GivesSummaries = true;
        await Poll();
        await Gateway.Public.Get(path).IsStatus(200);

        post.Save("<p>Vi var på tur. Det var fnit.</p>");
        Site.GivesSummaries = false;
        await Poll();
        await Gateway.Public.Get(path).IsStatus(410);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task an_excerpt_without_a_name_asks_staff_and_hides_no_post_that_follows(bool wasExcerpt)
    {
        const string Module = "xmlns:content='http://purl.org/rss/1.0/modules/content/'";
        var whole = $"<content:encoded {Module}>{WithName} Det var fint vær hele dagen.</content:encoded></item>";
        var item = Named($"https://example.org/{Slug}", Slug, "Tur", "Om turen.");
        Serve(Feed(item.Replace("</item>", whole, StringComparison.Ordinal)));
        await Poll();
        if (wasExcerpt)
        {
            await Post("source", $"{WithName} Det var fint vær […]");
            Assert.Empty(await ReadTaskTypes());
        }

        await Post("source", "Vi var på tur. Det var fint vær […]");

        Assert.Equal([TaskTypes.OriginalChanged], await ReadTaskTypes());
        using var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Follow("Se gjennom");
        staff.Shows("Saken er ikke skjult");
        Assert.Contains(staff.Page.QuerySelectorAll("mark"), it => it.TextContent == _name);
        Assert.Single(await ReadFeedUpdateIds());
        await staff.Press("Lagre og avslutt sammenligningen", ("overta", "on"), ("tekst-nb", "Vi var på tur."));
        Assert.Empty(await ReadTaskTypes());
    }

    [Fact]
    public async Task a_hidden_post_that_leaves_its_website_must_still_be_compared_when_it_returns()
    {
        var post = Site.Publish("Tur", $"<p>{WithName} Det var fnit.</p>");
        await Poll();
        var path = await Edit($"{WithName} Det var fint.");
        Site.Publish("Dugnad");
        post.IsInFeed = false;
        post.Save("<p>Vi var på tur. Det var fnit.</p>");
        await Poll();

        post.IsPublic = false;
        await Poll();
        Assert.Empty(await ReadTaskTypes());
        post.IsPublic = true;
        await Poll();

        await Gateway.Public.Get(path).IsStatus(410);
        Assert.Equal([TaskTypes.OriginalChanged], await ReadTaskTypes());
    }

    [Theory, InlineData("private"), InlineData("trash")]
    public async Task a_repeated_export_withdraws_an_edited_post_and_removes_a_page(string status)
    {
        await Export(WithName, "publish", hasPage: true);
        var path = await Edit($"{WithName} Det var fint.");

        var report = await Export(WithName, status, hasPage: true);

        await Gateway.Public.Get(path).IsStatus(410);
        Assert.Equal(0, report.WronglyPublicTextCount);
        Assert.Equal(2, report.SkippedItemLines.Count(it => it.EndsWith("withdrawn here", StringComparison.Ordinal)));
        await Export(WithName, "publish", hasPage: true);
        await Gateway.Public.Get(path).IsStatus(410);
    }

    private static object[] Texts(string body) => ExampleItems.InBokmal("Tur", body);

    private async Task<string> Edit(string body, bool erasesEarlier = false)
    {
        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        await Editor.Patch(path, new { texts = Texts(body), eraseEarlier = erasesEarlier }, IfMatch.Any).IsStatus(200);
        return path;
    }

    private async Task<string> Translate()
    {
        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        await Editor.Put($"{path}/texts/en", new { title = "A walk", body = "We meet." }, IfMatch.Any).IsStatus(200);
        return path;
    }

    private async Task Post(string way, string body)
    {
        var link = $"https://example.org/{Slug}";
        switch (way)
        {
            case "source":
                Serve(Feed(Named(link, Slug, "Tur", body)));
                await Poll();
                break;
            case "mirror":
                var address = $"/v1/external-updates/{Centre}/{Uri.EscapeDataString(link)}";
                await Editor.Put(address, new { texts = Texts(body), originalUrl = link });
                break;
            default:
                await Export(body, "publish");
                break;
        }
    }

    private async Task Poll()
    {
        _source ??= await RegisterSource(feed: null);
        await PollSource(_source);
    }

    private Task<NetworkBackend.Silo.WordPress.WordPressReport> Export(string body, string status, bool hasPage = false)
    {
        WordPressFile site = new($"{Centre}.example");
        site.Add("Tur", body, Slug, status: status);
        if (hasPage)
        {
            site.Add("Våre verter", "Kari og Ola.", "verter", type: "page", status: status);
        }

        var file = site.Save(Databases.CreateFolder());
        return NetworkSilo.ImportWordPress(Gateway.Services, new(file, null, Centre), (_, _) => { }, default);
    }

    private async Task<List<string>> ReadTaskTypes()
    {
        var tasks = await Editor.Get($"/v1/centres/{Centre}/waiting");
        var types = tasks.Items.Select(it => it.GetProperty("type").GetString()!);
        return [.. types.Where(it => it.StartsWith("update.", StringComparison.Ordinal))];
    }

    private async Task AssertNameIsInNoTable()
    {
        var tables = await EveryTable.ReadContents(Gateway.Services.GetRequiredService<IDatabase>());
        Assert.Empty(tables.Where(it => it.Text.Contains(_name, StringComparison.Ordinal)).Select(it => it.Item1));
    }
}
