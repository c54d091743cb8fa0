using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts.Merging;

namespace NetworkBackend.Shared.Texts.Reviewing;

/// <summary>Knows the sentences that a text has had, and so can tell an edit from the return of an older copy.</summary>
/// <remarks>
/// Rejected alternative: taking the nearest stored version as the base of the edit. One sentence that happens to fit
/// another version chooses the wrong base, and the changes in between are then undone.
/// </remarks>
internal sealed class WordingHistory
{
    private readonly Dictionary<string, WordSet> _removed;
    private readonly HashSet<string> _addedLater = [];
    private readonly HashSet<(string MarkerStyle, string Sentence)> _earlierOpenings = [];
    private readonly List<BlockText> _versions;

    /// <param name="edited">The version that an edit is compared with.</param>
    /// <param name="earlier">The versions before it, from the first draft on.</param>
    /// <param name="later">The versions after it, up to the current one.</param>
    public WordingHistory(BlockText edited, IEnumerable<string> earlier, IReadOnlyList<string> later)
    {
        var present = SentencesOf(edited);
        HashSet<string> known = [];
        _versions = [.. earlier.Select(BlockText.Of), edited];
        foreach (var version in _versions)
        {
            var sentences = SentencesOf(version);
            known.UnionWith(sentences);
            _addedLater.UnionWith(present.Where(it => version.CountOf(it) < edited.CountOf(it)));
            _earlierOpenings.UnionWith(version.Blocks.Select(OpeningOf));
        }

        known.UnionWith(later.Select(BlockText.Of).SelectMany(SentencesOf));
        known.ExceptWith(present);
        known.ExceptWith(later.TakeLast(1).Select(BlockText.Of).SelectMany(SentencesOf));
        _removed = known.ToDictionary(it => it, WordSet.Of);
    }

    /// <summary>The sentences that took the place of another when they were written.</summary>
    private HashSet<string> Rewritings => field ??= [.. _versions.Zip(_versions.Skip(1)).SelectMany(FindRewritings)];

    /// <summary>Why it is doubtful to write a sentence.</summary>
    /// <param name="replaced">The sentence in its place; empty for an addition.</param>
    public ChangeDoubt CheckWritten(string written, string replaced)
    {
        if (_removed.ContainsKey(written))
        {
            return replaced.Length == 0 ? ChangeDoubt.RestoresRemovedText : ChangeDoubt.RestoresEarlierWording;
        }

        var isCloserToRemoved = DistanceToRemoved(written) < CountChangedWords(replaced, written);
        return isCloserToRemoved ? ChangeDoubt.BuildsOnEarlierWording : ChangeDoubt.None;
    }

    /// <summary>True if it changes the very words that somebody has changed, so that any copy could have given it.</summary>
    public bool FitsEarlierWordingToo(string written, string replaced) =>
        DistanceToRemoved(written) == CountChangedWords(replaced, written);

    /// <summary>True if a passage has a sentence that no version has had, and so is its editor's own.</summary>
    public bool HasNewSentence(string passage) => !SentenceSplitter.SentencesOf(passage).All(WasEverWritten);

    /// <summary>True if an older copy has another sentence in this one's place, which its editor may have changed.</summary>
    public bool HasReplacedAnother(string sentence) => Rewritings.Contains(sentence);

    /// <summary>Why it is doubtful to delete a sentence.</summary>
    public ChangeDoubt CheckDeleted(string sentence) =>
        _addedLater.Contains(sentence) ? ChangeDoubt.RemovesAddition : ChangeDoubt.None;

    /// <summary>True if an earlier version had this block as the same kind of item or paragraph.</summary>
    public bool HadMarkerOf(MarkdownBlock block) => _earlierOpenings.Contains(OpeningOf(block));

    private bool WasEverWritten(string sentence) =>
        _versions.Exists(it => it.Text.Contains(sentence, StringComparison.Ordinal));

    /// <summary>Null if no removed sentence resembles it.</summary>
    private int? DistanceToRemoved(string written)
    {
        var words = WordSet.Of(written);
        return _removed.Where(it => words.Resembles(it.Value)).Min(it => (int?)CountChangedWords(it.Key, written));
    }

    private static IEnumerable<string> FindRewritings((BlockText Before, BlockText After) versions)
    {
        var old = versions.Before.All.Positions.SelectMany(versions.Before.SentencesAt).ToList();
        var written = versions.After.All.Positions.SelectMany(versions.After.SentencesAt).ToList();
        var replacements = ParagraphDifference.FindChangedRanges(old, written).Where(it => it.Width > 0);
        return replacements.SelectMany(it => written[it.Top..it.Bottom]);
    }

    private static (string, string) OpeningOf(MarkdownBlock block) =>
        (block.MarkerStyle, SentenceSplitter.SentencesOf(block.Body).FirstOrDefault(""));

    private static HashSet<string> SentencesOf(BlockText text) => [.. text.PositionsBySentence.Select(it => it.Key)];

    private static int CountChangedWords(string before, string after)
    {
        var (old, written) = Tokens.Tokenise(before, after);
        EditScript script = new(old.TokenIds, written.TokenIds);
        script.MarkDifferencesIn(new EditGraphBox(0, old.TokenIds.Length, 0, written.TokenIds.Length));
        return script.Removed.Concat(script.Added).Count(isChanged => isChanged);
    }
}
