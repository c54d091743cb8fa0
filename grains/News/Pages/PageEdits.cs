using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Pages;

/// <summary>The fields of a page: its title and text in each language.</summary>
internal sealed class PageEdits : IEditedTexts<EditablePage, PageEvent>
{
    public bool KeepsEarlierVersions => true;

    public Statement EmptiedFieldTaskStatement(EditablePage state, RemovalContext context, string field) =>
        RemovalRows.StaffTaskStatement(state.Centre, RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> TextHashesOf(EditablePage state) => state.Texts.Select(it => it.Hash);

    public IEnumerable<FieldText> FieldTextsOf(
        EditablePage state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    ) => FieldText.ExtractFieldTexts(state.Texts.ResolveTexts(texts));

    public (PageEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        EditablePage state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var remaining = FieldText.WithFieldEmptied(field, state.Texts.ResolveTexts(texts));
        PageWritten written = new(remaining.ToTextHashes(), now, Files: state.Files.IsEmpty ? null : state.Files);
        return (written, [.. remaining.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body))]);
    }
}
