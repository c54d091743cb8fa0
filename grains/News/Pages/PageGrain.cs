using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

namespace NetworkBackend.Pages;

[GrainType("page")]
internal sealed class PageGrain(
    IJournal<EditablePage, PageEvent> journal,
    IEventStore store,
    IReadModel readModel,
    TimeProvider clock
) : EventSourcedGrain<EditablePage, PageEvent>(journal), IPageGrain
{
    private PageId Id => new(IdText);

    protected override bool Exists => !Journal.Durable.State.Texts.IsEmpty;

    public Task<Outcome<PageView>> Write(
        Command command,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    ) => Write(command, new(texts, ErasesEarlier: true), null, cancellation);

    public Task<Outcome<PageView>> Revise(Command command, PageChange change, CancellationToken cancellation) =>
        Write(command, change, null, cancellation);

    public Task<Outcome<PageView>> Bring(
        Command command,
        OrganisationId? centre,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    ) => Write(command, new(texts), centre, cancellation);

    public async Task<Outcome<ImmutableArray<TextVersion>>> Versions(
        Caller by,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        await Journal.Settled(cancellation);
        ForgetIfUnknown();
        return !(Journal.Durable.State.IsOf(by) || await GrainFactory.MayEditForAll(by, cancellation))
                ? PageRefusals.NotAnEditor
            : !Exists ? PageRefusals.NotFound
            : await new TextHistory(readModel, store).Before(
                Journal.Stream,
                ["page.written"],
                (_, payload) => JournalJson.Read<PageWritten>(payload).Texts,
                before,
                limit,
                cancellation
            );
    }

    public async Task<Outcome<PageId>> Remove(Command command, CancellationToken cancellation)
    {
        var isEditor = await GrainFactory.MayEditForAll(command.By, cancellation);
        var outcome = await Record(
            command,
            it => it.Remove(isEditor || it.IsOf(command.By)),
            AppendExtras.None with
            {
                Personal = Erased(said: [], files: []),
            },
            cancellation
        );
        return outcome.Select(_ => Id);
    }

    public async Task<Outcome<PageView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } current
            ? await View(store, readModel, Journal.Stream, Id, current, cancellation)
            : PageRefusals.NotFound;

    public override async Task ReplaceMissingTexts(Command command, CancellationToken cancellation)
    {
        if ((await Get(cancellation)).Value is { Texts: var left })
        {
            await Revise(command, new(left.IsEmpty ? [new("nb", ErasedTexts.Untitled, "")] : left), cancellation);
        }
    }

    /// <summary>A page with its texts and files.</summary>
    public static async Task<PageView> View(
        IEventStore store,
        IReadModel readModel,
        string stream,
        PageId id,
        Versioned<EditablePage> of,
        CancellationToken cancellation
    )
    {
        var texts = await store.ReadTexts(stream, [.. of.State.Texts.Select(it => it.Hash)], cancellation);
        return new(id, of.Version, of.State.Texts.In(texts), of.State.Changed, of.State.Centre)
        {
            Files = await FileTables.Find(readModel, of.State.Files, cancellation),
        };
    }

    private async Task<Outcome<PageView>> Write(
        Command command,
        PageChange change,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        var isEditor = await GrainFactory.MayEditForAll(command.By, cancellation);
        await Journal.Settled(cancellation);
        var now = Journal.Durable.State.Files;
        var files =
            change.Files is { } ids && !ids.SequenceEqual(now)
                ? await Find(command.By, [.. ids.Distinct()], now, cancellation)
                : null;
        var said = change.Texts.Hashes();
        var tooLong = UpdateTextFields.All.CheckEach(change.Texts, (await Get(cancellation)).Value?.Texts ?? []);
        var outcome = await Record(
            command,
            it => it.Write(isEditor || it.IsOf(command.By), said, clock.GetUtcNow(), centre, files).Unless(tooLong),
            new(
                [.. change.Texts.Select(it => WrittenText.Searched(it.Title, it.Body))],
                change.ErasesEarlier ? Erased(said, files?.Ids ?? now) : []
            ),
            cancellation
        );
        return await outcome.Then(async current => new PageView(
            Id,
            current.Version,
            change.Texts,
            current.State.Changed,
            current.State.Centre
        )
        {
            Files = await FileTables.Find(readModel, current.State.Files, cancellation),
        });
    }

    /// <summary>Looks whether the page may have these files: those that it has, and those of centres that the caller edits for.</summary>
    private async Task<NewPageFiles> Find(
        Caller by,
        ImmutableArray<FileId> ids,
        ImmutableArray<FileId> now,
        CancellationToken cancellation
    )
    {
        var files = await FileTables.Find(readModel, ids, cancellation);
        var owners = await readModel.Query(
            Statements.In("SELECT DISTINCT owner FROM file WHERE id IN", ids.Except(now).Select(it => it.Value)),
            row => new OrganisationId(row.Text("owner")),
            cancellation
        );
        return new(
            ids,
            AreMissing: files.Length < ids.Length || !owners.All(by.MayEditFor),
            AreTwice: files.DistinctBy(it => it.Address).Count() < files.Length
        );
    }

    /// <summary>Erases all texts and files but the given ones.</summary>
    private ImmutableArray<Statement> Erased(ImmutableArray<TextHash> said, ImmutableArray<FileId> files) =>
        [ErasedTexts.EraseOthers(Journal.Stream, said.Select(it => it.Hash)), .. FileTables.EraseWith(Id, files)];
}
