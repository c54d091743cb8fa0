using System.Text.RegularExpressions;
using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.SiteSearch;

/// <summary>A word of a question, a prefix with its asterisk, or a phrase with its quotation marks.</summary>
/// <param name="Text">As it is searched for.</param>
/// <param name="Key">Its letters and digits in lower case. Empty for a prefix or a phrase, which are never read.</param>
/// <param name="Start">Where it begins in the question.</param>
/// <param name="End">Where the rest of the question begins.</param>
internal sealed partial record QuestionWord(string Text, string Key, int Start, int End)
{
    public bool IsStopWord => WordForms.IsStopWord(Key);

    /// <summary>False for a word that says nothing about what is sought.</summary>
    public bool IsSubject => !IsStopWord && !WordsOfAsking.Contains(Key);

    public static ImmutableArray<QuestionWord> Split(string question) =>
        [
            .. from match in WordOrPhrasePattern().Matches(question)
            let whole = SearchWords.Split(match.Value).LastOrDefault().Word
            where whole is not null
            let key = match.Groups["exact"].Success ? "" : whole
            select new QuestionWord(match.Value, key, match.Index, match.Index + match.Length),
        ];

    public static string Join(IEnumerable<QuestionWord> words) => string.Join(' ', words.Select(it => it.Text));

    [GeneratedRegex(
        """(?<exact>["“”„«»][^"“”„«»]*["“”„«»])|[\p{L}\d\p{Cs}](?:[-\u2010\u2011'’]?[\p{L}\d\p{M}\p{Cf}\p{Cs}])*(?<exact>\*)?"""
    )]
    private static partial Regex WordOrPhrasePattern();
}
