using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts.Merging;

namespace NetworkBackend.Shared.Texts.Reviewing;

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
        var groups = IsRewrite ? [_steps.Steps] : GroupEndsOfMoves(_steps.Steps);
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

    /// <summary>True if a change replaces words that its editor has perhaps never seen.</summary>
    public bool MayReplaceUnseenWords => _steps.Steps.Exists(it => it.FitsEarlierWordingToo);

    public ImmutableArray<ListedChange> ListChanges() => [.. _stepsByKey.Select(it => ToChange(it.Key, it.Value))];

    /// <summary>The text with the changes that have these keys. Unknown keys are ignored.</summary>
    public string Apply(IEnumerable<string> keys)
    {
        var applied = keys.Where(_stepsByKey.ContainsKey).SelectMany(it => _stepsByKey[it]).ToHashSet();
        if (applied.Count == _steps.Steps.Count)
        {
            return _after;
        }

        return applied.Count == 0 ? _before.Text : _steps.Apply(applied);
    }

    /// <summary>Half of a move would lose or double a sentence.</summary>
    private static List<List<EditStep>> GroupEndsOfMoves(List<EditStep> steps)
    {
        var changes = steps.ConvertAll(it => new ParagraphChange(from: 0, it.Removed, it.Written));
        var groups = Enumerable.Range(0, steps.Count).ToArray();
        for (var later = 1; later < steps.Count; later++)
        {
            for (var earlier = 0; earlier < later; earlier++)
            {
                if (changes[earlier].ExchangesTextWith(changes[later]))
                {
                    groups.AsSpan().Replace(groups[later], groups[earlier]);
                }
            }
        }

        return [.. steps.Index().GroupBy(it => groups[it.Index], it => it.Item).Select(it => it.ToList())];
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

        var above = _before.Blocks.TakeWhile(it => it.From < steps[0].Passage.From);
        return new(key, ChooseWarning(steps), [.. steps.Select(it => it.Passage)])
        {
            Heading = above.LastOrDefault(it => it.IsHeading)?.Body,
            MovedAfter = steps[0].MovedAfter,
        };
    }

    /// <summary>Words of her own must not look like an older copy's, or she leaves them unticked.</summary>
    private ChangeDoubt ChooseWarning(List<EditStep> steps)
    {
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
