using NetworkBackend.Files;
using Orleans.Concurrency;

namespace NetworkBackend.Pictures;

/// <summary>Reads pictures, their audiences and their image files.</summary>
[GrainType("picture-queries"), StatelessWorker, Reentrant]
internal sealed class PictureQueries(IReadModel readModel, LargeReads large) : Grain, IPictureQueries
{
    public async Task<ImmutableArray<ShownPicture>> ListByIds(
        ImmutableArray<PictureId> ids,
        CancellationToken cancellation
    )
    {
        if (ids.IsEmpty)
        {
            return [];
        }

        var pictures = await readModel.Query(
            Statements.WithInList(
                $"SELECT {StoredPictures.Columns} FROM picture p WHERE p.id IN",
                ids.Select(it => it.Value)
            ),
            StoredPictures.ReadShownPicture,
            cancellation
        );
        return [.. pictures.OfType<ShownPicture>()];
    }

    public async Task<ImmutableArray<PictureAudience>> ListAudiences(
        ImmutableArray<PictureId> ids,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            Statements.WithInList(
                "SELECT p.id AS id, (SELECT MAX(u.audience) FROM picture_use u WHERE u.picture = p.id) AS audience FROM picture p WHERE p.id IN",
                ids.Select(it => it.Value)
            ),
            row => (Id: row.Text("id"), Audience: (PictureAudience)(row.LongOrNull("audience") ?? 0)),
            cancellation
        );
        var found = rows.ToDictionary(it => it.Id, it => it.Audience);
        return [.. ids.Select(it => found.GetValueOrDefault(it.Value))];
    }

    public Task<PictureId?> GetErasedCopy(Photo photo, CancellationToken cancellation) =>
        ErasedPhotos.FindErasedCopy(readModel, photo, cancellation);

    public async Task<PictureFile?> GetFile(PictureId id, int width, CancellationToken cancellation)
    {
        var found = await readModel.Query(
            $"SELECT secret, widths, heights FROM picture WHERE id = {id.Value}",
            row => (Secret: row.Text("secret"), Sizes: StoredPictures.ReadSizes(row)),
            cancellation
        );
        if (found is not [var picture] || picture.Sizes.IsEmpty)
        {
            return null;
        }

        var size = picture.Sizes.FirstOrDefault(it => it.Width >= width, picture.Sizes[^1]);
        FileParts parts = new(StoredPictures.UploadKeyOf(id), picture.Secret);
        var content = await FileTables.ReadPart(large, parts, number: size.Width, cancellation);
        return content.IsEmpty ? null : new(size.Width, size.Height, content);
    }
}
