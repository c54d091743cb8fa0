using NetworkBackend.Consultations;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Shared.Texts.Merging;

namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>A paragraph, heading or item, with what has happened to it.</summary>
/// <param name="Runs">Its words, without the marks of Markdown.</param>
internal sealed record ComparedBlock(ImmutableArray<DifferenceRun> Runs, ImmutableArray<FormatChange> FormatChanges)
{
    /// <summary>The block, if all of it is new.</summary>
    public MarkdownBlock? Added { get; init; }

    /// <summary>For a moved block: the first words of the one that it now follows; empty if it comes first.</summary>
    public string? MovedAfter { get; init; }

    /// <summary>True if it looks different in a way that neither runs nor formats show, such as its indent.</summary>
    public bool HasOtherLayout { get; init; }

    public bool HasChangedWords => Runs.Any(it => it.Kind != RunKind.Kept);

    public bool IsChanged => HasChangedWords || !FormatChanges.IsEmpty || MovedAfter is not null || HasOtherLayout;
}

/// <summary>Compares two versions of a text in Markdown, as people read them.</summary>
internal static class TextComparison
{
    /// <summary>The two texts that a difference consists of.</summary>
    public static PassageChange ToChange(this ImmutableArray<DifferenceRun> runs) =>
        new(From: 0, TextWithout(RunKind.Added, runs), TextWithout(RunKind.Removed, runs));

    public static PassageChange WithFootnotesSpelledOut(this PassageChange change, string label) =>
        change with
        {
            Before = FootnoteSyntax.SpellOut(change.Before, label),
            After = FootnoteSyntax.SpellOut(change.After, label),
        };

    /// <summary>The blocks in their new order, with removed ones where they stood.</summary>
    /// <param name="includesUnchanged">False to render and return only those that differ.</param>
    public static List<ComparedBlock> Compare(PassageChange change, bool includesUnchanged)
    {
        BlockAlignment alignment = new(BlockText.Of(change.Before), BlockText.Of(change.After), isOneEdit: true);
        var blocks = RemovedFrom(alignment, start: 0).ToList();
        foreach (var (position, block) in alignment.After.Blocks.Index())
        {
            var pair = alignment.PairOfNew(position);
            if (pair is null)
            {
                blocks.Add(CompareBlocks([], [block]) with { Added = block });
            }
            else if (pair.New.Start == position)
            {
                var isWanted = includesUnchanged || pair.IsMoved || alignment.IsEdited(pair);
                blocks.AddRange(isWanted ? [ComparePair(alignment, pair)] : []);
                blocks.AddRange(RemovedFrom(alignment, pair.Old.End));
            }
        }

        return includesUnchanged ? blocks : blocks.FindAll(it => it.IsChanged);
    }

    private static IEnumerable<ComparedBlock> RemovedFrom(BlockAlignment alignment, int start) =>
        alignment
            .Before.All.Positions.Skip(start)
            .TakeWhile(it => alignment.PairOfOld(it) is null)
            .Select(it => CompareBlocks([alignment.Before.Blocks[it]], []));

    private static ComparedBlock ComparePair(BlockAlignment alignment, BlockPair pair)
    {
        var before = alignment.Before[pair.Old];
        var after = alignment.After[pair.New];
        if (!after[0].HasOtherMarkerThan(before[0]))
        {
            before[0] = before[0].WithMarkerOf(after[0]);
        }

        var compared = CompareBlocks(before, after);
        var previous = alignment.After.Blocks.ElementAtOrDefault(pair.New.Start - 1);
        return compared with
        {
            MovedAfter = pair.IsMoved ? ReadableText.Of(previous?.Body ?? "").Opening : null,
            HasOtherLayout = compared.HasOtherLayout || before[0].Indent != after[0].Indent,
        };
    }

    private static ComparedBlock CompareBlocks(List<MarkdownBlock> before, List<MarkdownBlock> after)
    {
        var old = ReadableText.Of(BlockText.JoinWithoutMarker(before));
        var current = ReadableText.Of(BlockText.JoinWithoutMarker(after));
        var runs = ReadableRuns.Between(LabelOf(before) + old.Words, LabelOf(after) + current.Words);
        var formats = FormatChange
            .FindAll(old, current)
            .Where(it => before is not [] || it.Latest.Element is not ['h', _]);
        ComparedBlock compared = new(runs, [.. formats]);
        return compared with { HasOtherLayout = !compared.IsChanged && old.Html != current.Html };
    }

    private static string LabelOf(List<MarkdownBlock> blocks) =>
        blocks switch
        {
            [{ Number: not null } item, ..] => item.Marker.TrimStart().Replace("\\", "", StringComparison.Ordinal),
            [{ IsItem: true }, ..] => "• ",
            _ => "",
        };

    private static string TextWithout(RunKind kind, ImmutableArray<DifferenceRun> runs) =>
        string.Concat(runs.Where(it => it.Kind != kind).Select(it => it.Text));
}
