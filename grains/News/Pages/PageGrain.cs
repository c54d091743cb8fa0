using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

namespace NetworkBackend.Pages;

/// <summary>Holds a static page of the site: its texts, its files, and the centre that it belongs to.</summary>
/// <remarks>A command loads a <see cref="PageContext"/>, and records what <see cref="EditablePage"/> decides.</remarks>
[GrainType("page")]
internal sealed class PageGrain(IJournal<EditablePage, PageEvent> journal, PageLookup lookup, TimeProvider clock)
    : EventSourcedGrain<EditablePage, PageEvent>(journal),
        IPageGrain
{
    private PageId Id => new(IdText);

    private EditablePage Page => Committed;

    protected override bool Exists => Page.Exists;

    public Task<Outcome<PageView>> Revise(Command command, PageChange change, CancellationToken cancellation) =>
        WritePageContent(command, change, centre: null, cancellation);

    public async Task<Outcome<PageView>> Create(Command command, NewPage page, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var texts = page.Content.Texts;
        RequestedPageContent requested = new(
            texts,
            texts.ToTextHashes(),
            page.Centre,
            RequestedFilesIfChanged(page.Content)
        );
        var context = await LoadContext(command.By, requested, cancellation);
        if (page.Centre is { } centre)
        {
            var found = await GrainFactory.Centre(centre).Get(cancellation);
            context = context with { IsForActiveCentre = found.Value is { Closing: null } };
        }

        var extras = AppendExtras.None with
        {
            Texts = [.. texts.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body))],
        };
        var outcome = await Record(
            command,
            it => it.Create(context, Id, requested, clock.GetUtcNow()),
            extras,
            cancellation
        );
        return await outcome.Then(it => lookup.BuildView(Id, it, texts, cancellation));
    }

    public Task<Outcome<PageView>> Import(
        Command command,
        OrganisationId? centre,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    ) => WritePageContent(command, new PageChange(texts), centre, cancellation);

    public async Task<Outcome<ImmutableArray<TextVersion>>> ListVersions(
        Caller by,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();

        // Editors of the page's own centre need no look-up.
        var context = Page.IsCentreEditor(by) ? new(by, MayEditAllPages: false) : await LoadContext(by, cancellation);
        if (Page.CheckEditorOfExistingPage(context) is { } refusal)
        {
            return refusal;
        }

        return await lookup.ListVersions(Journal.Stream, before, limit, cancellation);
    }

    public async Task<Outcome<PageId>> Remove(Command command, CancellationToken cancellation)
    {
        var context = await LoadContext(command.By, cancellation);
        var extras = AppendExtras.None with { ExtraStatements = EraseOtherContentStatements(texts: [], files: []) };
        var outcome = await Record(command, page => page.Remove(context), extras, cancellation);
        return outcome.Select(_ => Id);
    }

    public async Task<Outcome<PageView>> Get(CancellationToken cancellation)
    {
        if (await LoadCurrent(cancellation) is not { } current)
        {
            return PageRefusals.NotFound;
        }

        return await lookup.BuildView(Journal.Stream, Id, current, cancellation);
    }

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if ((await Get(cancellation)).Value is { } page)
        {
            var texts = page.Texts.IsEmpty ? [new("nb", ErasedTexts.Untitled, Body: "")] : page.Texts;
            await Revise(command, new PageChange(texts), cancellation);
        }
    }

    private async Task<Outcome<PageView>> WritePageContent(
        Command command,
        PageChange change,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        RequestedPageContent requested = new(
            change.Texts,
            change.Texts.ToTextHashes(),
            centre,
            RequestedFilesIfChanged(change)
        );
        var context = await LoadContext(command.By, requested, cancellation);
        AppendExtras extras = new(
            Texts: [.. change.Texts.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body))],
            ExtraStatements: change.ErasesEarlier
                ? EraseOtherContentStatements(requested.Hashes, requested.ReplacementFiles ?? Page.Files)
                : []
        );

        var outcome = await Record(
            command,
            page => page.Write(context, requested, clock.GetUtcNow()),
            extras,
            cancellation
        );
        return await outcome.Then(page => lookup.BuildView(Id, page, change.Texts, cancellation));
    }

    private async Task<PageContext> LoadContext(Caller by, CancellationToken cancellation) =>
        new(by, await GrainFactory.MayEditNationalContent(by, cancellation));

    private async Task<PageContext> LoadContext(
        Caller by,
        RequestedPageContent requested,
        CancellationToken cancellation
    )
    {
        var context = await LoadContext(by, cancellation);
        if (requested.ReplacementFiles is { } files)
        {
            context = await lookup.AddFileFacts(context, Page, files, cancellation);
        }

        var stored = await Get(cancellation);
        return context with { StoredTexts = stored.Value?.Texts ?? [] };
    }

    /// <summary>The files that a change asks for; null if they stay as they are.</summary>
    private ImmutableArray<FileId>? RequestedFilesIfChanged(PageChange change) =>
        change.Files is { } files && !files.SequenceEqual(Page.Files) ? [.. files.Distinct()] : null;

    private ImmutableArray<Statement> EraseOtherContentStatements(
        ImmutableArray<TextHash> texts,
        ImmutableArray<FileId> files
    ) =>
        [
            ErasedTexts.DeleteAllExceptStatement(Journal.Stream, texts.Select(it => it.Hash)),
            .. FileTables.EraseUnusedFilesStatements(Id, files),
        ];
}
