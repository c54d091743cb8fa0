using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Tests.Texts;

/// <summary>One person writes "ikke" at the first mark of a text, and another at the second.</summary>
public class MergingAList
{
    [Theory]
    [InlineData("Vi ber om at kommunen¹\n\n- bare² tar egenandel\n- stenger")]
    [InlineData("Vi ber om at kommunen¹\n\n–² tar egenandel")]
    [InlineData("Takk. Kommunen skal¹:\n1. stenge\n2.² ta betalt\n\nHilsen oss.")]
    [InlineData("Dette vil vi¹.\n\na) Stenge.\n\nb) Ta² betalt.")]
    [InlineData("- Staten skal¹\n  - stenge\n  -² ta betalt\n- Takk")]
    [InlineData("Vi vil¹ at\n\n- staten\n  -² tar betalt")]
    [InlineData("Vi vil¹ at\nkommunen\n\n* stenger\n  huset\n* tar\n  heller² betalt")]
    public void changes_to_a_list_item_and_its_introduction_conflict(string marked)
    {
        var (before, one, other) = Edits(marked);

        Assert.All(new[] { (Mine: one, Theirs: other), (Mine: other, Theirs: one) }, edits =>
        {
            var saved = Saved(before, edits.Mine, edits.Theirs);
            var conflict = MergedLetter.Of(before, edits.Mine, edits.Theirs).Conflict;
            Assert.Equal(edits, (saved.TextPreferringMine, saved.TextPreferringTheirs));
            Assert.Contains("ikke", conflict?.CurrentText, StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData("Kommunen skal\n\n-¹ stenge\n-² ta betalt")]
    [InlineData("Vi er¹ glade. Kommunen skal\n\n-² ta betalt")]
    [InlineData("Kommunen skal¹\n\n- stenge\n\nStaten skal\n\n-² ta betalt")]
    [InlineData("- Staten skal¹\n  - stenge\n- Fylket skal\n  -² ta betalt")]
    [InlineData("Vi mener:\n\n- Det haster¹. Vi venter².")]
    public void independent_changes_are_merged(string marked)
    {
        var (before, one, other) = Edits(marked);
        var both = Written(marked, " ikke", " ikke");

        Assert.Equal(both, Saved(before, one, other).TextWithBothVersions);
        Assert.Equal(new(both, Conflict: null), MergedLetter.Of(before, one, other));
    }

    [Theory]
    [InlineData("2. Bolig\n3. Arbeid\n4. Helse", "1. Mat\n2. Bolig\n3. Arbeid", "2. Bolig\n3. Arbeid")]
    [InlineData("2. Bolig\n3. Arbeid\n4. Helse", "1. Mat\n2. Bolig\n3. Helse", "2. Bolig\n3. Helse")]
    [InlineData("2. Bolig\n3. Arbeid\n4. Helse", "1. Mat\n2. Bolig\n4. Helse", "2. Bolig\n3. Helse")]
    [InlineData("2. Bolig\n3. Arbeid\n4. Helse", "1. Mat\n2. Arbeid\n3. Helse", "2. Arbeid\n3. Helse")]
    [InlineData("2. Bolig\n3. Arbeid\n4. Helse", "1. Mat\n3. Arbeid\n4. Helse", "2. Arbeid\n3. Helse")]
    [InlineData("3. Arbeid\n4. Helse", "1. Mat\n2. Bolig\n3. Arbeid", "3. Arbeid")]
    public void deleting_the_first_item_without_renumbering_merges_with_another_deletion(
        string proposed,
        string current,
        string expected
    )
    {
        var merged = MergedLetter.Of(
            InLetter("1. Mat\n2. Bolig\n3. Arbeid\n4. Helse"),
            InLetter(proposed),
            InLetter(current)
        );

        Assert.Equal(new(InLetter(expected), Conflict: null), merged);

        static string InLetter(string list) => $"Vi ber om:\n\n{list}\n\nTakk.\n";
    }

    private static MergedText Saved(string before, string mine, string theirs) =>
        MergedText.FromDifferences(
            SectionHistory.DifferencePartsOf(ThreeWayComparison.Of(before, mine, theirs).WithSentenceConflicts())
        );

    private static (string Before, string One, string Other) Edits(string marked) =>
        (Written(marked, "", ""), Written(marked, " ikke", ""), Written(marked, "", " ikke"));

    private static string Written(string marked, string first, string second) =>
        marked.Replace("¹", first, StringComparison.Ordinal).Replace("²", second, StringComparison.Ordinal);
}
