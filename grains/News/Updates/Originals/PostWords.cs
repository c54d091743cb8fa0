using System.Text.RegularExpressions;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>
/// Compares the words of posts: in titles, texts, captions and the byline, whatever their markup, case and order. Pure.
/// </summary>
/// <remarks>Words are counted, because a removed sentence can consist of words that other sentences have too.</remarks>
internal static partial class PostWords
{
    private const string Gap = "…";

    /// <summary>The number of words in a row by which a place in an earlier excerpt is found again.</summary>
    private const int PhraseLength = 3;

    /// <summary>True if an original has dropped a word that the update still shows.</summary>
    public static bool HasLostShownWord(UpdateContent before, UpdateContent current, UpdateContent shown)
    {
        var countsBefore = CountWords(before);
        var countsNow = CountWords(current);
        return CountWords(shown)
            .Any(it =>
                Math.Min(it.Value, countsBefore.GetValueOrDefault(it.Key)) > countsNow.GetValueOrDefault(it.Key)
            );
    }

    /// <inheritdoc cref="ChangedOriginal.MissingWords"/>
    public static ImmutableArray<string> ListMissingWords(UpdateContent shown, UpdateContent original)
    {
        var shownCounts = CountWords(shown);
        var originalCounts = CountWords(original);
        var words = WordsOf(shown).Distinct(StringComparer.OrdinalIgnoreCase);
        return [.. words.Where(it => shownCounts[it] > originalCounts.GetValueOrDefault(it))];
    }

    /// <summary>
    /// What the update shows, without the words and links that its original lacks. That is enough for the next comparison,
    /// and has nothing that was erased here.
    /// </summary>
    public static UpdateContent KeepSharedWords(UpdateContent shown, UpdateContent original)
    {
        var unused = CountWords(original);
        ImmutableArray<UpdateText> texts =
        [
            .. shown.Texts.Select(it => new UpdateText(it.Language, Mask(it.Title), MaskBody(it))),
        ];
        var pictures = shown
            .Pictures.IntersectBy(original.Pictures.Select(it => it.Id), it => it.Id)
            .Select(it => new UpdatePicture(it.Id, Mask(it.Caption ?? ""), Mask(it.Credit ?? "")));
        var shared = ContentOf(texts).WithPictures(pictures).WithByline(Mask(shown.Byline ?? ""));
        return shared with { Media = [.. shown.Media.IntersectBy(original.Media.Select(it => it.Url), it => it.Url)] };

        string MaskBody(UpdateText text)
        {
            var links = PostLinks.AddressesIn([text]).Intersect(PostLinks.AddressesIn(original.Texts));
            return Mask(PlainBodyOf(text)) + string.Concat(links.Select(it => $" [{Gap}](<{it}>)"));
        }

        string Mask(string passage) => WordPattern().Replace(passage, it => TryUse(it.Value) ? it.Value : Gap);

        bool TryUse(string word)
        {
            var count = unused.GetValueOrDefault(word);
            unused[word] = count - 1;
            return count > 0;
        }
    }

    /// <summary>
    /// The part of an earlier summary that the current one covers. An excerpt loses its end when words are added before
    /// it, or when the website makes it shorter.
    /// </summary>
    public static UpdateContent CutToExcerpt(UpdateContent before, UpdateContent current)
    {
        var excerpt = PlainBodyOf(current.Texts[0]);
        if (!ExcerptEndPattern().IsMatch(excerpt))
        {
            return before;
        }

        var phrases = PhrasesOf([.. WordsOf(excerpt)]).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return ContentOf([.. before.Texts.Select(it => it with { Body = UpToLastSharedPhrase(PlainBodyOf(it)) })]);

        string UpToLastSharedPhrase(string text)
        {
            string[] words = [.. WordsOf(text)];
            var start = PhrasesOf(words).FindLastIndex(phrases.Contains);
            return start < 0 ? "" : string.Join(' ', words.Take(start + PhraseLength));
        }
    }

    /// <summary>The beginning of whole texts, as long as an excerpt without its last word, which may be cut.</summary>
    public static UpdateContent CutToLengthOf(UpdateContent whole, UpdateContent excerpt)
    {
        var count = WordsOf(PlainBodyOf(excerpt.Texts[0])).Count() - 1;
        return ContentOf([.. whole.Texts.Select(it => it with { Body = BeginningOf(it) })]);

        string BeginningOf(UpdateText text) => string.Join(' ', WordsOf(PlainBodyOf(text)).Take(count));
    }

    public static UpdateContent TitlesOf(UpdateContent content) =>
        ContentOf([.. content.Texts.Select(it => it with { Body = "" })]);

    public static UpdateContent ContentOf(ImmutableArray<UpdateText> texts) =>
        new(texts, Topics: [], Tags: [], Networks: []);

    private static IEnumerable<string> WordsOf(UpdateContent content) => PassagesOf(content).SelectMany(WordsOf);

    private static IEnumerable<string> WordsOf(string passage) => WordPattern().Matches(passage).Select(it => it.Value);

    private static Dictionary<string, int> CountWords(UpdateContent content) =>
        WordsOf(content)
            .CountBy(it => it, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(StringComparer.OrdinalIgnoreCase);

    private static IEnumerable<string> PassagesOf(UpdateContent content) =>
        [
            .. content.Texts.SelectMany(it => new[] { it.Title, PlainBodyOf(it) }),
            .. content.Pictures.SelectMany(it => new[] { it.Caption ?? "", it.Credit ?? "" }),
            content.Byline ?? "",
        ];

    private static List<string> PhrasesOf(string[] words)
    {
        var starts = Enumerable.Range(0, Math.Max(0, words.Length - PhraseLength + 1));
        return [.. starts.Select(start => string.Join(' ', words, start, PhraseLength))];
    }

    private static string PlainBodyOf(UpdateText text) => StoredTextFactory.ToPlainText(text.Body);

    [GeneratedRegex(@"\p{L}[\p{L}\p{Mn}]*|\d+")]
    private static partial Regex WordPattern();

    [GeneratedRegex(@"\[…\]|(?:…|\.\.\.)\]?\s*$")]
    private static partial Regex ExcerptEndPattern();
}
