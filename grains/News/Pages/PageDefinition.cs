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

    public string Act(string id, PageEvent change) =>
        change switch
        {
            PageWritten => $"wrote the page {id}",
            PageRemoved => $"removed the page {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<EditablePage, PageEvent> it) =>
        (it.After.Centre ?? it.Before.Centre) is { } centre ? [centre] : [];

    public ImmutableArray<Statement> Rows(AppliedEvent<EditablePage, PageEvent> it) =>
        [
            Statement.Of($"DELETE FROM page_text WHERE page_id = {it.Id}"),
            .. it.After.Texts.Select(
                (text, i) =>
                    Statement.Of(
                        $"""
                        INSERT INTO page_text (page_id, place, language, hash, version, changed, centre, files)
                        VALUES ({it.Id}, {i}, {text.Language}, {text.Hash}, {it.Version}, {it.After.Changed}, {it.After.Centre?.Value}, {(
                            it.After.Files.IsEmpty ? null : JournalJson.Write(it.After.Files)
                        )})
                        """
                    )
            ),
            PublicChanges.Of(
                it.Change is PageRemoved ? "page.removed" : "page.written",
                "page",
                it.Id,
                it.Version,
                it.At,
                it.Change is PageRemoved
            ),
            .. FileRows(it),
            .. SearchDocument.Rows($"page/g:{it.Id}", it.Id, Sheet(it.Before), Sheet(it.After)),
        ];

    public static ImmutableArray<Statement> FileRows(AppliedEvent<EditablePage, PageEvent> applied)
    {
        var before = (applied.Before.Files, PictureAudience.Everybody);
        var after = (applied.After.Files, PictureAudience.Everybody);
        return FileUses.Rows("page", applied.Id, before, after, areEarlierPublic: false);
    }

    private static SearchDocument? Sheet(EditablePage of) =>
        of.Texts.IsEmpty
            ? null
            : new()
            {
                Kind = ThingKind.Page,
                Known = of.Changed,
                Texts = [.. of.Texts.Select(it => new SearchDocumentText(it.Language, it.Hash, null, null))],
                Files = of.Files,
                Centres = of.Centre is { } centre ? [centre] : [],
            };
}
