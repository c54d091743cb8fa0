using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>The current galleries of updates in the read model.</summary>
internal static class GalleryRows
{
    public const string Table = "update_picture";

    private const string Query = $"""
        SELECT g.update_id AS update_id, g.place AS place, c.body AS caption, {StoredPictures.Columns}
        FROM update_picture g JOIN picture p ON p.id = g.picture
        LEFT JOIN content c ON c.stream = 'update/u:' || g.update_id AND c.hash = g.hash AND NOT c.redacted
        WHERE g.update_id IN
        """;

    public static IEnumerable<Statement> StatementsFor(AppliedEvent<Update, UpdateEvent> applied)
    {
        var gallery = applied.After.Hashes.Gallery ?? [];
        if (gallery.SequenceEqual(applied.Before.Hashes.Gallery ?? []))
        {
            yield break;
        }

        yield return Statement.Of($"DELETE FROM update_picture WHERE update_id = {applied.Id}");
        foreach (var (place, picture) in gallery.Index())
        {
            yield return Statement.Of(
                $"""
                INSERT INTO update_picture (update_id, place, picture, hash)
                VALUES ({applied.Id}, {place}, {picture.Id.Value}, {picture.Hash})
                """
            );
        }
    }

    /// <summary>Reads the galleries of some updates, without deleted pictures.</summary>
    public static async Task<ILookup<UpdateId, Figure>> ReadGalleries(
        IReadModel readModel,
        IEnumerable<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        ImmutableArray<string> ids = [.. updates.Select(it => it.Value).Distinct()];
        var rows = ids.IsEmpty
            ? []
            : await readModel.Query(Statements.WithInList(Query, ids), ReadFigure, cancellation);
        return rows.OrderBy(it => it.Place).ToLookup(it => it.Update, it => it.Figure);
    }

    private static (UpdateId Update, long Place, Figure Figure) ReadFigure(IRow row)
    {
        var picture = StoredPictures.ReadShownPicture(row)!;
        var texts = GalleryTexts.ReadPicture(picture.Id, row.TextOrNull("caption"));
        return (new(row.Text("update_id")), row.Long("place"), new(picture, texts.Caption, texts.Credit));
    }
}
