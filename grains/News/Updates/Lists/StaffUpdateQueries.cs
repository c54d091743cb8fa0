using NetworkBackend.Pictures;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Search;
using Orleans.Concurrency;

namespace NetworkBackend.Updates;

/// <summary>Lists and searches a centre's updates for its staff.</summary>
/// <remarks>
/// The index for search has published updates only, so this compares the terms of the texts themselves. A centre has
/// some hundred updates, not thousands.
/// </remarks>
[GrainType("staff-update-queries"), StatelessWorker, Reentrant]
internal sealed class StaffUpdateQueries(IReadModel readModel) : Grain, IStaffUpdateQueries
{
    /// <summary>Shorter beginnings of words would match too much.</summary>
    private const int MinPrefixLength = 3;

    /// <summary>
    /// Each word takes time, and a long pasted text would exceed what a database accepts as one condition.
    /// </summary>
    private const int MaxWords = 10;

    /// <summary>The current texts of the update <c>u</c> that are not erased.</summary>
    private const string Texts =
        "update_variant v JOIN content c ON c.stream = 'update/u:' || u.id AND c.hash = v.hash AND NOT c.redacted WHERE v.update_id = u.id AND v.revision = u.revision";

    private const string IsEmptied = $"u.state = 'published' AND NOT EXISTS (SELECT 1 FROM {Texts})";

    /// <summary>
    /// Includes all updates that are not published or are emptied. Two small indexes have them, so that a list of these
    /// reads no published update's row.
    /// </summary>
    private const string MayBeUnlisted = """
        l.update_id IN (SELECT id FROM update_row WHERE state IN ('draft', 'inviting', 'withdrawn', 'deleted')
          UNION ALL SELECT id FROM update_row WHERE redactions <> '[]')
        """;

    private const string Captions =
        "update_picture g JOIN content c ON c.stream = 'update/u:' || u.id AND c.hash = g.hash WHERE g.update_id = u.id";

    private const string Byline = "content c WHERE c.stream = 'update/u:' || u.id AND c.hash = u.attached";

    /// <summary>
    /// All texts, captions and bylines that the update has had, for its owner alone, who can erase them. Reasons,
    /// comments and URLs have no title. An announcement's earlier texts are erased at its source.
    /// </summary>
    private const string AllVersions = $"""
        content c WHERE c.stream = 'update/u:' || u.id AND NOT c.redacted AND u.owner = @p0 AND u.announced_text IS NULL
          AND (c.title <> '' OR c.body LIKE '{GalleryTexts.Pattern}' OR c.body LIKE '{Attachments.Pattern}')
        """;

    public async Task<ImmutableArray<StaffUpdate>> List(
        Caller by,
        StaffUpdateFilter filter,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    )
    {
        ImmutableArray<SearchCriterion> criteria = filter.Words is null
            ? []
            : [.. SearchCriterion.ParseQuery(filter.Words).Take(MaxWords)];
        return !by.MayReadFor(filter.Centre) || !by.MayReadUpdates() || (filter.Words is not null && criteria.IsEmpty)
            ? []
            : await readModel.Query(
                BuildQuery(filter, criteria, before, limit),
                row => ReadStaffUpdate(row, by),
                cancellation
            );
    }

    private static Statement BuildQuery(
        StaffUpdateFilter filter,
        ImmutableArray<SearchCriterion> criteria,
        UpdateCursor? before,
        int limit
    )
    {
        Conditions where = new(
            ("l.kind = 'desk' AND u.id = l.update_id AND l.value =", filter.Centre.Value),
            ("u.id =", filter.Update?.Value),
            ("u.imported_from =", filter.Source?.Value)
        );
        if (filter.Status is not (null or UpdateStatus.Published))
        {
            where.Add(Conditions.WithoutIndex(MayBeUnlisted));
        }

        where.Add(
            Conditions.WithoutIndex(
                filter.Status switch
                {
                    UpdateStatus.Draft => "u.state IN ('draft', 'inviting') AND u.publish_at IS NULL",
                    UpdateStatus.Planned => "u.state IN ('draft', 'inviting') AND u.publish_at IS NOT NULL",
                    UpdateStatus.Published => $"u.state = 'published' AND EXISTS (SELECT 1 FROM {Texts})",
                    UpdateStatus.Withdrawn => $"u.state = 'withdrawn' OR ({IsEmptied})",
                    UpdateStatus.Emptied => IsEmptied,
                    UpdateStatus.Deleted => "u.state = 'deleted'",
                    _ => "TRUE",
                }
            )
        );
        where.Add($"(u.state <> 'withdrawn' OR EXISTS (SELECT 1 FROM {Texts}))");
        if (filter.Update is null)
        {
            // Staff would take an announcement for its source. A search still finds the headline of a joint text.
            where.Add(Conditions.WithoutIndex("u.announced_activity IS NULL"));
            where.Add(
                criteria.IsEmpty ? Conditions.WithoutIndex("u.announced_text IS NULL OR u.state = 'deleted'") : null
            );
        }

        var matchesCurrent = "TRUE";
        if (!criteria.IsEmpty)
        {
            var fits = string.Join(" AND ", criteria.Select(it => Fits(ClauseForAnyForm(it))));
            var places = new[] { Texts, Captions, Byline }.Select(it => $"EXISTS (SELECT 1 FROM {it} AND {fits})");
            matchesCurrent = $"({string.Join(" OR ", places)})";
            where.Add($"({matchesCurrent} OR EXISTS (SELECT 1 FROM {AllVersions} AND {fits}))");
        }

        where.AddIfGiven("(l.dated, l.update_id) <", before?.Dated, before?.Id.Value);

        return where.ToStatement(
            $"""
            SELECT u.id AS id, u.state AS state, u.owner AS owner, u.dated AS dated, u.created AS created, u.published AS published, u.withdrawn AS withdrawn,
              u.publish_at AS publish_at, e.at AS erased, p.name AS writer, (SELECT c.title FROM {Texts} ORDER BY v.place LIMIT 1) AS title,
              (SELECT c.title FROM {Texts} AND v.language = 'en') AS english_title, {matchesCurrent} AS matches_current,
              u.others AS others, u.picture AS picture
            FROM (SELECT u.* FROM update_label l CROSS JOIN update_row u WHERE {where}
              ORDER BY l.dated DESC, l.update_id DESC LIMIT {where.AddParameter((long)limit)}) u
            LEFT JOIN due e ON u.state = 'deleted' AND e.stream = 'update/u:' || u.id
            LEFT JOIN journal j ON j.stream = 'update/u:' || u.id AND j.version = 1 AND j.organisation = @p0
            LEFT JOIN person p ON p.id = j.person
            ORDER BY u.dated DESC, u.id DESC
            """
        );

        string Fits(Clause clause) =>
            clause switch
            {
                Clause.Term term => Has($"{term.Text} "),
                Clause.TermPrefix prefix => Has(prefix.Text),
                Clause.Phrase phrase => Has($"{string.Join(' ', phrase.Terms)} "),
                Clause.All all => $"({string.Join(" AND ", all.Clauses.Select(Fits))})",
                Clause.Any any => $"({string.Join(" OR ", any.Clauses.Select(Fits))})",
                _ => throw new InvalidOperationException("no words exclude others here"),
            };

        // Terms are letters and digits, so the pattern needs no escaping.
        string Has(string terms) => $"(' ' || c.terms || ' ') LIKE {where.AddParameter($"% {terms}%")}";
    }

    private static Clause ClauseForAnyForm(SearchCriterion wantedCriterion)
    {
        var word = wantedCriterion.AnyFormClause(SearchTerms.Anywhere, SearchTerms.FormAnywhere);
        return wantedCriterion.Words is [{ Length: >= MinPrefixLength } typed]
            ? new Clause.Any([word, new Clause.TermPrefix(SearchTerms.EncodeTerm(SearchTerms.Anywhere, typed))])
            : word;
    }

    private static StaffUpdate ReadStaffUpdate(IRow row, Caller by)
    {
        var id = new UpdateId(row.Text("id"));
        var dated = row.Time("dated");
        var planned = row.TimeOrNull("publish_at");
        var (status, at) = row.Text("state") switch
        {
            "published" when row.TextOrNull("title") is null => (UpdateStatus.Emptied, row.TimeOrNull("published")),
            "published" => (UpdateStatus.Published, row.TimeOrNull("published")),
            "withdrawn" => (UpdateStatus.Withdrawn, row.TimeOrNull("withdrawn")),
            "deleted" => (UpdateStatus.Deleted, row.TimeOrNull("erased")),
            _ when planned is not null => (UpdateStatus.Planned, planned),
            _ => (UpdateStatus.Draft, row.Time("created")),
        };
        OrganisationId owner = new(row.Text("owner"));
        var others = JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others"));
        var isInsider = Update.HasInsiderAccess(by, owner, others, isImported: false);
        var isDeleted = status == UpdateStatus.Deleted;
        return new(
            id,
            status,
            owner,
            row.TextOrNull("title"),
            row.TextOrNull("writer"),
            at ?? dated,
            new UpdateCursor(dated, id),
            row.TextOrNull("english_title")
        )
        {
            MatchesOnlyEarlier = !row.Bool("matches_current"),
            Centres = isDeleted ? [] : others.VisibleConsentsIncludingOwner(owner, isInsider),
            Picture = isDeleted ? null : row.IdOrNull<PictureId>("picture"),
        };
    }
}
