using NetworkBackend.Restores;
using NetworkBackend.Tests.Restores;
using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Notifications.Desk;

/// <summary>A restore takes several starts of a server.</summary>
[Trait("Size", "long")]
public class FollowingRestoreTasks
{
    [Fact]
    public async Task each_task_opens_at_its_own_part_of_the_page()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        var centre = await server.Gateway.CreateCentre();
        var registration = await server.Enter(await server.CreateActivity(centre, days: 10), "kari");
        await server.Do("PATCH", $"/v1/centres/{centre}", new { summary = "Spør etter Navngitt." });
        await using var website = ScriptedServer.Start();
        var story = new MockWordPress(website).Publish("Min vei", "<p>Tordis forteller.</p>");
        var feed = new { address = website.At("/feed").AbsoluteUri, label = "Nettsiden" };
        var source = await server.Do("POST", $"/v1/centres/{centre}/sources", feed);
        var pollPath = $"/v1/sources/{source.Text("id")}/poll";
        await server.Do("POST", pollPath);
        var news = await server.Gateway.Public.Get($"/v1/feeds/centres/{centre}");
        var post = Assert.Single(news.Items, it => it.GetProperty("title").GetString() == "Min vei");
        await server.BackUp();
        var correction = new { texts = ExampleItems.InBokmal("Min vei", "En gjest forteller."), eraseEarlier = true };
        await server.Do("PATCH", $"/v1/updates/{post.GetProperty("update")}", correction);
        story.Save("<p>Tordis forteller mer.</p>");
        await server.Do("PATCH", registration, new { email = "riktig@example.org" });
        await server.Do("PATCH", $"/v1/centres/{centre}", new { summary = "Bare kom." });
        await server.Do("POST", $"/v1/centres/{centre}/redactions", new { reason = "Et navn" });
        var erasures = await server.RestoreWithoutErasures();
        await server.Do("POST", pollPath);
        await server.RestartWithErasures(erasures);

        TaskFollower follower = new(server.Gateway);
        await follower.Follow(centre, RestoreTaskTypes.Check, "sikkerhetskopi");
        await follower.Follow(centre, RestoreTaskTypes.Contacts, "kari");
        await follower.Follow(centre, RestoreTaskTypes.Texts, centre);
        await follower.Follow(centre, RestoreTaskTypes.ErasedWords, "Sak datert");
        follower.AssertAllFollowed("restore");
    }
}
