using NetworkBackend.Tests.Sources;
using NetworkBackend.Waiting;

namespace NetworkBackend.Tests.Attention.Desk;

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

        await follower.Follow(Centre, WaitingTypes.HeldItem, "levende musikk");
        await follower.Follow(Centre, WaitingTypes.Silent, "Saken nr17");
        await follower.Follow(Centre, WaitingTypes.Stopped, "borte for godt");
        await follower.Follow(Centre, WaitingTypes.Failing, "Kan ikke leses");
        follower.AssertAllFollowed("source");
    }
}
