using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Tests.Texts;

[Trait("Size", "rest")]
public class MergingTwoEdits
{
    private const string Base = "Sentrene mener at loven er god. Den bør vedtas.\n";

    [Theory]
    [InlineData(Base, Base, "= Sentrene mener at loven er god. Den bør vedtas.\n")]
    [InlineData(
        "Vi mener at loven er god. Den bør vedtas.\n",
        Base,
        "m Vi|=  mener at loven er god. Den bør vedtas.\n"
    )]
    [InlineData(
        "Vi mener at loven er god. Den bør vedtas.\n",
        "Sentrene mener at loven er god. Den bør ikke vedtas.\n",
        "m Vi|=  mener at loven er god. Den bør |t ikke |= vedtas.\n"
    )]
    [InlineData(
        "Sentrene mener at loven er bra. Den bør vedtas.\n",
        "Sentrene mener at loven er bra. Den bør vedtas!\n",
        "= Sentrene mener at loven er |s bra|= . Den bør vedtas|t !|= \n"
    )]
    [InlineData(
        "Sentrene mener at loven er bra. Den bør vedtas.\n",
        "Sentrene mener at loven er ond. Den bør vedtas.\n",
        "= Sentrene mener at loven er |! god>bra<ond|= . Den bør vedtas.\n"
    )]
    [InlineData(
        "Sentrene mener at loven er god. Den bør snart vedtas.\n",
        "Sentrene mener at loven er god. Den bør ikke vedtas.\n",
        "= Sentrene mener at loven er god. Den bør |! >snart <ikke |= vedtas.\n"
    )]
    [InlineData(
        "Sentrene mener at loven er god. Den bør vedtas.\nSlutt.\n",
        "Sentrene mener at loven er god. Den bør vedtas.\nSlutt.\n",
        "= Sentrene mener at loven er god. Den bør vedtas.\n|s Slutt.\n"
    )]
    [InlineData(
        "Sentrene mener at loven er god.\n",
        "Sentrene mener at loven er god. Den bør nok vedtas.\n",
        "= Sentrene mener at loven er god.|!  Den bør vedtas.><\u0020Den bør nok vedtas.|= \n"
    )]
    public void each_part_of_a_merge_is_attributed_to_the_side_that_changed_the_part(
        string mine,
        string theirs,
        string parts
    ) => Assert.Equal(parts, string.Join('|', ThreeWayComparison.Of(Base, mine, theirs).Parts.Select(Shown)));

    [Fact]
    public void the_proposal_contains_both_edits() =>
        Assert.Equal(
            "Vi mener at loven er god. Den bør ikke vedtas.\n",
            ThreeWayComparison
                .Of(
                    Base,
                    "Vi mener at loven er god. Den bør vedtas.\n",
                    "Sentrene mener at loven er god. Den bør ikke vedtas.\n"
                )
                .Proposal()
        );

    [Fact]
    public void conflicting_edits_give_no_proposal() =>
        Assert.Null(
            ThreeWayComparison
                .Of(
                    Base,
                    Base.Replace("god", "bra", StringComparison.Ordinal),
                    Base.Replace("god", "ond", StringComparison.Ordinal)
                )
                .Proposal()
        );

    [Fact]
    public void adjacent_changes_merge_without_conflict() =>
        Assert.Equal("en,To!\n", ThreeWayComparison.Of("en to\n", "en,to\n", "en To!\n").Proposal());

    [Fact]
    public void the_parts_of_a_merge_reconstruct_all_three_texts()
    {
        for (var seed = 0; seed < 400; seed++)
        {
            var (before, mine, theirs) = Three(seed);
            var parts = ThreeWayComparison.Of(before, mine, theirs).Parts;
            Assert.Equal(before, string.Concat(parts.Select(it => it.Base)));
            Assert.Equal(mine, string.Concat(parts.Select(it => it.Mine)));
            Assert.Equal(theirs, string.Concat(parts.Select(it => it.Theirs)));
            Assert.All(parts, it => Assert.Equal(it.Kind, KindOf(it)));
        }
    }

    [Fact]
    public void the_proposal_is_the_same_when_the_sides_are_swapped()
    {
        var proposed = 0;
        for (var seed = 0; seed < 400; seed++)
        {
            var (before, mine, theirs) = Three(seed);
            var proposal = ThreeWayComparison.Of(before, mine, theirs).Proposal();
            Assert.Equal(proposal, ThreeWayComparison.Of(before, theirs, mine).Proposal());
            Assert.Equal(mine, ThreeWayComparison.Of(before, mine, before).Proposal());
            Assert.Equal(mine, ThreeWayComparison.Of(before, mine, mine).Proposal());
            proposed += proposal is null ? 0 : 1;
        }

        Assert.InRange(proposed, 50, 350);
    }

    /// <summary>Each writes words that nobody else has, and takes some out that nobody else has.</summary>
    [Fact]
    public void a_proposal_keeps_every_insertion_and_deletion_of_both_sides()
    {
        var proposed = 0;
        for (var seed = 0; seed < 400; seed++)
        {
            Random random = new(seed);
            string[] before = [.. Enumerable.Range(0, 60).Select(it => $"ord{it}")];
            var mine = Rewritten(before, "mitt", random);
            var theirs = Rewritten(before, "deres", random);
            if (
                ThreeWayComparison
                    .Of(string.Join(' ', before), string.Join(' ', mine), string.Join(' ', theirs))
                    .Proposal() is
                { } proposal
            )
            {
                proposed++;
                var kept = proposal.Split(' ');
                Assert.Empty(mine.Concat(theirs).Except(before).Except(kept));
                Assert.Empty(kept.Intersect(before.Except(mine).Concat(before.Except(theirs))));
                Assert.Equal(kept, kept.Distinct());
            }
        }

        Assert.InRange(proposed, 50, 350);
    }

    private static string[] Rewritten(string[] words, string mark, Random random)
    {
        List<string> written = [.. words];
        for (var i = 0; i < 6; i++)
        {
            var at = random.Next(written.Count);
            written.RemoveRange(at, random.Next(Math.Min(2, written.Count - at)));
            written.InsertRange(at, Enumerable.Range(0, random.Next(3)).Select(it => $"{mark}{i}{it}"));
        }

        return [.. written];
    }

    private static (string Base, string Mine, string Theirs) Three(int seed)
    {
        RandomTexts texts = new(seed);
        var before = texts.Text(80);
        return (before, texts.Edited(before, seed % 7), texts.Edited(before, seed % 5));
    }

    private static MergePartKind KindOf(MergePart part)
    {
        if (part.Mine == part.Theirs)
        {
            return part.Mine == part.Base ? MergePartKind.Unchanged : MergePartKind.BothTheSame;
        }

        if (part.Theirs == part.Base)
        {
            return MergePartKind.OnlyMine;
        }

        return part.Mine == part.Base ? MergePartKind.OnlyTheirs : MergePartKind.Conflict;
    }

    private static string Shown(MergePart part) =>
        part.Kind switch
        {
            MergePartKind.Unchanged => $"= {part.Base}",
            MergePartKind.OnlyMine => $"m {part.Mine}",
            MergePartKind.OnlyTheirs => $"t {part.Theirs}",
            MergePartKind.BothTheSame => $"s {part.Mine}",
            _ => $"! {part.Base}>{part.Mine}<{part.Theirs}",
        };
}

internal static class MergedEdits
{
    /// <summary>The text with both edits applied; null if they collide.</summary>
    public static string? Proposal(this ThreeWayComparison merge) =>
        merge.Parts.Any(it => it.Kind == MergePartKind.Conflict)
            ? null
            : string.Concat(merge.Parts.Select(it => it.Kind == MergePartKind.OnlyTheirs ? it.Theirs : it.Mine));
}
