using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff.Merging;
using static NetworkBackend.Formats.Diff.Reviewing.SentenceComparison;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>Knows the sentences that a text has had, and so can tell an edit from the return of an older copy.</summary>
/// <remarks>
/// <para>Words are newer if some earlier version lacked them, whoever wrote them. Any copy may be of that version.</para>
/// <para>Rejected alternative: taking the nearest stored version as the base of the edit. One sentence that happens to
/// fit another version chooses the wrong base, and the changes in between are then undone.</para>
/// </remarks>
internal sealed class WordingHistory
{
    private readonly Dictionary<string, WordSet> _removed;
    private readonly HashSet<string> _removedNames;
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
        var standingNames = later.TakeLast(1).Append(edited.Text).SelectMany(FindNames);
        _removedNames = [.. known.SelectMany(FindNames).Except(standingNames)];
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

        var words = WordSet.Of(written);
        var similar = _removed.Where(it => words.Resembles(it.Value) || words.HasMostOf(it.Value)).Select(it => it.Key);
        var buildsOnRemoved = similar.Any(it => IsCloser(it) || RestoresWordsOf(it, written, replaced));
        var restoresName = FindNames(written).Any(_removedNames.Contains);
        return buildsOnRemoved || restoresName ? ChangeDoubt.BuildsOnEarlierWording : ChangeDoubt.None;

        bool IsCloser(string removed) => CountChangedWords(removed, written) < CountChangedWords(replaced, written);
    }

    /// <summary>
    /// True if a new sentence would take newer words from a similar one. It is either meant to replace that one, or was
    /// written in a copy that lacked it.
    /// </summary>
    public bool IsRivalOf(string present, string written)
    {
        if (!_addedLater.Contains(present) || _removed.ContainsKey(written) || !AreAlike(present, written))
        {
            return false;
        }

        var earlier = FindEarlierWordings(present);
        var lost = FindWordsBeyond(present, written);
        var losesNewerWords = earlier.Exists(it => lost.Overlaps(FindWordsBeyond(present, it)));

        // In a copy that lacked the sentence, a longer one is another point: "til unge" and "til unge pårørende".
        var wasAbsent = earlier.Contains("");
        return wasAbsent || (losesNewerWords && CheckWritten(written, present) == ChangeDoubt.None);
    }

    /// <summary>True if no version has had any sentence of a passage.</summary>
    public bool IsWhollyNew(string passage)
    {
        // A heading's second sentence gets the mark when the first one is deleted.
        var sentences = SentenceSplitter.SentencesOf(passage).SelectMany(it => new[] { it, it.TrimStart('#', ' ') });
        return !sentences.Any(it => _removed.ContainsKey(it) || _versions[^1].CountOf(it) > 0);
    }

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

    /// <summary>What the versions that lacked a sentence had instead; empty where they had nothing like it.</summary>
    private List<string> FindEarlierWordings(string sentence)
    {
        var words = WordSet.Of(sentence);
        var having = _versions.FindAll(it => it.CountOf(sentence) > 0);
        var candidates = _removed
            .Where(it => words.Resembles(it.Value) && !having.Exists(version => version.CountOf(it.Key) > 0))
            .Select(it => it.Key)
            .OrderBy(it => CountChangedWords(it, sentence))
            .ToList();
        var lacking = _versions.Where(it => it.CountOf(sentence) < _versions[^1].CountOf(sentence));
        return [.. lacking.Select(version => candidates.Find(it => version.CountOf(it) > 0) ?? "").Distinct()];
    }

    private static bool RestoresWordsOf(string removed, string written, string replaced) =>
        FindWordsBeyond(written, replaced).Overlaps(FindWordsBeyond(removed, replaced));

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
}
