using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.DocumentWriters.Markup;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Tests.Faults;
using Xunit.Abstractions;

namespace NetworkBackend.Tests.Exports;

public class ExportingMarkdown(ITestOutputHelper output)
{
    [Fact]
    public void the_markdown_export_matches_the_golden_file() =>
        Golden.Check("response.md", MarkdownExport.Render(AResponse.Rich));

    [Fact]
    public void the_markdown_export_is_identical_on_every_machine() =>
        Elsewhere.AssertSame(() => MarkdownExport.Render(AResponse.Rich));

    [Fact]
    public void headings_inside_a_section_are_nested_below_the_sections_heading() =>
        Assert.Equal(
            ["h1 T", "h2 Innhold", "h2 Tekst", "h3 En", "h4 To", "h3 Tre", "h4 Fire", "h2 Hvem som står bak"],
            Headings(
                MarkdownExport.Render(AResponse.With("# En\n\n#### To\n\n# Tre\n\n## Fire\n\n#") with { Title = "T" })
            )
        );

    [Fact]
    public void every_table_of_contents_link_leads_to_its_own_heading()
    {
        var page = Page(
            MarkdownExport.Render(
                AResponse.Rich with
                {
                    Sections =
                    [
                        .. AResponse.Rich.Sections,
                        AResponse.Rich.Sections[0],
                        AResponse.Rich.Sections[1] with
                        {
                            Number = 1,
                            Title = "Tjenestene",
                        },
                    ],
                }
            )
        );
        var links = page.QuerySelectorAll("h2 + ul a")
            .Select(it => Uri.UnescapeDataString(it.GetAttribute("href")![1..]))
            .ToList();

        Assert.Equal(links.Distinct(), links);
        Assert.Equal(page.QuerySelectorAll("h2, h3").Skip(1).Select(it => it.Id), links);
    }

    [Fact]
    public void signatories_are_shown_in_a_table_with_dates()
    {
        var rows = Page(MarkdownExport.Render(AResponse.Rich))
            .QuerySelectorAll("#hvem-som-står-bak + table tr")
            .Select(it => string.Join("|", it.Children.Select(cell => cell.TextContent)));

        Assert.Equal(
            [
                "Organisasjon|Standpunkt|Dato",
                "KBT|Signerer|12. januar 2027",
                "VÅRRES regionalt brukerstyrt senter|Signerer|12. januar 2027",
                "Sagatun Recovery|Signerer med unntak for delene 2 og 3|12. januar 2027",
                "ROM-Agder|Signerer med unntak for del 2|12. januar 2027",
            ],
            rows
        );
    }

    [Fact]
    public void a_dissent_is_quoted_in_full_under_its_centres_name()
    {
        var page = Page(MarkdownExport.Render(AResponse.Dissenting("En.\n\n# To\n\n> Tre")));

        var quote = page.QuerySelector("h3 + p + blockquote")!;
        Assert.Equal("KBT (12. januar 2027): Tar dissens. Med egne ord:", quote.PreviousElementSibling!.TextContent);
        Assert.Equal("Dissens fra KBT", quote.PreviousElementSibling.PreviousElementSibling!.TextContent);
        Assert.Equal("En. To Tre", Plain(quote));
    }

    [Theory]
    [InlineData("```\nåpen blokk")]
    [InlineData("<!-- åpen kommentar")]
    [InlineData("> - dypt\n>   ~~~")]
    [InlineData("[Unntak]: https://example.org/\n\nx\n\n<script>")]
    [InlineData("tekst\n===")]
    [InlineData("| a |\n|---|\n| b")]
    public void markup_in_one_section_does_not_leak_into_the_next(string text)
    {
        var page = Page(
            MarkdownExport.Render(
                AResponse.Rich with
                {
                    Sections = [new(1, "En", text), new(2, "To", "Se [Unntak] og *dette*.")],
                }
            )
        );

        Assert.Equal(
            ["1. En", "2. To", "Hvem som står bak", "Unntak", "Dissens", "Uten standpunkt"],
            page.QuerySelectorAll("h2").Skip(1).Select(it => it.TextContent)
        );
        Assert.Equal("Se [Unntak] og dette.", page.GetElementById("2-to")!.NextElementSibling!.TextContent);
    }

    [Theory]
    [InlineData("a\n\n# Dissens\n\nb")]
    [InlineData("| a | b |")]
    [InlineData("*a* _b_ `c` [d](https://e.example) ![f](g)")]
    [InlineData("<script>alert(1)</script><!--")]
    [InlineData("&lt;b&gt; &amp; \\")]
    [InlineData("1. a")]
    [InlineData("- a #")]
    [InlineData("# a ##")]
    [InlineData("a\u2028b\u0000c\u202Ed")]
    [InlineData("https://e.example/ ~~x~~ ==y==")]
    public void names_with_markdown_characters_are_shown_literally(string name)
    {
        var shown = PlainText.ToCleanSingleLine(name);
        var page = Page(
            MarkdownExport.Render(
                AResponse.Rich with
                {
                    Title = name,
                    Issuer = name,
                    LeadCentreName = name,
                    Reference = name,
                    Sections = [new(1, name, "x")],
                    Verdicts =
                    [
                        AResponse.Verdict(name, ResponseVerdict.Dissent, "y"),
                        AResponse.Verdict(name, ResponseVerdict.Sign),
                    ],
                }
            )
        );

        Assert.Equal(
            [shown, "Innhold", shown, "Hvem som står bak", "Dissens", $"Dissens fra {shown}"],
            page.QuerySelectorAll("h1, h2, h3").Select(it => it.TextContent)
        );
        Assert.Equal(
            $"{shown}|Signerer|12. januar 2027",
            string.Join("|", page.QuerySelectorAll("table tr").ElementAt(1).Children.Select(it => it.TextContent))
        );
        Assert.Equal($"Avsender: {shown}", page.QuerySelector("h1 + p")!.TextContent);
        Assert.Empty(page.QuerySelectorAll("em, code, script, img, li li li"));
    }

    [Theory]
    [InlineData("http://e.example/]:^")]
    [InlineData("tel:]:s")]
    [InlineData("<main><b\n\n'\n&nbsp;")]
    [InlineData("`</main>``a``")]
    [InlineData("`a`</main>`b`")]
    [InlineData(">www.x.langtordlangtordlangtordlangtordlangtordlangtordlangtordpå")]
    public void words_next_to_unusual_links_code_and_breaks_survive_the_export(string text)
    {
        var blocks = PassageParser.Parse(text, 2, "a");

        Assert.Equal(Shape.WordsOf(blocks), Shape.WordsOf(PassageParser.Parse(MarkdownBlocks.Render(blocks), 2, "a")));
    }

    [Theory]
    [InlineData("- Før\n  | a | b |\n  |---|---|\n  </main>Etter")]
    [InlineData("- | a | b |\n  |---|---|\n  | 1 | 2 |\n  </main>Etter")]
    [InlineData("1. | a | b |\n   |---|---|\n   <div>Etter</div>")]
    [InlineData("> - | a | b |\n>   |---|---|\n>   <p>Etter</p>")]
    [InlineData("- | a | b |\n  |---|---|\n  <!-- -->\n  | c | d |\n  |---|---|")]
    [InlineData("- > Før\n  <!-- -->\n  | a | b |\n  |---|---|")]
    public void a_table_in_a_tight_list_stays_a_table(string text)
    {
        var blocks = PassageParser.Parse(text, 2, "a");

        var again = PassageParser.Parse(MarkdownBlocks.Render(blocks), 2, "a");

        Assert.Contains("<table>", Shape.Of(again), StringComparison.Ordinal);
        Assert.Equal(Shape.WordsOf(blocks), Shape.WordsOf(again));
    }

    /// <summary>
    /// What was written reads back as the same words in the same blocks; how rarely a mark is lost is printed. Most
    /// differences are ends of lines beside pasted HTML tags, which are blanks there and breaks without the tags, and
    /// addresses that run into an emoji or a letter with an accent.
    /// </summary>
    [Fact, Trait("Size", "rest")]
    public void random_markdown_keeps_all_its_words_in_the_export()
    {
        Random random = new(Trials.Seed);
        int trials = Trials.Size(500, 10_000, 200_000),
            differ = 0;
        for (var i = 0; i < trials; i++)
        {
            var text = RandomMarkdown.Of(random);
            var blocks = PassageParser.Parse(text, 2, "a");
            var again = PassageParser.Parse(MarkdownBlocks.Render(blocks), 2, "a");
            differ += Shape.Of(blocks) == Shape.Of(again) ? 0 : 1;
            Assert.True(
                Shape.WordsOf(blocks) == Shape.WordsOf(again),
                $"seed {Trials.Seed}, trial {i}:\n{text}\n-----\n{MarkdownBlocks.Render(blocks)}\n----- {Shape.Of(blocks)}\n----- {Shape.Of(again)}"
            );
        }

        var said = string.Create(
            CultureInfo.InvariantCulture,
            $"Markdown written anew: seed {Trials.Seed}: all words in {trials} of {trials} texts, other marks or line breaks in {differ}"
        );
        output.WriteLine(said);
        Trials.Note(said);
        Assert.InRange(differ, 0, trials / 25);
    }

    private static IEnumerable<string> Headings(string markdown) =>
        Page(markdown).QuerySelectorAll("h1, h2, h3, h4, h5, h6").Select(it => $"{it.LocalName} {it.TextContent}");

    private static string Plain(IElement element) =>
        string.Join(' ', element.TextContent.Split('\n', StringSplitOptions.RemoveEmptyEntries));

    private static AngleSharp.Html.Dom.IHtmlDocument Page(string markdown) =>
        new HtmlParser().ParseDocument(
            Markdown.ToHtml(
                markdown,
                new MarkdownPipelineBuilder().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).Build()
            )
        );
}
