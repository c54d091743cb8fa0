using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Sources;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>A centre corrects, hides and deletes posts on its WordPress, also after they have left the feed.</summary>
[Trait("Size", "rest")]
public sealed class FollowingWordPress(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private const string OnlyNewest = "Bare de nyeste sakene følger";
    private const string ListHasChanged = "Listen er endret";

    private string _source = "";

    private MockWordPress Site => field ??= new(Elsewhere);

    [Fact]
    public async Task an_older_post_follows_a_correction_and_is_withdrawn_while_it_is_private()
    {
        var story = await ImportOlderPost("<p>Tordis forteller.</p>");
        var id = (await ReadIdsByTitle())["Min vei"];

        story.Save("<p>En deltaker forteller.</p>");
        await Poll();
        Assert.Equal("En deltaker forteller.", Body(await ReadUpdate("Min vei")));

        story.IsPublic = false;
        await Poll();
        await Gateway.Public.Get($"/v1/updates/{id}").IsStatus(410);

        story.IsPublic = true;
        await Poll();
        Assert.Equal(id, (await ReadIdsByTitle())["Min vei"]);
    }

    [Fact]
    public async Task a_missing_post_that_staff_withdrew_too_does_not_return()
    {
        var story = await ImportOlderPost();
        var id = (await ReadIdsByTitle())["Min vei"];
        story.IsPublic = false;
        await Poll();
        await Editor.Post($"/v1/updates/{id}/withdraw", new { reason = "Hun angret." }, IfMatch.Any).IsStatus(200);

        story.IsPublic = true;
        await Poll();

        await AssertPublic("Dugnad");
    }

    [Fact]
    public async Task a_password_withdraws_an_older_post_and_no_photo_is_fetched()
    {
        var story = await ImportOlderPost();
        story.HasPassword = true;
        story.Featured = Site.Photo("hemmelig", 320);
        story.Save();

        await Poll();

        await AssertPublic("Dugnad");
        Assert.DoesNotContain(Elsewhere.Requests, it => it.Contains(".png", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_post_that_the_feed_never_had_does_not_arrive()
    {
        Site.Publish("Stiftelsen søker").IsInFeed = false;
        Site.Publish("Dugnad");

        await Import();

        await AssertPublic("Dugnad");
    }

    [Theory]
    [InlineData("401 Unauthorized"), InlineData("500 Internal Server Error"), InlineData("200 OK")]
    public async Task a_closed_or_emptied_api_withdraws_nothing_and_the_desk_says_so(string answer)
    {
        var story = await ImportOlderPost();
        using var staff = await OpenSources();
        staff.ShowsNo(OnlyNewest);
        staff.Shows("bare saker som denne kilden har hentet");

        Site.ApiFailure = answer;
        story.IsPublic = false;
        await staff.Press("Les nå");

        await AssertPublic("Dugnad", "Min vei");
        Assert.Empty(await ReadTaskTypes());
        staff.Shows(OnlyNewest);
        await staff.Open($"/desk/{Centre}/saker/{(await ReadIdsByTitle())["Min vei"]}");
        staff.Shows(OnlyNewest);
    }

    [Fact]
    public async Task an_unlisted_post_whose_page_opens_goes_into_the_task()
    {
        var story = await ImportOlderPost();
        story.IsListed = false;

        await Poll();

        await AssertPublic("Dugnad", "Min vei");
        Assert.Equal([TaskTypes.MissingPosts], await ReadTaskTypes());
    }

    [Theory, InlineData("301 Moved Permanently\r\nLocation: /?p=2"), InlineData("410 Gone")]
    public async Task a_private_post_whose_address_does_not_answer_404_goes_into_the_task(string answer)
    {
        var story = await ImportOlderPost();
        Site.MissingPage = answer;
        story.IsPublic = false;

        await Poll();
        Assert.Equal([TaskTypes.MissingPosts], await ReadTaskTypes());

        using var staff = await OpenSources();
        await staff.Press("Trekk tilbake");
        await AssertPublic("Dugnad");
    }

    [Fact]
    public async Task removals_follow_on_a_site_that_lists_few_posts_at_once()
    {
        Site.MaxPostsPerAnswer = 2;
        var posts = Enumerable.Range(1, 5).Select(number => Site.Publish($"Sak {number}")).ToList();
        await Import();
        posts[3].IsPublic = false;

        await Poll();

        await AssertPublic("Sak 1", "Sak 2", "Sak 3", "Sak 5");
        Assert.Empty(await ReadTaskTypes());
    }

    [Fact]
    public async Task an_api_at_another_host_is_not_asked()
    {
        Site.NamedApi = $"http://localhost:{Elsewhere.Port}/wp-json/";
        Site.Publish("Dugnad");
        await Import();

        Site.NamedApi = "/wp-json/";
        Site.ApiFailure = $"302 Found\r\nLocation: http://localhost:{Elsewhere.Port}/flyttet";
        await Poll();

        Assert.DoesNotContain(Elsewhere.Requests, it => it.Contains("Host: localhost", StringComparison.Ordinal));
        Assert.Contains(Elsewhere.Requests, it => it.Contains("/wp/v2/posts", StringComparison.Ordinal));
    }

    [Fact]
    public async Task six_posts_that_vanish_at_once_go_into_a_task_and_no_longer_count()
    {
        var posts = Enumerable.Range(1, 8).Select(number => Site.Publish($"Sak {number}")).ToList();
        await Import();
        posts[..6].ForEach(it => it.IsPublic = false);
        await Poll();
        var ids = await ReadIdsByTitle();
        Assert.Equal(8, ids.Count);
        Assert.Equal([TaskTypes.MissingPosts], await ReadTaskTypes());

        posts[6].IsPublic = false;
        await Poll();
        using var staff = await OpenSources();
        await staff.Press("Behold", ("sak", ids["Sak 1"]));
        await staff.Press("Trekk tilbake");
        await Poll();

        await AssertPublic("Sak 1", "Sak 8");
        Assert.Empty(await ReadTaskTypes());
    }

    [Fact]
    public async Task a_withdrawal_includes_a_post_that_a_colleague_has_kept_meanwhile()
    {
        await ImportSevenPostsAndHideSix();
        var ids = await ReadIdsByTitle();
        using var staff = await OpenSources();
        using var colleague = await OpenSources();
        await colleague.Press("Behold", ("sak", ids["Sak 1"]));

        await staff.Press("Trekk tilbake");

        await AssertPublic("Sak 7");
    }

    [Fact]
    public async Task keeping_a_post_that_a_colleague_has_withdrawn_is_refused()
    {
        await ImportSevenPostsAndHideSix();
        using var staff = await OpenSources();
        using var colleague = await OpenSources();
        await colleague.Press("Trekk tilbake", ("sak", (await ReadIdsByTitle())["Sak 1"]));

        await staff.Press("Behold");

        staff.Shows(ListHasChanged);
        Assert.Equal([TaskTypes.MissingPosts], await ReadTaskTypes());
    }

    [Fact]
    public async Task withdrawing_a_post_that_is_back_on_its_website_is_refused()
    {
        var posts = await ImportSevenPostsAndHideSix();
        using var staff = await OpenSources();
        posts[0].IsPublic = true;
        await Poll();

        await staff.Press("Trekk tilbake");

        staff.Shows(ListHasChanged);
        Assert.Equal(7, (await ReadIdsByTitle()).Count);
    }

    [Fact]
    public async Task a_kept_post_says_that_it_stays_until_staff_withdraw_it()
    {
        const string Follows = "følger etter her";
        await ImportSevenPostsAndHideSix();
        var ids = await ReadIdsByTitle();
        using var staff = await OpenSources();
        await staff.Press("Behold");

        await staff.Open($"/desk/{Centre}/saker/{ids["Sak 1"]}");
        staff.Shows("Den står her til dere trekker den tilbake");
        staff.ShowsNo(Follows);

        await staff.Open($"/desk/{Centre}/saker/{ids["Sak 7"]}");
        staff.Shows(Follows);
    }

    [Fact]
    public async Task an_upgrade_revises_nothing_and_lists_a_post_that_had_left_before()
    {
        Site.NamedApi = null;
        var photos = Site.Figure("en", 320, "Først") + Site.Figure("to", 330, "Så");
        Site.Publish("Dugnad", photos).Featured = Site.Photo("hus", 340);
        var older = Site.Publish("Tur", $"<p>Ni på tur.</p>{photos}");
        var deleted = Site.Publish("Min vei");
        await Import();
        older.IsInFeed = false;
        deleted.IsPublic = false;
        await Poll();
        await ChangeRecord(it => it with { IsClassified = false });

        Site.NamedApi = "/wp-json/";
        await Poll();
        await AssertShownOnce("Dugnad", "Tur", "Min vei");
        Assert.Equal([TaskTypes.MissingPosts], await ReadTaskTypes());

        older.Save();
        await Poll();
        Assert.Equal(["Først", "Så"], await ReadCaptions("Tur"));
        Assert.Equal(["Først"], await ReadCaptions("Dugnad"));
    }

    [Fact]
    public async Task an_idle_source_lists_its_posts_once_a_day_in_hundreds_until_a_page_is_empty()
    {
        foreach (var number in Enumerable.Range(1, 150))
        {
            Site.Publish($"Sak {number}").IsInFeed = number == 150;
        }

        await Import();
        Assert.Equal(0, await CountApiRequestsOfScheduledPoll());

        await ChangeRecord(it => it with { WordPress = it.WordPress! with { Checked = yesterday } });
        Assert.Equal(3, await CountApiRequestsOfScheduledPoll());
    }

    [Fact]
    public async Task photos_arrive_with_their_own_captions_and_leave_with_them()
    {
        var guests = Site.Figure("gjester", 330, "Gjestene", alt: "Kari ved bordet");
        var post = Site.Publish("Åpen dag", $"<p>Mange kom.</p>{guests}{Site.Figure("panel", 340, "Ordføreren")}");
        post.Featured = Site.Photo("hus", 320);
        await Import();
        var update = await ReadUpdate("Åpen dag");
        Assert.Equal(["", "Gjestene", "Ordføreren"], await ReadCaptions("Åpen dag"));
        Assert.Equal("Mange kom.", Body(update));
        var photoPath = $"/v1/pictures/{TextOf(PicturesOf(update)[1], "id")}";
        Assert.Equal("Kari ved bordet", (await Gateway.Public.Get(photoPath)).Text("alt"));

        post.Save($"<p>Mange kom.</p>{Site.Figure("gjester", 330, "Noen gjester", alt: "Ved bordet")}");
        await Poll();

        Assert.Equal(["", "Noen gjester"], await ReadCaptions("Åpen dag"));
        Assert.Equal("Ved bordet", (await Gateway.Public.Get(photoPath)).Text("alt"));
        await Gateway.Public.Get($"/v1/pictures/{TextOf(PicturesOf(update)[2], "id")}").IsStatus(404);
        Assert.Equal(3, Elsewhere.Requests.Count(it => it.Contains(".png", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task a_featured_image_follows_the_media_library_although_its_post_is_not_saved()
    {
        var story = Site.Publish("Min vei");
        story.Featured = Site.Photo("portrett", 320);
        story.FeaturedAlt = "Tordis i kafeen";
        await Import();
        var photoPath = $"/v1/pictures/{TextOf(PicturesOf(await ReadUpdate("Min vei"))[0], "id")}";

        story.FeaturedAlt = "En gjest i kafeen";
        await Poll();
        Assert.Equal("En gjest i kafeen", (await Gateway.Public.Get(photoPath)).Text("alt"));

        story.Featured = Site.Photo("beskaret", 310);
        await Poll();
        await Gateway.Public.Get(photoPath).IsStatus(404);
    }

    [Fact]
    public async Task while_the_api_is_closed_the_feed_removes_photos_and_keeps_the_featured_image()
    {
        var guests = Site.Figure("gjester", 330, "Gjestene");
        var post = Site.Publish("Åpen dag", $"<p>Mange kom.</p>{guests}{Site.Figure("panel", 340, "Ordføreren")}");
        post.Featured = Site.Photo("hus", 320);
        await Import();

        Site.ApiFailure = "401 Unauthorized";
        post.Save($"<p>Mange kom.</p>{guests}{Site.Figure("kor", 350, "Koret")}");
        await Poll();
        Assert.Equal(["", "Gjestene"], await ReadCaptions("Åpen dag"));

        Site.ApiFailure = null;
        await Poll();
        Assert.Equal(["", "Gjestene", "Koret"], await ReadCaptions("Åpen dag"));
    }

    [Fact]
    public async Task a_post_that_staff_edited_loses_photos_and_captions_but_gets_no_new_ones()
    {
        var view = Site.Figure("utsikt", 340, "Utsikten");
        var post = Site.Publish("Tur", $"<p>Ni.</p>{Site.Figure("en", 320, "Kari")}{Site.Figure("to", 330)}{view}");
        await Import();
        var change = new { texts = ExampleItems.InBokmal("Tur", "Våre egne ord.") };
        await Editor.Patch($"/v1/updates/{(await ReadIdsByTitle())["Tur"]}", change, IfMatch.Any).IsStatus(200);

        post.Save($"<p>Ti.</p>{Site.Figure("en", 320, "Leif")}{view}{Site.Figure("ny", 350, "Ny")}");
        await Poll();

        Assert.Equal(["", "Utsikten"], await ReadCaptions("Tur"));
        Assert.Equal("Våre egne ord.", Body(await ReadUpdate("Tur")));
    }

    [Fact]
    public async Task a_photo_that_could_not_be_fetched_arrives_at_the_next_check()
    {
        Site.Publish("Tur", $"<p>Ni.</p>{Site.Figure("en", 320, "Toppen")}");
        Elsewhere.SetAnswer("/en.png", "503 Service Unavailable", []);
        await Import();
        Assert.Equal("Ni.", Body(await ReadUpdate("Tur")));

        Site.Photo("en", 320);
        await Poll();

        Assert.Equal(["Toppen"], await ReadCaptions("Tur"));
    }

    [Fact]
    public async Task a_summary_is_completed_once_staff_have_ticked_that_and_never_returns()
    {
        const string Summary = "Sammendrag av Tur.";
        Site.GivesSummaries = true;
        Site.Publish("Tur", $"<p>Hele.</p>{Site.Figure("en", 330, "Toppen")}").Featured = Site.Photo("hus", 320);
        await Import();
        await AssertTextAndPictures(Summary, 0);

        using var staff = await OpenSources();
        await staff.Press("Lagre valget", ("hele", "on"));
        await Editor.Patch($"/v1/sources/{_source}", new { label = "Huset" }, IfMatch.Any).IsStatus(200);
        await Poll();
        await AssertTextAndPictures("Hele.", 2);

        await staff.Press("Lagre valget", ("hele", null));
        await Poll();
        await AssertTextAndPictures("Hele.", 2);

        Site.ApiFailure = "401 Unauthorized";
        await ChangeRecord(it => it with { Items = it.Items!.Clear() });
        await Poll();
        await AssertTextAndPictures("Hele.", 2);

        async Task AssertTextAndPictures(string text, int pictures)
        {
            var update = await ReadUpdate("Tur");
            Assert.Equal((text, pictures), (Body(update), PicturesOf(update).Length));
        }
    }

    /// <summary>Imports "Dugnad" and "Min vei", which then leaves the feed.</summary>
    private async Task<MockPost> ImportOlderPost(string? content = null)
    {
        var story = Site.Publish("Min vei", content);
        Site.Publish("Dugnad");
        await Import();
        story.IsInFeed = false;
        return story;
    }

    private async Task<List<MockPost>> ImportSevenPostsAndHideSix()
    {
        var posts = Enumerable.Range(1, 7).Select(number => Site.Publish($"Sak {number}")).ToList();
        await Import();
        posts[..6].ForEach(it => it.IsPublic = false);
        await Poll();
        return posts;
    }

    private async Task Import()
    {
        _source = await RegisterSource(feed: null);
        await Poll();
    }

    private Task<Reply> Poll() => PollSource(_source);

    private Task ChangeRecord(Func<PollRecord, PollRecord> change) => ChangePollRecord(_source, change);

    private async Task<int> CountApiRequestsOfScheduledPoll()
    {
        Elsewhere.Requests.Clear();
        await ChangeRecord(it => it with { Next = yesterday });
        await Gateway.Services.GetRequiredService<IGrainFactory>().Source(new(_source)).PollIfDue(default);
        Assert.Contains(Elsewhere.Requests, it => it.StartsWith("GET /feed", StringComparison.Ordinal));
        return Elsewhere.Requests.Count(it => !it.StartsWith("GET /feed", StringComparison.Ordinal));
    }
}
