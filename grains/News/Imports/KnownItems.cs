using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Pages;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>An existing update that an item may belong to, with one of its texts.</summary>
/// <param name="ImportedFromSource">The source from which it was imported; null if it was written here.</param>
/// <param name="PublishedAt">The date of publication, here or at its source.</param>
/// <param name="ComparableText">The text; empty if it was redacted.</param>
internal sealed record KnownItem(
    UpdateId Update,
    SourceId? ImportedFromSource,
    UpdateState State,
    DateTimeOffset PublishedAt,
    NewsText ComparableText
)
{
    /// <summary>The title and text, without repetition if they are equal.</summary>
    public string TitleAndText =>
        ComparableText.Title == ComparableText.Text ? ComparableText.Text : ComparableText.TitleAndText;

    /// <summary>True if it was written here.</summary>
    public bool IsWrittenByStaff => ImportedFromSource is null;

    public bool HasTitle(string title) => Fingerprint.Normalise(title) == Fingerprint.Normalise(ComparableText.Title);

    /// <summary>True if title and text have the same letters and digits, whatever their markup.</summary>
    public bool HasWordsOf(UpdateText text) =>
        Fingerprint.Normalise(KnownItems.ToComparableText(text.Title, text.Body).TitleAndText)
        == Fingerprint.Normalise(ComparableText.TitleAndText);
}

/// <summary>Looks up a centre's updates, and the keys of the imported ones.</summary>
internal sealed class KnownItems(IReadModel readModel) : ISingleton
{
    /// <summary>The maximum difference in time between an item and a possible duplicate.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromDays(14);

    /// <summary>
    /// The maximum number of updates to compare, newest first. No centre publishes as many in a month.
    /// </summary>
    private const long MaxCandidates = 500;

    /// <summary>The same for texts, of which an update has a few.</summary>
    private const long MaxTexts = 4 * MaxCandidates;

    /// <summary>A title and text in the form used for comparisons.</summary>
    public static NewsText ToComparableText(string title, string body)
    {
        var text = StoredTextFactory.ToPlainText(body);
        return new(title, string.IsNullOrWhiteSpace(text) ? title : text);
    }

    /// <summary>The updates with the given keys. Unknown keys are not included.</summary>
    public async Task<ImmutableDictionary<string, UpdateId>> UpdateIdsByKey(
        OrganisationId centre,
        ImmutableArray<string> keys,
        CancellationToken cancellation
    )
    {
        var updates = await readModel.Query(
            Statements.WithInList(
                "SELECT key, update_id FROM imported_key WHERE centre = @p0 AND key IN",
                keys,
                centre.Value
            ),
            row => KeyValuePair.Create(row.Text("key"), new UpdateId(row.Text("update_id"))),
            cancellation
        );
        return updates.ToImmutableDictionary();
    }

    /// <summary>The update that a post with this derived id was recognised as; null if there is none.</summary>
    public async Task<UpdateId?> FindUpdateIdByAlias(
        OrganisationId centre,
        UpdateId derived,
        CancellationToken cancellation
    )
    {
        var found = await UpdateIdsByKey(centre, [StoredKeyPrefixes.Alias + derived], cancellation);
        return found.IsEmpty ? null : found.Values.Single();
    }

    /// <summary>The centre's locked mirrored updates that have ever had a text, also if it is erased.</summary>
    public Task<ImmutableArray<UpdateId>> LockedUpdatesWithTextHash(
        OrganisationId centre,
        string hash,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT e.id AS id FROM external_update e WHERE e.owner = {centre.Value} AND e.locked
              AND EXISTS (SELECT 1 FROM update_variant v WHERE v.update_id = e.id AND v.hash = {hash})
            """,
            row => new UpdateId(row.Text("id")),
            cancellation
        );

    /// <summary>All texts with this title that the centre's locked mirrored updates have had.</summary>
    public Task<ImmutableArray<KnownItem>> LockedItemsWithTitle(
        OrganisationId centre,
        string title,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title,
              c.body AS body
            FROM external_update e JOIN update_row u ON u.id = e.id
            JOIN content c ON c.stream = 'update/u:' || e.id AND NOT c.redacted
            WHERE e.owner = {centre.Value} AND e.locked AND c.title = {title}
            """,
            ReadKnownItem,
            cancellation
        );

    /// <summary>What staff wrote and published around a time, with one entry for each language.</summary>
    public Task<ImmutableArray<(KnownItem Item, string? OriginalUrl)>> WrittenByStaffAround(
        OrganisationId centre,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title,
              c.body AS body,
              (SELECT a.body FROM content a
                  WHERE a.stream = c.stream AND a.hash = u.attached AND NOT a.redacted) AS attached
            FROM update_label l JOIN update_row u ON u.id = l.update_id
            JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
            WHERE l.kind IN ('centre', 'member') AND l.value = {centre.Value}
              AND l.dated >= {at - Window} AND l.dated <= {at + Window}
              AND u.published IS NOT NULL AND u.imported_from IS NULL
              AND NOT EXISTS (SELECT 1 FROM external_update e WHERE e.id = u.id)
              AND NOT EXISTS (SELECT 1 FROM journal j
                WHERE j.stream = c.stream AND j.command LIKE {PostHistory.ExportCommands + "%"})
            ORDER BY l.dated DESC LIMIT {MaxCandidates}
            """,
            row => (ReadKnownItem(row), Attachments.Of(row.TextOrNull("attached")).OriginalUrl),
            cancellation
        );

    /// <summary>
    /// Every text, also erased ones, of the updates that were imported before a time. Published ones must be dated
    /// within a day of <paramref name="published"/>, if that is known. Drafts lack the original date, and what staff
    /// have removed must stay away whatever its date.
    /// </summary>
    public Task<ImmutableArray<(KnownItem Item, string Hash, bool IsErased)>> TextsImportedBefore(
        OrganisationId centre,
        DateTimeOffset time,
        DateTimeOffset? published,
        CancellationToken cancellation
    )
    {
        var from = published?.AddDays(-1) ?? DateTimeOffset.UnixEpoch;
        var to = published?.AddDays(1) ?? time;
        return readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title, c.body AS body, c.hash AS hash,
              c.redacted AS redacted
            FROM update_row u JOIN content c ON c.stream = 'update/u:' || u.id AND (c.redacted OR c.title <> '')
            WHERE u.owner = {centre.Value} AND u.created < {time} AND (u.state <> 'published' OR c.redacted OR (u.dated > {from} AND u.dated < {to}))
              AND EXISTS (SELECT 1 FROM imported_key k WHERE k.centre = u.owner AND k.update_id = u.id)
            ORDER BY c.redacted DESC, u.dated DESC LIMIT {MaxTexts}
            """,
            row => (ReadKnownItem(row), row.Text("hash"), row.Bool("redacted")),
            cancellation
        );
    }

    /// <summary>
    /// An imported update with this time of publication that was withdrawn, deleted or erased; null if there is none.
    /// </summary>
    public async Task<UpdateId?> FindRemovedByPublicationTime(
        OrganisationId centre,
        DateTimeOffset published,
        CancellationToken cancellation
    )
    {
        // Only the first event has the source's time for a held draft, or for an update that staff have dated anew.
        var removed = await readModel.Query(
            $"""
            SELECT u.id AS id, u.dated AS dated, j.type AS type, j.payload AS payload
            FROM update_row u JOIN journal j ON j.stream = 'update/u:' || u.id AND j.version = 1
            WHERE u.owner = {centre.Value}
              AND EXISTS (SELECT 1 FROM imported_key k WHERE k.centre = u.owner AND k.update_id = u.id)
              AND (u.state IN ('withdrawn', 'deleted') OR NOT EXISTS (
                SELECT 1 FROM update_variant v
                JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
                WHERE v.update_id = u.id AND v.revision = u.revision))
            ORDER BY u.id
            """,
            row => (Id: new UpdateId(row.Text("id")), Published: ReadFirstPublishedAt(row)),
            cancellation
        );

        // Atom has fractions of a second, and RSS has none.
        return removed
            .Where(it => it.Published.ToUnixTimeSeconds() == published.ToUnixTimeSeconds())
            .Select(it => (UpdateId?)it.Id)
            .FirstOrDefault();
    }

    /// <summary>True if a WordPress import has led addresses at a link's host to the update.</summary>
    public async Task<bool> WasExportedFromSiteOf(UpdateId update, string? link, CancellationToken cancellation)
    {
        if (!Uri.TryCreate(link, UriKind.Absolute, out var url))
        {
            return false;
        }

        var hosts = await readModel.Query(
            $"SELECT DISTINCT host FROM old_address WHERE target = {$"/nyheter/{update}"}",
            row => row.Text("host"),
            cancellation
        );
        return hosts.Contains(LegacyUrlRedirects.NormaliseHost(url.IdnHost));
    }

    /// <summary>All keys of an update.</summary>
    public Task<ImmutableArray<string>> KeysOf(
        OrganisationId centre,
        UpdateId update,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT key FROM imported_key WHERE centre = {centre.Value} AND update_id = {update.Value} ORDER BY key",
            row => row.Text("key"),
            cancellation
        );

    /// <summary>
    /// The source of an update, if it differs from the given one and is no longer read; otherwise null.
    /// </summary>
    public async Task<SourceId?> FindFormerSourceNoLongerPolled(
        UpdateId update,
        SourceId by,
        CancellationToken cancellation
    )
    {
        var sources = await readModel.Query(
            $"""
            SELECT u.imported_from AS source, s.data AS data FROM update_row u LEFT JOIN source_row s ON s.id = u.imported_from
            WHERE u.id = {update.Value} AND u.imported_from <> {by.Value}
            """,
            row =>
                (
                    Source: new SourceId(row.Text("source")),
                    IsRead: row.TextOrNull("data") is { } data && JournalJson.Read<Source>(data).IsPolled
                ),
            cancellation
        );
        return sources.Where(it => !it.IsRead).Select(it => (SourceId?)it.Source).SingleOrDefault();
    }

    /// <summary>The centre's updates around a time, newest first, with one entry for each language.</summary>
    public Task<ImmutableArray<KnownItem>> ListAroundTime(
        OrganisationId centre,
        DateTimeOffset at,
        CancellationToken cancellation
    ) => ListBetweenTimes(centre, at - Window, at + Window, cancellation);

    /// <summary>
    /// The current texts, empty if erased, of the centre's updates around a time that are withdrawn or had an erasure.
    /// </summary>
    public Task<ImmutableArray<KnownItem>> ListRemovedAroundTime(
        OrganisationId centre,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title,
              c.body AS body
            FROM update_label l JOIN update_row u ON u.id = l.update_id
            JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash
            WHERE l.kind = 'desk' AND l.value = {centre.Value} AND l.dated >= {at - Window} AND l.dated <= {at + Window}
              AND u.owner = l.value AND u.state <> 'deleted'
              AND (u.state = 'withdrawn' OR EXISTS (SELECT 1 FROM content r WHERE r.stream = c.stream AND r.redacted))
            ORDER BY l.dated DESC LIMIT {MaxCandidates}
            """,
            ReadKnownItem,
            cancellation
        );

    /// <summary>The centre's own updates published since a time.</summary>
    public async Task<ImmutableArray<KnownItem>> ListOwnPublishedSince(
        OrganisationId centre,
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        [
            .. (await ListBetweenTimes(centre, since, DateTimeOffset.MaxValue, cancellation)).Where(it =>
                it is { IsWrittenByStaff: true, State: UpdateState.Published }
            ),
        ];

    /// <summary>
    /// An update with all texts that it ever had, including the source's before staff edited them; empty if the update
    /// was never created.
    /// </summary>
    public Task<ImmutableArray<KnownItem>> AllTextsEverOf(UpdateId update, CancellationToken cancellation) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title, c.body AS body FROM update_row u
            JOIN content c ON c.stream = 'update/u:' || u.id WHERE u.id = {update.Value}
            """,
            ReadKnownItem,
            cancellation
        );

    /// <summary>The current texts of an update, in all languages.</summary>
    public Task<ImmutableArray<KnownItem>> CurrentTextsOf(UpdateId update, CancellationToken cancellation) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title, c.body AS body FROM update_row u
            JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
            WHERE u.id = {update.Value} ORDER BY v.place
            """,
            ReadKnownItem,
            cancellation
        );

    private Task<ImmutableArray<KnownItem>> ListBetweenTimes(
        OrganisationId centre,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.imported_from AS imported_from, u.dated AS dated, c.title AS title, c.body AS body
            FROM (SELECT update_id, dated FROM update_label WHERE kind = 'centre' AND value = {centre.Value} AND dated >= {from} AND dated <= {to} ORDER BY dated DESC, update_id DESC LIMIT {MaxCandidates}) l
            JOIN update_row u ON u.id = l.update_id
            JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
            ORDER BY l.dated DESC, u.id DESC, v.place
            """,
            ReadKnownItem,
            cancellation
        );

    private static DateTimeOffset ReadFirstPublishedAt(IRow row)
    {
        var first = EventJson<UpdateEvent>.Read(row.Text("type"), row.Text("payload"));
        return first is UpdateDrafted { FirstPublished: { } published } ? published : row.Time("dated");
    }

    private static KnownItem ReadKnownItem(IRow row) =>
        new(
            new UpdateId(row.Text("id")),
            row.TextOrNull("imported_from") is { } source ? new(source) : null,
            row.ReadEnum<UpdateState>("state"),
            row.Time("dated"),
            ToComparableText(row.Text("title"), row.Text("body"))
        );
}
