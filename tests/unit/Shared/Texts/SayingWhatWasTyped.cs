using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Html;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Tests.Exports;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Texts;

/// <summary>
/// From what somebody typed to each place where it is read, no number, date, address or word changes or disappears.
/// </summary>
public class SayingWhatWasTyped
{
    private const string Before = "Førforfør";
    private const string After = "Etteretter";

    [Fact, Trait("Size", "rest")]
    public void random_typed_text_keeps_its_words_in_every_output_format()
    {
        Random random = new(Trials.Seed);
        var trials = Trials.Size(50, 2_000, 50_000);
        for (var i = 0; i < trials; i++)
        {
            var text = TypedNorwegian.Of(random);
            var said = string.Join(' ', ShownWords.Of(text.Says));
            foreach (var (path, shown) in Paths(text.Typed))
            {
                var read = string.Join(' ', ShownWords.Of(shown));
                Assert.True(
                    said == read,
                    $"seed {Trials.Seed}, trial {i}, {path}:\n{text.Typed}\n----- is to say\n{said}\n----- and says\n{read}"
                );
            }
        }
    }

    [Theory]
    [InlineData("1. mars: plan", "<p>1. mars: plan</p>")]
    [InlineData("17. mai er senteret stengt", "<p>17. mai er senteret stengt</p>")]
    [InlineData("18. september: tur\n2. oktober: kafé", "<p>18. september: tur<br>2. oktober: kafé</p>")]
    [InlineData(
        "Program:\n1. mars: tur\n2. mars: kafé\nVel møtt",
        "<p>Program:<br>1. mars: tur<br>2. mars: kafé<br>Vel møtt</p>"
    )]
    [InlineData(
        "- 18. september: tur\n- 19. september: kafé",
        "<ul><li>18. september: tur</li><li>19. september: kafé</li></ul>"
    )]
    [InlineData("1. - 3. mai er det stengt", "<p>1. - 3. mai er det stengt</p>")]
    [InlineData("1. Kaffe\n2. Te", "<ol><li>Kaffe</li><li>Te</li></ol>")]
    [InlineData("18. september:\n1. Kaffe\n2. Te", "<p>18. september:</p><ol><li>Kaffe</li><li>Te</li></ol>")]
    [InlineData(
        "18. september: tur\n2. oktober: kafé\n\n1. Kaffe\n2. Te\n\nVel møtt",
        "<p>18. september: tur<br>2. oktober: kafé</p><ol><li>Kaffe</li><li>Te</li></ol><p>Vel møtt</p>"
    )]
    [InlineData("18. september:\n1. Kaffe", "<p>18. september:<br>1. Kaffe</p>")]
    [InlineData("1. mai\n2. Kaffe\n3. Te", "<p>1. mai<br>2. Kaffe<br>3. Te</p>")]
    [InlineData("1. Kaffe\n1. Te", "<p>1. Kaffe<br>1. Te</p>")]
    [InlineData("01. Kaffe\n02. Te", "<p>01. Kaffe<br>02. Te</p>")]
    [InlineData("1. Kaffe\n3. Te", "<p>1. Kaffe<br>3. Te</p>")]
    [InlineData("1. Innledning\n\nTekst\n\n2. Formål", "<p>1. Innledning</p><p>Tekst</p><p>2. Formål</p>")]
    [InlineData("+ 50 kr for lunsj\n+ 20 kr for kaffe", "<p>+ 50 kr for lunsj<br>+ 20 kr for kaffe</p>")]
    public void only_a_real_numbered_list_is_rendered_as_a_list_and_dates_are_not(string typed, string html) =>
        Shows(typed, html);

    [Theory]
    [InlineData("3. etasje har heis.", "<p>3. etasje har heis.</p>")]
    [InlineData("5. etasje har heis.\n\nVel møtt", "<p>5. etasje har heis.</p><p>Vel møtt</p>")]
    [InlineData("18. september: tur\n2. oktober: kafé", "<p>18. september: tur<br>2. oktober: kafé</p>")]
    public void a_paragraph_that_begins_with_an_ordinal_number_ends_the_list_above(string typed, string html) =>
        Shows($"1. Kaffe\n2. Te\n\n{typed}", $"<ol><li>Kaffe</li><li>Te</li></ol>{html}");

    [Theory]
    [InlineData("1. Kaffe\n2. Te\n\n3. Saft")]
    [InlineData("1. kaffe\n2. te\n3. saft")]
    [InlineData("1. kaffe\n\n2. te\n\n3. saft")]
    public void an_item_stays_in_its_list_unless_both_spacing_and_case_set_it_apart(string typed) =>
        Assert.EndsWith("</ol>", HtmlSanitizer.RenderMarkdown(typed).TrimEnd(), StringComparison.Ordinal);

    [Theory]
    [InlineData("Vi trenger:\n•\tro\n•\u00A0tid", "<p>Vi trenger:</p><ul><li>ro</li><li>tid</li></ul>")]
    [InlineData(
        "•\tEn\no\tTo\n§\tTre\n•\tFire",
        "<ul><li>En<ul><li>To<ul><li>Tre</li></ul></li></ul></li><li>Fire</li></ul>"
    )]
    [InlineData("    - en\n    - to", "<ul><li>en</li><li>to</li></ul>")]
    [InlineData("- kaffe\n- te\nVel møtt!", "<ul><li>kaffe</li><li>te</li></ul><p>Vel møtt!</p>")]
    [InlineData("- kaffe og\nte", "<ul><li>kaffe og<br>te</li></ul>")]
    [InlineData("Hei\n\n\tInnrykk her", "<p>Hei</p><p>Innrykk her</p>")]
    [InlineData("Vi ses\n--\nAda", "<p>Vi ses<br>--<br>Ada</p>")]
    [InlineData("Overskrift\n==========\nTekst", "<h1>Overskrift</h1><p>Tekst</p>")]
    [InlineData("Overskrift\n----------\nTekst", "<h2>Overskrift</h2><p>Tekst</p>")]
    [InlineData("Storgata 5\n0155 Oslo", "<p>Storgata 5<br>0155 Oslo</p>")]
    [InlineData("~50 kr og ~100 kr, 10~12 og 14~16", "<p>~50 kr og ~100 kr, 10~12 og 14~16</p>")]
    [InlineData("10*15 eller 13*18, student*er og ansatt*e", "<p>10*15 eller 13*18, student*er og ansatt*e</p>")]
    [InlineData("100 kr*\n\n* Gratis for medlemmer", "<p>100 kr*</p><p>* Gratis for medlemmer</p>")]
    [InlineData(">18 år: 100 kr\n<18 år: gratis", "<p>&gt;18 år: 100 kr<br>&lt;18 år: gratis</p>")]
    [InlineData("[NB]: husk matpakke", "<p>[NB]: husk matpakke</p>")]
    [InlineData("~~~~~\nhei\n~~~~~", "<p>~~~~~<br>hei<br>~~~~~</p>")]
    [InlineData("10\u009612 og \u0093ja\u0094, en\vto", "<p>10–12 og “ja”, en<br>to</p>")]
    public void plain_text_bullets_indents_and_signatures_render_as_typed(string typed, string html) =>
        Shows(typed, html);

    [Theory]
    [InlineData(
        "H~2~O, m^2^, ~~Torsdag~~ Fredag, ==merk== og ++ny++",
        "<p>H<sub>2</sub>O, m<sup>2</sup>, <del>Torsdag</del> Fredag, <mark>merk</mark> og <ins>ny</ins></p>"
    )]
    [InlineData(
        "**B**rukerstyrt, bruker*styrt og *begge*",
        "<p><strong>B</strong>rukerstyrt, bruker*styrt og <em>begge</em></p>"
    )]
    [InlineData(
        "[a][b]\n\n[b]: https://x.example/",
        "<p><a href=\"https://x.example/\" rel=\"nofollow noopener\">a</a></p>"
    )]
    [InlineData("```\n• a\n    b\n```", "<pre><code>• a    b</code></pre>")]
    public void deliberate_markdown_is_rendered_as_markdown(string typed, string html) => Shows(typed, html);

    /// <summary>
    /// Seventy letters to a line, as programs wrap mail: the paragraph is one, and an address in it is not.
    /// </summary>
    [Fact]
    public void hard_wrapped_lines_are_joined() =>
        Assert.DoesNotContain(
            "<br>",
            HtmlSanitizer.RenderMarkdown(
                "Dette er en lang linje som er brukket av et e-postprogram ved en fast bredde på\nomtrent sytti tegn, og som derfor går videre på neste linje uten at noen har ment\ndet slik."
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(@"`\\www.example.org\felles`", @"<p><code>\\www.example.org\felles</code></p>")]
    [InlineData(@"`C:\www.gammel`", @"<p><code>C:\www.gammel</code></p>")]
    [InlineData("```\n\\\\www.example.org\n```", @"<pre><code>\\www.example.org</code></pre>")]
    [InlineData(
        "> ```\n> \\www.example.org\n> ```",
        @"<blockquote><pre><code>\www.example.org</code></pre></blockquote>"
    )]
    [InlineData("- `\\www.example.org`\n- to", @"<ul><li><code>\www.example.org</code></li><li>to</li></ul>")]
    public void code_keeps_a_backslash_before_www(string typed, string html) => Shows(typed, html);

    [Theory]
    [InlineData(@"\www.example.org", "<p>{0}</p>")]
    [InlineData(@"Se \www.example.org, eller ring.", "<p>Se {0}, eller ring.</p>")]
    [InlineData(@"Se (\www.example.org).", "<p>Se ({0}).</p>")]
    [InlineData(@"**\www.example.org**", "<p><strong>{0}</strong></p>")]
    [InlineData(@"[\www.example.org](<https://www.example.org>)", "<p>{0}</p>")]
    public void an_address_that_an_earlier_import_escaped_is_a_link(string stored, string html)
    {
        const string Link = """<a href="https://www.example.org/" rel="nofollow noopener">www.example.org</a>""";

        Shows(stored, html.Replace("{0}", Link, StringComparison.Ordinal));
    }

    private static void Shows(string typed, string html) =>
        Assert.Equal(html, HtmlSanitizer.RenderMarkdown(typed).Replace("\n", "", StringComparison.Ordinal));

    private static IEnumerable<(string Path, string Shown)> Paths(string typed)
    {
        yield return ("page and feeds", ShownWords.OfHtml(HtmlSanitizer.RenderMarkdown(typed)));
        yield return ("search result", StoredTextFactory.ToPlainText(typed));
        var summary = StoredTextFactory.Summarise(typed);
        if (!summary.EndsWith('…'))
        {
            yield return ("summary", summary);
        }

        var response = AResponse.With($"{Before}\n\n{typed}\n\n{After}");
        yield return (".md", Section(ShownWords.OfMarkdown(MarkdownExport.Render(response))));
        yield return (".html", Section(ShownWords.OfHtml(HtmlExport.Render(response))));
        yield return (".docx", Section(ShownWords.OfOffice(OfficeExport.Render(response))));
    }

    private static string Section(string document) =>
        document[
            (document.IndexOf(Before, StringComparison.Ordinal) + Before.Length)..document.LastIndexOf(
                After,
                StringComparison.Ordinal
            )
        ];
}
