using System.Globalization;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// The full-text indexes of both databases over the same terms: GIN on PostgreSQL and FTS5 on SQLite. Both treat terms
/// as plain words, so they find the same documents. Results are ordered by document number only, so they have the same
/// order.
/// </summary>
internal sealed class SearchIndex(IDatabase database) : ISearchIndex
{
    private const string Columns =
        "d.number AS number, d.kind AS kind, d.id AS id, d.dated AS dated, d.texts AS texts, d.labels AS labels";

    /// <summary>
    /// The number of candidates for a phrase that are checked first; ten times as many each time that too few match.
    /// </summary>
    private const int FirstCandidates = 200;

    /// <summary>
    /// The size in bytes below which PostgreSQL's index has all positions of a text's words. It stores at most 256
    /// positions of a word, and none after 16,383, so this holds even if every fourth word is the same.
    /// </summary>
    private const int AllPlaces = 4096;

    private readonly bool _isSqlite = database.Dialect == "sqlite";

    public async Task<ImmutableArray<T>> Find<T>(
        Clause match,
        SearchRange range,
        int limit,
        Func<IRow, T> view,
        CancellationToken cancellation
    )
    {
        var low = range.From is { } from ? SearchDocument.LowestSortNumberAt(from) : long.MinValue;
        var end = range switch
        {
            { To: { } to } => SearchDocument.LowestSortNumberAt(to),
            { From: null } => long.MaxValue,
            _ => SearchDocument.LowestSortNumberAt(DateTimeOffset.MaxValue),
        };
        var below = Math.Min(range.BelowNumber, end);
        if (!_isSqlite && HasPhrase(match))
        {
            return await FindPhrases(match, low, below, limit, view, cancellation);
        }

        var found = _isSqlite
            ? "search_index i CROSS JOIN search_document d WHERE i.search_index MATCH @p0 AND i.rowid >= @p1 AND i.rowid < @p2 AND d.number = i.rowid"
            : "search_find(CAST(@p0 AS tsquery), @p1, @p2, @p3) AS i (number) JOIN search_document d ON d.number = i.number WHERE TRUE";
        Statement query = new(
            $"SELECT {Columns} FROM {found} ORDER BY {(_isSqlite ? "i.rowid" : "d.number")} DESC LIMIT @p3",
            [_isSqlite ? ToFts5Query(match) : ToTsQuery(match), low, below, (long)limit]
        );
        return await database.Read(query, view, cancellation);
    }

    public async Task<ImmutableArray<string>> MatchingIdsAmong(
        Clause match,
        ThingKind kind,
        IReadOnlyCollection<string> ids,
        CancellationToken cancellation
    )
    {
        if (ids.Count == 0)
        {
            return [];
        }

        var query = FilterIdsByMatchQuery(match, kind, ids);
        return await database.Read(query, row => row.Text("id"), cancellation);
    }

    /// <summary>
    /// Looks up each id in a subquery. With <c>IN</c>, a planner without statistics reads all documents of the kind.
    /// As a column, the condition cannot tempt it to read the index of words.
    /// </summary>
    public Statement FilterIdsByMatchQuery(Clause match, ThingKind kind, IReadOnlyCollection<string> ids)
    {
        List<object?> values = [kind.LowerCaseName(), .. ids];
        var rows = Enumerable.Range(1, ids.Count).Select(it => FormattableString.Invariant($"(@p{it})"));
        var fits = _isSqlite ? ToSqliteCondition(match, values) : ToPostgresCondition(match, values);
        var sql = $"""
            SELECT wanted.column1 AS id FROM (VALUES {string.Join(", ", rows)}) wanted
            WHERE (SELECT {fits} FROM search_document d WHERE d.kind = @p0 AND d.id = wanted.column1)
            """;
        return new(sql, [.. values]);
    }

    /// <summary>
    /// Finds phrases in two steps, because PostgreSQL's index lacks some word positions of long texts: the index finds
    /// documents with all words of the phrase, and then their terms are checked for the phrase itself.
    /// </summary>
    private async Task<ImmutableArray<T>> FindPhrases<T>(
        Clause match,
        long low,
        long below,
        int limit,
        Func<IRow, T> view,
        CancellationToken cancellation
    )
    {
        var found = ImmutableArray.CreateBuilder<T>();
        for (var maxCandidates = (long)Math.Max(FirstCandidates, limit); ; maxCandidates *= 10)
        {
            List<object?> values =
            [
                ToTsQuery(WithPhrasesAsWords(match)),
                low,
                below,
                maxCandidates,
                (long)(limit - found.Count),
            ];
            var fits = ToPostgresCondition(match, values);
            var rows = await database.Read(
                new Statement(
                    $"""
                    WITH candidate AS MATERIALIZED (SELECT number FROM search_find(CAST(@p0 AS tsquery), @p1, @p2, @p3) AS i (number))
                    SELECT s.candidates AS candidates, s.lowest AS lowest, f.* FROM (SELECT count(*) AS candidates, min(number) AS lowest FROM candidate) s
                    LEFT JOIN (SELECT {Columns} FROM candidate c JOIN search_document d ON d.number = c.number WHERE {fits} ORDER BY d.number DESC LIMIT @p4) f ON TRUE
                    ORDER BY f.number DESC
                    """,
                    [.. values]
                ),
                row =>
                    (
                        Candidates: row.Long("candidates"),
                        Lowest: row.LongOrNull("lowest"),
                        Found: row.LongOrNull("number") is null ? default : new Box<T>(view(row))
                    ),
                cancellation
            );
            found.AddRange(rows.Select(it => it.Found).OfType<Box<T>>().Select(it => it.Value));
            if (found.Count == limit || rows[0].Candidates < maxCandidates)
            {
                return found.ToImmutable();
            }

            below = rows[0].Lowest!.Value;
        }
    }

    /// <summary>Wraps a found row, which may be of any type.</summary>
    private sealed record Box<T>(T Value);

    private static bool HasPhrase(Clause clause) =>
        clause switch
        {
            Clause.Phrase => true,
            Clause.All all => all.Clauses.Any(HasPhrase),
            Clause.Any any => any.Clauses.Any(HasPhrase),
            Clause.Except except => HasPhrase(except.Included) || HasPhrase(except.Excluded),
            _ => false,
        };

    /// <summary>A clause without phrases that matches at least the same documents.</summary>
    private static Clause WithPhrasesAsWords(Clause clause) =>
        clause switch
        {
            Clause.Phrase phrase => new Clause.All([.. phrase.Terms.Select(term => new Clause.Term(term))]),
            Clause.All all => new Clause.All([.. all.Clauses.Select(WithPhrasesAsWords)]),
            Clause.Any any => new Clause.Any([.. any.Clauses.Select(WithPhrasesAsWords)]),
            Clause.Except except => HasPhrase(except.Excluded)
                ? WithPhrasesAsWords(except.Included)
                : new Clause.Except(WithPhrasesAsWords(except.Included), except.Excluded),
            _ => clause,
        };

    /// <summary>Renders the clause as an SQL condition for a row <c>d</c>.</summary>
    /// <param name="values">The values of the statement. Those of the condition are added.</param>
    private static string ToPostgresCondition(Clause clause, List<object?> values)
    {
        string Value(string value)
        {
            values.Add(value);
            return string.Create(CultureInfo.InvariantCulture, $"@p{values.Count - 1}");
        }

        string HasWords(Clause words) => $"d.vector @@ CAST({Value(ToTsQuery(words))} AS tsquery)";

        return clause switch
        {
            _ when !HasPhrase(clause) => HasWords(clause),
            Clause.Phrase phrase =>
                $"({HasWords(phrase)} OR (octet_length(d.terms) > {AllPlaces.ToString(CultureInfo.InvariantCulture)} AND strpos(' ' || d.terms || ' ', {Value($" {string.Join(' ', phrase.Terms)} ")}) > 0))",
            Clause.All all =>
                $"({string.Join(" AND ", all.Clauses.Select(part => ToPostgresCondition(part, values)))})",
            Clause.Any any => $"({string.Join(" OR ", any.Clauses.Select(part => ToPostgresCondition(part, values)))})",
            Clause.Except except =>
                $"({ToPostgresCondition(except.Included, values)} AND NOT {ToPostgresCondition(except.Excluded, values)})",
            _ => throw new ArgumentOutOfRangeException(nameof(clause)),
        };
    }

    /// <summary>
    /// The same for SQLite, whose rows have only the text of their terms. It never begins with a word.
    /// </summary>
    private static string ToSqliteCondition(Clause clause, List<object?> values)
    {
        string Has(string text)
        {
            values.Add($" {text}");
            return string.Create(CultureInfo.InvariantCulture, $"instr(d.terms || ' ', @p{values.Count - 1}) > 0");
        }

        return clause switch
        {
            Clause.Term term => Has($"{term.Text} "),
            Clause.TermPrefix prefix => Has(prefix.Text),
            Clause.Phrase phrase => Has($"{string.Join(' ', phrase.Terms)} "),
            Clause.All all => $"({string.Join(" AND ", all.Clauses.Select(part => ToSqliteCondition(part, values)))})",
            Clause.Any any => $"({string.Join(" OR ", any.Clauses.Select(part => ToSqliteCondition(part, values)))})",
            _ => throw new ArgumentOutOfRangeException(nameof(clause)),
        };
    }

    private static string ToTsQuery(Clause clause) =>
        clause switch
        {
            Clause.Term term => term.Text,
            Clause.TermPrefix prefix => $"{prefix.Text}:*",
            Clause.Phrase phrase => $"({string.Join(" <-> ", phrase.Terms)})",
            Clause.All all => $"({string.Join(" & ", all.Clauses.Select(ToTsQuery))})",
            Clause.Any any => $"({string.Join(" | ", any.Clauses.Select(ToTsQuery))})",
            Clause.Except except => $"({ToTsQuery(except.Included)} & !{ToTsQuery(except.Excluded)})",
            _ => throw new ArgumentOutOfRangeException(nameof(clause)),
        };

    private static string ToFts5Query(Clause clause) =>
        clause switch
        {
            Clause.Term term => $"\"{term.Text}\"",
            Clause.TermPrefix prefix => $"\"{prefix.Text}\" *",
            Clause.Phrase phrase => $"\"{string.Join(' ', phrase.Terms)}\"",
            Clause.All all => $"({string.Join(" AND ", all.Clauses.Select(ToUnflattenedFts5Query))})",
            Clause.Any any => $"({string.Join(" OR ", any.Clauses.Select(ToFts5Query))})",
            Clause.Except except => $"({ToFts5Query(except.Included)} NOT {ToFts5Query(except.Excluded)})",
            _ => throw new ArgumentOutOfRangeException(nameof(clause)),
        };

    /// <summary>
    /// FTS5 flattens nested conjunctions, and then looks up every match of one word in the long list of public
    /// documents. Excluding a term that no document has makes it compare the words with each other first.
    /// </summary>
    private static string ToUnflattenedFts5Query(Clause clause) =>
        clause is Clause.All ? $"({ToFts5Query(clause)} NOT \"0\")" : ToFts5Query(clause);
}
