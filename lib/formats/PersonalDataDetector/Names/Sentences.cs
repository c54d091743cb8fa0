using System.Buffers;

namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>Splits a text into sentences, headings and list items, and these into words.</summary>
internal static class Sentences
{
    private static readonly SearchValues<char> beginnings = SearchValues.Create("#-*|>•");

    // csharpier-ignore
    private static readonly HashSet<string> shortened =
        new(StringComparer.OrdinalIgnoreCase) { "dr", "prof", "st", "jf", "nr", "kap", "bl", "ca", "pkt", "f", "a", "d", "mfl", "tlf", "fru", "hr" };

    public static IEnumerable<Sentence> Split(string text)
    {
        List<Word> words = [];
        foreach (var word in SplitIntoWords(text))
        {
            if (words.Count > 0 && SentenceEndsBetween(text, words[^1], word))
            {
                yield return new(words);
                words = [];
            }

            words.Add(word);
        }

        if (words.Count > 0)
        {
            yield return new(words);
        }
    }

    private static bool SentenceEndsBetween(string text, Word last, Word next)
    {
        var gap = text.AsSpan(last.To..next.From);
        var line = gap.IndexOf('\n');
        var startsBlock = line >= 0 && (gap[(line + 1)..].Contains('\n') || gap[line..].ContainsAny(beginnings));
        return startsBlock
            || (next.IsCapitalised && gap.IndexOfAny(".!?") >= 0 && !last.IsInitial && !shortened.Contains(last.Text));
    }

    private static IEnumerable<Word> SplitIntoWords(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsLetter(text[i]))
            {
                var from = i;
                while (i < text.Length && IsInsideWord(text, i))
                {
                    i++;
                }

                yield return new(from, i, text[from..i]);
            }
        }
    }

    private static bool IsInsideWord(string text, int at) =>
        char.IsLetter(text[at])
        || (text[at] is '-' or '\u2011' or '\'' or '’' && at + 1 < text.Length && char.IsLetter(text[at + 1]));
}
