using System.Globalization;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Search;

namespace NetworkBackend.Shared.Search;

/// <summary>Highlights matches in texts and selects snippets. One instance per search.</summary>
internal sealed class Snippets(ImmutableArray<SearchCriterion> criteria)
{
    private const int MaxSnippetLength = 240;

    /// <summary>The number of characters shown before the first match.</summary>
    private const int Lead = 60;

    /// <summary>
    /// The maximum number of characters to search, some twenty pages. If the matches come later, the snippet is the
    /// beginning of the text.
    /// </summary>
    private const int MaxSearchedLength = 50_000;

    /// <summary>The maximum number of matches to compare for the best snippet.</summary>
    private const int MaxComparedMatches = 200;

    private readonly Dictionary<string, int> _fits = new(StringComparer.Ordinal);

    /// <summary>The search terms that are no phrases, each with its index and its plain spellings.</summary>
    private readonly (SearchCriterion Term, int Index, string[] Spellings)[] _singles =
    [
        .. criteria
            .Index()
            .Where(it => it.Item.Words.Length == 1)
            .Select(it => (it.Item, it.Index, WordForms.PlainSpellings(it.Item.Words[0]).ToArray())),
    ];

    /// <summary>The number of search terms that occur in a text.</summary>
    public int CountTermsIn(string text) => FindMatches(text).Select(it => it.Fits).Distinct().Count();

    /// <summary>The whole text with its matches highlighted.</summary>
    public MarkedText Highlight(string text) => new(text, [.. FindMatches(text).Select(it => it.Mark)]);

    /// <summary>The snippet of a plain text with the most search terms, highlighted.</summary>
    public MarkedText BestSnippetOf(string text)
    {
        // First, because it can shorten the text.
        text = text.ReplaceLineEndings(" ");
        var matches = FindMatches(text).Take(MaxComparedMatches).ToImmutableArray();
        var best = matches
            .Select((first, i) => (first.Mark.Start, Count: CountTermsInSnippet(matches, i)))
            .OrderByDescending(it => it.Count)
            .ThenBy(it => it.Start)
            .FirstOrDefault();
        var (from, to) = SnippetRangeAround(text, best.Start);
        var before = from > 0 ? "… " : "";
        var marks = matches
            .Where(it => it.Mark.Start >= from && EndOf(it.Mark) <= to)
            .Select(it => new TextMark(it.Mark.Start - from + before.Length, it.Mark.Length));
        return new($"{before}{text[from..to]}{(to < text.Length ? " …" : "")}", [.. marks]);
    }

    /// <summary>
    /// The number of different search terms in the snippet that would start at a match. Matches are sorted, so only the
    /// closest are checked.
    /// </summary>
    private static int CountTermsInSnippet(ImmutableArray<(TextMark Mark, int Fits)> matches, int first)
    {
        var end = matches[first].Mark.Start + MaxSnippetLength - Lead;
        HashSet<int> fits = [];
        for (var i = first; i < matches.Length && matches[i].Mark.Start < end; i++)
        {
            if (EndOf(matches[i].Mark) <= end)
            {
                fits.Add(matches[i].Fits);
            }
        }

        return fits.Count;
    }

    private static int EndOf(TextMark mark) => mark.Start + mark.Length;

    private static (int From, int To) SnippetRangeAround(string text, int around)
    {
        if (text.Length <= MaxSnippetLength)
        {
            return (0, text.Length);
        }

        var from = around <= Lead ? 0 : FirstWordStart(text, around - Lead, around);
        var last = Math.Min(text.Length, from + MaxSnippetLength);
        if (last == text.Length)
        {
            return (from, last);
        }

        var blank = text.LastIndexOf(' ', last, last - from);
        return (from, blank > from + (MaxSnippetLength / 2) ? blank : GraphemeBoundaryBefore(text, last));
    }

    /// <summary>The first start of a word within a range; without one, a boundary between graphemes.</summary>
    private static int FirstWordStart(string text, int from, int to)
    {
        var blank = text.IndexOf(' ', from, to - from);
        return blank < 0 ? GraphemeBoundaryBefore(text, from) : blank + 1;
    }

    /// <summary>A position at or before an index that does not split a grapheme.</summary>
    private static int GraphemeBoundaryBefore(string text, int index)
    {
        var at = Math.Max(0, index - 32);
        while (at < index && at > 0 && !char.IsWhiteSpace(text[at - 1]))
        {
            at--;
        }

        for (
            var next = at;
            next <= index && next < text.Length;
            next += StringInfo.GetNextTextElementLength(text, next)
        )
        {
            at = next;
        }

        return at;
    }

    /// <summary>The matching words, with the index of the search term that each matches.</summary>
    private IEnumerable<(TextMark Mark, int Fits)> FindMatches(string text)
    {
        FoundWord[] words = [.. SearchWords.Split(text.Length > MaxSearchedLength ? text[..MaxSearchedLength] : text)];
        var end = 0;
        for (var i = 0; i < words.Length; i++)
        {
            var (fits, count) = FindMatchingTermIndex(words, i);
            if (fits >= 0 && words[i].Start >= end)
            {
                end = words[i + count - 1].Start + words[i + count - 1].Length;
                yield return (new(words[i].Start, end - words[i].Start), fits);
            }
        }
    }

    /// <summary>
    /// The index of the search term that matches at a word, and the number of words that it covers; −1 if there is no
    /// match.
    /// </summary>
    private (int Fits, int Count) FindMatchingTermIndex(FoundWord[] words, int at)
    {
        for (var i = 0; i < criteria.Length; i++)
        {
            if (criteria[i].Words is { Length: > 1 } phrase && IsPhraseAt(phrase, words, at))
            {
                return (i, phrase.Length);
            }
        }

        var known = words[at].Word;
        if (!_fits.TryGetValue(known, out var fits))
        {
            _fits.Add(known, fits = FindMatchingTermIndex(known));
        }

        return (fits, 1);
    }

    private int FindMatchingTermIndex(string word)
    {
        foreach (var (term, index, spellings) in _singles)
        {
            if (
                term.IsPrefix
                    ? word.StartsWith(term.Words[0], StringComparison.Ordinal)
                    : word == term.Words[0] || spellings.Contains(word)
            )
            {
                return index;
            }
        }

        if (WordForms.IsStopWord(word) || Array.TrueForAll(_singles, it => it.Term.Forms.IsEmpty))
        {
            return -1;
        }

        var forms = SearchTerms.CachedFormsOf(word);
        return Array.FindIndex(_singles, it => forms.Any(it.Term.Forms.Contains)) is >= 0 and var found
            ? _singles[found].Index
            : -1;
    }

    private static bool IsPhraseAt(ImmutableArray<string> phrase, FoundWord[] words, int at) =>
        at + phrase.Length <= words.Length && phrase.Select((word, k) => words[at + k].Word == word).All(it => it);
}
