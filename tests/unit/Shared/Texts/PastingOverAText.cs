using System.Text.Json;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Html.Converting;
using NetworkBackend.Html.Editing;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Tests.Texts;

/// <summary>A copy of a text returns as HTML, which does not say how its Markdown was spelled.</summary>
public class PastingOverAText
{
    [Theory]
    [InlineData("## Innledning\n\nVi vil ha elleve stillinger.\n\n## Tilskudd\n\nTakk.")]
    [InlineData("# Innledning\n\n* Kaffe\n* _Tur_\n\n\nVi vil ha elleve stillinger.\n")]
    [InlineData("### Innledning\n\n##### Krav\n\n__Vi__ vil ha _elleve_ stillinger.")]
    [InlineData("### De elleve kravene\nTekst.\n+ Kaffe\n+ Tur\n\nTakk.")]
    [InlineData("* Kaffe\n* elleve turer\n    * korte\n* Mat")]
    [InlineData("1. Kaffe\n\n2. Tur\n\nDe elleve kom.\n\n1. En\n1. To")]
    [InlineData("Kl. 10  \nved <https://example.org/a>, for elleve.\n\nSe §\u00a03.  Takk.")]
    [InlineData("Se <https://example.org/a>.[1]\n\nDe elleve kom.")]
    [InlineData("|Hva|Antall|\n|-|-|\n|Stillinger|elleve|\n\n>Et sitat.")]
    [InlineData("_Ja._\n\nDe elleve kom.\n\n__Nei.__\n\n_Ja._")]
    public void a_copy_with_one_changed_word_differs_only_in_that_word(string original)
    {
        var expected = original.Replace("elleve", "tolv", StringComparison.Ordinal);

        var pasted = Paste(EditedTexts.RenderEditableHtml(expected), original);

        Assert.Equal(expected, pasted);
        Assert.Equal(expected, Save(original, [.. EditableText.Of(pasted).Html]));
    }

    [Theory]
    [InlineData("_Vi_ kommer ikke nå.", "<p><i>Vi</i> kommer nå.</p>", "_Vi_ kommer nå.")]
    [InlineData("_Vi_ kommer nå.", "<p><i>Vi</i> kommer ikke nå.</p>", "_Vi_ kommer ikke nå.")]
    [InlineData("Vi __kommer__ nå.", "<p>Vi kommer nå.</p>", "Vi kommer nå.")]
    [InlineData("Kari-Anne kom.", "<p>Kari Anne kom.</p>", "Kari Anne kom.")]
    [InlineData("## Krav", "<p>Krav</p>", "Krav")]
    [InlineData("[Les](https://a.example/x)", "<a href='https://b.example/x'>Les</a>", "[Les](https://b.example/x)")]
    [InlineData("_En._\n\nKari.\n\n_To._", "<p><i>To.</i></p><p><i>En.</i></p>", "_To._\n\n_En._")]
    [InlineData("#### Krav\n\nBolig.", "<h2>Tur</h2><p>Vi gikk.</p>", "## Tur\n\nVi gikk.")]
    [InlineData("Kari.", "<p><br></p>", "")]
    public void every_visible_change_is_kept(string original, string html, string expected)
    {
        Assert.Equal(expected, Paste(html, original));
        Assert.Equal(expected, Save(original, [html]));
    }

    [Fact]
    public void an_untouched_part_does_not_get_the_marks_of_a_deleted_twin() =>
        Assert.Equal("*Ja.*", Save("_Ja._\n\n*Ja.*", [1]));

    private static string Paste(string html, string original) =>
        EditedTexts.MatchReplacedText(ClipboardText.ToMarkdown(html)!, original);

    private static string Save(string original, object[] parts)
    {
        FormCollection form = new(new() { ["tekst"] = original, ["tekst~html"] = JsonSerializer.Serialize(parts) });
        return EditedTexts.ApplyEditsToForm(form)!["tekst"].ToString();
    }
}
