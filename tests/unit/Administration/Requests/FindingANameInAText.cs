using NetworkBackend.Requests.Hits;

namespace NetworkBackend.Tests.Requests;

public class FindingANameInAText
{
    [Theory]
    [InlineData("Torunn Vikesland", "Til stede: VIKESLAND, Torunn")]
    [InlineData("torunn", "Vi så på Torunns bilder.")]
    [InlineData("åse ødegård", "**Åse** _Ødegård_ kom.")]
    [InlineData("Jose", "José fortalte.")]
    [InlineData("André", "Andre\u0301 fortalte.")]
    [InlineData("Anne-Lise", "Anne Lise kom.")]
    [InlineData("Annelise", "Anne-Lise kom.")]
    [InlineData("Bo", "Det var Bos idé.")]
    [InlineData("\"Torunn\" vikes*", "Torunn Vikesland")]
    [InlineData("Vikesland", "[Les mer](https://example.org/torunn-vikesland)")]
    [InlineData("Kari@Example.org", "Skriv til kari@example.org.")]
    [InlineData("91234567", "Ring 912 34 567.")]
    [InlineData("+47 912 34 567", "tlf91234567")]
    [InlineData("912 34 567", "Ring +4791234567")]
    public void a_text_is_found_and_has_an_excerpt_however_the_name_is_written(string typed, string text)
    {
        TextSearchTerm term = new(typed);

        Assert.True(term.OccursIn(text));
        Assert.NotEmpty(Assert.Single(Excerpts.CutAroundMatches(term, text)).Marks);
    }

    [Theory]
    [InlineData("Torunn Vikesland", "Torunn Berg")]
    [InlineData("Ari", "Kari")]
    [InlineData("Bo", "Boka er god.")]
    [InlineData("Åse", "Ase")]
    [InlineData("91234567", "Konto 1912345678")]
    [InlineData("a.b@example.org", "axb@example.org")]
    [InlineData("%", "100 %")]
    [InlineData("", "Kari")]
    public void a_text_without_the_name_is_not_found(string typed, string text) =>
        Assert.False(new TextSearchTerm(typed).OccursIn(text));

    [Fact]
    public void distant_mentions_get_an_excerpt_each_with_the_name_marked()
    {
        var filler = string.Concat(Enumerable.Repeat("Vi snakket om været. ", 3000));

        var excerpts = Excerpts
            .CutAroundMatches(new("Torunn"), $"Torunn kom. {filler}Så gikk **Torunn** hjem.")
            .ToList();

        Assert.Equal(
            ["Torunn", "Torunn"],
            excerpts.Select(it => it.Text.Substring(it.Marks[0].Start, it.Marks[0].Length))
        );
        Assert.EndsWith(" …", excerpts[0].Text, StringComparison.Ordinal);
        Assert.Matches("^… .{50,80} Torunn hjem\\.$", excerpts[1].Text);
    }
}
