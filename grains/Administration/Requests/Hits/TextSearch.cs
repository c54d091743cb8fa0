using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Requests.Hits;

/// <summary>One search through an organisation's texts.</summary>
/// <param name="By">A leader of the organisation.</param>
internal sealed record TextSearch(
    TextSearchTerm Term,
    Caller By,
    IGrainFactory Grains,
    IReadModel ReadModel,
    CancellationToken Cancellation
)
{
    /// <summary>The most hits of one kind, so that many updates do not crowd out the minutes.</summary>
    public const int MaxHitsPerKind = 100;

    private const int StreamsAtOnce = 200;

    public OrganisationId Organisation => By.Organisation!.Value;

    public Task<ImmutableArray<T>> Query<T>(FormattableString sql, Func<IRow, T> view) =>
        ReadModel.Query(sql, view, Cancellation);

    /// <summary>The ids that a query has in its column <c>id</c>.</summary>
    public Task<ImmutableArray<string>> QueryIds(FormattableString sql) => Query(sql, row => row.Text("id"));

    /// <summary>The ids of the rows whose column <c>json</c> has the term: texts that stay in the event log.</summary>
    public async Task<IEnumerable<string>> QueryIdsWithTermInJson(FormattableString sql)
    {
        var rows = await Query(sql, row => Term.OccursIn(Lines(row.Text("json"))) ? row.Text("id") : null);
        return rows.OfType<string>();

        static string Lines(string json) => string.Join('\n', StreamTexts.InputValuesIn(json));
    }

    /// <summary>Reads the stored texts of items, a few at a time, and returns those with the term by item.</summary>
    /// <param name="streamPrefix">What comes before an item's id in the name of its stream.</param>
    /// <param name="condition">SQL that selects rows of the table <c>content</c>.</param>
    public async Task<ILookup<string, StoredText>> FindStoredTextsWithTerm(
        string streamPrefix,
        IEnumerable<string> ids,
        string condition = "TRUE"
    )
    {
        List<(string Id, StoredText Text)> found = [];
        foreach (var some in ids.Chunk(StreamsAtOnce))
        {
            var query = Statements.WithInList(
                $"SELECT stream, hash, title, body FROM content WHERE NOT redacted AND ({condition}) AND stream IN",
                some.Select(id => streamPrefix + id)
            );
            var rows = await ReadModel.Query(query, ReadStoredText, Cancellation);
            found.AddRange(rows.Where(it => Term.OccursIn(Passages.ConcatenateValues(it.Text))));
        }

        return found.ToLookup(it => it.Id, it => it.Text);

        (string Id, StoredText Text) ReadStoredText(IRow row) =>
            (
                row.Text("stream")[streamPrefix.Length..],
                new StoredText(row.Text("hash"), row.Text("title"), Summary: "", row.Text("body"))
            );
    }

    /// <summary>A hit for the current passages that have the term, and another for the earlier ones.</summary>
    /// <param name="hit">The hit without what follows from the passages.</param>
    public IEnumerable<TextHit> HitsIn(TextHit hit, Passages passages)
    {
        string[] current = [.. passages.CurrentTexts.Distinct().Where(Term.OccursIn)];
        if (current.Length > 0)
        {
            yield return WithExcerpts(hit, current, passages);
        }

        string[] earlier = [.. passages.EarlierTexts.Except(current).Where(Term.OccursIn)];
        if (earlier.Length > 0)
        {
            yield return WithExcerpts(hit with { IsEarlierVersion = true }, earlier, passages);
        }
    }

    /// <summary>The same for an item whose current passages everybody can read.</summary>
    public IEnumerable<TextHit> HitsInPublicPassages(TextHit hit, IEnumerable<string> current) =>
        HitsIn(hit, new Passages(current) { PublicTexts = current });

    private TextHit WithExcerpts(TextHit hit, string[] found, Passages passages)
    {
        string[] publicOnes = [.. passages.PublicTexts.Intersect(found)];
        var excerpts = publicOnes.Union(found).SelectMany(it => Excerpts.CutAroundMatches(Term, it));
        return hit with { Excerpts = [.. excerpts.DistinctBy(it => it.Text)], IsPublic = publicOnes.Length > 0 };
    }
}
