using NetworkBackend.Sources.WordPress;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>WordPress's API has more of a post than its page shows.</summary>
[Trait("Size", "rest")]
public sealed class ImportingFromPageBuilders(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private const string Shown = "<p>Vi åpner.</p>";
    private const string Secret = "<p>Tordis forteller.</p>";
    private const string Rows = $"[vc_row]{Shown}[/vc_row][vc_row disable_element='yes']{Secret}[/vc_row]";

    private string _source = "";

    private MockWordPress Site => field ??= new(Elsewhere);

    [Fact]
    public async Task a_post_with_shortcodes_has_the_feeds_text_also_after_it_has_left_the_feed()
    {
        var post = Site.Publish("Kafé", Shown + Site.Figure("en", 330, "Disken"));
        post.Shortcodes = Rows;
        post.Featured = Site.Photo("hus", 320);
        Site.Publish("Dugnad");
        await Import();
        Assert.Equal("Vi åpner.", Body(await ReadUpdate("Kafé")));
        Assert.Equal(["", "Disken"], await ReadCaptions("Kafé"));

        post.IsInFeed = false;
        post.Save("<p>Vi åpner snart.</p>");
        await PollSource(_source);

        Assert.Equal("Vi åpner snart.", Body(await ReadUpdate("Kafé")));
        Assert.Equal([""], await ReadCaptions("Kafé"));
    }

    [Theory, InlineData(""), InlineData("[skjema id='3']")]
    public async Task a_summary_has_no_word_of_a_hidden_section(string code)
    {
        Site.GivesSummaries = true;
        var post = Site.Publish("Kafé", $"{Shown}<div class='elementor-hidden-desktop'>{Secret}</div>");
        post.Shortcodes = post.Content + code;

        await Import();

        var body = Body(await ReadUpdate("Kafé"));
        Assert.StartsWith("Vi åpner.", body, StringComparison.Ordinal);
        Assert.DoesNotContain("Tordis", body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_upgrade_corrects_older_posts_once_and_revises_no_other()
    {
        var photo = Site.Figure("tordis", 320);
        var builder = Site.Publish("Rader", Shown + Secret);
        var hidden = Site.Publish("Skjult", Shown + Secret + photo);
        var list = Site.Publish("Liste", Shown + Secret + photo);
        var plain = Site.Publish("Vanlig", Shown);
        Site.Publish("Dugnad");
        await Import();
        builder.Shortcodes = Rows;
        builder.Content = Shown;
        hidden.Content = $"{Shown}<div class='elementor-hidden-desktop'>{Secret}{photo}</div>";
        list.Content = $"{Shown}<ul class='wp-block-latest-posts'></ul>";
        plain.Content = "<p>Vi <b>åpner</b>, lest av en annen versjon.</p>";
        new List<MockPost> { builder, hidden, list, plain }.ForEach(it => it.IsInFeed = false);

        await Upgrade();
        Elsewhere.Requests.Clear();
        await PollSource(_source);

        Assert.DoesNotContain(Elsewhere.Requests, it => it.Contains("include=", StringComparison.Ordinal));
        foreach (var post in new[] { builder, hidden, list, plain })
        {
            var update = await ReadUpdate(post.Title);
            var revision = update.Json.GetProperty("revision").GetInt32();
            Assert.Equal((post.Title, "Vi åpner.", post == plain ? 1 : 2), (post.Title, Body(update), revision));
            Assert.Empty(PicturesOf(update));
        }
    }

    [Theory, InlineData("Vi åpner nå. Tordis forteller.", true), InlineData("Vi åpner nå.", false)]
    public async Task an_upgrade_gives_staff_a_task_if_their_edit_still_has_the_hidden_words(string edited, bool asks)
    {
        var post = Site.Publish("Kafé", Shown + Secret);
        await Import();
        var path = $"/v1/updates/{(await ReadIdsByTitle())["Kafé"]}";
        await Editor.Patch(path, new { texts = ExampleItems.InBokmal("Kafé", edited) }, IfMatch.Any).IsStatus(200);
        Site.Publish("Dugnad");
        post.IsInFeed = false;
        post.Shortcodes = Rows;
        post.Content = Shown;

        await Upgrade();

        var tasks = await Editor.Get($"/v1/centres/{Centre}/waiting");
        Assert.Equal(asks, tasks.Items.Any(it => TextOf(it, "type") == TaskTypes.OriginalChanged));
        Assert.Equal(edited, Body(await Editor.Get(path)));
        await Gateway.Public.Get(path).IsStatus(asks ? 410 : 200);
    }

    private async Task Import()
    {
        _source = await RegisterSource(feed: null);
        await PollSource(_source);
    }

    /// <summary>Polls with the record that an earlier release would have left.</summary>
    private async Task Upgrade()
    {
        await ChangePollRecord(_source, it => it with { IsScreened = false, WordPress = Unscreen(it.WordPress!) });
        await PollSource(_source);

        static WordPressRecord Unscreen(WordPressRecord site) =>
            site with
            {
                Posts = site.Posts.ToImmutableDictionary(it => it.Key, it => it.Value with { IsScreened = false }),
            };
    }
}
