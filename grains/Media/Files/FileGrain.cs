using NetworkBackend.Ids;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Files;

/// <summary>Holds one version of an uploaded file: its owner, and whether it was removed.</summary>
/// <remarks>Reentrant, because it asks the things that show the file, and they ask for it.</remarks>
[GrainType("file"), Reentrant]
internal sealed class FileGrain(
    IJournal<StoredFile, FileEvent> journal,
    IReadModel readModel,
    LostItems lost,
    TimeProvider clock
) : EventSourcedGrain<StoredFile, FileEvent>(journal), IFileGrain
{
    private FileId Id => new(IdText);

    private bool IsStoredUnderExternalId => DerivedId.Matches(IdText) && Committed.Owner is not null;

    protected override bool Exists => Committed is { Owner: not null, IsRemoved: false };

    public async Task<Outcome<FileView>> Store(Command command, FileDraft draft, CancellationToken cancellation)
    {
        if (IsStoredUnderExternalId)
        {
            return await ViewForRepeatedUpload(command.By, cancellation);
        }

        var isErased = command.By.MayEditFor(draft.Owner) && await lost.IsErasedUpload(IdText, cancellation);
        if (StoredFile.CheckNotErased(isErased) is { } refusal)
        {
            return refusal;
        }

        var mayOwn = await GrainFactory.MayOwnMedia(draft.Owner, cancellation);
        var replaced = draft.Replaces is { } old ? await FindReplacedFile(old, cancellation) : null;
        var outcome = await Execute(
            command,
            file => file.Store(Id, command.By, draft, mayOwn, replaced, clock.Now()),
            (current, _, _) => BuildView(current, cancellation),
            cancellation
        );
        var stored = outcome.WithRefusalOfView();
        var isOvertaken = stored.Refusal == FileRefusals.Exists && IsStoredUnderExternalId;
        return isOvertaken ? await ViewForRepeatedUpload(command.By, cancellation) : stored;
    }

    public async Task<Outcome<FileId>> Remove(Command command, CancellationToken cancellation)
    {
        var uses = await readModel.Query(
            $"SELECT audience, shown FROM file_use WHERE file = {Id.Value}",
            row => (Audience: (PictureAudience)row.Long("audience"), IsShown: row.Bool("shown")),
            cancellation
        );
        var isShown = uses.Any(it => it.IsShown);
        var wasPublic = uses.Any(it => it.Audience == PictureAudience.Everybody);
        return await Execute(command, file => file.Remove(Id, command.By, isShown, wasPublic), _ => Id, cancellation);
    }

    public async Task<Outcome<FileView>> GetForCaller(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        var found = Exists ? await BuildView(current, cancellation) : FileRefusals.NotFound;
        if (!found.Succeeded || by.MayReadFor(found.Value.Owner))
        {
            return found;
        }

        var served = await GrainFactory.FileQueries.GetServedFile(by, Id, found.Value.File.Number, cancellation);
        return served?.File.Id == Id ? found : FileRefusals.NotFound;
    }

    /// <summary>The file that a new version replaces, and the highest number so far.</summary>
    private async Task<ReplacedFile?> FindReplacedFile(FileId old, CancellationToken cancellation)
    {
        var files = await readModel.Query(
            $"""
            SELECT f.owner AS owner, f.address AS address, (SELECT MAX(n.number) FROM file n WHERE n.address = f.address) AS last
            FROM file f WHERE f.id = {old.Value}
            """,
            row => new ReplacedFile(
                new OrganisationId(row.Text("owner")),
                new(row.Text("address")),
                (int)row.Long("last")
            ),
            cancellation
        );
        return files.FirstOrDefault();
    }

    /// <summary>
    /// An external id is used once, so that a nightly upload neither doubles a file nor brings it back.
    /// </summary>
    private async Task<Outcome<FileView>> ViewForRepeatedUpload(Caller by, CancellationToken cancellation)
    {
        if (Committed.CheckRepeatedUpload(by) is { } refusal)
        {
            return refusal;
        }

        var found = await BuildView(Journal.LastCommit, cancellation);
        return found.Succeeded ? found : FileRefusals.Erased;
    }

    /// <summary>
    /// The file can be missing although it was never removed: erasing an update erases its files too.
    /// </summary>
    private async Task<Outcome<FileView>> BuildView(Versioned<StoredFile> current, CancellationToken cancellation)
    {
        var views = await readModel.Query(
            new Statement(
                $"SELECT {FileTables.Columns}, f.reading AS reading FROM file f WHERE f.id = @p0",
                [Id.Value]
            ),
            row => new FileView(
                current.State.Owner!.Value,
                current.Version,
                FileTables.ReadAttachedFile(row),
                row.ReadEnum<FileReading>("reading")
            ),
            cancellation
        );
        return views is [var view] ? view : FileRefusals.NotFound;
    }
}
