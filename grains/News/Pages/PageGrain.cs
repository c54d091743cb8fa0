using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;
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

    protected override bool Exists => Committed.Exists;

    public Task<Outcome<PageView>> Revise(Command command, PageChange change, CancellationToken cancellation) =>
        Write(command, change, centre: null, cancellation);

    public async Task<Outcome<PageView>> Create(Command command, NewPage page, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        var requested = current.State.ToRequestedContent(page.Content, page.Centre);
        var context = await LoadContext(command.By, requested, cancellation);
        if (page.Centre is { } centre)
        {
            var found = await GrainFactory.Centre(centre).Get(cancellation);
            context = context with { IsForActiveCentre = found.Value is { Closing: null } };
        }

        return await Execute(
            command,
            it => it.Create(context, Id, requested, clock.GetUtcNow()),
            (written, _, _) => lookup.BuildView(Id, written, requested.Texts, cancellation),
            cancellation
        );
    }

    public Task<Outcome<PageView>> Import(
        Command command,
        OrganisationId? centre,
        PageChange change,
        CancellationToken cancellation
    ) => Write(command, change, centre, cancellation);

    public async Task<Outcome<ImmutableArray<TextVersion>>> ListVersions(
        Caller by,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        var (page, _) = await Read(cancellation);

        // Editors of the page's own centre need no look-up.
        var context = page.IsCentreEditor(by) ? new(by, MayEditAllPages: false) : await LoadContext(by, cancellation);
        if (page.CheckEditorOfExistingPage(context) is { } refusal)
        {
            return refusal;
        }

        return await lookup.ListVersions(Journal.Stream, before, limit, cancellation);
    }

    public async Task<Outcome<PageId>> Hide(Command command, CancellationToken cancellation)
    {
        var context = await LoadContext(command.By, cancellation);
        return await Execute(command, page => page.Hide(context), _ => Id, cancellation);
    }

    public async Task<Outcome<PageId>> Remove(Command command, CancellationToken cancellation)
    {
        var context = await LoadContext(command.By, cancellation);
        return await Execute(command, page => page.Remove(context, Id), _ => Id, cancellation);
    }

    public async Task<Outcome<PageView>> Get(CancellationToken cancellation) =>
        await FindView(cancellation) is { IsHidden: false } page ? page : PageRefusals.NotFound;

    public async Task<Outcome<PageView>> GetIncludingHidden(Caller by, CancellationToken cancellation)
    {
        if (await FindView(cancellation) is not { } page)
        {
            return PageRefusals.NotFound;
        }

        if (!page.IsHidden)
        {
            return page;
        }

        var context = await LoadContext(by, cancellation);
        return Committed.CheckEditorOfExistingPage(context) is null ? page : PageRefusals.NotFound;
    }

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if (await FindView(cancellation) is { } page)
        {
            var texts = page.Texts.IsEmpty ? [new("nb", ErasedTexts.Untitled, Body: "")] : page.Texts;
            await Revise(command, new PageChange(texts), cancellation);
        }
    }

    private async Task<PageView?> FindView(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? await lookup.BuildView(Journal.Stream, Id, current, cancellation) : null;
    }

    private async Task<Outcome<PageView>> Write(
        Command command,
        PageChange change,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        var requested = current.State.ToRequestedContent(change, centre);
        var context = await LoadContext(command.By, requested, cancellation);
        return await Execute(
            command,
            page => page.Write(context, Id, requested, clock.GetUtcNow()),
            (written, _, _) => lookup.BuildView(Id, written, requested.Texts, cancellation),
            cancellation
        );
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
            context = await lookup.AddFileFacts(context, Committed, files, cancellation);
        }

        var stored = await FindView(cancellation);
        return context with { StoredTexts = stored?.Texts ?? [] };
    }
}
