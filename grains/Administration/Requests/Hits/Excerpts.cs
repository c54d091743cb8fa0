using NetworkBackend.Search;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Requests.Hits;

/// <summary>Cuts the words around each match out of a passage.</summary>
internal static class Excerpts
{
    /// <summary>The number of characters on each side of a match.</summary>
    private const int Margin = 70;

    /// <summary>Matches are joined into one excerpt up to this length.</summary>
    private const int MaxLength = 400;

    public static IEnumerable<MarkedText> CutAroundMatches(TextSearchTerm term, string passage)
    {
        // The plain text lacks struck-out words and the addresses of links, which can have the name too.
        var plain = StoredTextFactory.ToPlainText(passage);
        var mayHideMatches = StoredTextFactory.MayHaveStruckOutWords(passage) || term.FindMatchingLinks(passage).Any();
        var isPlainEnough = term.OccursIn(plain) && !mayHideMatches;
        var text = JoinLinesWithDots(isPlainEnough ? plain : passage);
        List<TextMark> together = [];
        foreach (var mark in term.MatchesIn(text))
        {
            if (together.Count > 0 && !IsNearEnoughToJoin(together, mark))
            {
                yield return CutExcerpt(text, together);
                together = [];
            }

            together.Add(mark);
        }

        if (together.Count > 0)
        {
            yield return CutExcerpt(text, together);
        }
    }

    private static bool IsNearEnoughToJoin(List<TextMark> together, TextMark next) =>
        next.Start - EndOf(together[^1]) <= 2 * Margin && next.Start - together[0].Start <= MaxLength;

    /// <summary>Cuts at spaces. Without one in the margin, it cuts at the match, which splits no character.</summary>
    private static MarkedText CutExcerpt(string text, List<TextMark> marks)
    {
        var from = StartOfExcerpt(text, marks[0].Start);
        var to = EndOfExcerpt(text, EndOf(marks[^1]));
        var before = from > 0 ? "… " : "";
        var after = to < text.Length ? " …" : "";
        var moved = marks.Select(it => new TextMark(it.Start - from + before.Length, it.Length));
        return new($"{before}{text[from..to]}{after}", [.. moved]);
    }

    private static int StartOfExcerpt(string text, int match)
    {
        if (match <= Margin)
        {
            return 0;
        }

        var space = text.IndexOf(' ', match - Margin, Margin);
        return space < 0 ? match : space + 1;
    }

    private static int EndOfExcerpt(string text, int endOfMatch)
    {
        if (text.Length - endOfMatch <= Margin)
        {
            return text.Length;
        }

        var space = text.LastIndexOf(' ', endOfMatch + Margin, Margin);
        return space < 0 ? endOfMatch : space;
    }

    private static int EndOf(TextMark mark) => mark.Start + mark.Length;

    /// <summary>A dot keeps a title or a bullet from running into the next line.</summary>
    private static string JoinLinesWithDots(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return string.Join(" · ", lines);
    }
}
