using NetworkBackend.Shared.Texts;
using NetworkBackend.Web.Desk.Responses.Discussions;
using NetworkBackend.Web.Desk.Versions;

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
    [InlineData("En.\n\nTo.\n\nTre {0}.\n\nFire.\n", "Tre ny.\n")]
    [InlineData("En.\n\n## To {0}\n\n## Tre\n", "## To ny\n")]
    [InlineData("En.\n\nVi vil:\n\n1. to\n\n2. {0}\n\n3. fire\n\nFem.\n", "Vi vil:\n\n1. to\n\n2. ny\n\n3. fire\n")]
    [InlineData("Én {0}.\n\nTo.\n\nTre {0}.\n\nFire.\n", "Én ny.\n\nTo.\n\nTre ny.\n")]
    public void markdown_is_cut_to_the_changed_paragraphs_and_a_list_stays_whole(string text, string rendered)
    {
        var runs = ChangedParagraphs.TrimToMarkdownBlocks(Difference.RunsBetween(With("gammel"), With("ny")));

        Assert.Equal(rendered, string.Concat(runs.Where(it => it.Kind != RunKind.Removed).Select(it => it.Text)));

        string With(string word) => text.Replace("{0}", word, StringComparison.Ordinal);
    }

    [Fact]
    public void a_changed_cell_is_shown_with_its_row()
    {
        var runs = ChangedParagraphs.Extract(Difference.RunsBetween(Table(502), Table(520)));

        Assert.Equal("Hamar | 502520 | fast", string.Concat(runs.Select(it => it.Text)).Trim());

        static string Table(int amount) =>
            ReadableChanges.ToPlainText(
                $"| Sted | Kr | Slag |\n|---|--:|---|\n| Hamar | {amount} | fast |\n| Bodø | 9 | ny |"
            );
    }
}
