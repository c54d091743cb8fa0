using System.Collections.Immutable;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Pages;

/// <summary>The fields of a page: its title and text in each language.</summary>
internal sealed class PageEdits : IEditedTexts<EditablePage, PageEvent>
{
    public bool KeepsVersions => true;

    public Statement AddTask(EditablePage state, RemovalContext context, string field) =>
        RemovalRows.AddTask(state.Centre, RestoreTaskTypes.Texts, context.Stream, field);

    public IEnumerable<string> Hashes(EditablePage state) => state.Texts.Select(it => it.Hash);

    public IEnumerable<FieldText> Fields(
        EditablePage state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    ) => FieldText.Of(state.Texts.In(texts));

    public (PageEvent Change, ImmutableArray<StoredText> Texts) Empty(
        EditablePage state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    )
    {
        var remaining = FieldText.Without(field, state.Texts.In(texts));
        PageWritten written = new(remaining.Hashes(), now, Files: state.Files.IsEmpty ? null : state.Files);
        return (written, [.. remaining.Select(it => WrittenText.Searched(it.Title, it.Body))]);
    }
}
