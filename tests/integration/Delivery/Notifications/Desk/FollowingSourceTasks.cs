using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Tests.Sources.Fetching;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Notifications.Desk;

[Trait("Size", "rest")]
public sealed class FollowingSourceTasks(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Fact]
    public async Task each_task_opens_at_its_own_source()
    {
        TaskFollower follower = new(Gateway);
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé på torsdag", Story)), held: true));
        var oldItems = Enumerable.Range(10, 8).Select(day => Old($"nr{day}", $"2020-03-{day}"));
        await PollSource(await RegisterSource(Feed(string.Concat(oldItems)), "/silent"));
        Elsewhere.SetAnswer("/gone", "410 Gone", []);
        await PollSource(await RegisterSource(feed: null, "/gone"));
        var broken = await RegisterSource(feed: null, "/broken");
        for (var failures = 0; failures < 3; failures++)
        {
            await PollSource(broken);
        }

        Serve(Feed(Item("tur#comment-1", "Av: Tordis", "Takk for sist.")), "/comments");
        await PollSource(await RegisterSource(feed: null, "/comments"));

        // The next source ends up silent too.
        await follower.Follow(Centre, TaskTypes.Silent, "Saken nr17");
        await LoseAPostBeforeItsNumberIsKnown();

        await follower.Follow(Centre, TaskTypes.OnlyComments, "kommentarer fra lesere");
        await follower.Follow(Centre, TaskTypes.MissingPosts, "Min vei");
        await follower.Follow(Centre, TaskTypes.HeldItem, "levende musikk");
        await follower.Follow(Centre, TaskTypes.Stopped, "borte for godt");
        await follower.Follow(Centre, TaskTypes.Failing, "Kan ikke leses");
        follower.AssertAllFollowed("source");
    }

    private async Task LoseAPostBeforeItsNumberIsKnown()
    {
        await using var server = ScriptedServer.Start();
        MockWordPress site = new(server) { ApiFailure = "401 Unauthorized" };
        var post = site.Publish("Min vei");
        var request = new { address = server.At("/feed").AbsoluteUri, label = "WordPress" };
        var source = (await Editor.Post($"/v1/centres/{Centre}/sources", request)).Text("id");
        await PollSource(source);
        post.IsPublic = false;
        site.ApiFailure = null;
        await PollSource(source);
    }
}
