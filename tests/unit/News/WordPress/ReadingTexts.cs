using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Silo.WordPress;

namespace NetworkBackend.Tests.WordPress;

public class ReadingTexts
{
    [Theory]
    [InlineData("En.\n\nTo\nlinjer.", "En.\n\nTo\nlinjer.")]
    [InlineData(
        "<!-- wp:paragraph -->\n<p>En.</p>\n<!-- /wp:paragraph -->\n\n<!-- wp:list -->\n<ul><li>To</li></ul>\n<!-- /wp:list -->",
        "En.\n\n- To"
    )]
    [InlineData("[caption id=\"x\" align=\"left\"]<img src=\"/a.jpg\"> Et bål[/caption]\n\nMer.", "Et bål\n\nMer.")]
    [InlineData("[vc_row][vc_column width=\"1/2\"]Tekst i spalte[/vc_column][/vc_row]", "Tekst i spalte")]
    [InlineData("Han sa [sic] det, se [1] og [lenka].", "Han sa [sic] det, se [1] og [lenka].")]
    [InlineData("<h2>Program</h2>\nKaffe kl. 10", "### Program\n\nKaffe kl. 10")]
    public void blocks_and_shortcodes_are_converted_to_the_text_that_visitors_saw(string stored, string markdown) =>
        Assert.Equal(markdown, Markdown(stored));

    [Theory]
    [InlineData("<p style=\"text-align: center;\">Midt</p>\n\nEn\nlinje.\n\nTo.", "Midt\n\nEn\nlinje.\n\nTo.")]
    [InlineData("<div class=\"ramme\">\nEn.\n\nTo.\n</div>\nTre.", "En.\n\nTo.\n\nTre.")]
    [InlineData("[embed]https://film.example/1[/embed]\n\nEn.\n\nTo.", "<https://film.example/1>\n\nEn.\n\nTo.")]
    [InlineData("<pre>Man 10-15\nTir stengt</pre>\n\nEn.\n\nTo.", "Man 10-15\nTir stengt\n\nEn.\n\nTo.")]
    [InlineData("<ul>\n\t<li>A</li>\n\t<li>B</li>\n</ul>\nEtter.", "- A\n\n- B\n\nEtter.")]
    [InlineData("<strong>En.\n\nTo.</strong>", "**En.**\n\n**To.**")]
    [InlineData("Se <a\nhref=\"https://a.example/\">her</a>.\nNy linje.", "Se [her](<https://a.example/>).\nNy linje.")]
    public void paragraphs_of_the_classic_editor_are_kept(string stored, string markdown) =>
        Assert.Equal(markdown, Markdown(stored));

    [Theory]
    [InlineData(
        "<!-- wp:verse -->\n<pre class=\"wp-block-verse\">Jeg gikk\nen tur</pre>\n<!-- /wp:verse -->",
        "Jeg gikk\nen tur"
    )]
    [InlineData("<pre>En\n\nTo</pre>", "En\n\nTo")]
    public void the_line_breaks_of_a_poem_are_kept(string stored, string markdown) =>
        Assert.Equal(markdown, Markdown(stored));

    [Theory]
    [InlineData(
        "<iframe width=\"5\" src=\"https://www.youtube.com/embed/abc?rel=0\"></iframe>",
        "<https://www.youtube.com/watch?v=abc>"
    )]
    [InlineData(
        "<!-- wp:audio --><figure><audio controls src=\"https://a.example/opptak.mp3\"></audio></figure><!-- /wp:audio -->",
        "<https://a.example/opptak.mp3>"
    )]
    [InlineData("[audio https://a.example/opptak.mp3]", "<https://a.example/opptak.mp3>")]
    [InlineData("[video width=\"5\" mp4=\"https://a.example/film.mp4\"][/video]", "<https://a.example/film.mp4>")]
    [InlineData(
        "[et_pb_button button_url=\"https://a.example/kurs\" button_text=\"Meld deg på\"][/et_pb_button]",
        "[Meld deg på](<https://a.example/kurs>)"
    )]
    [InlineData(
        "[vc_btn title=\"Skjema\" link=\"url:https%3A%2F%2Fa.example%2Fb|title:B\"]",
        "[Skjema](<https://a.example/b>)"
    )]
    public void embedded_audio_video_and_buttons_become_links(string stored, string markdown) =>
        Assert.Equal(markdown, Markdown(stored));

    [Fact]
    public void a_page_builders_title_attribute_becomes_a_heading() =>
        Assert.Equal(
            "### Hvem kan komme?\n\nAlle.",
            Markdown("[et_pb_toggle title=\"Hvem kan komme?\" open=\"on\"]Alle.[/et_pb_toggle]")
        );

    [Fact]
    public void plugin_shortcodes_are_removed_and_listed_as_missing()
    {
        var text = WordPressText.Render(
            "Skriv til oss:\n[contact-form-7 id=\"12\" title=\"Kontakt\"]\n[events_list limit=\"5\"]",
            _ => null
        );
        Assert.Equal<string>(["contact-form-7", "events_list"], text.UnsupportedShortcodesAndBlocks);
        Assert.DoesNotContain('[', text.Html);
    }

    [Fact]
    public void dynamic_blocks_are_listed_as_missing_and_link_blocks_keep_their_url()
    {
        var text = WordPressText.Render(
            "<!-- wp:latest-posts {\"postsToShow\":5} /-->\n<!-- wp:social-link {\"url\":\"https:\\/\\/a.example\\/b\",\"service\":\"x\"} /-->",
            _ => null
        );
        Assert.Equal<string>(["latest-posts"], text.UnsupportedShortcodesAndBlocks);
        Assert.Equal("<https://a.example/b>", Markdown(text));
    }

    [Fact]
    public void reusable_blocks_are_expanded_even_if_they_include_themselves()
    {
        var text = WordPressText.Render(
            "<!-- wp:paragraph -->\n<p>Velkommen.</p>\n<!-- /wp:paragraph -->\n<!-- wp:block {\"ref\":7} /-->",
            id =>
                id == 7
                    ? "<!-- wp:paragraph -->\n<p>Åpent 10–15.</p>\n<!-- /wp:paragraph --><!-- wp:block {\"ref\":7} /-->"
                    : null
        );
        Assert.StartsWith("Velkommen.\n\nÅpent 10–15.", Markdown(text), StringComparison.Ordinal);
    }

    [Fact]
    public void picture_ids_are_read_from_gallery_shortcodes()
    {
        var text = WordPressText.Render("[gallery columns=2 ids=\"770,771\"]\n[gallery]", _ => null);
        Assert.Equal<long>([770, 771], text.PictureIds);
        Assert.True(text.ShowsAllPictures);
    }

    private static string Markdown(string stored) => Markdown(WordPressText.Render(stored, _ => null));

    /// <summary>Escapes and ways to break a line are another matter.</summary>
    private static string Markdown(WordPressText text) =>
        CleanText
            .FromHtml(text.Html, null, null)
            .Markdown.Replace("\\\n", "\n", StringComparison.Ordinal)
            .Replace("\\", "", StringComparison.Ordinal);
}
