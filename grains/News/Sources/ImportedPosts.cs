using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>An update that follows a source.</summary>
/// <param name="GuidKeys">The stored keys of the ids that it has had in feeds.</param>
/// <param name="IsLive">True while it is published, or waits for staff to publish it or show it again.</param>
/// <param name="Written">When it was imported or last revised.</param>
internal sealed record ImportedPost(
    UpdateId Update,
    ImmutableArray<string> GuidKeys,
    bool IsLive,
    DateTimeOffset Written
)
{
    /// <summary>True if it came from an export. <see cref="Written"/> is then the earliest time of that.</summary>
    public bool IsFromExport { get; init; }
}

/// <summary>Looks up the updates that follow a source.</summary>
internal sealed class ImportedPosts(IReadModel readModel) : ISingleton
{
    private const int ReadAtOnce = 200;

    /// <summary>How old an export may have been when it was imported.</summary>
    private static readonly TimeSpan maxExportAge = TimeSpan.FromDays(30);

    /// <summary>Includes those that the source has recognised, if their first source is no longer polled.</summary>
    public async Task<ImmutableArray<ImportedPost>> List(
        OrganisationId centre,
        SourceId source,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, COALESCE(u.revised, u.created) AS written, k.key AS guid_key,
              u.created AS created, EXISTS (SELECT 1 FROM journal j
                WHERE j.stream = 'update/u:' || u.id AND j.type = 'update.source_attached') AS exported,
              EXISTS (SELECT 1 FROM update_label l
                WHERE l.update_id = u.id AND l.kind = {UpdatesToReview.HiddenLabel}) AS hidden
            FROM update_row u
            LEFT JOIN imported_key k ON k.centre = u.owner AND k.update_id = u.id AND k.key LIKE 'guid:%'
            WHERE u.owner = {centre.Value} AND u.imported_from IS NOT NULL AND u.state <> 'merged'
              AND (u.imported_from = {source.Value}
                OR (NOT EXISTS (SELECT 1 FROM source_poll p WHERE p.source = u.imported_from AND p.next IS NOT NULL)
                  AND EXISTS (SELECT 1 FROM imported_key own WHERE own.centre = u.owner AND own.update_id = u.id
                    AND own.key LIKE {StoredKeyPrefixes.IdPrefixOf(source) + "%"})))
            ORDER BY u.dated DESC, u.id
            """,
            row => (Post: ReadPost(row), Key: row.TextOrNull("guid_key")),
            cancellation
        );
        return
        [
            .. from row in rows
            group row by row.Post.Update into same
            select same.First().Post with
            {
                GuidKeys = [.. same.Select(it => it.Key).OfType<string>()],
            },
        ];
    }

    /// <summary>The source's published or waiting updates that are readers' comments.</summary>
    public async Task<ImmutableArray<UpdateId>> ListComments(
        OrganisationId centre,
        SourceId source,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"""
            SELECT u.id AS id, c.body AS link FROM update_row u
            LEFT JOIN content c ON c.stream = 'update/u:' || u.id AND c.hash = u.link_hash AND NOT c.redacted
            WHERE u.owner = {centre.Value} AND u.imported_from = {source.Value} AND u.state IN ('draft', 'published')
            ORDER BY u.dated DESC, u.id
            """,
            row => (Update: new UpdateId(row.Text("id")), Link: row.TextOrNull("link")),
            cancellation
        );

        // The source may have had another address, and real news.
        return [.. rows.Where(it => it.Link is null || CommentFeeds.IsCommentUrl(it.Link)).Select(it => it.Update)];
    }

    /// <summary>Those of some updates that are still published or waiting, in the same order.</summary>
    public async Task<ImmutableArray<PostToReview>> ReadLive(
        ImmutableArray<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        const string Query = """
            SELECT u.id AS id, u.dated AS dated, v.language AS language, c.title AS title FROM update_row u
            JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            JOIN content c ON c.stream = 'update/u:' || u.id AND c.hash = v.hash AND NOT c.redacted
            WHERE u.state IN ('draft', 'published') AND u.id IN
            """;
        List<PostToReview> posts = [];
        foreach (var some in updates.Chunk(ReadAtOnce))
        {
            var rows = await readModel.Query(
                Statements.WithInList(Query, some.Select(it => it.Value)),
                row => new PostToReview(
                    new UpdateId(row.Text("id")),
                    row.Text("title"),
                    row.Text("language"),
                    row.Time("dated")
                ),
                cancellation
            );
            posts.AddRange(rows);
        }

        return [.. posts.DistinctBy(it => it.Update).OrderBy(it => updates.IndexOf(it.Update))];
    }

    /// <summary>The same items, without the links that were erased from their updates.</summary>
    public async Task<ImmutableArray<DroppedItem>> WithoutErasedLinks(
        OrganisationId centre,
        ImmutableArray<DroppedItem> items,
        CancellationToken cancellation
    )
    {
        const string Query = $"""
            SELECT k.key AS key FROM imported_key k
            JOIN update_label l ON l.update_id = k.update_id AND l.kind = '{OriginalLinks.ErasedLabel}'
            WHERE k.centre = @p0 AND k.key IN
            """;
        string[] keys = [.. items.Select(KeyOf).OfType<string>()];
        var erased =
            keys.Length == 0
                ? []
                : await readModel.Query(
                    Statements.WithInList(Query, keys, centre.Value),
                    row => row.Text("key"),
                    cancellation
                );
        return [.. items.Select(it => erased.Contains(KeyOf(it) ?? "") ? it with { Link = null } : it)];

        static string? KeyOf(DroppedItem item) =>
            ItemKeys.DigestOfAddress(item.Link) is { } digest ? StoredKeyPrefixes.Address + digest : null;
    }

    private static ImportedPost ReadPost(IRow row) =>
        new(
            new UpdateId(row.Text("id")),
            GuidKeys: [],
            IsLive: row.ReadEnum<UpdateState>("state") is UpdateState.Draft or UpdateState.Published
                || row.Bool("hidden"),
            Written: row.Bool("exported") ? row.Time("created") - maxExportAge : row.Time("written")
        )
        {
            IsFromExport = row.Bool("exported"),
        };
}
