namespace NetworkBackend.CrisisHelp;

/// <summary>Holds the search words that lead to a helpline, a centre or a page.</summary>
[GrainType("help-words")]
internal sealed class HelpWordsGrain(
    IJournal<HelpWordList, HelpWordsEvent> journal,
    IEventStore store,
    TimeProvider clock
) : EventSourcedGrain<HelpWordList, HelpWordsEvent>(journal), IHelpWordsGrain
{
    /// <summary>There is one list, and the default words apply until somebody writes it.</summary>
    protected override bool Exists => true;

    public async Task<Outcome<HelpWordsView>> ReplaceEntries(
        Command command,
        ImmutableArray<HelpEntry> entries,
        CancellationToken cancellation
    )
    {
        var unknown = await GrainFactory.CentreQueries.ListUnknownIds(HelpWordList.CentresIn(entries), cancellation);
        if (HelpWordList.CheckCentresExist(unknown) is { } refusal)
        {
            return refusal;
        }

        var editsForCentre = await IsEditorOfAnyCentre(command.By, cancellation);
        return await Execute(
            command,
            it => it.Write(command.By, editsForCentre, entries, clock.GetUtcNow()),
            after => new HelpWordsView(after.Version, entries, after.State.Changed),
            cancellation
        );
    }

    public async Task<Outcome<HelpWordsView>> Get(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.Hash is not { } hash)
        {
            return new HelpWordsView(0, DefaultHelpWords.All, null);
        }

        var texts = await store.ReadTexts(Journal.Stream, [hash], cancellation);
        var entries = texts.TryGetValue(hash, out var text)
            ? JournalJson.Read<ImmutableArray<HelpEntry>>(text.Body)
            : DefaultHelpWords.All;
        return new HelpWordsView(current.Version, entries, current.State.Changed);
    }

    private async Task<bool> IsEditorOfAnyCentre(Caller by, CancellationToken cancellation)
    {
        if (by.Organisation is not { } organisation || !by.MayEditFor(organisation))
        {
            return false;
        }

        var notCentres = await GrainFactory.CentreQueries.ListUnknownIds([organisation], cancellation);
        return notCentres.IsEmpty;
    }
}
