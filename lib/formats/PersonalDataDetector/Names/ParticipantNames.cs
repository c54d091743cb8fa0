namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>Finds the first names and surnames of an activity's participants in a text, also in lower case.</summary>
internal sealed class ParticipantNames
{
    private readonly HashSet<string> _firstNames = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _nameWords = new(StringComparer.OrdinalIgnoreCase);

    public ParticipantNames(IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            var words = Sentences.Split(name).SelectMany(it => it.Words).Select(it => it.Text).ToList();
            var parts = words.SelectMany(it => it.Split('-'));
            _firstNames.UnionWith(words.Take(1));
            _nameWords.UnionWith(words.Concat(parts).Where(CanBeName));
        }
    }

    /// <summary>Consecutive name words are one finding.</summary>
    public IEnumerable<PossibleFinding> FindIn(string text)
    {
        var words = Sentences.Split(text).SelectMany(it => it.Words).Where(IsNameWord).ToList();
        for (var first = 0; first < words.Count; first++)
        {
            var last = first;
            while (last + 1 < words.Count && PersonNames.AreAdjacent(text, words[last], words[last + 1]))
            {
                last++;
            }

            if (last > first || IsNameAlone(words[first]))
            {
                yield return PossibleFinding.OfName(text, words[first].From, words[last].To);
            }

            first = last;
        }
    }

    /// <summary>People also write initials and remarks in the field, as in “Kari H. og Per fra Hamar”.</summary>
    private static bool CanBeName(string word) =>
        word.Length > 1 && !NameWords.SentenceOpeners.Contains(Capitalise(word)) && !NameWords.Particles.Contains(word);

    private static string Capitalise(string word) => $"{char.ToUpperInvariant(word[0])}{word[1..]}";

    private bool IsNameWord(Word word)
    {
        var isGenitive = word.IsCapitalised && word.Text.EndsWith('s') && _nameWords.Contains(word.Text[..^1]);
        return isGenitive || _nameWords.Contains(word.Text);
    }

    /// <summary>In lower case, “dag” and most surnames, such as “strand”, are ordinary words.</summary>
    private bool IsNameAlone(Word word) =>
        word.IsCapitalised || (_firstNames.Contains(word.Text) && !NameWords.AlsoWords.Contains(Capitalise(word.Text)));
}
