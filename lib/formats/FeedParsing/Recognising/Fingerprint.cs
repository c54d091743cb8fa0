using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Html;

namespace NetworkBackend.Formats.FeedParsing.Recognising;

/// <summary>Reduces texts to what matters for comparisons.</summary>
internal static partial class Fingerprint
{
    /// <summary>The letters and digits of a text in lower case and normalised form, without URLs.</summary>
    public static string Normalise(string text)
    {
        StringBuilder normal = new(text.Length);
        foreach (
            var rune in UrlPattern().Replace(text, " ").NormalizeLeniently(NormalizationForm.FormKC).EnumerateRunes()
        )
        {
            if (Rune.IsLetterOrDigit(rune))
            {
                normal.Append(Rune.ToLowerInvariant(rune));
            }
        }

        return normal.ToString();
    }

    /// <summary>The words in order: sequences of letters, and sequences of digits.</summary>
    public static IEnumerable<string> SplitIntoWords(string text) =>
        WordPattern()
            .Matches(UrlPattern().Replace(text, " ").NormalizeLeniently(NormalizationForm.FormKC).ToLowerInvariant())
            .Select(it => it.Value);

    [GeneratedRegex(@"(?:https?://|www\.)\S+", RegexOptions.IgnoreCase)]
    private static partial Regex UrlPattern();

    [GeneratedRegex(@"\p{L}[\p{L}\p{Mn}]*|\d+")]
    private static partial Regex WordPattern();
}
