using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

namespace NetworkBackend.Pages;

/// <summary>Reads the texts, files and slug of a page, of which its state has only hashes and ids.</summary>
internal sealed class PageLookup(IEventStore store, IReadModel readModel) : ISingleton
{
    /// <summary>The page with its stored texts.</summary>
    public async Task<PageView> BuildView(
        string stream,
        PageId id,
        Versioned<EditablePage> page,
        CancellationToken cancellation
    )
    {
        var stored = await store.ReadTexts(stream, [.. page.State.Texts.Select(it => it.Hash)], cancellation);
        return await BuildView(id, page, page.State.Texts.ResolveTexts(stored), cancellation);
    }

    /// <summary>The page with texts that are known already.</summary>
    public async Task<PageView> BuildView(
        PageId id,
        Versioned<EditablePage> page,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    )
    {
        var files = await FileTables.Find(readModel, page.State.Files, cancellation);
        var slug = await PageSlugRows.Find(readModel, id, cancellation);
        return new(id, slug, page.Version, texts, page.State.Changed, page.State.Centre)
        {
            Files = files,
            IsHidden = page.State.IsHidden,
        };
    }

    /// <summary>The versions before a number, newest first.</summary>
    public Task<ImmutableArray<TextVersion>> ListVersions(
        string stream,
        long before,
        int limit,
        CancellationToken cancellation
    ) =>
        new TextHistory(readModel, store).ReadVersionsBefore(
            stream,
            ["page.written"],
            (_, payload) => JournalJson.Read<PageWritten>(payload).Texts,
            before,
            limit,
            cancellation
        );

    /// <summary>Adds the facts about the requested files to a context.</summary>
    public async Task<PageContext> AddFileFacts(
        PageContext context,
        EditablePage page,
        ImmutableArray<FileId> requested,
        CancellationToken cancellation
    )
    {
        var files = await FileTables.Find(readModel, requested, cancellation);
        var added = requested.Except(page.Files).Select(it => it.Value);
        var owners = await readModel.Query(
            Statements.WithInList("SELECT DISTINCT owner FROM file WHERE id IN", added),
            row => new OrganisationId(row.Text("owner")),
            cancellation
        );
        return context with
        {
            HasUnavailableFile = files.Length < requested.Length || !owners.All(context.By.MayEditFor),
            HasFileTwice = files.DistinctBy(it => it.Address).Count() < files.Length,
        };
    }
}
