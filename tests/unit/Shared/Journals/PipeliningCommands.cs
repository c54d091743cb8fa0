using NetworkBackend.Journals;

namespace NetworkBackend.Tests.Journals;

/// <summary>Commands that are decided while earlier ones are still being written.</summary>
public class PipeliningCommands
{
    private readonly HeldStore _store = new() { IsHolding = true };
    private readonly SeatsGrain _grain;

    public PipeliningCommands() => _grain = new(_store);

    [Fact]
    public void a_command_continues_on_the_thread_that_completes_its_append()
    {
        var taking = _grain.Take("a");
        var thread = 0;
        _ = taking.ContinueWith(
            _ => thread = Environment.CurrentManagedThreadId,
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );

        _store.Let();

        Assert.Equal(Environment.CurrentManagedThreadId, thread);
    }

    [Fact]
    public async Task two_commands_are_appended_without_waiting_for_each_other()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("b");
        Assert.Equal(2, _store.Appends);
        _store.Let();
        _store.Let();
        Assert.Equal((1, 2), ((await first).Value!.Version, (await second).Value!.Version));
    }

    [Fact]
    public async Task each_pipelined_command_returns_the_state_after_its_own_event()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("b");
        _store.Let();
        _store.Let();
        Assert.Equal(["a"], (await first).Value!.State.Taken.ToArray());
        Assert.Equal(["a", "b"], (await second).Value!.State.Taken.ToArray());
    }

    [Fact]
    public async Task a_command_completes_only_after_its_event_is_durable()
    {
        var first = _grain.Take("a");
        Assert.Equal((false, 0), (first.IsCompleted, _grain.Journal.LastCommit.Version));
        _store.Let();
        await first;
        Assert.Equal(1, _grain.Journal.LastCommit.Version);
    }

    [Fact]
    public async Task a_refusal_waits_until_the_events_behind_the_refusal_are_durable()
    {
        Task<Outcome<Versioned<Seats>>>[] taking = [_grain.Take("a"), _grain.Take("b"), _grain.Take("c")];
        _store.Let();
        Assert.False(taking[2].IsCompleted);
        _store.Let();
        Assert.Equal(Seats.Full, (await taking[2]).Refusal);
    }

    [Fact]
    public async Task a_refusal_is_decided_again_when_an_earlier_append_fails()
    {
        Task<Outcome<Versioned<Seats>>>[] taking = [_grain.Take("a"), _grain.Take("b"), _grain.Take("c")];
        _store.IsHolding = false;
        _store.Let();
        _store.Fail();
        Assert.Equal(["a", "c"], (await taking[2]).Value!.State.Taken.ToArray());
    }

    [Fact]
    public async Task a_command_based_on_a_failed_append_is_decided_again()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("b");
        _store.IsHolding = false;
        _store.Fail();
        _store.Let();
        await Assert.ThrowsAsync<StorageException>(() => first);
        Assert.Equal(
            (1, "b"),
            await second is var outcome ? (outcome.Value!.Version, outcome.Value.State.Taken.Single()) : default
        );
    }

    [Fact]
    public async Task pipelined_commands_are_decided_again_when_another_activation_wrote_first()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("b");
        _store.IsHolding = false;
        await new SeatsGrain(_store).Take("x");
        _store.Let();
        _store.Let();
        Assert.Single(await Task.WhenAll(first, second), it => it.Refusal == Seats.Full);
        Assert.Equal(2, _store.Database.VersionOf(SeatsGrain.Stream));
    }

    [Fact]
    public async Task a_command_is_never_appended_after_an_event_that_its_decision_did_not_see()
    {
        // The first is overtaken at version 1; the second expects version 1, and finds one, but not the one it knows.
        var first = _grain.Take("a");
        var second = _grain.Take("a", "again");
        var other = new SeatsGrain(_store).Take("x");
        _store.IsHolding = false;
        _store.LetAllBackwards();
        await Task.WhenAll(first, second, other);
        Assert.Single(_store.Database.Events(SeatsGrain.Stream), it => it.Command == "take-a");
    }

    [Fact]
    public async Task the_outbox_is_complete_when_appends_finish_out_of_order()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("b");
        _store.LetAllBackwards();
        await Task.WhenAll(first, second);
        Assert.Equal([1L, 2L], _grain.Journal.UndeliveredMessages.Keys);
    }

    [Fact]
    public async Task the_outbox_is_complete_when_a_commits_reply_is_lost()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("b");
        _store.Fail(afterCommit: true);
        _store.Let();
        await Assert.ThrowsAsync<StorageException>(() => first);
        await second;
        Assert.Equal([1L, 2L], _grain.Journal.UndeliveredMessages.Keys);
    }

    [Fact]
    public async Task a_reader_waits_for_the_result_of_a_pending_append()
    {
        var taking = _grain.Take("a");
        var looking = HeldStore.Turn(Look);
        Assert.False(looking.IsCompleted);
        _store.Let();
        Assert.Equal(1, await looking);
        await taking;
    }

    [Fact]
    public async Task a_reader_reloads_from_the_database_after_a_commits_reply_is_lost()
    {
        var taking = _grain.Take("a");
        _store.Fail(afterCommit: true);
        await Assert.ThrowsAsync<StorageException>(() => taking);
        Assert.Equal(1, await HeldStore.Turn(Look));
    }

    [Fact]
    public async Task a_no_op_based_on_a_failed_append_is_decided_again()
    {
        var first = _grain.Take("a");
        var second = _grain.Take("a", "again");
        _store.IsHolding = false;
        _store.Fail();
        _store.Let();
        await Assert.ThrowsAsync<StorageException>(() => first);
        Assert.Equal((1, 1), await second is var outcome ? (outcome.Value!.Version, outcome.Position) : default);
    }

    [Fact]
    public async Task cancelling_the_caller_does_not_cancel_the_append()
    {
        using CancellationTokenSource impatience = new();
        var taking = HeldStore.Turn(() =>
            _grain.Journal.Record(
                new(Callers.Caller.System, "take-a", ""),
                it => it.Take("a"),
                CommandOptions.None,
                impatience.Token
            )
        );
        await impatience.CancelAsync();
        _store.Let();
        await taking;
        Assert.Equal(1, _store.Database.VersionOf(SeatsGrain.Stream));
    }

    private async Task<long> Look()
    {
        await _grain.Journal.WaitForCommitsInFlight(CancellationToken.None);
        return _grain.Journal.LastCommit.Version;
    }
}
