using NetworkBackend.Shared.Removals;
using NetworkBackend.Updates;

namespace NetworkBackend.Pictures;

/// <summary>Erases all copies of a photo that an organisation erases everywhere, and remembers that photo.</summary>
/// <remarks>
/// <para>One transaction deletes the files of all copies, so a crash leaves none behind. It also writes to each copy's
/// outbox, which then records the removal and has the captions erased.</para>
/// <para>The memory is a step in the table <c>removal</c> for each copy. It therefore reaches <c>erased.log</c>, and
/// outlasts a restore of a backup that never had the photo.</para>
/// <para>Rejected alternative: One picture for all uploads of a photo. They would share a description, and erasing or
/// hiding one post's picture would depend on all other posts.</para>
/// </remarks>
internal static class ErasedPhotos
{
    private const string PixelsErased = "pixels-erased";
    private const string StreamPrefix = "picture/b:";

    /// <param name="copies">The copies that were found. One that has been stored since is erased too.</param>
    public static ImmutableArray<Statement> EraseStatements(
        Photo photo,
        ImmutableArray<PictureId> copies,
        DateTimeOffset now
    ) =>
        [
            .. copies.Select(it => RemovalRows.LogRemovalStatement(StreamPrefix + it.Value, StepOf(photo), now)),
            Statement.Of(
                $"""
                INSERT INTO untold (stream, version, message, at)
                SELECT 'picture/b:' || id, {now.UtcTicks}, {"{}"}, {now} FROM picture
                WHERE owner = {photo.Owner.Value} AND pixels = {photo.Pixels} ON CONFLICT DO NOTHING
                """
            ),
            .. StoredPictures.EraseStatements(photo),
        ];

    /// <summary>The id of an erased copy; null unless the photo was erased everywhere.</summary>
    public static async Task<PictureId?> FindErasedCopy(
        IReadModel readModel,
        Photo photo,
        CancellationToken cancellation
    )
    {
        var found = await readModel.Query(
            $"SELECT stream FROM removal WHERE step = {StepOf(photo).ErasureLogKey} LIMIT 1",
            row => new PictureId(GrainAccess.IdOfStream(row.Text("stream"))),
            cancellation
        );
        return found is [var copy] ? copy : null;
    }

    /// <summary>Those of the pictures that were erased everywhere, with their photos.</summary>
    public static async Task<ImmutableDictionary<PictureId, Photo>> FindAmong(
        IReadModel readModel,
        ImmutableArray<PictureId> pictures,
        CancellationToken cancellation
    )
    {
        if (pictures.IsEmpty)
        {
            return ImmutableDictionary<PictureId, Photo>.Empty;
        }

        var steps = await readModel.Query(
            Statements.WithInList(
                "SELECT stream, step FROM removal WHERE stream IN",
                pictures.Select(it => StreamPrefix + it.Value)
            ),
            row => (Stream: row.Text("stream"), Step: Removal.Parse(row.Text("step"))),
            cancellation
        );
        return steps
            .Where(it => it.Step.ActionCode == PixelsErased)
            .DistinctBy(it => it.Stream)
            .ToImmutableDictionary(it => new PictureId(GrainAccess.IdOfStream(it.Stream)), it => PhotoIn(it.Step));
    }

    /// <summary>True if an update has had a copy of an erased photo.</summary>
    public static async Task<bool> WasInUpdate(
        IReadModel readModel,
        Photo photo,
        UpdateId update,
        CancellationToken cancellation
    )
    {
        var found = await readModel.Query(
            $"""
            SELECT r.stream AS stream FROM removal r WHERE r.step = {StepOf(photo).ErasureLogKey} AND EXISTS (
              SELECT 1 FROM picture_use u WHERE u.picture = substr(r.stream, length('picture/b:') + 1)
                AND u.kind = 'update' AND u.id = {update.Value})
            LIMIT 1
            """,
            row => row.Text("stream"),
            cancellation
        );
        return !found.IsEmpty;
    }

    private static Removal StepOf(Photo photo) => new(PixelsErased, $"{photo.Owner},{photo.Pixels}");

    private static Photo PhotoIn(Removal step) => new(new OrganisationId(step.SubjectParts[0]), step.SubjectParts[1]);
}
