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
