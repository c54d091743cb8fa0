using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Html;
using NetworkBackend.Html.Editing;
using NetworkBackend.Html.Reading;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Tests.Texts;

/// <summary>People edit a text as it looks, and what they leave alone keeps its bytes.</summary>
public partial class EditingAsItLooks
{
    private const string Written =
        "\n## Program\n\n* Kaffe\n* _Tur_\n\n\nKl. 10.00  \nved [elva](https://example.org/a).\n\n1. En\n\n2. To\n\nTakk!\n\n";

    private static string Edit(string text, Func<List<EditedPart>, List<EditedPart>> edit)
    {
        var all = EditableText.Of(text);
        return all.With(edit([.. all.Html.Select((_, i) => new EditedPart(i, null))]));
    }

    [Fact]
    public void unedited_parts_keep_their_exact_markdown()
    {
        Assert.Equal(Written, Edit(Written, it => it));
        Assert.Equal(
            Written.Replace("Takk!", "**Takk** for turen!", StringComparison.Ordinal).TrimEnd(),
            Edit(Written, it => [.. it.SkipLast(1), new(null, "<p data-part=\"4\"><b>Takk</b> for turen!</p>")])
        );
        Assert.Equal(
            Written.Replace("## Program\n\n", "", StringComparison.Ordinal).TrimStart(),
            Edit(Written, it => it[1..])
        );
        Assert.Equal(
            "Takk!\n\n## Program\n\nNytt.",
            Edit(Written, it => [it[^1], it[0], new(null, "<p>Nytt.</p>"), new(null, "<p><br></p>")])
        );
    }

    [Fact]
    public void a_corrected_heading_keeps_its_level() =>
        Assert.Equal("#### Programmet", Edit("#### Program", _ => [new(null, "<h4 data-part=\"0\">Programmet</h4>")]));

    /// <summary>A list with empty lines between its items is one part, and a paragraph beside it another.</summary>
    [Fact]
    public void a_text_is_split_into_one_part_per_top_level_block() =>
        Assert.Equal(
            ["h2", "ul", "p", "ol", "p"],
            EditableText.Of(Written).Html.Select(it => it.Split('<', '>', ' ')[1])
        );

    [Fact, Trait("Size", "rest")]
    public void random_texts_render_the_same_in_parts_and_keep_their_unedited_bytes()
    {
        foreach (var text in WrittenTexts.All(Trials.Size(100, 3_000, 20_000)))
        {
            var parts = EditableText.Of(text);
            Assert.Equal(text, Edit(text, it => it));
            Assert.Equal(Shown(HtmlSanitizer.RenderMarkdown(text)), Shown(string.Concat(parts.Html)));

            // A new paragraph leaves all others as they were, and what they look like.
            var all = parts.Html.ToArray();
            var at = all.Length / 2;
            var edited = Edit(text, it => [.. it[..at], new(null, "<p>Nytt.</p>"), .. it[at..]]);
            Assert.Equal(
                $"{Edit(text, it => it[..at])}\n\nNytt.\n\n{Edit(text, it => it[at..]).TrimStart('\n')}".Trim('\n'),
                edited.Trim('\n')
            );
            var before = $"{string.Concat(all[..at])}<p>Nytt.</p>{string.Concat(all[at..])}";
            var after = HtmlSanitizer.RenderMarkdown(edited);
            if (!NumberedLine().IsMatch(text))
            {
                Assert.Equal(Shown(before), Shown(after));
            }

            // "3. En", "5. To" and "6. Tre" are no list. Without the first, the others are, with the same numbers.
            Assert.Equal(Letters(PlainTextRenderer.Render(before)), Letters(PlainTextRenderer.Render(after)));

            // What was written in the editor looks the same when it is read.
            var whole = string.Concat(parts.Html);
            Assert.Equal(
                Letters(HtmlSanitizer.RenderMarkdownAsPlainText(text)),
                Letters(HtmlSanitizer.RenderMarkdownAsPlainText(parts.With([new(null, whole)])))
            );
        }
    }

    [Fact]
    public void the_editors_html_field_is_merged_into_its_markdown_form_field()
    {
        var form = new FormCollection(
            new()
            {
                ["tittel"] = "Tur",
                ["tekst-nb"] = "Én.\r\n\r\n_To._",
                ["tekst-nb~html"] = JsonSerializer.Serialize(new object[] { "<p>Null.</p>", 1 }),
                ["tekst-nn"] = "Ein.",
                ["tekst-nn~html"] = "{",
            }
        );
        var applied = EditedTexts.ApplyEditsToForm(form)!;
        Assert.Equal(["tittel", "tekst-nb", "tekst-nn"], applied.Keys);
        Assert.Equal(("Null.\n\n_To._", "Ein."), (applied["tekst-nb"].ToString(), applied["tekst-nn"].ToString()));
    }

    [Fact]
    public void editor_html_is_converted_only_for_rich_text_fields_and_within_size_limits()
    {
        static IFormCollection? Sent(string name, string text, IEnumerable<object> parts) =>
            EditedTexts.ApplyEditsToForm(
                new FormCollection(new() { [name] = text, [$"{name}~html"] = JsonSerializer.Serialize(parts) })
            );

        Assert.Equal("Kari", Sent("navn", "Kari", ["<p>Ola</p>"])!["navn"]);
        Assert.Null(Sent("tekst", new string('a', EditedTexts.MaxTextLength), Enumerable.Repeat<object>(0, 5_000)));
        Assert.Null(Sent("tekst", "", Enumerable.Repeat<object>("", 20_000)));
    }

    /// <summary>Firefox takes the line feed in a list for an item.</summary>
    [Fact]
    public void the_editors_html_contains_no_line_feed() =>
        Assert.DoesNotContain(
            '\n',
            EditedTexts.RenderEditableHtml(
                "Én\nto\n\n- tre\n  - fire\n- fem\n\n> seks\n\n| a | b |\n|---|---|\n| c | d |"
            )
        );

    [Fact]
    public void each_part_of_the_editors_html_has_its_number() =>
        Assert.Equal(
            "<p data-part=\"0\">En</p><ul data-part=\"1\"><li>to</li></ul><div data-part=\"2\"><p>Tre</p><ul><li>fire</li></ul></div>",
            Shown(EditedTexts.RenderEditableHtml("En\n\n- to\n\nTre\n- fire"))
                .Replace("data", " data", StringComparison.Ordinal)
        );

    private static string Shown(string html) => White().Replace(html, "");

    private static string Letters(string text) => string.Concat(text.Where(char.IsLetterOrDigit));

    [GeneratedRegex(@"^\W*\d+[.)]", RegexOptions.Multiline)]
    private static partial Regex NumberedLine();

    [GeneratedRegex(@"\s+")]
    private static partial Regex White();
}
