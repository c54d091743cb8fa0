using NetworkBackend.Files;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Pages;

/// <summary>The texts and files of a page.</summary>
internal sealed class PageParts : IPublicParts<EditablePage, PageEvent>
{
    /// <summary>True also for a hidden page, because a restore can go back to when it was public.</summary>
    public bool IsPublic(EditablePage state) => state.Exists;

    public bool IsPublicEdit(PageEvent change) => change is PageWritten;

    public IEnumerable<string> TextHashesOf(EditablePage state) => state.Texts.Select(it => it.Hash);

    public IEnumerable<PublicPart<EditablePage, PageEvent>> PartsOf(
        EditablePage state,
        ImmutableDictionary<string, StoredText> texts
    ) =>
        [
            .. PublicParts.ForLanguages(state, texts, it => it.Texts, TextsEvent),
            .. state.Files.Index().Select(it => PartOfFile(it.Index, it.Item)),
        ];

    public IEnumerable<Statement> TaskStatements(EditablePage state, string stream, HiddenPartKey part) =>
        [part.TaskStatement(state.Centre, stream)];

    private static PublicPart<EditablePage, PageEvent> PartOfFile(int place, FileId file)
    {
        return new($"{PartKeys.File},{file}", file.Value, Write) { File = file };

        PartChange<PageEvent> Write(PartWrite<EditablePage> write)
        {
            var files = PublicParts.WithOrWithout(write.State.Files, write.IsHiding, place, file, it => it == file);
            return new(WrittenEvent(write.State.Texts, files, write.Now));
        }
    }

    private static PageEvent TextsEvent(PartWrite<EditablePage> write, ImmutableArray<TextHash> texts) =>
        WrittenEvent(texts, write.State.Files, write.Now);

    private static PageWritten WrittenEvent(
        ImmutableArray<TextHash> texts,
        ImmutableArray<FileId> files,
        DateTimeOffset now
    ) => new(texts, now, Files: files.IsEmpty ? null : files);
}
