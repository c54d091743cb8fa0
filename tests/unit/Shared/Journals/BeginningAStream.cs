namespace NetworkBackend.Tests.Journals;

/// <summary>A command that usually begins its stream is tried without a read.</summary>
public class BeginningAStream
{
    private readonly HeldStore _store = new();

    [Fact]
    public async Task the_first_commands_on_a_new_stream_need_no_database_read()
    {
        SeatsGrain grain = new(_store);
        _store.FailingReads = 1;

        Assert.Equal(1, (await Begin(grain, "a")).Value!.Version);
        Assert.Equal(2, (await grain.Take("b")).Value!.Version);
        Assert.Equal(1, _store.FailingReads);
    }

    [Fact]
    public async Task a_command_is_decided_again_if_the_stream_already_has_events()
    {
        await new SeatsGrain(_store).Take("a");

        Assert.Equal(["a", "b"], (await Begin(new(_store), "b")).Value!.State.Taken.ToArray());
        Assert.Equal(Seats.Full, (await Begin(new(_store), "c")).Refusal);
    }

    [Fact]
    public async Task a_repeated_first_command_replays_its_result()
    {
        await Begin(new(_store), "a");

        var again = await Begin(new(_store), "a");

        Assert.Equal((1, true), (again.Value!.Version, again.Replayed));
    }

    [Fact]
    public async Task a_refusal_based_on_the_assumed_empty_state_is_decided_again_on_the_stored_state()
    {
        await new SeatsGrain(_store).Take("a");

        var outcome = await Begin(new(_store), "b", it => it.Taken.IsEmpty ? Seats.Full : it.Take("b"));

        Assert.Equal(2, outcome.Value!.Version);
    }

    [Fact]
    public async Task a_second_command_waits_for_the_first_append()
    {
        SeatsGrain grain = new(_store);
        _store.IsHolding = true;
        var first = Begin(grain, "a");
        var second = Begin(grain, "b");
        Assert.Equal(1, _store.Appends);

        _store.IsHolding = false;
        _store.Let();

        Assert.Equal((1, 2), ((await first).Value!.Version, (await second).Value!.Version));
    }

    private static Task<Outcome<Versioned<Seats>>> Begin(
        SeatsGrain grain,
        string who,
        Func<Seats, Decision<SeatEvent>>? decide = null
    ) =>
        HeldStore.Turn(() =>
            grain.Journal.Record(
                new(Caller.System, $"take-{who}", ""),
                decide ?? (it => it.Take(who)),
                CommandOptions.IsLikelyFirstAppend,
                CancellationToken.None
            )
        );
}
