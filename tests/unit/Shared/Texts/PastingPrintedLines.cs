using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

public class PastingPrintedLines
{
    private const string FullLine = "Tilbudet skal være tilgjengelig uten henvisning, og det skal gis regler om";

    [Theory]
    [InlineData(
        $"3.1 Tilbudet\n{FullLine}\ndrift.\n{FullLine}\nlønn.",
        $"3.1 Tilbudet\n\n{FullLine} drift.\n\n{FullLine} lønn."
    )]
    [InlineData($"{FullLine} be-\nmanning.", $"{FullLine} bemanning.")]
    [InlineData($"{FullLine} rus-\nog helsearbeid.", $"{FullLine} rus- og helsearbeid.")]
    [InlineData($"{FullLine} NAV-\nkontor.", $"{FullLine} NAV-kontor.")]
    [InlineData($"{FullLine}\n{FullLine}\ndrift.", $"{FullLine} {FullLine} drift.")]
    [InlineData($"• {FullLine}\ndrift.\n• Lønn", $"• {FullLine} drift.\n• Lønn")]
    [InlineData($"{FullLine}\ndrift.\nVesthuset\nPrøvegata 1", $"{FullLine} drift.\n\nVesthuset\nPrøvegata 1")]
    public void lines_that_filled_the_page_are_joined(string copied, string expected) =>
        Assert.Equal(expected, PlainClipboardText.ToMarkdown(copied));

    [Fact]
    public void a_narrow_column_is_joined()
    {
        const string Column = """
            Utvalget mener at tilbudet skal være åpent for
            alle som trenger det. Kommunen bør derfor gi
            sentrene avtaler som varer i minst tre år, slik at
            de kan planlegge.
            """;

        Assert.Equal(Column.Replace('\n', ' '), PlainClipboardText.ToMarkdown(Column));
    }

    [Theory]
    [InlineData("Jeg gikk en tur\nog så en dør\nsom sto på gløtt.")]
    [InlineData("Det er en dør som står på gløtt i natt for deg\nog lyset faller ut på trappa der du står\nså kom.")]
    [InlineData("Vesthuset brukerstyrte senter for psykisk helse og rus, avd. Hamar\npost@a.example\n2317 Hamar")]
    [InlineData($"10.00 {FullLine}\nkl. 11.00 lunsj."), InlineData($"{FullLine}.\n{FullLine}.")]
    public void verse_addresses_and_programmes_keep_their_lines(string copied) =>
        Assert.Equal(copied, PlainClipboardText.ToMarkdown(copied));
}
