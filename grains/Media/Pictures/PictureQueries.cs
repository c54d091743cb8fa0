using System.Collections.Immutable;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Pictures;

[GrainType("picture-queries"), StatelessWorker, Reentrant]
internal sealed class PictureQueries(IReadModel readModel, LargeReads large) : Grain, IPictureQueries
{
    public async Task<ImmutableArray<ShownPicture>> Find(ImmutableArray<PictureId> ids, CancellationToken cancellation) => ids.IsEmpty ? []
        : [.. (await readModel.Query(
            Statements.In($"SELECT {StoredPictures.Columns} FROM picture p WHERE p.id IN", ids.Select(it => it.Value)), StoredPictures.Of,
            cancellation)).OfType<ShownPicture>()];

    public async Task<ImmutableArray<PictureAudience>> Audiences(ImmutableArray<PictureId> ids, CancellationToken cancellation)
    {
        var found = (await readModel.Query(
            Statements.In(
                "SELECT p.id AS id, (SELECT MAX(u.audience) FROM picture_use u WHERE u.picture = p.id) AS audience FROM picture p WHERE p.id IN",
                ids.Select(it => it.Value)),
            row => (Id: row.Text("id"), Audience: (PictureAudience)(row.LongOrNull("audience") ?? 0)), cancellation)).ToDictionary(
                it => it.Id, it => it.Audience);
        return [.. ids.Select(it => found.GetValueOrDefault(it.Value))];
    }

    public async Task<PictureFile?> File(PictureId id, int width, CancellationToken cancellation)
    {
        var widths = await readModel.Query($"SELECT width FROM picture_file WHERE picture = {id.Value} ORDER BY width", row => row.Long("width"), cancellation);
        if (widths.IsEmpty)
        {
            return null;
        }

        var wanted = widths.Any(it => it >= width) ? widths.First(it => it >= width) : widths[^1];
        return (await large.Query(
            $"SELECT width, height, content FROM picture_file WHERE picture = {id.Value} AND width = {wanted}",
            row => new PictureFile((int)row.Long("width"), (int)row.Long("height"), ImmutableArray.Create(row.Bytes("content"))),
            cancellation)).SingleOrDefault();
    }
}
