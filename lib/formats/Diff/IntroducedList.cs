using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.Diff;

/// <summary>
/// A list with the sentence that introduces it. Each item continues that sentence, so one person's "ikke" before the
/// list and another's in an item would merge into the opposite of both.
/// </summary>
/// <param name="Passage">The list, from the start of that sentence.</param>
/// <param name="ItemSentences">The sentences of its items, each with a hash of the sentences that it continues.</param>
internal sealed partial record IntroducedList(
    SentenceOrLineBreak Passage,
    List<(int Context, string Sentence)> ItemSentences
)
{
    private const string Month = "januar|februar|mars|april|mai|juni|juli|august|september|oktober|november|desember";

    /// <summary>A line that begins with a date, as "1. januar", is no item.</summary>
    private const string Marker = $@"(?!\d+\\?\. (?:{Month})\b)(?:\\?[-*+–—•]|(?:\d{{1,3}}|[a-zA-Z])\\?[.)])[ \t]+";

    /// <summary>The lists of a merge in which an item has an introduction that it has in neither edit.</summary>
    public static IEnumerable<IntroducedList> FindWithMismatchedIntroduction(string merged, string mine, string theirs)
    {
        var written = FindAllIn(mine).Concat(FindAllIn(theirs)).SelectMany(it => it.ItemSentences).ToHashSet();
        return FindAllIn(merged).Where(it => !written.IsSupersetOf(it.ItemSentences));
    }

    public static IEnumerable<IntroducedList> FindAllIn(string text)
    {
        var previousEnd = 0;
        foreach (var list in ListPattern().Matches(text).AsEnumerable())
        {
            var introduction = SentencesOf(text[previousEnd..list.Index]).LastOrDefault();
            if (introduction is null or { Text: ['#', ..] })
            {
                introduction = new(list.Index - previousEnd, Text: "");
            }

            var start = previousEnd + introduction.From;
            previousEnd = list.Index + list.Length;
            yield return new(
                new SentenceOrLineBreak(start, text[start..previousEnd].TrimEnd()),
                ItemSentencesOf(list, introduction.Text)
            );
        }
    }

    /// <summary>True if the other list has the same introduction, or one of the same items.</summary>
    public bool SharesIntroductionOrItem(IntroducedList other) =>
        ItemSentences[0].Context == other.ItemSentences[0].Context
        || ItemSentences.IntersectBy(other.ItemSentences.Select(it => it.Sentence), it => it.Sentence).Any();

    /// <summary>An indented item also continues the item above it.</summary>
    private static List<(int Context, string Sentence)> ItemSentencesOf(Match list, string introduction)
    {
        List<(int, string)> items = [];
        Stack<(int Indent, int Context)> parents = new([(-1, HashCode.Combine(introduction))]);
        foreach (var (indent, item) in list.Groups["indent"].Captures.Zip(list.Groups["item"].Captures))
        {
            while (parents.Peek().Indent >= indent.Length)
            {
                parents.Pop();
            }

            var context = parents.Peek().Context;
            var sentences = SentencesOf(item.Value);
            items.AddRange(sentences.Select(it => (context, it.Text)));
            parents.Push((indent.Length, HashCode.Combine(context, sentences[^1].Text)));
        }

        return items;
    }

    private static List<SentenceOrLineBreak> SentencesOf(string text) =>
        SentenceSplitter.Split(text).FindAll(it => !it.IsLineBreak);

    /// <summary>Also matches the dashes and letters that people type. An item can go on in the next lines.</summary>
    [GeneratedRegex(
        $@"(?>^(?<indent>[ \t]*){Marker}(?<item>\S.*(?:\n(?![ \t]*{Marker})[ \t]*[^\s#].*)*)(?:[ \t\r]*\n)*)+",
        RegexOptions.Multiline
    )]
    private static partial Regex ListPattern();
}
