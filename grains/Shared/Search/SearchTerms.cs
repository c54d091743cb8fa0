using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.Shared.Search;

/// <summary>
/// Creates the terms of the index: words of ASCII letters and digits, separated by spaces, so that both databases split
/// them alike. The first letter is the type of a term: <c>t</c> a word in a title, <c>b</c> a word in a title or text,
/// <c>u</c> a form of a word in a title, <c>c</c> a form of any word. Other letters mark metadata and permissions.
/// </summary>
/// <remarks>
/// <para>The search must find a word in both written standards of Norwegian (Bokmål and Nynorsk), as part of a compound
/// word, and when it is typed without æ, ø and å. It must also give the same results on SQLite and PostgreSQL.
/// PostgreSQL's Norwegian stemmer does not match <c>høringssvar</c> (consultation response) with its plural
/// <c>høringssvarene</c>, and SQLite has no Norwegian stemmer.</para>
/// <para>The server has its own text analyser, which turns a text into search terms when the text is stored. The
/// databases only look up those terms.</para>
/// <para>Compound words are split with a lexicon. Where the lexicon does not help, the analyser uses letter statistics
/// from the word list Norsk Ordbank (Språkbanken, CC BY 4.0). Queries are not split, because <c>strikkekveld</c>
/// (knitting evening) must not find every text about a <c>kveld</c> (evening).</para>
/// <para>Any change to the analyser needs a new compatibility level, and the server analyses all stored texts again
/// when it first starts after that upgrade. The tests in <c>tests/unit/Shared/Search</c> print recall and precision for
/// a set of queries whose expected results were labelled by a language model.</para>
/// <para>Rejected alternative: Lucene.Net. Its index would be a separate data store, which would have to be kept
/// consistent with the database.</para>
/// <para>Rejected alternative: Trigrams. A search for <c>tur</c> (hike) would find <c>kultur</c> and
/// <c>natur</c>.</para>
/// <para>Rejected alternative: Vector similarity. It needs an embedding model, and cannot show why a result
/// matched.</para>
/// </remarks>
internal static class SearchTerms
{
    /// <summary>
    /// The version of the terms. Increment it when words are split differently or have other forms: the index is then
    /// rebuilt at the next start. An older instance would continue to write old terms, so the same release needs a
    /// migration with the new version.
    /// </summary>
    public const int Form = 5;

    public const char InTitle = 't';
    public const char Anywhere = 'b';
    public const char FormInTitle = 'u';
    public const char FormAnywhere = 'c';

    /// <summary>A separator, so that phrases do not match across two texts.</summary>
    private const char Gap = 'z';

    /// <summary>
    /// The maximum length of the terms of one text. PostgreSQL allows 1 MB of distinct terms for a document, and an
    /// update has up to five texts. Even a book is shorter.
    /// </summary>
    public const int MaxBytes = 180_000;

    /// <summary>
    /// The cache limit. Few words make up most of each text, and splitting compounds is expensive. Numbers are not
    /// cached, because most occur once.
    /// </summary>
    private const int MaxForms = 10_000;

    private static readonly ConcurrentDictionary<string, ImmutableArray<string>> forms = new(StringComparer.Ordinal);

    /// <summary>The terms of a text.</summary>
    public static string TermsOfTitleAndText(string title, string text)
    {
        TermListBuilder terms = new();
        string[] ofTitle = [.. SearchWords.Split(title).Select(it => it.Word)];
        string[] all = [.. ofTitle, .. SearchWords.Split(text).Select(it => it.Word)];
        terms.AddPhrase(ofTitle.Select(it => EncodeTerm(InTitle, it)));
        terms.AddPhrase(all.Select(it => EncodeTerm(Anywhere, it)));
        terms.AddMissing(FormsOfAllWords(ofTitle).Select(it => EncodeTerm(FormInTitle, it)));
        terms.AddMissing(FormsOfAllWords(all).Select(it => EncodeTerm(FormAnywhere, it)));
        return terms.ToString();
    }

    /// <summary>
    /// The terms of a text in a file: every form once, then every word, up to the same length. Some 100 pages fit.
    /// There are no phrases across words.
    /// </summary>
    public static string TermsOfFileText(string text)
    {
        TermListBuilder terms = new();
        string[] all = [.. SearchWords.Split(text).Select(it => it.Word).Distinct(StringComparer.Ordinal)];
        terms.AddMissing(FormsOfAllWords(all).Select(it => EncodeTerm(FormAnywhere, it)));
        terms.AddMissing(all.Select(it => EncodeTerm(Anywhere, it)));
        return terms.ToString();
    }

    /// <summary>Encodes a word as a term. Prefixes of words become prefixes of terms.</summary>
    public static string EncodeTerm(char prefix, string word)
    {
        StringBuilder term = new(word.Length + 1);
        term.Append(prefix);
        foreach (var letter in word)
        {
            if (letter is (>= 'a' and <= 'w') or 'y' or 'z' || char.IsAsciiDigit(letter))
            {
                term.Append(letter);
            }
            else
            {
                term.Append(CultureInfo.InvariantCulture, $"x{(int)letter:x}x");
            }
        }

        return term.ToString();
    }

    /// <summary>The forms of a word in a text, from memory if the word has been seen before.</summary>
    public static ImmutableArray<string> CachedFormsOf(string word) =>
        WordForms.HasNoLetters(word) ? [.. WordForms.ForTextWord(word)] : forms.GetOrAdd(word, ComputeAndCacheForms);

    private static IEnumerable<string> FormsOfAllWords(IEnumerable<string> words) =>
        words.Distinct().Where(it => !WordForms.IsStopWord(it)).SelectMany(it => CachedFormsOf(it));

    private static ImmutableArray<string> ComputeAndCacheForms(string word)
    {
        // Only when a word is added: counting the entries locks the whole dictionary.
        if (forms.Count > MaxForms)
        {
            forms.Clear();
        }

        return [.. WordForms.ForTextWord(word)];
    }

    private sealed class TermListBuilder
    {
        private readonly StringBuilder _text = new();
        private readonly HashSet<string> _known = new(StringComparer.Ordinal);
        private int _bytes;

        /// <summary>Adds terms in order, with repetitions, for phrase searches.</summary>
        public void AddPhrase(IEnumerable<string> terms)
        {
            foreach (var term in terms)
            {
                Add(term);
            }

            _text.Append(Gap).Append(' ');
        }

        /// <summary>Adds terms that are not included yet.</summary>
        public void AddMissing(IEnumerable<string> terms)
        {
            foreach (var term in terms.Where(it => !_known.Contains(it)))
            {
                Add(term);
            }
        }

        public override string ToString() => _text.ToString().TrimEnd();

        private void Add(string term)
        {
            var bytes = _known.Contains(term) ? 2 : term.Length + 8;
            if (_bytes + bytes <= MaxBytes)
            {
                _known.Add(term);
                _bytes += bytes;
                _text.Append(term).Append(' ');
            }
        }
    }
}
