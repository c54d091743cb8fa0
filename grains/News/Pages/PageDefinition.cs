using System.Collections.Immutable;
using NetworkBackend.Changes;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Pages;

/// <summary>Maps a page's events to state and read-model rows.</summary>
internal sealed class PageDefinition : IAggregateDefinition<EditablePage, PageEvent>
{
    public string Name => "page";

    public char Prefix => 'g';

    public EditablePage Empty => EditablePage.None;

    public ImmutableArray<string> Tables { get; } = ["page_text", "change", FileUses.Table, SearchDocument.Table];

    public ImmutableArray<string> Writing { get; } = ["page.written"];

    public int SnapshotForm => 1;

    public EditablePage With(EditablePage state, PageEvent change) => state.With(change);

    public string AuditSentence(string id, PageEvent change) =>
        change switch
        {
            PageWritten => $"wrote the page {id}",
            PageRemoved => $"removed the page {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<EditablePage, PageEvent> applied) =>
        (applied.After.Centre ?? applied.Before.Centre) is { } centre ? [centre] : [];

    public ImmutableArray<Statement> Rows(AppliedEvent<EditablePage, PageEvent> applied) =>
        [
            Statement.Of($"DELETE FROM page_text WHERE page_id = {applied.Id}"),
            .. applied.After.Texts.Select(
                (text, i) =>
                    Statement.Of(
                        $"""
                        INSERT INTO page_text (page_id, place, language, hash, version, changed, centre, files)
                        VALUES ({applied.Id}, {i}, {text.Language}, {text.Hash}, {applied.Version}, {applied.After.Changed}, {applied.After.Centre?.Value}, {(
                            applied.After.Files.IsEmpty ? null : JournalJson.Write(applied.After.Files)
                        )})
                        """
                    )
            ),
            PublicChanges.Of(
                applied.Change is PageRemoved ? "page.removed" : "page.written",
                "page",
                applied.Id,
                applied.Version,
                applied.At,
                applied.Change is PageRemoved
            ),
            .. FileRows(applied),
            .. SearchDocument.Rows(
                $"page/g:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Before),
                SearchDocumentOf(applied.After)
            ),
        ];

    public static ImmutableArray<Statement> FileRows(AppliedEvent<EditablePage, PageEvent> applied)
    {
        var before = (applied.Before.Files, PictureAudience.Everybody);
        var after = (applied.After.Files, PictureAudience.Everybody);
        return FileUses.Rows("page", applied.Id, before, after, areEarlierPublic: false);
    }

    private static SearchDocument? SearchDocumentOf(EditablePage of) =>
        of.Texts.IsEmpty
            ? null
            : new()
            {
                Kind = ThingKind.Page,
                Known = of.Changed,
                Texts =
                [
                    .. of.Texts.Select(it => new SearchDocumentText(it.Language, it.Hash, Title: null, Text: null)),
                ],
                Files = of.Files,
                Centres = of.Centre is { } centre ? [centre] : [],
            };
}
