using System.Text.RegularExpressions;
using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.UnsavedTexts;

/// <summary>
/// Takes what was erased out of a copy that somebody was editing, and leaves their own work
/// (docs/design/privacy.md#copies-of-erased-texts). A word goes if no remaining text has it, and it either looks like a
/// name, an address or a number, or stands beside the same word as in an erased text. Pure.
/// </summary>
internal sealed partial class ErasedWordRemover
{
    public const string Gap = "[…]";

    private const int MinNumberLength = 5;

    private readonly HashSet<string> _remaining;
    private readonly Func<string, bool> _hasMark;

    public ErasedWordRemover(IEnumerable<string> erased, IEnumerable<string> remaining)
    {
        _remaining = LowerCaseWordSet(remaining);
        Marks = erased.SelectMany(ErasedNameAndPairMarkers).ToHashSet();
        _hasMark = Marks.Contains;
    }

    /// <summary>For an earlier erasure, whose <see cref="Marks"/> can only be recognised.</summary>
    public ErasedWordRemover(Func<string, bool> hasMark, IEnumerable<string> remaining)
    {
        _remaining = LowerCaseWordSet(remaining);
        _hasMark = hasMark;
    }

    /// <summary>The names and pairs of words by which a copy is known.</summary>
    public IReadOnlySet<string> Marks { get; } = new HashSet<string>();

    public TypedField RemoveFromField(TypedField field) =>
        field.IsChoice ? field : field with { Values = [.. field.Values.Select(RemoveFrom)] };

    /// <summary>A title that was shortened can end in half a name.</summary>
    public string RemoveFromTitle(string title)
    {
        var left = RemoveFrom(title);
        return title.EndsWith('…') ? $"{left[..(left.LastIndexOf(' ') + 1)]}…" : left;
    }

    public string RemoveFrom(string text)
    {
        string[] keys = ["", .. WordsOf(text).Select(ToLowerCase), ""];
        var index = 0;
        return WordPattern()
            .Replace(text, word =>
            {
                var key = keys[++index];
                var isCopied =
                    !_remaining.Contains(key)
                    && (
                        PossibleNamesInWord(word.Value).Any(IsErasedName)
                        || _hasMark(WordPairMarker(keys[index - 1], key))
                        || _hasMark(WordPairMarker(key, keys[index + 1]))
                    );
                return isCopied ? Gap : word.Value;
            });
    }

    private IEnumerable<string> ErasedNameAndPairMarkers(string text)
    {
        var keys = WordsOf(text).Select(ToLowerCase).ToArray();
        List<string> names = [.. keys.Length == 1 ? keys : keys.Where(IsAddressOrNumber)],
            openers = [];
        foreach (var words in SentenceEndPattern().Split(text).Select(WordsOf))
        {
            var opening = words is [_, var second, ..] && IsCapitalised(second) ? 0 : 1;
            openers.AddRange(words.Take(opening).Where(IsCapitalised).Select(ToLowerCase));
            names.AddRange(words.Skip(opening).Where(IsCapitalised).Select(ToLowerCase));
        }

        var pairs =
            from pair in keys.Zip(keys.Skip(1))
            where
                (IsNotInRemainingTexts(pair.First) || IsNotInRemainingTexts(pair.Second))
                && !(WordForms.IsStopWord(pair.First) && WordForms.IsStopWord(pair.Second))
            select WordPairMarker(pair.First, pair.Second);
        return
        [
            .. names.Where(IsNotInRemainingTexts),
            .. openers.Where(IsNotInRemainingTexts).Select(SentenceOpenerMarker),
            .. pairs,
        ];
    }

    private bool IsNotInRemainingTexts(string key) => !_remaining.Contains(key);

    private bool IsErasedName(string word)
    {
        var key = ToLowerCase(word);
        return IsNotInRemainingTexts(key)
            && !WordForms.IsStopWord(key)
            && (_hasMark(key) || (IsCapitalised(word) && _hasMark(SentenceOpenerMarker(key))));
    }

    private static string WordPairMarker(string first, string second) => $"{first} {second}";

    /// <summary>
    /// A capitalised word that may only have begun a sentence. It counts where the copy capitalises it, too.
    /// </summary>
    private static string SentenceOpenerMarker(string key) => $"^{key}";

    private static HashSet<string> LowerCaseWordSet(IEnumerable<string> texts) =>
        [.. texts.SelectMany(WordsOf).Select(ToLowerCase)];

    /// <summary>"Kari" is also in "Karis" and "Kari-gruppa".</summary>
    private static IEnumerable<string> PossibleNamesInWord(string word) =>
        word.Split('-').Append(word).SelectMany(it => it is [_, .., 's'] ? new[] { it, it[..^1] } : [it]);

    private static bool IsCapitalised(string word) => char.IsUpper(word[0]);

    private static bool IsAddressOrNumber(string word) =>
        word.Contains('@', StringComparison.Ordinal) || (word.Length >= MinNumberLength && word.All(char.IsAsciiDigit));

    private static string[] WordsOf(string text) => [.. WordPattern().Matches(text).Select(it => it.Value)];

    private static string ToLowerCase(string word) => word.ToLowerInvariant();

    [GeneratedRegex(@"[.!?]\s|\n")]
    private static partial Regex SentenceEndPattern();

    /// <summary>Times, dates and addresses are one word each.</summary>
    [GeneratedRegex(@"[\p{L}\p{M}\p{N}]+(?:[-.:@][\p{L}\p{M}\p{N}]+)*")]
    private static partial Regex WordPattern();
}
