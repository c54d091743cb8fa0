using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.Diff;

/// <summary>A paragraph that an edit changes, adds or removes, or several that cannot be paired.</summary>
internal sealed class ParagraphChange
{
    /// <summary>More sentences than this are a rewrite, in which no moved ones are looked for by similarity.</summary>
    private const int MaxComparedSentences = 200;

    private readonly List<WordSet> _lost;
    private readonly List<WordSet> _gained;
    private readonly HashSet<string> _removed;
    private readonly HashSet<string> _written;
    private readonly HashSet<string> _lostNotes;
    private readonly HashSet<string> _gainedNotes;

    public ParagraphChange(int from, string before, string after)
    {
        Replacement = new(from, from + before.Length, after);
        var oldSentences = SentenceSplitter.SentencesOf(before);
        var newSentences = SentenceSplitter.SentencesOf(after);
        _removed = [.. oldSentences.Except(newSentences)];
        _written = [.. newSentences.Except(oldSentences)];
        _lostNotes = [.. FootnotesOf(before).Except(FootnotesOf(after))];
        _gainedNotes = [.. FootnotesOf(after).Except(FootnotesOf(before))];

        var removedWords = _removed.Take(MaxComparedSentences).Select(WordSet.Of).ToList();
        var writtenWords = _written.Take(MaxComparedSentences).Select(WordSet.Of).ToList();
        _lost = removedWords.FindAll(it => !writtenWords.Exists(it.Resembles));
        _gained = writtenWords.FindAll(it => !removedWords.Exists(it.Resembles));
    }

    public Replacement Replacement { get; }

    /// <summary>
    /// True if a sentence or a footnote moves between the two, or both write the same sentence, which a merge takes for
    /// a duplicate.
    /// </summary>
    public bool MustBeAcceptedWith(ParagraphChange other) =>
        ExchangesTextWith(other) || _written.Overlaps(other._written);

    /// <summary>True if a sentence or a footnote moves between the two.</summary>
    public bool ExchangesTextWith(ParagraphChange other) => MovesTextTo(other) || other.MovesTextTo(this);

    private static IEnumerable<string> FootnotesOf(string text) => FootnoteSyntax.FindIn(text).Select(it => text[it]);

    private bool MovesTextTo(ParagraphChange other) =>
        _removed.Overlaps(other._written)
        || _lostNotes.Overlaps(other._gainedNotes)
        || _lost.Exists(it => other._gained.Exists(it.Resembles));
}
