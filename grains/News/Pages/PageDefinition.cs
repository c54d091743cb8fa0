using NetworkBackend.Changes;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Pages;

/// <summary>Maps a page's events to state and read-model rows.</summary>
internal sealed class PageDefinition : IAggregateDefinition<EditablePage, PageEvent>
{
    public string GrainTypeName => "page";

    public char KeyPrefix => 'g';

    public EditablePage InitialState => EditablePage.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    ["page_text", "change", FileUses.Table, SearchDocument.Table];

    public ImmutableArray<string> EditEventTypes { get; } = ["page.written"];

    public int SnapshotFormatVersion => 2;

    public EditablePage With(EditablePage state, PageEvent change) => state.With(change);

    public string AuditSentence(string id, PageEvent change) =>
        change switch
        {
            PageWritten => $"wrote the page {id}",
            PageRemoved => $"removed the page {id}",
            PageHidden => $"hid the page {id}",
            PageShown => $"published the page {id} again",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<EditablePage, PageEvent> applied)
    {
        var owner = applied.After.Centre ?? applied.Before.Centre;
        return owner is { } centre ? [centre] : [];
    }

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<EditablePage, PageEvent> applied) =>
        [
            .. TextStatements(applied),
            .. PublicChangeStatements(applied),
            .. FileUseStatements(applied),
            .. SearchDocument.IndexStatementsForChange(
                $"page/g:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Before),
                SearchDocumentOf(applied.After)
            ),
        ];

    public static ImmutableArray<Statement> FileUseStatements(AppliedEvent<EditablePage, PageEvent> applied)
    {
        var before = (PublicFilesOf(applied.Before), PictureAudience.Everybody);
        var after = (PublicFilesOf(applied.After), PictureAudience.Everybody);
        return FileUses.StatementsFor("page", applied.Id, before, after);
    }

    private static ImmutableArray<FileId> PublicFilesOf(EditablePage page) => page.IsPublic ? page.Files : [];

    /// <summary>To the public, a page that is hidden is removed.</summary>
    private static ImmutableArray<Statement> PublicChangeStatements(AppliedEvent<EditablePage, PageEvent> applied)
    {
        if (!applied.Before.IsPublic && !applied.After.IsPublic)
        {
            return [];
        }

        var isGone = !applied.After.IsPublic;
        return
        [
            PublicChanges.InsertPublicChangeStatement(
                isGone ? "page.removed" : "page.written",
                "page",
                applied.Id,
                applied.Version,
                applied.At,
                isGone
            ),
        ];
    }

    private static IEnumerable<Statement> TextStatements(AppliedEvent<EditablePage, PageEvent> applied)
    {
        var page = applied.After;
        var files = page.Files.IsEmpty ? null : JournalJson.Write(page.Files);
        yield return Statement.Of($"DELETE FROM page_text WHERE page_id = {applied.Id}");
        foreach (var (place, text) in page.Texts.Index())
        {
            yield return Statement.Of(
                $"""
                INSERT INTO page_text (page_id, place, language, hash, version, changed, centre, files, hidden)
                VALUES ({applied.Id}, {place}, {text.Language}, {text.Hash}, {applied.Version}, {page.Changed}, {page.Centre?.Value}, {files}, {page.IsHidden})
                """
            );
        }
    }

    private static SearchDocument? SearchDocumentOf(EditablePage page)
    {
        if (!page.IsPublic)
        {
            return null;
        }

        return new()
        {
            Kind = ThingKind.Page,
            Known = page.Changed,
            Texts = [.. page.Texts.Select(it => new SearchDocumentText(it.Language, it.Hash, Title: null, Text: null))],
            Files = page.Files,
            Centres = page.Centre is { } centre ? [centre] : [],
        };
    }
}
