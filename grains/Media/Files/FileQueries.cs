using NetworkBackend.Formats.Prose;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Files;

/// <summary>Finds the version of a file that a caller may see, and reads and writes its parts.</summary>
[GrainType("file-queries"), StatelessWorker, Reentrant]
internal sealed class FileQueries(IReadModel readModel, LargeReads large, IEventStore store, TimeProvider clock)
    : Grain,
        IFileQueries
{
    /// <summary>Not more updates are asked whether the caller may see them, so that one request costs little.</summary>
    private const int MaxUses = 20;

    public Task<ImmutableArray<AttachedFile>> ListByOwner(
        OrganisationId owner,
        ImmutableArray<FileId> ids,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            Statements.WithInList(
                $"SELECT {FileTables.Columns} FROM file f WHERE f.owner = @p0 AND f.id IN",
                ids.Select(it => it.Value),
                owner.Value
            ),
            FileTables.ReadAttachedFile,
            cancellation
        );

    public async Task<ServedFile?> GetServedFile(Caller by, FileId address, int? number, CancellationToken cancellation)
    {
        // The first version can be erased, and people may have the id of a later one.
        var uses = await readModel.Query(
            new Statement(
                $"""
                SELECT {FileTables.Columns}, f.owner AS owner, u.kind AS kind, u.id AS used_by, u.audience AS audience, u.shown AS shown
                FROM file f LEFT JOIN file_use u ON u.file = f.id
                WHERE f.address = @p0 OR f.address = (SELECT a.address FROM file a WHERE a.id = @p0)
                """,
                [address.Value]
            ),
            row => new FileVersionUse(
                FileTables.ReadAttachedFile(row),
                new OrganisationId(row.Text("owner")),
                row.TextOrNull("kind") == "update" ? new UpdateId(row.Text("used_by")) : null,
                (PictureAudience)(row.LongOrNull("audience") ?? 0),
                row.TextOrNull("kind") is not null && row.Bool("shown")
            ),
            cancellation
        );
        var seenUses = uses;
        if (uses.Any(it => it.IsPublic))
        {
            seenUses = [.. uses.Where(it => it.IsPublic)];
        }
        else if (!uses.Any(it => by.MayReadFor(it.Owner)))
        {
            seenUses = await UsesVisibleTo(by, uses, cancellation);
        }

        if (NewestPreferringShown(seenUses) is not { } newest)
        {
            return null;
        }

        // The owner's staff also open earlier versions and those of a draft, by their numbers.
        var wantedUse = number is null
            ? newest
            : NewestPreferringShown(seenUses.Where(it => it.File.Number == number))
                ?? NewestPreferringShown(uses.Where(it => it.File.Number == number && by.MayReadFor(it.Owner)));
        return wantedUse is null ? null : new(wantedUse.File, newest.File.Number, wantedUse.IsPublic);
    }

    public Task<ImmutableArray<FileProperties>> ListProperties(
        ImmutableArray<FileId> ids,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            Statements.WithInList(
                "SELECT id, reading, authors, title FROM file WHERE id IN",
                ids.Select(it => it.Value)
            ),
            row => new FileProperties(
                new(row.Text("id")),
                row.ReadEnum<FileReading>("reading"),
                row.Text("authors"),
                row.Text("title")
            ),
            cancellation
        );

    public async Task<ImmutableArray<string>> ListTexts(ImmutableArray<FileId> ids, CancellationToken cancellation)
    {
        var rows = await large.Query(
            Statements.WithInList("SELECT id, body, unsearched FROM file WHERE id IN", ids.Select(it => it.Value)),
            row => (Id: new FileId(row.Text("id")), Text: $"{row.Text("body")}\n\n{row.Text("unsearched")}"),
            cancellation
        );
        var found = rows.ToDictionary(it => it.Id, it => it.Text);
        return [.. ids.Select(it => found.GetValueOrDefault(it, ""))];
    }

    public async Task<ImmutableArray<byte>> GetPart(FileId id, int number, CancellationToken cancellation)
    {
        var parts = await large.Query(
            $"SELECT f.secret AS secret, p.content AS content FROM file f JOIN file_part p ON p.upload = f.upload WHERE f.id = {id.Value} AND p.number = {number}",
            row => FileCipher.Decrypt(row.Text("secret"), number, row.Bytes("content")),
            cancellation
        );
        return parts is [var part] ? ImmutableArray.Create(part) : [];
    }

    public Task WriteUploadPart(
        FileParts to,
        int number,
        ImmutableArray<byte> content,
        CancellationToken cancellation
    ) => store.Write([FileTables.StorePartStatement(to, number, content.AsSpan())], clock.Now(), cancellation);

    public Task<ImmutableArray<byte>> GetUploadPart(FileParts parts, int number, CancellationToken cancellation) =>
        FileTables.ReadPart(large, parts, number, cancellation);

    public async Task<Outcome<FileView>> CompleteUpload(Caller by, FileDraft draft, CancellationToken cancellation)
    {
        // An earlier release may have stored the same upload with its authors, and that file must not be used again.
        var first = await Store(salt: draft.Hash == draft.SentHash ? "" : "without authors");
        var stored = first.Succeeded ? first : await Store(salt: draft.Parts.Upload);
        await DiscardUpload(draft.Parts, CancellationToken.None);
        return stored;

        Task<Outcome<FileView>> Store(string salt)
        {
            var digest = Digest.Of(
                $"{draft.Owner}\n{draft.Replaces}\n{draft.Name}\n{draft.SentHash}\n{draft.Text.Reading}\n{salt}"
            );
            return GrainFactory
                .File(new($"fil-{digest[..24]}"))
                .Store(new Command(by, $"desk-file:{digest}", "desk"), draft, cancellation);
        }
    }

    public Task DiscardUpload(FileParts parts, CancellationToken cancellation) =>
        store.Write(
            [
                Statement.Of(
                    $"DELETE FROM file_part WHERE upload = {parts.Upload} AND NOT EXISTS (SELECT 1 FROM file WHERE upload = {parts.Upload})"
                ),
            ],
            clock.Now(),
            cancellation
        );

    /// <summary>The newest version that something shows, or else the newest of all.</summary>
    private static FileVersionUse? NewestPreferringShown(IEnumerable<FileVersionUse> among) =>
        among.OrderByDescending(it => it.IsShown).ThenByDescending(it => it.File.Number).FirstOrDefault();

    /// <summary>
    /// Those that belong to an update which the caller may see: members' news, and drafts to which their centre is
    /// invited.
    /// </summary>
    private async Task<ImmutableArray<FileVersionUse>> UsesVisibleTo(
        Caller by,
        ImmutableArray<FileVersionUse> uses,
        CancellationToken cancellation
    )
    {
        if (by.Organisation is null)
        {
            return [];
        }

        var seen = ImmutableArray.CreateBuilder<FileVersionUse>();
        foreach (var use in uses.Where(it => it is { IsShown: true, ShowingUpdate: not null }).Take(MaxUses))
        {
            if (
                (await GrainFactory.Update(use.ShowingUpdate!.Value).Get(by, cancellation)).Value?.Content.Files.Any(
                    it => it.Id == use.File.Id
                ) == true
            )
            {
                seen.Add(use);
            }
        }

        return seen.ToImmutable();
    }

    /// <summary>A version, and an update that shows it or did; null for a page, and if nothing does.</summary>
    private sealed record FileVersionUse(
        AttachedFile File,
        OrganisationId Owner,
        UpdateId? ShowingUpdate,
        PictureAudience Audience,
        bool IsShown
    )
    {
        public bool IsPublic => IsShown && Audience == PictureAudience.Everybody;
    }
}
