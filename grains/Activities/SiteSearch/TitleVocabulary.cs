using NetworkBackend.Formats.WordForms;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>
/// Keeps the words of the indexed titles in this silo's memory, as candidates for corrections. Some are not public, or
/// no longer, so check a word with <see cref="MatchTitlesWith"/> before showing it. Thread-safe.
/// </summary>
internal sealed class TitleVocabulary(IReadModel readModel, IGrainFactory grains, TimeProvider clock)
    : ISingleton,
        IDisposable
{
    /// <summary>
    /// Centres, offerings and pages come first, and then the newest of the rest. A visitor waits while they are read.
    /// </summary>
    private const long MaxDocuments = 4000;

    private const int HashesAtOnce = 500;

    /// <summary>Changes only add words. A full load forgets those that are gone.</summary>
    private static readonly TimeSpan maxAge = TimeSpan.FromHours(1);

    private readonly SemaphoreSlim _renewing = new(1);
    private ImmutableArray<string> _words = [];
    private long _changeLogPosition;
    private long? _fullLoadTimestamp;

    /// <summary>A word of the lexicon also counts as a part of a compound. Others must stand there as they are.</summary>
    public static Clause MatchTitlesWith(string word)
    {
        var criterion = SearchCriterion.ParseQuery(word)[0];
        return Lexicon.CanonicalWordsByForm.ContainsKey(word)
            ? criterion.AnyFormClause(SearchTerms.InTitle, SearchTerms.FormInTitle)
            : criterion.ExactClause(SearchTerms.InTitle);
    }

    public async Task<ImmutableArray<string>> ReadWords(CancellationToken cancellation)
    {
        // The position is read first: titles that are newer than it are merely read once more.
        var position = await grains.ChangeQueries.GetLastPosition(cancellation);
        await _renewing.WaitAsync(cancellation);
        try
        {
            await RenewTo(position, cancellation);
            return _words;
        }
        finally
        {
            _renewing.Release();
        }
    }

    public void Dispose() => _renewing.Dispose();

    private async Task RenewTo(long position, CancellationToken cancellation)
    {
        if (_fullLoadTimestamp is not { } loaded || clock.GetElapsedTime(loaded) > maxAge)
        {
            var all = Statement.Of($"SELECT texts FROM search_document ORDER BY number DESC LIMIT {MaxDocuments}");
            _words = [.. await LoadWords(all, cancellation)];
            _fullLoadTimestamp = clock.GetTimestamp();
            _changeLogPosition = position;
        }
        else if (position > _changeLogPosition)
        {
            var changed = Statement.Of(
                $"""
                SELECT d.texts AS texts FROM change c CROSS JOIN search_document d
                WHERE c.seq > {_changeLogPosition} AND d.kind = c.resource AND d.id = c.id ORDER BY c.seq DESC LIMIT {MaxDocuments}
                """
            );
            var added = await LoadWords(changed, cancellation);
            added.ExceptWith(_words);
            _words = _words.AddRange(added);
            _changeLogPosition = position;
        }
    }

    private async Task<HashSet<string>> LoadWords(Statement documentQuery, CancellationToken cancellation)
    {
        var documents = await readModel.Query(
            documentQuery,
            row => JournalJson.Read<ImmutableArray<SearchDocumentText>>(row.Text("texts")),
            cancellation
        );
        var texts = documents.SelectMany(it => it).ToArray();
        var titles = texts.Select(it => it.Title).OfType<string>().ToList();
        foreach (var hashes in texts.Select(it => it.Hash).OfType<string>().Distinct().Chunk(HashesAtOnce))
        {
            var query = Statements.WithInList("SELECT title FROM content WHERE hash IN", hashes);
            titles.AddRange(await readModel.Query(query, row => row.Text("title"), cancellation));
        }

        var words = titles
            .SelectMany(SearchWords.Split)
            .Select(it => it.Word)
            .Where(it => it.All(char.IsLetter))
            .Distinct();
        return [.. words.SelectMany(it => Compounds.SplitIntoKnownWords(it).Add(it))];
    }
}
