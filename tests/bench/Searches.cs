using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures searches among many documents, compared with the database's own full-text search over the same texts:
/// PostgreSQL's <c>norwegian</c> with <c>ts_rank</c>, SQLite's FTS5 with <c>bm25</c>. The texts consist of words of the
/// lexicon with a natural distribution (Zipf), and the queries are those of tests/shared/Shared/Search/Corpus.
/// SQL writes the rows, so they have no events.
/// </summary>
internal static class Searches
{
    private const int Chunk = 1_000;
    private const int Page = 20;
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateTimeOffset start = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static async Task<int> Run(string folder, string database, string items, string questions, int turns)
    {
        var count = int.Parse(items, CultureInfo.InvariantCulture);
        var isSqlite = database is "sqlite";
        string[] asked =
        [
            .. File.ReadLines(questions)
                .Where(it => it.Length > 0 && it[0] != '#')
                .Select(it => it.Split("=>")[0].Trim()),
        ];
        using var silo = await RunningSilo.Start(folder, database, configure: services =>
            services.AddSingleton<ISearchIndex, RecordingIndex>()
        );
        var storage = silo.Get<IDatabase>();
        var watch = Stopwatch.StartNew();
        await Fill(storage, count, isSqlite);
        Console.Error.WriteLine($"{count} things filled in {watch.Elapsed.TotalSeconds:0} s");
        var index = (RecordingIndex)silo.Get<ISearchIndex>();
        var kind = isSqlite ? "sqlite" : "postgres";
        List<Comparison.Pair> pairs = [];
        foreach (var question in asked)
        {
            var plain = Plain(question, isSqlite);
            var replay = await index.Record(() => Search(question));
            pairs.Add(new(replay, () => storage.Read(plain, row => row.Text("text"), none).AsTask()));
        }

        var own = isSqlite ? "SQLite's own" : "PostgreSQL's own";
        await Comparison.Print($"the search's SQL against {own}, {count} documents", own, turns, pairs);

        List<double> times = [];
        var repeated = Enumerable.Repeat(asked, turns).SelectMany(it => it);
        foreach (var question in Scale.Of(repeated, tiny: asked.Take(1)))
        {
            times.Add(await Comparison.MeasureMilliseconds(() => Search(question)));
        }

        foreach (var (what, share) in new[] { ("p50", 0.5), ("p95", 0.95), ("p99", 0.99) })
        {
            var time = Comparison.Percentile(times, share);
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {asked.Length} queries among {count} documents, {what}, {kind} | {time:0.0} ms | none | none |"
                )
            );
        }

        return 0;

        Task Search(string words) =>
            silo.Grains.SearchQueries.ListMatches(Caller.Public, new() { Words = words }, null, Page, none);
    }

    private static async Task Fill(IDatabase storage, int count, bool isSqlite)
    {
        await Script(
            storage,
            isSqlite
                ? "CREATE VIRTUAL TABLE plain USING fts5 (text)"
                : "DROP INDEX search_index; CREATE TABLE plain (number bigint PRIMARY KEY, text text NOT NULL, vector tsvector GENERATED ALWAYS AS (to_tsvector('norwegian', text)) STORED)"
        );
        if (!isSqlite)
        {
            await Script(storage, "ALTER TABLE search_document SET (autovacuum_enabled = off)");
        }

        ZipfWords words = new();
        for (var at = 0; at < count; at += Chunk)
        {
            var from = at;
            var texts = Enumerable
                .Range(at, Math.Min(Chunk, count - at))
                .AsParallel()
                .AsOrdered()
                .Select(i => Thing(words, i))
                .ToArray();
            await storage.RunInTransaction(
                async session =>
                {
                    await session.Execute([
                        .. texts.SelectMany((it, i) => Rows(from + i, it.Title, it.Text, it.Terms, isSqlite)),
                    ]);
                    await session.Commit();
                    return true;
                },
                hasNoTimeLimit: true
            );
        }

        if (!isSqlite)
        {
            await Script(
                storage,
                "CREATE INDEX search_index ON search_document USING gin (vector) WITH (gin_pending_list_limit = 256); CREATE INDEX plain_index ON plain USING gin (vector)"
            );

            // Only the reference gets statistics.
            await Script(storage, "ANALYZE plain");
        }
    }

    private static (string Title, string Text, string Terms) Thing(ZipfWords words, int number)
    {
        Random random = new(number);
        var (title, text) = (words.Some(random, 6), words.Some(random, 50));
        return (title, text, SearchTerms.TermsOfTitleAndText(title, text));
    }

    private static IEnumerable<Statement> Rows(int i, string title, string text, string terms, bool isSqlite)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"act-{i:00000000}");
        var dated = start.AddMinutes(i);
        var number = SearchDocument.SortNumberOf(dated, ThingKind.Activity, id);
        var labels =
            $"{SearchLabelTerms.KindTerm(ThingKind.Activity)} {SearchLabelTerms.Public} {SearchLabelTerms.LanguageTerm("nb")}";
        var texts = JournalJson.Write(new[] { new SearchDocumentText("nb", null, title, text) });
        var noLabels = JournalJson.Write(new SearchDocumentLabels([], [], []));
        yield return Statement.Of(
            $"""
            INSERT INTO search_document (number, kind, id, dated, texts, labels, terms)
            VALUES ({number}, 'activity', {id}, {dated}, {texts}, {noLabels}, {$"{labels} {terms}"})
            """
        );
        yield return isSqlite
            ? Statement.Of($"INSERT INTO plain (rowid, text) VALUES ({number}, {$"{title} {text}"})")
            : Statement.Of($"INSERT INTO plain (number, text) VALUES ({number}, {$"{title} {text}"})");
    }

    private static Statement Plain(string question, bool isSqlite) =>
        isSqlite
            ? Statement.Of(
                $"SELECT rowid AS number, text FROM plain WHERE plain MATCH {string.Join(' ', SearchWords.Split(question).Select(it => $"\"{it.Word}\""))} ORDER BY rank LIMIT {Page}"
            )
            : Statement.Of(
                $"SELECT p.number AS number, p.text AS text FROM plain p, websearch_to_tsquery('norwegian', {question}) q WHERE p.vector @@ q ORDER BY ts_rank(p.vector, q) DESC LIMIT {Page}"
            );

    private static Task<bool> Script(IDatabase storage, string script) =>
        storage.RunInTransaction(
            async session =>
            {
                foreach (var statement in script.Split("; "))
                {
                    await session.RunScript(statement);
                }

                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );

    /// <summary>Notes the queries of a search, so that they can be timed without word forms and snippets.</summary>
    private sealed class RecordingIndex(IDatabase database) : ISearchIndex
    {
        private readonly SearchIndex _index = new(database);
        private List<Func<Task>>? _recorded;

        /// <summary>Runs a search, and returns a function that repeats all its queries.</summary>
        public async Task<Func<Task>> Record(Func<Task> search)
        {
            List<Func<Task>> queries = [];
            _recorded = queries;
            await search();
            _recorded = null;
            return async () =>
            {
                foreach (var query in queries)
                {
                    await query();
                }
            };
        }

        public Task<ImmutableArray<T>> Find<T>(
            Clause match,
            SearchRange range,
            int limit,
            Func<IRow, T> view,
            CancellationToken cancellation
        )
        {
            _recorded?.Add(() => _index.Find(match, range, limit, row => row.Text("texts"), none));
            return _index.Find(match, range, limit, view, cancellation);
        }

        public Task<ImmutableArray<string>> MatchingIdsAmong(
            Clause match,
            ThingKind kind,
            IReadOnlyCollection<string> ids,
            CancellationToken cancellation
        ) => _index.MatchingIdsAmong(match, kind, ids, cancellation);
    }
}
