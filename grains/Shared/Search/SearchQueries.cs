using System.Globalization;
using NetworkBackend.Networks;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Search;

/// <summary>Runs full-text searches.</summary>
/// <remarks>
/// Not reentrant, so that eight searches at most take connections and memory in a silo. It only reads.
/// </remarks>
[GrainType("search-queries"), StatelessWorker(8)]
internal sealed class SearchQueries(
    IReadModel readModel,
    ISearchIndex index,
    IEnumerable<IConcept> concepts,
    ISearchWarnings warnings
) : Grain, ISearchQueries
{
    public Task<ImmutableArray<FoundThing>> Find(
        Caller by,
        Selection selection,
        SearchCursor? after,
        int limit,
        CancellationToken cancellation
    ) => Find(by, selection, after, limit, admitsMembers: selection is not { Members: [], Networks: [] }, cancellation);

    public Task<ImmutableArray<FoundThing>> FindAll(
        Caller by,
        Selection selection,
        SearchCursor? after,
        int limit,
        CancellationToken cancellation
    ) => Find(by, selection, after, limit, admitsMembers: true, cancellation);

    private async Task<ImmutableArray<FoundThing>> Find(
        Caller by,
        Selection selection,
        SearchCursor? after,
        int limit,
        bool admitsMembers,
        CancellationToken cancellation
    )
    {
        var criteria = SearchCriterion.ParseQuery(selection.Words ?? "");
        if (criteria.IsEmpty)
        {
            return [];
        }

        ImmutableArray<Clause> filter = [.. LabelClauses(selection), .. await VisibilityClauses(by, cancellation)];
        var excluded = await ClosedCentrePageClauses(cancellation);
        if (!admitsMembers)
        {
            excluded = excluded.Add(new Clause.Term(SearchLabelTerms.WithoutCentreTerm));
        }

        var tiers = SearchTiers.ClausePerTier(criteria);
        List<FoundRow> rows = [];
        for (var tier = after?.Tier ?? 0; tier < tiers.Length && rows.Count < limit; tier++)
        {
            if (tiers[tier] is { } match)
            {
                var here = tier;
                SearchRange range = new(
                    tier == after?.Tier ? after.Number : long.MaxValue,
                    selection.From,
                    selection.To
                );
                Clause all = new Clause.All([match, .. filter]);
                var clause = excluded.IsEmpty ? all : new Clause.Except(all, new Clause.Any(excluded));
                rows.AddRange(
                    await index.Find(clause, range, limit - rows.Count, row => ReadFoundRow(row, here), cancellation)
                );
            }
        }

        var texts = await LoadStoredTexts(rows, cancellation);
        Snippets snippets = new(criteria);
        var hits = rows.Select(it => ToSearchResult(it, texts, snippets, selection.Language));
        return await warnings.AddWarningsTo([.. hits], cancellation);
    }

    /// <summary>They stay in the index, because a centre can open again.</summary>
    private async Task<ImmutableArray<Clause>> ClosedCentrePageClauses(CancellationToken cancellation)
    {
        var closed = await readModel.Query(
            $"SELECT id FROM centre_row WHERE closing IS NOT NULL AND id > ''",
            row => new Clause.Term(SearchLabelTerms.CentreTerm(new OrganisationId(row.Text("id")))),
            cancellation
        );
        Clause.Term isPage = new(SearchLabelTerms.KindTerm(ThingKind.Page));
        return closed.IsEmpty ? [] : [new Clause.All([isPage, new Clause.Any([.. closed])])];
    }

    private static IEnumerable<Clause> LabelClauses(Selection selection) =>
        from labels in new[]
        {
            selection.Kinds.Select(it => SearchLabelTerms.KindTerm(Enum.Parse<ThingKind>(it, ignoreCase: true))),
            selection.Centres.Select(SearchLabelTerms.CentreTerm),
            selection.Members.Select(SearchLabelTerms.MemberTerm),
            selection.Networks.Select(SearchLabelTerms.NetworkTerm),
            selection.Topics.Select(SearchLabelTerms.TopicTerm),
            selection.Tags.Select(SearchLabelTerms.TagTerm),
            selection.Language is { } language ? [SearchLabelTerms.LanguageTerm(language)] : [],
        }
        where labels.Any()
        select new Clause.Any([.. labels.Select(it => new Clause.Term(it))]);

    /// <summary>
    /// Everybody finds public resources, members of a network also those for its members, and operators everything.
    /// Only updates can be for members, so their permission decides.
    /// </summary>
    private async Task<ImmutableArray<Clause>> VisibilityClauses(Caller by, CancellationToken cancellation)
    {
        if (by.IsOperator && by.MayReadUpdates())
        {
            return [];
        }

        if (by is not { Organisation: { } organisation, Role: >= Role.Reader } || !by.MayReadUpdates())
        {
            return [new Clause.Term(SearchLabelTerms.Public)];
        }

        var networks = await readModel.Query(
            $"SELECT network FROM membership_row WHERE member = {organisation.Value} AND state = 'active' ORDER BY network",
            row => new NetworkId(row.Text("network")),
            cancellation
        );
        return
        [
            new Clause.Any([
                new Clause.Term(SearchLabelTerms.Public),
                new Clause.Term(SearchLabelTerms.CentreStaffOnlyTerm(organisation)),
                .. networks.Select(it => new Clause.Term(SearchLabelTerms.NetworkMembersOnlyTerm(it))),
            ]),
        ];
    }

    private static FoundRow ReadFoundRow(IRow row, int tier) =>
        new(
            row.ReadEnum<ThingKind>("kind"),
            row.Text("id"),
            row.TimeOrNull("dated"),
            JournalJson.Read<ImmutableArray<SearchDocumentText>>(row.Text("texts")),
            JournalJson.Read<SearchDocumentLabels>(row.Text("labels")),
            new SearchCursor(tier, row.Long("number"))
        );

    /// <summary>The stored texts of the results, by stream and hash.</summary>
    private async Task<Dictionary<(string Stream, string Hash), (string Title, string Text)>> LoadStoredTexts(
        List<FoundRow> rows,
        CancellationToken cancellation
    )
    {
        var wanted = rows.SelectMany(row =>
                row.Texts.Where(it => it.Hash is not null).Select(it => (Stream: StreamOf(row), Hash: it.Hash!))
            )
            .ToImmutableArray();
        if (wanted.IsEmpty)
        {
            return [];
        }

        var pairs = string.Join(
            ", ",
            wanted.Select((_, i) => string.Create(CultureInfo.InvariantCulture, $"(@p{2 * i}, @p{(2 * i) + 1})"))
        );
        var found = await readModel.Query(
            new Statement(
                $"SELECT hash, stream, title, body FROM content WHERE (hash, stream) IN (VALUES {pairs}) AND NOT redacted",
                [.. wanted.SelectMany(it => new object?[] { it.Hash, it.Stream })]
            ),
            row =>
                (Stream: row.Text("stream"), Hash: row.Text("hash"), Title: row.Text("title"), Body: row.Text("body")),
            cancellation
        );
        return found.ToDictionary(it => (it.Stream, it.Hash), it => (it.Title, it.Body));
    }

    private string StreamOf(FoundRow row) =>
        concepts.First(it => it.ResourceType == row.Kind.LowerCaseName()).StreamOf(row.Id);

    /// <summary>Shows the text in the requested language, or the one with the most matches.</summary>
    private FoundThing ToSearchResult(
        FoundRow row,
        Dictionary<(string Stream, string Hash), (string Title, string Text)> kept,
        Snippets snippets,
        string? language
    )
    {
        var texts = row
            .Texts.Select(documentText =>
            {
                if (documentText.Hash is null)
                {
                    return (documentText.Language, Title: documentText.Title!, Text: documentText.Text!);
                }

                return kept.TryGetValue((StreamOf(row), documentText.Hash), out var text)
                    ? (documentText.Language, text.Title, Text: StoredTextFactory.ToExcerptText(text.Text).Trim())
                    : (documentText.Language, Title: "", Text: "");
            })
            .ToArray();
        var (shown, title, body) = texts is [var only]
            ? only
            : texts
                .OrderByDescending(it => it.Language == language)
                .ThenByDescending(it => snippets.CountTermsIn($"{it.Title}\n{it.Text}"))
                .First();
        return new(
            Kind: row.Kind,
            Id: row.Id,
            Date: row.Dated,
            Language: shown,
            Title: snippets.Highlight(title),
            Snippet: snippets.BestSnippetOf(body),
            Centres: row.Labels.Centres,
            Networks: row.Labels.Networks,
            Topics: row.Labels.Topics,
            Place: row.ResultCursor
        )
        {
            Members = row.Labels.Members ?? [],
        };
    }

    private sealed record FoundRow(
        ThingKind Kind,
        string Id,
        DateTimeOffset? Dated,
        ImmutableArray<SearchDocumentText> Texts,
        SearchDocumentLabels Labels,
        SearchCursor ResultCursor
    );
}
