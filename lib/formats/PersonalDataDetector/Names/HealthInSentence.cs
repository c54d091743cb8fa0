namespace NetworkBackend.Shared.PersonalData.Names;

/// <summary>The health-related words of a sentence, searched once for all names in it.</summary>
/// <param name="known">The canonical form of the whole sentence.</param>
/// <param name="isNews">True to leave out what an announced activity is about.</param>
internal sealed class HealthInSentence(Sentence sentence, string known, bool isNews)
{
    private readonly Lazy<int[]> _any = new(() => Where(sentence, HealthWords.IsAny, isNews));
    private readonly Lazy<int[]> _own = new(() => Where(sentence, HealthWords.IsOwn, isNews));

    public string Known => known;

    /// <summary>The health-related word closest to a name. For a person with a title or office, only words about somebody's own health count.</summary>
    public Word? Nearest(PersonName name)
    {
        var places = (name.HasAnOffice ? _own : _any).Value;
        var words = sentence.Words;
        var before = places.AsSpan().BinarySearch(name.First);
        var after = places.AsSpan().BinarySearch(name.Last + 1);
        before = (before < 0 ? ~before : before) - 1;
        after = after < 0 ? ~after : after;
        Word? left = before >= 0 ? words[places[before]] : null;
        Word? right = after < places.Length ? words[places[after]] : null;
        if (left is null || right is null)
        {
            return left ?? right;
        }

        var leftDistance = words[name.First].From - left.Value.To;
        var rightDistance = right.Value.From - words[name.Last].To;
        return leftDistance <= rightDistance ? left : right;
    }

    private static int[] Where(Sentence sentence, Func<Word, bool> holds, bool isNews) =>
        [
            .. Enumerable
                .Range(0, sentence.Words.Count)
                .Where(it => holds(sentence.Words[it]) && (!isNews || HealthTopics.IsOfAPerson(sentence, it))),
        ];
}
