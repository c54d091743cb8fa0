using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo;

[Trait("Size", "long")]
public sealed class EndingPins
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly FeedId feed = FeedId.OfCentre(kbt);
    private static readonly Caller editor = TestCaller.Editor(kbt);
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task a_pin_expires_automatically_and_feed_watchers_are_notified(DatabaseKind kind)
    {
        SetClock clock = new(TestClock.OrdinaryDay);
        var due = clock.Now.AddSeconds(1);
        await using var database = await DemoDatabase.Create(kind, clock.Now);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var update = await Publish(silo, "upd-pinned00001");
        var pinned = await Pin(silo, update, due);
        var other = await Pin(silo, await Publish(silo, "upd-pinned00002"), due.AddDays(1));
        var before = await silo.Grains.Feed(feed).GetNewestEntries(none);
        Assert.True(before.Version >= other.Version && pinned.Version < other.Version);
        Assert.Equal(["upd-pinned00002", "upd-pinned00001"], before.Pinned.Select(it => it.Update.Value));

        clock.Now = due;
        var after = await silo.Grains.Feed(feed).GetNewestEntriesWhenChanged(before.Version, none);

        Assert.Equal(["upd-pinned00002"], after!.Pinned.Select(it => it.Update.Value));
        Assert.Contains(after.Entries, it => it.Update == update && it.PinnedUntil is null);
    }

    [Theory, OnDatabases]
    public async Task a_pin_due_during_downtime_expires_at_the_next_start(DatabaseKind kind)
    {
        SetClock clock = new(TestClock.OrdinaryDay);
        var due = clock.Now.AddSeconds(1);
        await using var database = await DemoDatabase.Create(kind, clock.Now);
        await using (var first = await SiloHost.Start(database, with: clock.Set))
        {
            var update = await Publish(first, "upd-pinned00003");
            await Pin(first, update, due);
        }

        clock.Now = due;
        await using var second = await SiloHost.Start(database, with: clock.Set);

        var window = await second.Grains.Feed(feed).GetNewestEntries(none);
        Assert.Empty(window.Pinned);
        Assert.Contains(window.Entries, it => it.Update.Value == "upd-pinned00003");
    }

    [Theory, OnDatabases]
    public async Task withdrawing_an_update_removes_its_pin(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var update = await Publish(silo, "upd-pinned00004");
        await Pin(silo, update, TestClock.Now.AddDays(1));

        await silo.Grains.Update(update).Withdraw(By("w"), "Feil", none).Succeeds();

        Assert.Empty((await silo.Grains.Feed(feed).GetNewestEntries(none)).Pinned);
        Assert.Equal(
            "feed.no_entry",
            (await silo.Grains.Feed(feed).PinEntry(By("again"), update, new(TestClock.Now.AddDays(1), null), none))
                .Refusal
                ?.Code
        );
    }

    /// <summary>A repeat gives the first answer again, whatever happened since.</summary>
    [Theory, OnDatabases]
    public async Task replaying_a_pin_command_does_not_undo_an_unpin(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var (update, until) = (await Publish(silo, "upd-pinned00005"), TestClock.Now.AddDays(1));
        await Pin(silo, update, until);
        var again = await silo.Grains.Feed(feed).PinEntry(By("same"), update, new(until, null), none);
        Assert.Equal((until, false), (again.Value!.Until, again.Replayed));
        await silo.Grains.Feed(feed).UnpinEntry(By("off"), update, none).Succeeds();

        foreach (var command in new[] { $"pin-{update}", "same" })
        {
            var repeated = await silo.Grains.Feed(feed).PinEntry(By(command), update, new(until, null), none);
            Assert.Equal((until, true), (repeated.Value!.Until, repeated.Replayed));
        }

        Assert.Empty((await silo.Grains.Feed(feed).GetNewestEntries(none)).Pinned);
    }

    private static async Task<UpdateId> Publish(SiloHost silo, string id)
    {
        var update = silo.Grains.Update(new(id));
        await update.CreateDraft(By(id), new(kbt, new([new("nb", "Nytt", "Tekst.")], [], [], []), []), none).Succeeds();
        await update.Publish(By($"{id}-out"), none).Succeeds();
        return new(id);
    }

    private static async Task<FeedPin> Pin(SiloHost silo, UpdateId update, DateTimeOffset until)
    {
        var outcome = await silo.Grains.Feed(feed).PinEntry(By($"pin-{update}"), update, new(until, null), none);
        Assert.True(outcome.Succeeded, outcome.Refusal?.Code);
        return outcome.Value;
    }

    private static Command By(string id) => new(editor, id, "");
}
