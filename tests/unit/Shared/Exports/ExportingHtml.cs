using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.DocumentWriters.Pages;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Exports;

[Trait("Size", "rest")]
public partial class ExportingHtml
{
    [Fact]
    public void the_html_export_matches_the_golden_file() =>
        Golden.Check("response.html", HtmlExport.Render(AResponse.Rich));

    [Fact]
    public void the_html_export_passes_the_accessibility_rules() => PageRules.Check(HtmlExport.Render(AResponse.Rich));

    [
        Theory,
        InlineData("nb", "nb-NO", "Innhold"),
        InlineData("nn", "nn-NO", "Innhald"),
        InlineData("en", "en-GB", "Contents")
    ]
    public void the_lang_attribute_and_headings_follow_the_responses_language(
        string language,
        string tag,
        string contents
    )
    {
        var page = PageRules.Check(HtmlExport.Render(AResponse.Rich with { Language = language }));

        Assert.Equal(tag, page.DocumentElement.GetAttribute("lang"));
        Assert.Equal(contents, page.QuerySelector("nav h2")!.TextContent);
    }

    [Fact]
    public void the_table_of_contents_links_to_every_h2_and_h3()
    {
        var page = PageRules.Check(HtmlExport.Render(AResponse.Rich));

        Assert.Equal(
            page.QuerySelectorAll("main h2, main h3").Select(it => it.TextContent),
            page.QuerySelectorAll("nav a").Select(it => page.GetElementById(it.GetAttribute("href")![1..])!.TextContent)
        );
    }

    [Fact]
    public void the_signatory_table_has_a_caption_and_scoped_headers()
    {
        var table = PageRules.Check(HtmlExport.Render(AResponse.Rich)).QuerySelector("#signatories + table")!;

        Assert.Equal("Hvem som står bak", table.QuerySelector("caption")!.TextContent);
        Assert.Equal(
            ["col", "col", "col", "row", "row", "row", "row"],
            table.QuerySelectorAll("th").Select(it => it.GetAttribute("scope"))
        );
    }

    [Fact]
    public void a_dissent_is_quoted_in_full_under_its_centres_name()
    {
        var quote = PageRules
            .Check(HtmlExport.Render(AResponse.Dissenting("En.\n\n# To\n\n> Tre")))
            .QuerySelector("h3 + p + blockquote")!;

        Assert.Equal("KBT (12. januar 2027): Tar dissens. Med egne ord:", quote.PreviousElementSibling!.TextContent);
        Assert.Equal(
            "En.\nTo\nTre",
            string.Join('\n', quote.TextContent.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        );
    }

    [Theory]
    [InlineData("</title><script>alert(1)</script>")]
    [InlineData("\" onmouseover=\"alert(1)")]
    [InlineData("--></style></main></body><h1>")]
    [InlineData("*a* <b>b</b> &amp; `c`")]
    public void names_with_special_characters_are_shown_literally(string name)
    {
        var page = PageRules.Check(
            HtmlExport.Render(
                AResponse.Rich with
                {
                    Title = name,
                    Issuer = name,
                    Reference = name,
                    LeadCentreName = name,
                    Sections = [new(1, name, name)],
                    Verdicts = [AResponse.Verdict(name, ResponseVerdict.Dissent, name)],
                }
            )
        );

        Assert.Equal(name, page.Title);
        Assert.Equal(name, page.QuerySelector("h1")!.TextContent);
        Assert.Equal([name, name, name], page.QuerySelectorAll("header dd").Take(3).Select(it => it.TextContent));
        Assert.Equal($"Dissens fra {name}", page.QuerySelector("main h3")!.TextContent);
        Assert.Equal(name, page.QuerySelector("meta[name=author]")!.GetAttribute("content"));
    }

    [Fact]
    public void random_markdown_always_gives_a_valid_page()
    {
        Random random = new(Trials.Seed);
        for (var i = 0; i < Trials.Size(100, 7_500, 50_000); i++)
        {
            var text = RandomMarkdown.Of(random);
            var words = RandomMarkdown.Of(random);
            try
            {
                PageRules.Check(
                    HtmlExport.Render(
                        AResponse.With(text) with
                        {
                            Title = $"T{words}",
                            Verdicts = [AResponse.Verdict($"O{text}", ResponseVerdict.Dissent, words)],
                        }
                    )
                );
            }
            catch (Exception wrong)
            {
                throw new InvalidOperationException($"seed {Trials.Seed}, trial {i}:\n{text}\n-----\n{words}", wrong);
            }
        }
    }

    [Fact]
    public void special_characters_code_and_alt_text_appear_as_written()
    {
        var page = new HtmlParser().ParseDocument(
            HtmlExport.Render(AResponse.With("a<b & c\n\n- `x > y`\n\n![æ](https://e.example/i.png)"))
        );

        Assert.Equal(
            "a<b & c x > y æ",
            string.Join(' ', page.QuerySelector("main")!.Children.Skip(1).Take(3).Select(it => it.TextContent.Trim()))
        );
    }

    /// <summary>WCAG 2.2, 1.4.6: text at 7:1; 1.4.11: what is no text at 3:1.</summary>
    [Fact]
    public void text_and_border_colours_have_enough_contrast()
    {
        var rules = Rules().Matches(StyleSheet.Text).Select(it => it.Groups[1].Value).ToList();
        var papers = Colours(rules, "background").Append("#ffffff").Distinct().ToList();

        Assert.True(papers.Count > 3);
        Assert.All(rules, rule =>
            Assert.All(Colours([rule], "color"), text =>
                Assert.All(Colours([rule], "background").DefaultIfEmpty("#ffffff"), paper =>
                    Assert.InRange(Contrast.Of(text, paper), 7, 21)
                )
            )
        );
        Assert.All(papers, paper => Assert.InRange(Contrast.Of("#003e7e", paper), 7, 21));
        Assert.All(Colours(rules, "border[a-z-]*:[^;]*solid|outline: 3px solid"), line =>
            Assert.InRange(Contrast.Of(line, "#ffffff"), 3, 21)
        );
        Assert.Equal(21, Contrast.Of("#000000", "#ffffff"), 3);
        Assert.InRange(Contrast.Of("#777777", "#ffffff"), 4.4, 4.5);
    }

    [Fact]
    public void the_style_sheet_loads_no_external_resource() =>
        Assert.DoesNotMatch("(?i)url\\(|@import|@font-face|javascript:", StyleSheet.Text);

    [Fact]
    public void the_html_export_is_identical_on_every_machine() =>
        Elsewhere.AssertSame(() => HtmlExport.Render(AResponse.Rich));

    private static IEnumerable<string> Colours(IEnumerable<string> rules, string property) =>
        rules
            .SelectMany(rule =>
                Regex.Matches(
                    rule,
                    string.Create(CultureInfo.InvariantCulture, $"(?<![a-z-])(?:{property}):? *(#[0-9a-f]{{6}})")
                )
            )
            .Select(it => it.Groups[1].Value);

    [GeneratedRegex(@"\{([^{}]*)\}")]
    private static partial Regex Rules();
}
