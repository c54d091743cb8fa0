using NetworkBackend.Journals;

namespace NetworkBackend.Tests.Journals;

public class WakingUp
{
    private readonly HeldStore _store = new();
    private readonly KeptSnapshot _snapshot = new();

    [Fact]
    public async Task a_new_activation_loads_all_recorded_events()
    {
        await new SeatsGrain(_store).Take("a");
        Assert.Equal(["a", "b"], (await new SeatsGrain(_store).Take("b")).Value!.State.Taken.ToArray());
    }

    [Fact]
    public async Task a_new_activation_loads_undelivered_outbox_messages()
    {
        await new SeatsGrain(_store).Take("a");
        SeatsGrain woken = new(_store);
        await woken.Journal.Load(CancellationToken.None);
        Assert.Equal("a", woken.Journal.UndeliveredMessages[1]);
    }

    [Fact]
    public async Task a_new_activation_loads_no_delivered_outbox_message()
    {
        SeatsGrain grain = new(_store);
        await grain.Take("a");
        await grain.Journal.MarkDelivered(1, CancellationToken.None);
        SeatsGrain woken = new(_store);
        await woken.Journal.Load(CancellationToken.None);
        Assert.Equal(
            (true, true),
            (grain.Journal.UndeliveredMessages.IsEmpty, woken.Journal.UndeliveredMessages.IsEmpty)
        );
    }

    [Fact]
    public async Task a_failed_load_is_retried_by_the_next_command()
    {
        SeatsGrain grain = new(_store);
        _store.FailingReads = 1;
        await Assert.ThrowsAsync<StorageException>(() => grain.Take("a"));
        await grain.Take("a").Succeeds();
    }

    [Fact]
    public async Task a_new_activation_starts_from_the_snapshot()
    {
        await Fill();
        _snapshot.Saved = new()
        {
            Version = 100,
            Form = 1,
            State = """{"taken":["from the snapshot"]}""",
        };
        Assert.Equal(
            ["from the snapshot", "b"],
            (await new SeatsGrain(_store, _snapshot).Take("b")).Value!.State.Taken.ToArray()
        );
    }

    [Fact]
    public async Task a_snapshot_of_another_format_version_is_ignored()
    {
        await Fill();
        _snapshot.Saved = new()
        {
            Version = 100,
            Form = 1,
            State = """{"taken":["from the snapshot"]}""",
        };
        SeatsGrain woken = new(_store, _snapshot, form: 2);
        await woken.Journal.Load(CancellationToken.None);
        Assert.Equal(
            (100, "x"),
            (woken.Journal.LastCommit.State.Taken.Length, woken.Journal.LastCommit.State.Taken[0])
        );
    }

    [Fact]
    public async Task a_stream_of_1100_events_is_loaded_completely()
    {
        await Fill(1_100);
        SeatsGrain woken = new(_store);
        await woken.Journal.Load(CancellationToken.None);
        Assert.Equal((1_100, 1_100), (woken.Journal.LastCommit.Version, woken.Journal.LastCommit.State.Taken.Length));
    }

    [Fact]
    public async Task a_refresh_loads_events_written_by_another_activation()
    {
        SeatsGrain lagging = new(_store);
        await lagging.Journal.Load(CancellationToken.None);
        await new SeatsGrain(_store).Take("a");
        await lagging.Journal.ReadNewEvents(CancellationToken.None);
        Assert.Equal((1, "a"), (lagging.Journal.LastCommit.Version, lagging.Journal.UndeliveredMessages[1]));
    }

    [Fact]
    public async Task the_state_at_an_earlier_version_can_be_read()
    {
        SeatsGrain grain = new(_store);
        await grain.Take("a");
        await grain.Take("b");
        Assert.Equal(["a"], (await grain.Journal.ReadStateAtVersion(1, CancellationToken.None)).Taken.ToArray());
    }

    /// <summary>Makes the stream as long as one that has a snapshot.</summary>
    private async Task Fill(int events = 100)
    {
        SeatsGrain grain = new(_store);
        for (var i = 0; i < events; i++)
        {
            await grain.Journal.Record(
                new(Callers.Caller.System, $"{i}", ""),
                _ => new SeatTaken("x"),
                CommandOptions.None,
                CancellationToken.None
            );
        }
    }
}

public class TakingSnapshots
{
    [Fact]
    public async Task a_snapshot_is_saved_every_hundred_events()
    {
        HeldStore store = new();
        KeptSnapshot snapshot = new();
        SeatsGrain grain = new(store, snapshot);
        for (var i = 0; i < 250; i++)
        {
            await grain.Journal.Record(
                new(Callers.Caller.System, $"{i}", ""),
                _ => new SeatTaken("x"),
                CommandOptions.None,
                CancellationToken.None
            );
        }

        Assert.Equal((200, 1), (snapshot.Saved!.Version, snapshot.Saved.Form));
    }
}
