namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>The health-related words of a sentence, searched once for all names in it.</summary>
/// <param name="known">The canonical form of the whole sentence.</param>
/// <param name="isNews">True to leave out what an announced activity is about.</param>
internal sealed class HealthInSentence(Sentence sentence, string known, bool isNews)
{
    private readonly Lazy<int[]> _any = new(() =>
        IndexesOfMatchingWords(sentence, HealthWords.IsHealthRelated, isNews)
    );
    private readonly Lazy<int[]> _own = new(() =>
        IndexesOfMatchingWords(sentence, HealthWords.IsAboutOwnHealth, isNews)
    );

    public string SentenceCanonicalForm => known;

    /// <summary>All the health-related words.</summary>
    public IReadOnlySet<string> Words =>
        field ??= _any.Value.Select(it => sentence.Words[it].Text).ToHashSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// The health-related word closest to a name. For a person with a title or office, only words about somebody's own
    /// health count.
    /// </summary>
    public Word? NearestHealthWord(PersonName name)
    {
        var places = (name.HasTitleOrOffice ? _own : _any).Value;
        var words = sentence.Words;
        var before = places.AsSpan().BinarySearch(name.FirstWordIndex);
        var after = places.AsSpan().BinarySearch(name.LastWordIndex + 1);
        before = (before < 0 ? ~before : before) - 1;
        after = after < 0 ? ~after : after;
        Word? left = before >= 0 ? words[places[before]] : null;
        Word? right = after < places.Length ? words[places[after]] : null;
        if (left is null || right is null)
        {
            return left ?? right;
        }

        var leftDistance = words[name.FirstWordIndex].From - left.Value.To;
        var rightDistance = right.Value.From - words[name.LastWordIndex].To;
        return leftDistance <= rightDistance ? left : right;
    }

    private static int[] IndexesOfMatchingWords(Sentence sentence, Func<Word, bool> holds, bool isNews) =>
        [
            .. Enumerable
                .Range(0, sentence.Words.Count)
                .Where(it =>
                    holds(sentence.Words[it]) && (!isNews || HealthTopics.IsHealthWordAboutPerson(sentence, it))
                ),
        ];
}
