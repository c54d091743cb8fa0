using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Html;
using NetworkBackend.Search;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name, an e-mail address or a telephone number in running text.</summary>
/// <remarks>
/// A text has a name if it has each of the name's words, in any order and whatever their case and accents. A word also
/// matches the beginning of a longer one, so that "Kari" finds "Karis".
/// </remarks>
internal sealed class TextSearchTerm
{
    /// <summary>Shorter beginnings of words would match too much.</summary>
    private const int MinPrefixLength = 3;

    /// <summary>As in the search of news. A longer text is no name.</summary>
    private const int MaxWords = 10;

    private const string BetweenDigits = @"[\s().\-\u2010-\u2013]{0,3}";

    private static readonly (string Ae, string Oe, string Aa)[] slugSpellings =
    [
        ("ae", "o", "a"),
        ("ae", "oe", "aa"),
        ("a", "o", "a"),
    ];

    private readonly string[] _words = [];
    private readonly Regex? _contact;

    public TextSearchTerm(string typed)
    {
        var trimmed = typed.Trim();
        if (trimmed.Contains('@', StringComparison.Ordinal))
        {
            _contact = new(Regex.Escape(trimmed), RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
        }
        else if (!trimmed.Any(char.IsLetter) && PersonSearchTerm.PhoneNumbersIn(trimmed) is [var number])
        {
            var digits = string.Join(BetweenDigits, number.AsEnumerable());
            _contact = new($@"(?<!\d)(?:00)?(?:47)?{digits}(?!\d)", RegexOptions.CultureInvariant);
        }
        else
        {
            var singleWords = SearchWords.Split(trimmed).Where(it => it.Parts == 0).Select(it => it.Word);
            string[] typedWords = [.. singleWords.Distinct().Take(MaxWords)];
            _words = [.. typedWords.Select(WithoutAccents).Distinct()];
            WordsForNewsSearch = typedWords.All(it => it.Length >= MinPrefixLength)
                ? string.Join(' ', typedWords)
                : null;
        }
    }

    /// <summary>
    /// The words of the name, without operators. Null where the search of news would miss matches: for addresses,
    /// numbers, and names as short as "Bo".
    /// </summary>
    public string? WordsForNewsSearch { get; }

    /// <summary>True if there is nothing to look for.</summary>
    public bool IsEmpty => _contact is null && _words.Length == 0;

    /// <summary>This term, and the usual ways in which a slug writes its æ, ø and å.</summary>
    public IEnumerable<TextSearchTerm> ListSpellingsInSlugs()
    {
        yield return this;
        foreach (var (ae, oe, aa) in slugSpellings)
        {
            var name = string.Join(' ', _words)
                .Replace("æ", ae, StringComparison.Ordinal)
                .Replace("ø", oe, StringComparison.Ordinal)
                .Replace("å", aa, StringComparison.Ordinal);
            yield return new TextSearchTerm(name);
        }
    }

    /// <summary>True also if it is encoded in the address of a link.</summary>
    public bool OccursIn(string text)
    {
        var mayHaveEncodedLinks = text.AsSpan().ContainsAny('%', '&');
        var links = mayHaveEncodedLinks ? WrittenLink.FindIn(text).Where(it => it.IsEncoded) : [];
        return IsWrittenIn(string.Join('\n', links.Select(it => it.DecodedAddress).Prepend(text)));
    }

    /// <summary>The matches of any of the words, in order and without overlap. A link is marked whole.</summary>
    public ImmutableArray<TextMark> MatchesIn(string text)
    {
        var links = FindMatchingLinks(text).ToList();
        var outsideLinks = FindWrittenMatches(text)
            .Where(mark => !links.Exists(it => mark.Start < it.To && it.From < mark.Start + mark.Length));
        return
        [
            .. links.Select(it => new TextMark(it.From, it.To - it.From)).Concat(outsideLinks).OrderBy(it => it.Start),
        ];
    }

    /// <summary>The links whose addresses have any of the words.</summary>
    public IEnumerable<WrittenLink> FindMatchingLinks(string text) =>
        WrittenLink.FindIn(text).Where(it => !FindWrittenMatches(it.DecodedAddress).IsEmpty);

    private bool IsWrittenIn(string text)
    {
        if (_contact is not null)
        {
            return _contact.IsMatch(text);
        }

        List<string> missing = [.. _words];
        foreach (var foundWord in SearchWords.Split(text))
        {
            var word = WithoutAccents(foundWord.Word);
            missing.RemoveAll(wanted => MatchesSearchedWord(word, wanted));
            if (missing.Count == 0)
            {
                return !IsEmpty;
            }
        }

        return false;
    }

    private ImmutableArray<TextMark> FindWrittenMatches(string text)
    {
        if (_contact is not null)
        {
            return [.. _contact.Matches(text).Select(it => new TextMark(it.Index, it.Length))];
        }

        List<TextMark> marks = [];
        foreach (var foundWord in SearchWords.Split(text))
        {
            // A word with hyphens comes after its parts, which may have matched already.
            var overlaps = marks is [.., var last] && foundWord.Start < last.Start + last.Length;
            var word = WithoutAccents(foundWord.Word);
            if (!overlaps && _words.Any(wanted => MatchesSearchedWord(word, wanted)))
            {
                marks.Add(new TextMark(foundWord.Start, foundWord.Length));
            }
        }

        return [.. marks];
    }

    private static bool MatchesSearchedWord(string word, string wanted) =>
        wanted.Length >= MinPrefixLength
            ? word.StartsWith(wanted, StringComparison.Ordinal)
            : word == wanted || word == $"{wanted}s";

    private static string WithoutAccents(string word) =>
        Ascii.IsValid(word) || word.All(it => char.IsAscii(it) || it is 'æ' or 'ø' or 'å')
            ? word
            : PersonSearchTerm.NormaliseName(word);
}
