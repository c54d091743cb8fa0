using NetworkBackend.Formats.Diff;
using NetworkBackend.Web.Desk.Comparisons;

namespace NetworkBackend.Tests.Desk;

public class ShowingChangedParagraphs
{
    private const string Before = "En to.\nTre fire.\nFem seks.\nSju åtte.\n";

    [Theory]
    [InlineData(Before, "")]
    [InlineData("En to.\nTre ni.\nFem seks.\nSju åtte.\n", "Tre ni.\n")]
    [InlineData("Null to.\nTre fire.\nFem seks.\nSju ni.\n", "Null to.\n[…]\nSju ni.\n")]
    [InlineData("En to.\nTre fire. Fem seks.\nSju åtte.\n", "Tre fire. Fem seks.\n")]
    [InlineData("En to.\nTre\nfire.\nFem seks.\nSju åtte.\n", "Tre\nfire.\n")]
    public void unchanged_paragraphs_are_left_out(string after, string shown)
    {
        var runs = ChangedParagraphs.Extract(Difference.RunsBetween(Before, after));

        Assert.Equal(shown, string.Concat(runs.Where(it => it.Kind != RunKind.Removed).Select(it => it.Text)));
    }

    [Theory]
    [InlineData("En to. Tre ni. Fem seks.", "Tre ni.")]
    [InlineData("Null to. Tre fire. Fem ni.", "Null to. Tre fire. Fem ni.")]
    public void a_suggestion_shows_its_sentences_from_the_first_change_to_the_last(string after, string shown)
    {
        var runs = ChangedParagraphs.TrimToSentences(Difference.RunsBetween("En to. Tre fire. Fem seks.", after));

        Assert.Equal(shown, string.Concat(runs.Where(it => it.Kind != RunKind.Removed).Select(it => it.Text)));
    }

    [Theory]
    [InlineData("En.\n\nTo.\n\nTre gamle.\n\nFire.\n", "En.\n\nTo.\n\nTre nye.\n\nFire.\n", "Tre -gamle-+nye+.")]
    [InlineData("En.\n\n## 7. Tid\n", "En.\n\nNytt.\n\n## 7. Tid\n", "+Nytt.+")]
    [InlineData("En.\n\nTo.\n\n## 7. Tid\n", "En.\n\n## 7. Tid\n", "-To.-")]
    [InlineData("1. bo\n2. mat\n3. ro\n", "1. bo\n2. tid\n3. mat\n4. ro\n", "+2. tid+")]
    [InlineData("- bo\n\nTakk.\n", "- bo\n- ro\n\nTakk.\n", "+• ro+")]
    [InlineData("3. etasje\n", "4. etasje\n", "-3-+4+. etasje")]
    [InlineData("Gi **fire** uker.", "Gi **seks** uker.", "Gi -fire-+seks+ uker.")]
    [InlineData("En. To.", "En.\n\nTo.", "En.- -+ ¶\n+To.")]
    [InlineData(
        "Ja. Mange venter lenge, og de synes det er tungt i dag. Nei.",
        "Ja. Køen vokser, og folk blir dårligere i den. Nei.",
        "Ja. -Mange venter lenge, og de synes det er tungt i dag.-+Køen vokser, og folk blir dårligere i den.+ Nei."
    )]
    public void only_the_changed_block_is_shown_without_markdown_or_other_numbers(
        string before,
        string after,
        string shown
    )
    {
        var block = Assert.Single(Compare(before, after));

        Assert.Equal(shown, string.Concat(block.Runs.Select(Mark)));
        Assert.Empty(block.FormatChanges);

        static string Mark(DifferenceRun run) =>
            run.Kind switch
            {
                RunKind.Added => $"+{run.Text}+",
                RunKind.Removed => $"-{run.Text}-",
                _ => run.Text,
            };
    }

    [Theory]
    [InlineData("[her](https://a.no/1)", "[her](https://a.no/2)", "a https://a.no/1", "a https://a.no/2")]
    [InlineData("[her](https://a.no/1)", "[der](https://a.no/2)", "a https://a.no/1", "a https://a.no/2")]
    [InlineData("[her](mailto:a@a.no)", "her", "a mailto:a@a.no", "")]
    [InlineData("her", "[her](https://a.no/?a=1&b=2)", "", "a https://a.no/?a=1&b=2")]
    [InlineData("her", "**her**", "", "strong")]
    [InlineData("*her*", "her", "em", "")]
    [InlineData("her", "~~her~~", "", "del")]
    public void a_changed_link_or_format_is_named_beside_a_changed_word(
        string before,
        string after,
        string old,
        string current
    )
    {
        var block = Assert.Single(Compare($"Les om 300 besøk {before} nå.", $"Les om 350 besøk {after} nå."));

        var change = Assert.Single(block.FormatChanges);
        Assert.Equal((old, current), (Describe(change.Old), Describe(change.New)));

        static string Describe(FormattedWords? format) => $"{format?.Element} {format?.Address}".Trim();
    }

    [Fact]
    public void two_links_with_equal_words_cannot_swap_their_addresses_unseen()
    {
        var blocks = Compare(
            "[her](https://a.no/), [her](https://b.no/)",
            "[her](https://b.no/), [her](https://a.no/)"
        );

        Assert.Equal(["https://b.no/", "https://a.no/"], blocks.Single().FormatChanges.Select(it => it.New!.Address));
    }

    [Fact]
    public void a_moved_paragraph_is_shown_once_with_its_new_place()
    {
        var block = Assert.Single(Compare("En.\n\nTo.\n\nTre.\n", "To.\n\nTre.\n\nEn.\n"));

        Assert.Equal(("En.", "Tre."), (block.Runs.Single().Text, block.MovedAfter));
    }

    [Fact]
    public void a_changed_cell_is_shown_with_its_row()
    {
        var runs = ChangedParagraphs.Extract(Difference.RunsBetween(Table(502), Table(520)));

        Assert.Equal("Hamar | 502520 | fast", string.Concat(runs.Select(it => it.Text)).Trim());

        static string Table(int amount) =>
            ReadableText
                .Of($"| Sted | Kr | Slag |\n|---|--:|---|\n| Hamar | {amount} | fast |\n| Bodø | 9 | ny |")
                .Words;
    }

    private static List<ComparedBlock> Compare(string before, string after) =>
        TextComparison.Compare(new(From: 0, before, after), includesUnchanged: false);
}
