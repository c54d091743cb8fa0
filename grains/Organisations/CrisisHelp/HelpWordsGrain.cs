using NetworkBackend.Shared.Texts;

namespace NetworkBackend.CrisisHelp;

/// <summary>Holds the search words that lead to a helpline, a centre or a page.</summary>
[GrainType("help-words")]
internal sealed class HelpWordsGrain(
    IJournal<HelpWordList, HelpWordsEvent> journal,
    IEventStore store,
    TimeProvider clock
) : EventSourcedGrain<HelpWordList, HelpWordsEvent>(journal), IHelpWordsGrain
{
    public async Task<Outcome<HelpWordsView>> ReplaceEntries(
        Command command,
        ImmutableArray<HelpEntry> entries,
        CancellationToken cancellation
    )
    {
        var centres = entries
            .SelectMany(it => it.LeadsTo)
            .Where(it => it.Kind == HelpKind.Centre)
            .Select(it => new OrganisationId(it.Target))
            .Distinct();
        var unknown = await GrainFactory.CentreQueries.ListUnknownIds([.. centres], cancellation);
        if (HelpWordList.CheckCentresExist(unknown) is { } refusal)
        {
            return refusal;
        }

        var list = JournalJson.Write(entries);
        StoredText text = new(StoredTextFactory.Hash("", list), "", "", list);
        var editsForCentre = await IsEditorOfAnyCentre(command.By, cancellation);
        var outcome = await Record(
            command,
            wordList => wordList.Write(command.By, editsForCentre, entries, text.Hash, clock.GetUtcNow()),
            AppendExtras.None with
            {
                Texts = [text],
                ExtraStatements = [ErasedTexts.DeleteAllExceptStatement(Journal.Stream, [text.Hash])],
            },
            cancellation
        );
        return outcome.Select(it => new HelpWordsView(it.Version, entries, it.State.Changed));
    }

    public async Task<Outcome<HelpWordsView>> Get(CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        if (Journal.LastCommit is not { State.Hash: { } hash } current)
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
