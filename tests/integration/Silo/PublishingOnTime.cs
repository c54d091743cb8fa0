using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo;

[Trait("Size", "long")]
public sealed class PublishingOnTime
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly Caller editor = TestCaller.Editor(kbt);
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task a_scheduled_update_is_published_automatically_and_not_early(DatabaseKind kind)
    {
        SetClock clock = new(TestClock.OrdinaryDay);
        var due = clock.Now.AddSeconds(1);
        await using var database = await DemoDatabase.Create(kind, clock.Now);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var before = await silo.Grains.Feed(FeedId.All).GetNewestEntries(none);
        await Write(silo, "upd-ontime0001", due);
        await Write(silo, "upd-ontime0002", due.AddDays(1));
        var meanwhile = await silo.Grains.Feed(FeedId.All).GetNewestEntries(none);
        Assert.True(meanwhile.Version == before.Version, "an update was published before its time");

        clock.Now = due;
        var after = await silo.Grains.Feed(FeedId.All).GetNewestEntriesWhenChanged(before.Version, none);

        Assert.Equal("upd-ontime0001", after!.Entries[0].Update.Value);
        Assert.Equal(due, after.Entries[0].Published);
        Assert.Equal(
            UpdateState.Draft,
            (await silo.Grains.Update(new("upd-ontime0002")).Get(editor, none)).Value!.State
        );
    }

    [Theory, OnDatabases]
    public async Task an_update_due_during_downtime_is_published_at_the_next_start(DatabaseKind kind)
    {
        SetClock clock = new(TestClock.OrdinaryDay);
        var due = clock.Now.AddSeconds(1);
        await using var database = await DemoDatabase.Create(kind, clock.Now);
        await using (var first = await SiloHost.Start(database, with: clock.Set))
        {
            await Write(first, "upd-ontime0003", due);
        }

        clock.Now = due;
        await using var second = await SiloHost.Start(database, with: clock.Set);

        var update = (await second.Grains.Update(new("upd-ontime0003")).Get(Caller.Public, none)).Value!;
        Assert.Equal((UpdateState.Published, null), (update.State, update.PublishAt));
        Assert.Single((await second.Grains.Feed(FeedId.OfCentre(kbt)).GetNewestEntries(none)).Entries, entry =>
            entry.Update.Value == "upd-ontime0003"
        );
    }

    private static async Task Write(SiloHost silo, string id, DateTimeOffset at)
    {
        var outcome = await silo
            .Grains.Update(new(id))
            .CreateDraft(
                new(editor, id, id),
                new(kbt, new([new("nb", "Senere", "Tekst.")], [], [], []), [], PublishAt: new(at, null)),
                none
            );
        Assert.Equal(UpdateState.Draft, outcome.Value?.State);
    }
}
