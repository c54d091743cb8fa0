using NetworkBackend.Pictures;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in the descriptions of own pictures, and in the names and texts of own files.</summary>
internal static class MediaHits
{
    /// <summary>A file can have the text of a book.</summary>
    private const int FilesAtOnce = 20;

    private static readonly string[] fileTextColumns = ["name", "title", "authors", "body", "unsearched"];

    public static async IAsyncEnumerable<TextHit> FindInPictureDescriptions(TextSearch search)
    {
        // Only a picture's grain knows its owner.
        var matching = await search.Query($"SELECT id, alt FROM picture WHERE alt <> '' ORDER BY id", row =>
            search.Term.OccursIn(row.Text("alt")) ? row.Text("id") : null
        );
        foreach (var id in matching.OfType<string>())
        {
            var grain = search.Grains.Picture(new PictureId(id));
            var picture = (await grain.GetForCaller(search.By, search.Cancellation)).Value;
            if (picture is null || picture.Owner != search.Organisation)
            {
                continue;
            }

            string[] description = [picture.Picture.Caption.Alt];
            var audiences = await search.Grains.PictureQueries.ListAudiences([picture.Picture.Id], search.Cancellation);
            Passages passages = new(description)
            {
                PublicTexts = audiences is [PictureAudience.Everybody] ? description : [],
            };
            foreach (var hit in search.HitsIn(new(TextHitKind.Picture, id, Title: "", Excerpts: []), passages))
            {
                yield return hit;
            }
        }
    }

    public static async IAsyncEnumerable<TextHit> FindInFiles(TextSearch search)
    {
        var own = await search.QueryIds($"SELECT id FROM file WHERE owner = {search.Organisation.Value} ORDER BY id");
        foreach (var some in own.Chunk(FilesAtOnce))
        {
            var query = Statements.WithInList(
                $"SELECT id, {string.Join(", ", fileTextColumns)} FROM file WHERE id IN",
                some
            );
            var files = await search.ReadModel.Query(query, ReadFile, search.Cancellation);
            foreach (var file in files.Where(it => it.Texts.Any(search.Term.OccursIn)))
            {
                foreach (var hit in await FindInItemsUsingFile(search, file))
                {
                    yield return hit;
                }
            }
        }
    }

    /// <summary>A file is erased in what shows it, or has shown it.</summary>
    private static async Task<IEnumerable<TextHit>> FindInItemsUsingFile(TextSearch search, FileTexts file)
    {
        var hits = await search.Query(
            $"SELECT kind, id, audience, shown FROM file_use WHERE file = {file.Id} ORDER BY kind, id",
            HitsInUse
        );
        return hits.SelectMany(it => it);

        IEnumerable<TextHit> HitsInUse(IRow use)
        {
            var kind = use.Text("kind") == "page" ? TextHitKind.PageFile : TextHitKind.UpdateFile;
            var isShown = use.Bool("shown");
            var isPublic = isShown && (PictureAudience)use.Long("audience") == PictureAudience.Everybody;
            Passages passages = new(CurrentTexts: isShown ? file.Texts : [])
            {
                EarlierTexts = file.Texts,
                PublicTexts = isPublic ? file.Texts : [],
            };
            return search.HitsIn(new(kind, use.Text("id"), file.Name, Excerpts: []), passages);
        }
    }

    private static FileTexts ReadFile(IRow row) =>
        new(row.Text("id"), row.Text("name"), [.. fileTextColumns.Select(row.TextOrNull).OfType<string>()]);

    private sealed record FileTexts(string Id, string Name, string[] Texts);
}
