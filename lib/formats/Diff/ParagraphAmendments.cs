namespace NetworkBackend.Shared.Texts;

/// <summary>Splits an edit of a text into amendments that can be accepted one by one, in any order.</summary>
/// <remarks>
/// Changes that are one decision stay together. Accepting half of a move would lose or double a passage, and an item
/// of a list continues the sentence that introduces it.
/// </remarks>
internal static class ParagraphAmendments
{
    /// <summary>Each open amendment is read and merged whenever a party opens the text's page.</summary>
    private const int MostChanges = 200;

    /// <summary>Each amendment is tried on the whole text. This allows for every paragraph of fifteen pages.</summary>
    private const int MostComparedCharacters = 4_000_000;

    /// <summary>The amendments in the text's order; none if only the empty lines between paragraphs differ.</summary>
    /// <remarks>An edit beyond the limits above stays one amendment.</remarks>
    /// <param name="before">A stored text, which is normalised.</param>
    public static ImmutableArray<Replacement> SplitEditIntoAmendments(string before, NormalisedText after)
    {
        var changes = ParagraphDifference.ChangesBetween(before, after.Text);
        var whole = Apply(before, changes);
        if (changes.Count > MostChanges || changes.Count * before.Length > MostComparedCharacters)
        {
            return ToReplacements(before, [whole]);
        }

        var proposals = GroupDependentChanges(changes).Select(it => Apply(before, it)).ToList();
        var areIndependent =
            MergesToExpectedText(whole, before, proposals)
            && MergesToExpectedText(whole, before, Enumerable.Reverse(proposals));
        return ToReplacements(before, areIndependent ? proposals : [whole]);
    }

    private static ImmutableArray<Replacement> ToReplacements(string before, List<string> proposals) =>
        [.. proposals.Select(it => Amendment.SpanningReplacement(before, it)).OfType<Replacement>()];

    private static string Apply(string text, IEnumerable<ParagraphChange> changes)
    {
        var padded = ParagraphDifference.WithFinalEmptyLine(text);
        return Normalise(Replacements.Apply(padded, [.. changes.Select(it => it.Replacement)]));
    }

    private static string Normalise(string text) => NormalisedText.Normalise(text).Text!.Text;

    private static bool MergesToExpectedText(string expected, string before, IEnumerable<string> proposals)
    {
        var current = before;
        foreach (var proposal in proposals)
        {
            var merged = Amendment.MergeThreeWay(before, proposal, current);
            if (merged.Conflict is not null)
            {
                return false;
            }

            current = Normalise(merged.Text);
        }

        return current == expected;
    }

    private static IEnumerable<IEnumerable<ParagraphChange>> GroupDependentChanges(List<ParagraphChange> changes)
    {
        var groups = Enumerable.Range(0, changes.Count).ToArray();
        for (var later = 1; later < changes.Count; later++)
        {
            for (var earlier = 0; earlier < later; earlier++)
            {
                if (changes[earlier].MustBeAcceptedWith(changes[later]))
                {
                    groups.AsSpan().Replace(groups[later], groups[earlier]);
                }
            }
        }

        return changes.Index().GroupBy(it => groups[it.Index], it => it.Item);
    }
}
