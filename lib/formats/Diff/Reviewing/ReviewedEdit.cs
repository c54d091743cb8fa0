using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>Lists the changes of an edited text, which may be an older copy, and applies those that are chosen.</summary>
internal sealed class ReviewedEdit
{
    /// <summary>An edit with more steps than this is a rewrite, which is chosen as a whole.</summary>
    private const int MaxSteps = 500;

    private const int KeyLength = 12;

    private readonly BlockText _before;
    private readonly string _after;
    private readonly WordingHistory _history;
    private readonly BlockSteps _steps;
    private readonly OrderedDictionary<string, List<EditStep>> _stepsByKey = [];

    /// <param name="before">A stored text, which is normalised.</param>
    public ReviewedEdit(BlockText before, NormalisedText after, WordingHistory history)
    {
        _before = before;
        _after = after.Text;
        _history = history;
        _steps = new(before, BlockText.Of(after.Text), history);
        var groups = IsRewrite ? [_steps.Steps] : StepGroups.Of(_steps.Steps);
        foreach (var equal in groups.OrderBy(it => it[0].Passage.From).GroupBy(DescribeSteps))
        {
            foreach (var (index, steps) in equal.Index())
            {
                _stepsByKey[KeyOf($"{index} {equal.Key}")] = steps;
            }
        }
    }

    /// <summary>True if it has so many changes that they are listed as one.</summary>
    public bool IsRewrite => _steps.Steps.Count > MaxSteps;

    public ImmutableArray<ListedChange> ListChanges() => [.. _stepsByKey.Select(it => ToChange(it.Key, it.Value))];

    /// <summary>The text with the changes that have these keys. Unknown keys are ignored.</summary>
    /// <param name="keepingBoth">The keys of the changes whose words are added beside the similar, newer ones.</param>
    public string Apply(IEnumerable<string> keys, IEnumerable<string> keepingBoth)
    {
        var applied = FindChanges(keys).SelectMany(it => it).ToHashSet();
        if (applied.Count == _steps.Steps.Count)
        {
            return _after;
        }

        var questions = FindChanges(keepingBoth.Except(keys)).Where(IsQuestion).SelectMany(it => it);
        applied.UnionWith(questions.Where(it => !it.OnlyRemovesNewerWords).Select(it => it.KeepingBoth ?? it));
        return applied.Count == 0 ? _before.Text : _steps.Apply(applied);
    }

    private IEnumerable<List<EditStep>> FindChanges(IEnumerable<string> keys) =>
        keys.Where(_stepsByKey.ContainsKey).Select(it => _stepsByKey[it]);

    /// <summary>True if new sentences meet similar, newer ones, and keeping both would undo nothing.</summary>
    private bool IsQuestion(List<EditStep> steps)
    {
        var others = steps.FindAll(it => it.KeepingBoth is null && !it.OnlyRemovesNewerWords);
        var removesNewerWords = others.Count < steps.Count;
        var othersUndoNothing = others.TrueForAll(it => it.Doubt == ChangeDoubt.None || it.Removed.Length == 0);
        var written = steps.Select(it => it.Written).Where(it => it.Length > 0).ToList();
        var writesOnlyNewSentences = written is not [] && written.TrueForAll(_history.IsWhollyNew);
        return !IsRewrite && removesNewerWords && othersUndoNothing && writesOnlyNewSentences;
    }

    /// <summary>It has no position, so that a key outlasts changes elsewhere in the text.</summary>
    private static string DescribeSteps(List<EditStep> steps) =>
        string.Join('\0', steps.SelectMany(it => new[] { it.Removed, it.Written, it.MovedAfter }));

    private static string KeyOf(string description) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(description)))[..KeyLength];

    private ListedChange ToChange(string key, List<EditStep> steps)
    {
        if (IsRewrite)
        {
            var doubt = EditStep.FirstOf(steps.Select(it => it.Doubt));
            return new(key, doubt, [new PassageChange(From: 0, _before.Text, _after)]);
        }

        var first = steps[0].Passage;
        var above = _before.Blocks.TakeWhile(it => it.From < first.From);
        var isHeading = BeginsWithHeading(first.Before) || BeginsWithHeading(first.After);
        return new(key, ChooseWarning(steps), [.. steps.Select(it => it.Passage)])
        {
            Heading = isHeading ? null : above.LastOrDefault(it => it.IsHeading)?.Body,
            MovedAfter = steps[0].MovedAfter,
        };
    }

    private static bool BeginsWithHeading(string passage) => BlockText.Of(passage).Blocks is [{ IsHeading: true }, ..];

    /// <summary>Words of her own must not look like an older copy's, or she leaves them unticked.</summary>
    private ChangeDoubt ChooseWarning(List<EditStep> steps)
    {
        if (IsQuestion(steps))
        {
            return ChangeDoubt.ResemblesNewerWords;
        }

        var doubt = steps is [var only] ? only.Doubt : ChooseWarningForMove(steps);
        var losesOwnWords = doubt != ChangeDoubt.None && steps.Exists(it => _history.HasNewSentence(it.Written));
        return losesOwnWords ? ChangeDoubt.BuildsOnEarlierWording : doubt;
    }

    /// <summary>A sentence can arrive at its new place in an older wording.</summary>
    private static ChangeDoubt ChooseWarningForMove(List<EditStep> steps)
    {
        var restoresWording = steps.Exists(it =>
            it.Doubt is ChangeDoubt.RestoresEarlierWording or ChangeDoubt.RestoresRemovedText
        );
        return restoresWording ? ChangeDoubt.RestoresEarlierWording : ChangeDoubt.MovesText;
    }
}
