using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Tests.Versions;

public class MergingTwoTexts
{
    [Theory]
    [InlineData("En.\n\nTo.", "Ein.\n\nTo.", "En.\n\nTre.", "Ein.\n\nTre.")]
    [InlineData("En.\n\nTo.", "En.\n\nTo.", "En.\n\nTo.\n\nTre.", "En.\n\nTo.\n\nTre.")]
    [InlineData("En.\n\nTo.", "To.", "En.\n\nTo.", "To.")]
    public void changes_to_different_paragraphs_merge_without_conflict(
        string before,
        string mine,
        string theirs,
        string both
    )
    {
        var merged = MergedText.FromDifferences(SectionHistory.CompareThreeWay(before, mine, theirs));
        Assert.Equal(both, merged.TextWithBothVersions);
        Assert.Empty(merged.ConflictingParagraphs);
    }

    [Fact]
    public void a_conflict_keeps_both_versions_of_the_whole_paragraph()
    {
        var merged = MergedText.FromDifferences(
            SectionHistory.CompareThreeWay(
                "Først.\n\nVi sier ja til loven.\n\nTil slutt.",
                "Først.\n\nVi sier nei til loven.\n\nTil slutt.",
                "Først.\n\nVi sier kanskje til loven.\n\nTil slutt."
            )
        );

        Assert.Equal(
            "Først.\n\nVi sier nei til loven.\n\nVi sier kanskje til loven.\n\nTil slutt.",
            merged.TextWithBothVersions
        );
        Assert.Equal("Først.\n\nVi sier nei til loven.\n\nTil slutt.", merged.TextPreferringMine);
        Assert.Equal("Først.\n\nVi sier kanskje til loven.\n\nTil slutt.", merged.TextPreferringTheirs);
        Assert.Equal(
            ("Vi sier nei til loven.", "Vi sier kanskje til loven."),
            Assert.Single(merged.ConflictingParagraphs)
        );
    }

    [Fact]
    public void a_conflict_shows_each_writers_paragraph_and_keeps_changes_elsewhere()
    {
        var merged = MergedText.FromDifferences(
            SectionHistory.CompareThreeWay(
                "Fem sentre.\n\nMindre tvang.",
                "Seks sentre.\n\nMye mindre tvang i helse.",
                "Fem sentre.\n\nMindre tvang fullt ut."
            )
        );

        Assert.Equal(
            ("Mye mindre tvang i helse.", "Mindre tvang fullt ut."),
            Assert.Single(merged.ConflictingParagraphs)
        );
        Assert.Equal("Seks sentre.\n\nMindre tvang fullt ut.", merged.TextPreferringTheirs);
    }

    [Theory]
    [InlineData("Vi støtter det.", "Vi støtter ikke det.", "Vi avviser det.", 1)]
    [InlineData("Vi vil ikke ha det.", "Vi vil ha det.", "Vi vil ikke ha noe.", 1)]
    [InlineData("Vi ber. Vi takker.", "Vi krever. Vi takker.", "Vi ber. De takker.", 0)]
    [InlineData("bolig\narbeid", "hjem\narbeid", "bolig\njobb", 0)]
    public void changes_conflict_only_within_the_same_sentence_or_line(
        string before,
        string mine,
        string theirs,
        int conflicts
    )
    {
        var parts = SectionHistory.DifferencePartsOf(
            ThreeWayComparison.Of(before, mine, theirs).WithSentenceConflicts()
        );

        Assert.Equal(conflicts, MergedText.FromDifferences(parts).ConflictingParagraphs.Length);
    }

    /// <summary>Nothing of two texts that were begun at the same time may be lost.</summary>
    [Fact]
    public void two_unrelated_texts_are_both_kept() =>
        Assert.Equal(
            "Min tekst.\n\nDeres tekst.",
            MergedText
                .FromDifferences(SectionHistory.CompareThreeWay("", "Min tekst.", "Deres tekst."))
                .TextWithBothVersions
        );

    /// <summary>Whatever two people write, the form has each of their new words.</summary>
    [Fact]
    public void a_merge_of_random_texts_loses_no_added_word()
    {
        Random random = new(7);
        string[] words = ["a", "b", "c", "\n\n", "d. ", "\n"];
        string Text() =>
            string.Concat(Enumerable.Range(0, random.Next(12)).Select(_ => $"{words[random.Next(words.Length)]} "));
        for (var i = 0; i < 500; i++)
        {
            var before = Text();
            var mine = $"{Text()}mitt{Text()}";
            var theirs = $"{Text()}deres{Text()}";
            var both = MergedText
                .FromDifferences(SectionHistory.CompareThreeWay(before, mine, theirs))
                .TextWithBothVersions;
            Assert.Contains("mitt", both, StringComparison.Ordinal);
            Assert.Contains("deres", both, StringComparison.Ordinal);
        }
    }
}
