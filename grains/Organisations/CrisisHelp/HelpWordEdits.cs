using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.CrisisHelp;

/// <summary>
/// The help words are one field, because entries have no ids. The program's own words take its place.
/// </summary>
internal sealed class HelpWordEdits : IEditedTexts<HelpWordList, HelpWordsEvent>
{
    private const string Entries = "entries";

    public Statement EmptiedFieldTaskStatement(HelpWordList state, RemovalContext context, string field) =>
        RemovalRows.StaffTaskStatement(organisation: null, RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> TextHashesOf(HelpWordList state) => state.Hash is { } hash ? [hash] : [];

    public IEnumerable<FieldText> FieldTextsOf(
        HelpWordList state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    ) =>
        from hash in TextHashesOf(state).Where(texts.ContainsKey)
        from entry in JournalJson.Read<ImmutableArray<HelpEntry>>(texts[hash].Body)
        from text in HelpEntryFields.All.Values(entry)
        select new FieldText(Entries, text);

    public (HelpWordsEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        HelpWordList state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var text = HelpWordList.ToStoredText(DefaultHelpWords.All);
        return (new HelpWordsWritten(text.Hash, now), [text]);
    }
}
