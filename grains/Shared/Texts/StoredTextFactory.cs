using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Html;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Shared.Texts;

/// <summary>Converts texts that people wrote to the stored form, with hash and summary.</summary>
internal static partial class StoredTextFactory
{
    private const int SummaryLength = 280;
    private const int MaxTitleLength = 300;

    /// <summary>Summaries ignore text after this many characters, unless words may be struck out.</summary>
    private const int MaxSummarisedLength = 4000;

    public static StoredText ToStored(string title, string body) =>
        new(Hash(title, body), title, Summarise(body), body);

    /// <summary>A text without a title, such as a reason or a message.</summary>
    public static StoredText FromBody(string body) => ToStored(title: "", body);

    /// <summary>Converts a text to the stored form, with hash, summary and search terms.</summary>
    public static StoredText ToSearchable(string title, string body)
    {
        var plain = ToPlainText(body);
        var summary =
            body.Length > MaxSummarisedLength || UnpunctuatedLinePattern().IsMatch(body) || MayHaveStruckOutWords(body)
                ? Summarise(body)
                : TruncateSummary(plain);
        return new(Hash(title, body), title, summary, body)
        {
            SearchIndexTerms = SearchTerms.TermsOfTitleAndText(title, plain),
        };
    }

    /// <summary>
    /// A text without a title that has its own hash, even if somebody wrote the same words before. So erasing one
    /// leaves the others, and nobody can guess a short text from its hash. A random salt takes the place of the title.
    /// </summary>
    public static StoredText ToSalted(string body)
    {
        var salt = RandomNumberGenerator.GetHexString(32, lowercase: true);
        return new(Hash(salt, body), salt, "", body);
    }

    /// <summary>
    /// The hash that identifies a text: lower-case hex SHA-256 over the length of the title in bytes (decimal), a
    /// colon, the title and the body, in UTF-8. Texts that differ in one byte, or in where the title ends, have
    /// different hashes.
    /// </summary>
    public static string Hash(string title, string body) =>
        Digest.Of(string.Create(CultureInfo.InvariantCulture, $"{Encoding.UTF8.GetByteCount(title)}:{title}{body}"));

    /// <summary>A title of the maximum length, cut between characters as readers see them.</summary>
    public static string TruncateTitle(string heading) =>
        heading.Length <= MaxTitleLength
            ? heading
            : $"{heading[..GraphemeBoundaryBefore(heading, MaxTitleLength - 1)]}…";

    /// <summary>
    /// The beginning of a text as plain text: at most 280 characters, cut between words if possible, and never within a
    /// character.
    /// </summary>
    public static string Summarise(string body)
    {
        // A cut could remove the mark that closes struck-out words, which would then show.
        var shouldCut = body.Length > MaxSummarisedLength && !MayHaveStruckOutWords(body);
        var beginning = shouldCut ? body[..GraphemeBoundaryBefore(body, MaxSummarisedLength)] : body;
        var punctuated = UnpunctuatedLinePattern().Replace(beginning, "$0.");
        return TruncateSummary(HtmlSanitizer.RenderMarkdownUntilStruckOut(punctuated));
    }

    private static string TruncateSummary(string text)
    {
        var plain = WhiteSpacePattern().Replace(text, " ").Trim();
        if (plain == "…")
        {
            // The first line has struck-out words, and the later ones could invite to what it cancels.
            return "";
        }

        if (plain.Length <= SummaryLength)
        {
            return plain;
        }

        var cut = GraphemeBoundaryBefore(plain, SummaryLength - 1);
        var word = plain.LastIndexOf(' ', cut);
        return $"{plain[..(word > SummaryLength / 2 ? word : cut)].TrimEnd()}…";
    }

    /// <summary>The text without its Markdown, as readers see it.</summary>
    public static string ToPlainText(string written) => HtmlSanitizer.RenderMarkdownAsPlainText(written);

    /// <summary>A quick check, which spares most texts a second rendering.</summary>
    public static bool MayHaveStruckOutWords(string written) => StrikeMarkPattern().IsMatch(written);

    /// <summary>The last boundary between characters, as readers see them, at or before an index.</summary>
    private static int GraphemeBoundaryBefore(string text, int index)
    {
        var last = 0;
        for (var next = 0; next <= index && next < text.Length; next += StringInfo.GetNextTextElementLength(text, next))
        {
            last = next;
        }

        return last;
    }

    /// <summary>
    /// A heading or a bullet without punctuation at its end, which would run into what follows it in one line.
    /// </summary>
    [GeneratedRegex(
        @"^(?:#{1,6} .*[\p{L}\d](?=\r?\n\s*\S)| *[-*+] .*[\p{L}\d](?=\r?\n(?: *[-*+] |\r?\n\s*\S)))",
        RegexOptions.Multiline
    )]
    private static partial Regex UnpunctuatedLinePattern();

    [GeneratedRegex(@"~~|<(?:del|s)\b", RegexOptions.IgnoreCase)]
    private static partial Regex StrikeMarkPattern();

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhiteSpacePattern();
}
