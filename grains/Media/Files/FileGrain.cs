using NetworkBackend.Callers;
using NetworkBackend.Ids;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Files;

/// <summary>Reentrant, because it asks the things that show the file, and they ask for it.</summary>
[GrainType("file"), Reentrant]
internal sealed class FileGrain(
    IJournal<StoredFile, FileEvent> journal,
    IReadModel readModel,
    LostItems lost,
    TimeProvider clock
) : EventSourcedGrain<StoredFile, FileEvent>(journal), IFileGrain
{
    private FileId Id => new(IdText);

    private bool IsExternalAndStored => DerivedId.Matches(IdText) && Journal.Durable.State.Owner is not null;

    protected override bool Exists => Journal.Durable.State is { Owner: not null, IsRemoved: false };

    public async Task<Outcome<FileView>> Store(Command command, FileDraft draft, CancellationToken cancellation)
    {
        if (IsExternalAndStored)
        {
            return await StoredBefore(command.By, cancellation);
        }

        if (command.By.MayEditFor(draft.Owner) && await lost.IsErasedUpload(IdText, cancellation))
        {
            return FileRefusals.Erased;
        }

        var mayOwn = await GrainFactory.MayOwnMedia(draft.Owner, cancellation);
        var replaced = draft.Replaces is { } old ? await Replaced(old, cancellation) : null;
        var stored = await Viewed(
            await Record(
                command,
                it => it.Store(Id, command.By, draft, mayOwn, replaced),
                AppendExtras.None with
                {
                    Personal = [FileTables.Store(Id, draft, replaced, clock.Now())],
                },
                cancellation
            ),
            cancellation
        );
        var isOvertaken = stored.Refusal == FileRefusals.Exists && IsExternalAndStored;
        return isOvertaken ? await StoredBefore(command.By, cancellation) : stored;
    }

    public async Task<Outcome<FileId>> Remove(Command command, CancellationToken cancellation)
    {
        var uses = await readModel.Query(
            $"SELECT audience, shown FROM file_use WHERE file = {Id.Value}",
            row => (Audience: (PictureAudience)row.Long("audience"), IsShown: row.Bool("shown")),
            cancellation
        );
        return (
            await Record(
                command,
                file =>
                    file.Remove(
                        command.By,
                        uses.Any(use => use.IsShown),
                        uses.Any(use => use.Audience == PictureAudience.Everybody)
                    ),
                AppendExtras.None with
                {
                    Personal = FileTables.Erase(Id),
                },
                cancellation
            )
        ).Select(_ => Id);
    }

    public async Task<Outcome<FileView>> See(Caller by, CancellationToken cancellation)
    {
        var found = await Current(cancellation) is { } current
            ? await View(current, cancellation)
            : FileRefusals.NotFound;
        return
            !found.Succeeded
            || by.MayReadFor(found.Value.Owner)
            || (await GrainFactory.FileQueries.Serve(by, Id, found.Value.File.Number, cancellation))?.File.Id == Id
            ? found
            : FileRefusals.NotFound;
    }

    /// <summary>The file that a new version replaces, and the highest number so far.</summary>
    private async Task<ReplacedFile?> Replaced(FileId old, CancellationToken cancellation) =>
        (
            await readModel.Query(
                $"""
                SELECT f.owner AS owner, f.address AS address, (SELECT MAX(n.number) FROM file n WHERE n.address = f.address) AS last
                FROM file f WHERE f.id = {old.Value}
                """,
                row => new ReplacedFile(new(row.Text("owner")), new(row.Text("address")), (int)row.Long("last")),
                cancellation
            )
        ).FirstOrDefault();

    /// <summary>An external id is used once, so that a nightly upload neither doubles a file nor brings it back.</summary>
    private async Task<Outcome<FileView>> StoredBefore(Caller by, CancellationToken cancellation)
    {
        if (!by.MayEditFor(Journal.Durable.State.Owner!.Value))
        {
            return FileRefusals.NotAnEditor;
        }

        var found = await View(Journal.Durable, cancellation);
        return found.Succeeded ? found : FileRefusals.Erased;
    }

    private async Task<Outcome<FileView>> Viewed(Outcome<Versioned<StoredFile>> outcome, CancellationToken cancellation)
    {
        var view = await outcome.Then(it => View(it, cancellation));
        return view.Value is { Refusal: { } refusal } ? refusal : view.Select(it => it.Value!);
    }

    /// <summary>The file can be missing although it was never removed: erasing an update erases its files too.</summary>
    private async Task<Outcome<FileView>> View(Versioned<StoredFile> of, CancellationToken cancellation) =>
        await readModel.Query(
            new Statement(
                $"SELECT {FileTables.Columns}, f.reading AS reading FROM file f WHERE f.id = @p0",
                [Id.Value]
            ),
            row => new FileView(
                of.State.Owner!.Value,
                of.Version,
                FileTables.Of(row),
                row.Value<FileReading>("reading")
            ),
            cancellation
        )
            is [var view]
            ? view
            : FileRefusals.NotFound;
}
