using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Journals;

public class StoringAndErasingTexts
{
    private readonly HeldStore _store = new();
    private readonly KeptSnapshot _snapshot = new();
    private readonly SeatsGrain _grain;

    public StoringAndErasingTexts() => _grain = new(_store, _snapshot);

    [Fact]
    public async Task a_decision_stores_only_the_texts_that_its_events_name()
    {
        var named = StoredTextFactory.ToSalted("Kari");
        var unnamed = StoredTextFactory.ToSalted("Ola");

        await Run("first", it => it.Take(named.Hash).Storing(named, unnamed));

        Assert.Equal([named], StoredAmong(named, unnamed));
    }

    [Fact]
    public async Task a_refused_command_stores_no_text()
    {
        await _grain.Take("a");
        await _grain.Take("b");
        var text = StoredTextFactory.ToSalted("Kari");

        var outcome = await Run("third", it => it.Take(text.Hash).Storing(text));

        Assert.Equal(Seats.Full, outcome.Refusal);
        Assert.Empty(StoredAmong(text));
    }

    [Fact]
    public async Task a_repeated_command_stores_no_text_with_a_second_salt()
    {
        var first = StoredTextFactory.ToSalted("Kari");
        var second = StoredTextFactory.ToSalted("Kari");
        await Run("same", it => it.Take(first.Hash).Storing(first));

        var repeated = await Run("same", it => it.Take(second.Hash).Storing(second));

        Assert.True(repeated.Replayed);
        Assert.Equal([first], StoredAmong(first, second));
    }

    [Fact]
    public async Task an_erasure_removes_the_snapshot_before_the_decision_that_is_appended()
    {
        await _grain.Take("a");
        _snapshot.Saved = new();
        var hadSnapshot = true;

        await Run("erase", seats =>
        {
            hadSnapshot = _snapshot.Saved is not null;
            return seats.Take("b").Erasing("hash");
        });

        Assert.False(hadSnapshot);
    }

    [Fact]
    public async Task a_preparation_appends_nothing_and_the_journal_decides_again_after_it()
    {
        var isPrepared = false;

        var outcome = await Run("late", it => isPrepared ? it.Take("a") : Decision<SeatEvent>.After(Prepare));

        Assert.Equal(["a"], outcome.Value!.State.Taken.ToArray());
        Assert.Equal(1, _store.Appends);

        Task Prepare()
        {
            isPrepared = true;
            return Task.CompletedTask;
        }
    }

    [Fact]
    public void a_following_decision_keeps_the_texts_and_erasures_of_both()
    {
        var first = StoredTextFactory.FromBody("first");
        var second = StoredTextFactory.FromBody("second");

        var both = Decision
            .Of<SeatEvent>()
            .Storing(first)
            .Deleting("old")
            .Then(_ => Decision.Of<SeatEvent>().Storing(second).Erasing("older"));

        Assert.Equal([first, second], both.Texts.ToArray());
        Assert.Equal(2, both.Erasures.Length);
    }

    private Task<Outcome<Versioned<Seats>>> Run(string id, Func<Seats, Decision<SeatEvent>> decide)
    {
        Command command = new(Caller.System, id, Fingerprint: "");
        return HeldStore.Turn(() =>
            _grain.Journal.Record(command, decide, CommandOptions.None, CancellationToken.None)
        );
    }

    private StoredText[] StoredAmong(params StoredText[] texts) =>
        [.. _store.Database.Texts(SeatsGrain.Stream, [.. texts.Select(it => it.Hash)]).Values];
}
