using NetworkBackend.Journals;

namespace NetworkBackend.Tests.Journals;

public class RecordingCommands
{
    private readonly HeldStore _store = new();
    private readonly SeatsGrain _grain;

    public RecordingCommands() => _grain = new(_store);

    [Fact]
    public async Task a_command_returns_the_new_state_version_and_event_position()
    {
        var outcome = await _grain.Take("a");
        Assert.Equal(
            (1, 1, "a", false),
            (outcome.Value!.Version, outcome.Position, outcome.Value.State.Taken.Single(), outcome.Replayed)
        );
    }

    [Fact]
    public async Task a_repeated_command_replays_its_original_result_and_state()
    {
        await _grain.Take("a");
        await _grain.Take("b");
        var again = await _grain.Take("a", "take-a");
        Assert.Equal((1, 1, true), (again.Value!.Version, again.Position, again.Replayed));
        Assert.Equal(["a"], again.Value.State.Taken.ToArray());
    }

    [Fact]
    public async Task a_repeated_command_is_replayed_after_a_new_activation()
    {
        await _grain.Take("a");
        await _grain.Take("b");
        Assert.Equal(
            (1, true),
            await new SeatsGrain(_store).Take("a", "take-a") is var again
                ? (again.Value!.Version, again.Replayed)
                : default
        );
    }

    [Fact]
    public async Task a_repeated_command_is_replayed_even_if_a_new_decision_would_refuse()
    {
        await _grain.Take("a");
        await _grain.Take("b");
        Assert.Equal(Seats.Full, (await _grain.Take("c")).Refusal);
        Assert.True((await _grain.Take("c", "take-b")).Replayed);
    }

    [Fact]
    public async Task a_command_that_changed_nothing_is_replayed_too()
    {
        await _grain.Take("a");
        var first = await _grain.Take("a", "second");
        await _grain.Take("b");
        var again = await _grain.Take("a", "second");
        Assert.Equal((1, 1, false), (first.Value!.Version, first.Position, first.Replayed));
        Assert.Equal((1, 1, true), (again.Value!.Version, again.Position, again.Replayed));
    }

    [Fact]
    public async Task a_refused_command_is_not_stored()
    {
        await _grain.Take("a");
        await _grain.Take("b");
        await _grain.Take("c");
        Assert.Null(_store.Database.Find("take-c"));
    }

    [Fact]
    public async Task a_command_id_reused_with_another_fingerprint_is_refused()
    {
        await _grain.Take("a", "one", fingerprint: "a");
        Assert.Equal(CommonRefusals.Mismatch, (await _grain.Take("b", "one", fingerprint: "b")).Refusal);
    }

    [Fact]
    public async Task a_command_id_used_on_another_stream_is_refused()
    {
        SeatsGrain elsewhere = new(_store, stream: "seats/s:2");
        await elsewhere.Take("a", "one");
        Assert.Equal(CommonRefusals.Mismatch, (await _grain.Take("a", "one")).Refusal);
        Assert.Equal((0, 1), (_store.Database.VersionOf(SeatsGrain.Stream), _store.Database.VersionOf("seats/s:2")));
    }

    [Fact]
    public async Task a_repeat_is_refused_while_the_first_attempt_is_in_progress()
    {
        _store.IsHolding = true;
        var first = _grain.Take("a");
        Assert.Equal(CommonRefusals.InProgress, (await _grain.Take("a")).Refusal);
        _store.Let();
        await first.Succeeds();
    }

    [Fact]
    public async Task a_command_id_can_be_retried_after_a_failed_append()
    {
        _store.IsHolding = true;
        var first = _grain.Take("a");
        _store.Fail();
        await Assert.ThrowsAsync<StorageException>(() => first);
        _store.IsHolding = false;
        Assert.Equal(
            (1, false),
            await _grain.Take("a") is var outcome ? (outcome.Value!.Version, outcome.Replayed) : default
        );
    }

    [Fact]
    public async Task a_retry_is_replayed_if_the_failed_append_was_committed()
    {
        _store.IsHolding = true;
        var first = _grain.Take("a");
        _store.Fail(afterCommit: true);
        await Assert.ThrowsAsync<StorageException>(() => first);
        _store.IsHolding = false;
        Assert.Equal(
            (1, true),
            await _grain.Take("a") is var outcome ? (outcome.Value!.Version, outcome.Replayed) : default
        );
    }

    [Fact]
    public async Task expecting_a_new_stream_that_exists_is_refused_with_the_current_version()
    {
        await _grain.Take("a");
        var refusal = (await _grain.Take("b", expected: 0)).Refusal;
        Assert.Equal(
            (RefusalKind.Stale, "precondition.exists", 1L),
            (refusal!.Kind, refusal.Code, refusal.CurrentVersion!.Value)
        );
    }

    [Fact]
    public async Task a_stale_expected_version_is_refused_with_the_current_version()
    {
        await _grain.Take("a");
        await _grain.Take("b");
        Assert.Equal(
            ("precondition.failed", 2L),
            (await _grain.Take("a", "late", expected: 1)).Refusal is { } refusal
                ? (refusal.Code, refusal.CurrentVersion!.Value)
                : default
        );
    }

    [Fact]
    public async Task a_command_with_the_current_expected_version_succeeds()
    {
        await _grain.Take("a");
        await _grain.Take("b", expected: 1).Succeeds();
    }

    [Fact]
    public async Task a_repeated_command_is_replayed_even_with_a_stale_expected_version()
    {
        await _grain.Take("a", expected: 0);
        Assert.True((await _grain.Take("a", expected: 0)).Replayed);
    }

    [Fact]
    public async Task a_lagging_grain_reloads_when_a_command_expects_a_newer_version()
    {
        SeatsGrain other = new(_store);
        await other.Take("a");
        await _grain.Take("b");
        await other.Take("b", "again", expected: 2).Succeeds();
    }
}
