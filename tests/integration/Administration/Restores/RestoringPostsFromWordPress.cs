using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Restores;

/// <summary>A centre takes stories and photos off its WordPress after the backup that is later restored.</summary>
[Trait("Size", "long")]
public sealed class RestoringPostsFromWordPress
{
    [Fact]
    public async Task a_withdrawn_story_and_a_removed_photo_stay_away_until_the_website_shows_them_again()
    {
        await using var website = ScriptedServer.Start();
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        MockWordPress site = new(website);
        var story = site.Publish("Min vei");
        var trip = site.Publish("Tur", $"<p>Ni på tur.</p>{site.Figure("kari", 320, "Kari")}");
        site.Publish("Dugnad");
        var centre = await server.Gateway.CreateCentre();
        var draft = new { address = website.At("/feed").AbsoluteUri, label = "Nettsiden" };
        var source = await server.Do("POST", $"/v1/centres/{centre}/sources", draft);
        await Poll();
        var photoPath = await ReadPhotoPath(server, (await ReadIdsByTitle())["Tur"]);
        story.IsInFeed = false;
        trip.IsInFeed = false;
        await Poll();
        await server.BackUp();

        story.IsPublic = false;
        trip.Save("<p>Ni på tur.</p>");
        await Poll();
        await server.Restore();

        await AssertStoryAndPhotoAreAway();
        await Poll();
        await AssertStoryAndPhotoAreAway();

        story.IsPublic = true;
        await Poll();
        Assert.Contains("Min vei", await ReadIdsByTitle());

        Task Poll() => server.Do("POST", $"/v1/sources/{source.Text("id")}/poll");

        async Task AssertStoryAndPhotoAreAway()
        {
            Assert.Equal(["Dugnad", "Tur"], (await ReadIdsByTitle()).Keys.Order());
            await server.Gateway.Public.Get(photoPath).IsStatus(404);
        }

        async Task<Dictionary<string, string>> ReadIdsByTitle()
        {
            var feed = await server.Gateway.Public.Get($"/v1/feeds/centres/{centre}");
            return feed.Items.ToDictionary(it => $"{it.GetProperty("title")}", it => $"{it.GetProperty("update")}");
        }
    }

    private static async Task<string> ReadPhotoPath(RestartedServer server, string update)
    {
        var shown = await server.Gateway.Public.Get($"/v1/updates/{update}");
        var path = $"/v1/pictures/{shown.Json.GetProperty("pictures")[0].GetProperty("id")}";
        await server.Gateway.Public.Get(path).IsStatus(200);
        return path;
    }
}
