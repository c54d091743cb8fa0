using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Html.Footnotes;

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

    /// <summary>The blocks in their new order, with removed ones where they stood.</summary>
    /// <param name="includesUnchanged">False to render and return only those that differ.</param>
    /// <param name="footnoteLabel">The word before each footnote; null for a text that has none.</param>
    public static List<ComparedBlock> Compare(
        PassageChange change,
        bool includesUnchanged,
        string? footnoteLabel = null
    )
    {
        BlockAlignment alignment = new(BlockText.Of(change.Before), BlockText.Of(change.After), isOneEdit: true);
        var blocks = RemovedFrom(alignment, start: 0, footnoteLabel).ToList();
        foreach (var (position, block) in alignment.After.Blocks.Index())
        {
            var pair = alignment.PairOfNew(position);
            if (pair is null)
            {
                blocks.Add(CompareBlocks([], [block], footnoteLabel) with { Added = block });
            }
            else if (pair.New.Start == position)
            {
                var isWanted = includesUnchanged || pair.IsMoved || alignment.IsEdited(pair);
                blocks.AddRange(isWanted ? [ComparePair(alignment, pair, footnoteLabel)] : []);
                blocks.AddRange(RemovedFrom(alignment, pair.Old.End, footnoteLabel));
            }
        }

        return includesUnchanged ? blocks : blocks.FindAll(it => it.IsChanged);
    }

    private static IEnumerable<ComparedBlock> RemovedFrom(BlockAlignment alignment, int start, string? footnoteLabel) =>
        alignment
            .Before.All.Positions.Skip(start)
            .TakeWhile(it => alignment.PairOfOld(it) is null)
            .Select(it => CompareBlocks([alignment.Before.Blocks[it]], [], footnoteLabel));

    private static ComparedBlock ComparePair(BlockAlignment alignment, BlockPair pair, string? footnoteLabel)
    {
        var before = alignment.Before[pair.Old];
        var after = alignment.After[pair.New];
        if (!after[0].HasOtherMarkerThan(before[0]))
        {
            before[0] = before[0].WithMarkerOf(after[0]);
        }

        var compared = CompareBlocks(before, after, footnoteLabel);
        var previous = alignment.After.Blocks.ElementAtOrDefault(pair.New.Start - 1);
        return compared with
        {
            MovedAfter = pair.IsMoved ? Read(previous?.Body ?? "", footnoteLabel).Opening : null,
            HasOtherLayout = compared.HasOtherLayout || before[0].Indent != after[0].Indent,
        };
    }

    private static ComparedBlock CompareBlocks(
        List<MarkdownBlock> before,
        List<MarkdownBlock> after,
        string? footnoteLabel
    )
    {
        var old = Read(BlockText.JoinWithoutMarker(before), footnoteLabel);
        var current = Read(BlockText.JoinWithoutMarker(after), footnoteLabel);
        var runs = ReadableRuns.Between(LabelOf(before) + old.Words, LabelOf(after) + current.Words);
        var formats = FormatChange
            .FindAll(old, current)
            .Where(it => before is not [] || it.Latest.Element is not ['h', _]);
        ComparedBlock compared = new(runs, [.. formats]);
        return compared with { HasOtherLayout = !compared.IsChanged && old.Html != current.Html };
    }

    /// <summary>Notes are spelled out after the blocks are paired, or a long note would decide the pairs.</summary>
    private static ReadableText Read(string markdown, string? footnoteLabel) =>
        ReadableText.Of(footnoteLabel is null ? markdown : FootnoteSyntax.SpellOut(markdown, footnoteLabel));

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
