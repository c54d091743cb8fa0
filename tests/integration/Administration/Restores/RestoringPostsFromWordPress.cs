using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Sources.WordPress;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Restores;

/// <summary>Stories and photos from a WordPress are taken away after the backup that is later restored.</summary>
[Trait("Size", "long")]
public sealed class RestoringPostsFromWordPress : IAsyncLifetime
{
    private readonly ScriptedServer _website = ScriptedServer.Start();
    private RestartedServer _server = null!;
    private string _centre = "";
    private string _sourcePath = "";

    private MockWordPress Site => field ??= new(_website);

    public async Task InitializeAsync()
    {
        Site.Publish("Dugnad");
        _server = await RestartedServer.Start(DatabaseKind.Sqlite);
        _centre = await _server.Gateway.CreateCentre();
        var draft = new { address = _website.At("/feed").AbsoluteUri, label = "Nettsiden" };
        var source = await _server.Do("POST", $"/v1/centres/{_centre}/sources", draft);
        _sourcePath = $"/v1/sources/{source.Text("id")}";
    }

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        await _website.DisposeAsync();
    }

    [Fact]
    public async Task a_withdrawn_story_and_a_removed_photo_stay_away_until_the_website_shows_them_again()
    {
        var story = Site.Publish("Min vei");
        var trip = Site.Publish("Tur", $"<p>Ni på tur.</p>{Site.Figure("kari", 320, "Kari")}");
        await Poll();
        var photoPath = await ReadPhotoPath("Tur");
        story.IsInFeed = false;
        trip.IsInFeed = false;
        await Poll();
        await _server.BackUp();

        story.IsPublic = false;
        trip.Save("<p>Ni på tur.</p>");
        await Poll();
        await _server.Restore();

        await AssertStoryAndPhotoAreAway();
        await Poll();
        await AssertStoryAndPhotoAreAway();

        story.IsPublic = true;
        await Poll();
        Assert.Contains("Min vei", await ReadIdsByTitle());

        async Task AssertStoryAndPhotoAreAway()
        {
            Assert.Equal(["Dugnad", "Tur"], (await ReadIdsByTitle()).Keys.Order());
            await _server.Gateway.Public.Get(photoPath).IsStatus(404);
        }
    }

    [Fact]
    public async Task a_post_that_was_hidden_after_the_backup_must_be_compared_again()
    {
        var story = Site.Publish("Min vei", "<p>Tordis fortelller.</p>");
        await Poll();
        var path = $"/v1/updates/{(await ReadIdsByTitle())["Min vei"]}";
        await _server.Do("PATCH", path, new { texts = ExampleItems.InBokmal("Min vei", "Tordis forteller.") });
        await _server.BackUp();
        story.Save("<p>En gjest fortelller.</p>");
        await Poll();
        var correction = new { texts = ExampleItems.InBokmal("Min vei", "En gjest forteller."), comparedOriginal = 1 };
        await _server.Do("PATCH", path, correction);

        await _server.Restore();

        await _server.Gateway.Public.Get(path).IsStatus(410);
        Assert.Contains("changedOriginal", await _server.ReadText(path), StringComparison.Ordinal);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_mirror_does_not_bring_back_an_erased_link(bool isInBackup)
    {
        var address = $"/v1/external-updates/{_centre}/17";
        const string originalUrl = "https://senteret.example/tordis-er-rusfri";
        var corrected = new
        {
            texts = ExampleItems.InBokmal("Min vei", "En gjest."),
            originalUrl,
            eraseEarlier = true,
        };
        if (!isInBackup)
        {
            await _server.BackUp();
        }

        await _server.Do("PUT", address, new { texts = ExampleItems.InBokmal("Min vei", "Tordis."), originalUrl });
        if (isInBackup)
        {
            await _server.Do("PUT", address, corrected with { eraseEarlier = false });
            await _server.BackUp();
        }

        await _server.Do("PUT", address, corrected);

        await _server.Restore();
        await _server.Do("PUT", address, corrected with { eraseEarlier = false });
        await _server.Do("PUT", address, corrected with { eraseEarlier = false });

        var post = await _server.ReadText(address);
        Assert.Contains("En gjest.", post, StringComparison.Ordinal);
        Assert.DoesNotContain("tordis", post, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task an_erased_photo_that_the_backup_lacks_is_not_imported_again()
    {
        await _server.BackUp();
        Site.Publish("Tur").Featured = Site.Photo("kari", 320);
        await Poll();
        var photoPath = await ReadPhotoPath("Tur");
        await _server.Do("DELETE", photoPath);

        await _server.Restore();
        await Poll();

        Assert.Contains("Tur", await ReadIdsByTitle());
        await _server.Gateway.Public.Get(photoPath).IsStatus(404);
    }

    [Fact]
    public async Task a_changed_story_with_an_erased_name_that_the_backup_lacks_is_not_imported_again()
    {
        await _server.BackUp();
        var story = Site.Publish("Min vei", "<p>Tordis forteller.</p>");
        await Poll();
        var correction = new { texts = ExampleItems.InBokmal("Min vei", "En gjest forteller."), eraseEarlier = true };
        await _server.Do("PATCH", $"/v1/updates/{(await ReadIdsByTitle())["Min vei"]}", correction);
        story.Save("<p>Tordis forteller.</p><p>Takk til alle.</p>");

        await _server.Restore();
        await Poll();

        Assert.Equal(["Dugnad"], (await ReadIdsByTitle()).Keys);
    }

    [Fact]
    public async Task a_changed_story_with_an_erased_name_is_withdrawn_if_it_was_polled_before_the_erasures_came()
    {
        var path = await PollErasedStoryBeforeErasuresAreRepeated();

        Assert.Equal(["Dugnad"], (await ReadIdsByTitle()).Keys);
        await _server.Gateway.Public.Get(path).IsStatus(410);
    }

    [Fact]
    public async Task a_story_that_is_withdrawn_for_an_erased_name_is_a_task_until_staff_erase_it()
    {
        var path = await PollErasedStoryBeforeErasuresAreRepeated();
        using var staff = await Visitor.SignInAt(_server.Gateway, _centre);
        staff.Shows("Et navn som dere slettet, kan være tilbake");
        staff.ShowsNo("Tordis");

        await staff.Open($"/desk/{_centre}/gjenoppretting");
        await staff.Open(Assert.Single(staff.Page.QuerySelectorAll(".tasks a")).GetAttribute("href")!);
        staff.Shows("teksten er fortsatt lagret her");
        await staff.Follow("Slett teksten og bildet for godt");
        await staff.Press("Slett for godt");

        await staff.Open($"/desk/{_centre}");
        staff.ShowsNo("Et navn som dere slettet");
        Assert.DoesNotContain("Tordis", await _server.ReadText(path), StringComparison.Ordinal);
    }

    [Theory, InlineData(true, WithdrawalReasons.Password), InlineData(false, WithdrawalReasons.AtSource)]
    public async Task a_withdrawal_by_the_website_keeps_its_reason(bool hasPassword, string reason)
    {
        var story = Site.Publish("Min vei");
        await Poll();
        var path = $"/v1/updates/{(await ReadIdsByTitle())["Min vei"]}";
        story.IsInFeed = false;
        await Poll();
        await _server.BackUp();
        story.HasPassword = hasPassword;
        story.IsPublic = hasPassword;
        story.Save();
        await Poll();

        await _server.Restore();

        Assert.Equal(reason, (await _server.Gateway.Operator.Get(path)).Text("reason"));
    }

    [Fact]
    public async Task a_story_that_its_website_corrected_stays_when_its_first_version_is_erased_again()
    {
        var story = Site.Publish("Min vei", "<p>Tordis forteller.</p>");
        await Poll();
        story.Save("<p>En gjest forteller.</p>");
        await Poll();
        var path = $"/v1/updates/{(await ReadIdsByTitle())["Min vei"]}";
        await _server.BackUp();
        await _server.Do("PATCH", path, new { eraseEarlier = true });

        await _server.Restore();

        Assert.Contains("Min vei", await ReadIdsByTitle());
        Assert.DoesNotContain("Tordis", await _server.ReadText($"{path}/revisions/1"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_correction_that_the_backup_lacks_is_read_again_without_a_request()
    {
        var story = Site.Publish("Min vei", "<p>Tordis forteller.</p>");
        await Poll();
        story.IsInFeed = false;
        await Poll();
        var path = $"/v1/updates/{(await ReadIdsByTitle())["Min vei"]}";
        await _server.BackUp();
        story.Save("<p>En gjest forteller.</p>");
        await Poll();

        await _server.Restore();

        await Waiting.Until(async () =>
        {
            var shown = await _server.Gateway.Public.Get(path);
            return shown.Json.GetRawText().Contains("En gjest forteller", StringComparison.Ordinal);
        });
    }

    /// <summary>Returns the path of a story that its website changed after staff had erased a name from it.</summary>
    private async Task<string> PollErasedStoryBeforeErasuresAreRepeated()
    {
        var story = Site.Publish("Tordis sin vei", "<p>Tordis forteller.</p>");
        await Poll();
        var path = $"/v1/updates/{(await ReadIdsByTitle())["Tordis sin vei"]}";
        await _server.BackUp();
        var correction = new { texts = ExampleItems.InBokmal("Min vei", "En gjest forteller."), eraseEarlier = true };
        await _server.Do("PATCH", path, correction);
        story.Save("<p>Tordis forteller.</p><p>Takk til alle.</p>");

        var erasures = await _server.RestoreWithoutErasures();
        await Poll();
        Assert.Contains("Takk til alle", await _server.ReadText(path), StringComparison.Ordinal);
        await _server.RestartWithErasures(erasures);
        await Poll();
        return path;
    }

    private Task<Reply> Poll() => _server.Do("POST", $"{_sourcePath}/poll");

    private async Task<Dictionary<string, string>> ReadIdsByTitle()
    {
        var feed = await _server.Gateway.Public.Get($"/v1/feeds/centres/{_centre}");
        return feed.Items.ToDictionary(it => $"{it.GetProperty("title")}", it => $"{it.GetProperty("update")}");
    }

    private async Task<string> ReadPhotoPath(string title)
    {
        var shown = await _server.Gateway.Public.Get($"/v1/updates/{(await ReadIdsByTitle())[title]}");
        var path = $"/v1/pictures/{shown.Json.GetProperty("pictures")[0].GetProperty("id")}";
        await _server.Gateway.Public.Get(path).IsStatus(200);
        return path;
    }
}
