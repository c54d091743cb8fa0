using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Finds an owner's other updates with the same text or photo, in any of their versions.</summary>
internal sealed class SimilarUpdates(IReadModel readModel, UpdateLookup lookup) : ISingleton
{
    private const int AtOnce = 200;

    /// <summary>The texts of the update <c>u</c> that are not erased, in all its revisions.</summary>
    public const string UnerasedTexts = """
        update_variant v JOIN content c ON c.stream = 'update/u:' || u.id AND c.hash = v.hash AND NOT c.redacted
        WHERE v.update_id = u.id
        """;

    /// <param name="texts">The hashes of texts of the update, which must not be erased yet.</param>
    /// <param name="pictures">Pictures of the update, likewise.</param>
    public async Task<ImmutableArray<SimilarUpdate>> Find(
        UpdateId update,
        OrganisationId owner,
        IEnumerable<string> texts,
        IEnumerable<PictureId> pictures,
        CancellationToken cancellation
    )
    {
        var withText = await FindByText(update, owner, texts, cancellation);
        var withPhoto = await FindByPhoto(update, pictures, cancellation);
        return await Describe(owner, withText.Union(withPhoto), cancellation);
    }

    /// <summary>
    /// Those of some updates that staff can erase, newest first. A merged update is erased with the one that it leads
    /// to, and an announcement at its activity or joint text.
    /// </summary>
    public async Task<ImmutableArray<SimilarUpdate>> Describe(
        OrganisationId owner,
        IEnumerable<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        const string Query = $"""
            SELECT u.id AS id, u.state AS state, u.dated AS dated,
              (SELECT c.title FROM {UnerasedTexts} ORDER BY v.revision DESC, v.place LIMIT 1) AS title
            FROM update_row u
            WHERE u.owner = @p0 AND u.state <> 'merged' AND u.announced_activity IS NULL AND u.announced_text IS NULL
              AND EXISTS (SELECT 1 FROM {UnerasedTexts}) AND u.id IN
            """;
        var found = await QueryInChunks(
            Query,
            updates.Select(it => it.Value),
            ReadSimilar,
            [owner.Value],
            cancellation
        );
        return [.. found.OrderByDescending(it => it.Dated).ThenBy(it => it.Id.Value, StringComparer.Ordinal)];
    }

    /// <summary>Those of some updates that an organisation owns, in any state.</summary>
    public Task<List<UpdateId>> FilterByOwner(
        OrganisationId owner,
        IEnumerable<UpdateId> updates,
        CancellationToken cancellation
    ) =>
        QueryInChunks(
            "SELECT id FROM update_row WHERE owner = @p0 AND id IN",
            updates.Select(it => it.Value),
            ReadId,
            [owner.Value],
            cancellation
        );

    /// <summary>A copy often gets another title, so the same body is enough. The same byline is not.</summary>
    public async Task<IEnumerable<UpdateId>> FindByText(
        UpdateId update,
        OrganisationId owner,
        IEnumerable<string> hashes,
        CancellationToken cancellation
    )
    {
        // The index content_body_length is used only if its expression and its condition are repeated literally.
        const string Blanks = "'\t\n\r '";
        const string SameBody = $"""
            own.body <> '' AND length(rtrim(c.body, {Blanks})) = length(rtrim(own.body, {Blanks}))
              AND rtrim(c.body, {Blanks}) = rtrim(own.body, {Blanks})
            """;
        object?[] parameters = [owner.Value, $"update/u:{update}"];
        string[] own = [.. hashes];
        var withHash = await QueryInChunks(
            SelectUpdatesSql("c.hash = own.hash"),
            own,
            ReadId,
            parameters,
            cancellation
        );
        var withBody = await QueryInChunks(SelectUpdatesSql(SameBody), own, ReadId, parameters, cancellation);
        return withHash.Union(withBody);
    }

    /// <summary>
    /// The owner's other updates with a text <c>c</c> that matches the text <c>own</c>. The cross join and the subquery
    /// keep a planner from beginning with all updates of the owner.
    /// </summary>
    private static string SelectUpdatesSql(string match) =>
        $"""
            SELECT substr(c.stream, 10) AS id FROM content own CROSS JOIN content c
            WHERE {match}
              AND c.stream LIKE 'update/u:%' AND c.title <> '' AND NOT c.redacted AND c.stream <> own.stream
              AND (SELECT u.owner FROM update_row u WHERE u.id = substr(c.stream, 10)) = @p0
              AND own.stream = @p1 AND NOT own.redacted AND own.title <> ''
              AND own.body NOT LIKE '{Attachments.Pattern}' AND own.body NOT LIKE '{GalleryTexts.Pattern}'
              AND own.hash IN
            """;

    private async Task<List<UpdateId>> FindByPhoto(
        UpdateId update,
        IEnumerable<PictureId> pictures,
        CancellationToken cancellation
    )
    {
        const string Query = """
            SELECT s.id AS id, s.picture AS picture, s.audience AS audience
            FROM picture p JOIN picture_use s ON s.picture = p.id AND s.kind = 'update'
            WHERE s.id <> @p0 AND p.id IN
            """;
        var own = pictures.ToList();
        var copies = await lookup.FindPicturesWithSamePixels(own, cancellation);
        var uses = await QueryInChunks(
            Query,
            own.Union(copies.SelectMany(it => it)).Select(it => it.Value),
            row =>
                (Update: ReadId(row), Picture: new PictureId(row.Text("picture")), IsCurrent: row.Long("audience") > 0),
            [update.Value],
            cancellation
        );
        List<UpdateId> found = [];
        foreach (var use in uses)
        {
            if (use.IsCurrent || !await HasErased(use.Update, use.Picture, cancellation))
            {
                found.Add(use.Update);
            }
        }

        return found;
    }

    /// <summary>A picture's row stays after an update has erased it, if something else shows it.</summary>
    private async Task<bool> HasErased(UpdateId update, PictureId picture, CancellationToken cancellation)
    {
        var history = await lookup.LoadPostHistory(update, cancellation);
        return history.Update.Redactions.Any(it => (it.Pictures ?? []).Contains(picture));
    }

    private async Task<List<T>> QueryInChunks<T>(
        string query,
        IEnumerable<string> values,
        Func<IRow, T> read,
        object?[] parameters,
        CancellationToken cancellation
    )
    {
        List<T> rows = [];
        foreach (var some in values.Distinct().Chunk(AtOnce))
        {
            rows.AddRange(await readModel.Query(Statements.WithInList(query, some, parameters), read, cancellation));
        }

        return rows;
    }

    private static UpdateId ReadId(IRow row) => new(row.Text("id"));

    private static SimilarUpdate ReadSimilar(IRow row) =>
        new(ReadId(row), row.Text("title"), row.ReadEnum<UpdateState>("state"), row.Time("dated"));
}
