using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Html;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Sources.Cleaning;

public class CleaningTexts
{
    [Theory]
    [InlineData("<p>En</p><p>To</p>", "En\n\nTo")]
    [InlineData("<ul><li>Ta med <b>niste</b><br></li></ul>", "- Ta med **niste**")]
    [InlineData("<p><i>Niste<br></i></p>", "*Niste*")]
    [InlineData("En<br>to<br/><br/>tre", "En\\\nto\n\ntre")]
    [InlineData("<p>Kom <b>innom</b> og <i>bli</i> med</p>", "Kom **innom** og *bli* med")]
    [InlineData(
        "<h2>Program</h2><ul><li>Kaffe</li><li>Tur<ul><li>kort</li></ul></li></ul>",
        "### Program\n\n- Kaffe\n\n- Tur\n\n  - kort"
    )]
    [InlineData("<ol><li>En</li><li>To</li></ol>", "1. En\n\n2. To")]
    [InlineData("<blockquote><p>Sagt</p><p>og gjort</p></blockquote>", "> Sagt\n\n> og gjort")]
    [InlineData("<p>Dikt:</p><pre>En\n to\n\ntre</pre>Slutt", "Dikt:\n\nEn\\\nto\n\ntre\n\nSlutt")]
    [InlineData(
        "Se <a href=\"https://example.org/p?utm_source=fb&id=3&fbclid=x\">påmeldinga</a>.",
        "Se [påmeldinga](<https://example.org/p?id=3>)."
    )]
    [InlineData("<a href=\"/her\">her</a>", "[her](<https://example.org/her>)")]
    [InlineData(
        "<a href=\"https://l.facebook.com/l.php?u=https%3A%2F%2Fexample.org%2Fa%3Fb%3D1%26utm_medium%3Dx&h=AT0\">https://example.org/a</a>",
        "<https://example.org/a?b=1>"
    )]
    [InlineData("Les https://example.org/a_b_c?utm_source=x, da", "Les <https://example.org/a_b_c>, da")]
    [InlineData("*ikke* _dette_ [x](y) # nei", @"\*ikke\* \_dette\_ \[x\](y) # nei")]
    [InlineData("<p># nei</p><p>- nei</p><p>1. nei</p>", @"\# nei\n\n\- nei\n\n1\. nei")]
    [InlineData("<a href=\"https://www.facebook.com/sharer/sharer.php?u=x\">Del</a>Nytt", "Nytt")]
    [InlineData("<p style=\"display: none\">skjult</p><div hidden>òg</div>Nytt", "Nytt")]
    [InlineData(
        "<script>alert(1)</script><a href=\"javascript:alert(2)\" onclick=\"x()\">Trykk</a><style>p{}</style>",
        "Trykk"
    )]
    [InlineData(
        "<table><tr><td>Mandag</td><td>10</td></tr><tr><td>Tirsdag</td><td>12</td></tr></table>",
        "| | |\n|---|---|\n| Mandag | 10 |\n| Tirsdag | 12 |"
    )]
    [InlineData(
        "<table><thead><tr><th>Dag</th><th>Tid</th></tr></thead><tbody><tr><td>Mandag</td><td>10–12 | kafé</td></tr></tbody></table>",
        "| Dag | Tid |\n|---|---|\n| Mandag | 10–12 \\| kafé |"
    )]
    [InlineData(
        "<table><tr><td><p>En hel side</p><ul><li>i en tabell</li></ul></td><td>To</td></tr></table>",
        "En hel side\n\n- i en tabell\n\nTo"
    )]
    [InlineData("<ol start=\"5\"><li>Fem</li><li>Seks</li><li value=\"9\">Ni</li></ol>", "5. Fem\n\n6. Seks\n\n9) Ni")]
    [InlineData("<ol reversed><li>To</li><li>En</li></ol>", "2. To\n\n1) En")]
    [InlineData("<ol><li>En</li></ol><ol><li>En igjen</li></ol>", "1. En\n\n1) En igjen")]
    [InlineData("Ring <a href=\"tel:116 123\">krisetelefonen</a>", "Ring [krisetelefonen](<tel:116123>)")]
    [InlineData("<a href=\"sms:1933?body=KAFE%20JA\">Send KAFE</a>", "[Send KAFE](<sms:1933?body=KAFE%20JA>)")]
    [InlineData(
        "<a href=\"mailto:kurs@kbt.no?subject=Kurs&bcc=x@y.no\">Marit</a>",
        "[Marit](<mailto:kurs@kbt.no?subject=Kurs>)"
    )]
    [InlineData(
        "<a href=\"post@kbt.no\">Skriv</a> <a href=\"www.kbt.no/a\">Les</a>",
        "[Skriv](<mailto:post@kbt.no>) [Les](<http://www.kbt.no/a>)"
    )]
    [InlineData("Se www.kbt.no for mer", "Se [www.kbt.no](<http://www.kbt.no/>) for mer")]
    [InlineData("<s>Kl. 18.00</s> Kl. 19.00", "~~Kl. 18.00~~ Kl. 19.00")]
    [InlineData("<del><p>Mandag</p><p>Tirsdag</p></del><p>Onsdag</p>", "~~Mandag~~\n\n~~Tirsdag~~\n\nOnsdag")]
    [InlineData("<span style=\"text-decoration: line-through\">Rom 1</span> Rom 2", "~~Rom 1~~ Rom 2")]
    [InlineData("<b>Pris:</b>50 kr", "**Pris**:50 kr")]
    [InlineData("<b>NB!</b><i>Husk</i> mat", "**NB**!*Husk* mat")]
    [InlineData("<b>Åpent: </b><b>mandag</b><b>, </b><b>onsdag</b>", "**Åpent: mandag**, **onsdag**")]
    [InlineData("<b>Kom</b><i>nå</i>", "**Kom**nå")]
    [InlineData("Kom!<a href=\"/her\">Her</a>", "Kom\\![Her](<https://example.org/her>)")]
    [InlineData(
        "Hei <img class=\"wp-smiley\" src=\"https://s.w.org/images/core/emoji/15/72x72/1f600.png\" alt=\"😀\"> der",
        "Hei 😀 der"
    )]
    [InlineData("Klikk på bildet for å se mer", "Klikk på bildet for å se mer")]
    [InlineData(
        "Kom innom, så får du <a href=\"https://example.org/1\">se mer</a>",
        "Kom innom, så får du [se mer](<https://example.org/1>)"
    )]
    [InlineData(
        "Meld deg på. <a href=\"https://example.org/pamelding\">Les mer</a>",
        "Meld deg på. [Les mer](<https://example.org/pamelding>)"
    )]
    [InlineData(
        "<p>Innlegget til Kari dukket først opp på Facebook.</p>",
        "Innlegget til Kari dukket først opp på Facebook."
    )]
    public void html_is_converted_to_markdown(string html, string markdown) =>
        Assert.Equal(markdown.Replace("\\n", "\n", StringComparison.Ordinal), GivenFeeds.Cleaned(html).MarkdownBody);

    [Theory]
    [
        InlineData("Åpent (Feed generated with FetchRSS)"),
        InlineData(
            "Åpent<br/><br/><span style=\"font-size:12px; color: gray;\">(Feed generated with <a href=\"http://fetchrss.com\" target=\"_blank\">FetchRSS</a>)</span>"
        )
    ]
    [
        InlineData("Åpent<br/>(RSS generated with <a href=\"https://fetchrss.com/feedLink?w=0f\">FetchRss</a>)"),
        InlineData("Åpent (Voog on loodud <a href=\"https://fetchrss.com\">FetchRSS</a>-iga)")
    ]
    [
        InlineData("Åpent (Feed generated with FetchRSS )"),
        InlineData(
            "<p>Åpent</p><p>The post <a href=\"https://example.org/1\">Åpent</a> appeared first on <a href=\"https://example.org\">Oss</a>.</p>"
        )
    ]
    [InlineData(
        "<p>Åpent</p><p>Innlegget <a href=\"https://example.org/1\">Åpent</a> dukket først opp på <a href=\"https://example.org\">Oss</a>.</p>"
    )]
    public void a_footer_added_by_a_feed_generator_is_removed(string html) =>
        Assert.Equal("Åpent", GivenFeeds.Cleaned(html).MarkdownBody);

    [Theory]
    [
        InlineData("Vi slutter med FetchRSS (Feed generated with FetchRSS) fordi det ikke er pent."),
        InlineData("Les mer om høringen hos oss."),
        InlineData("Vi tok <a href=\"https://fetchrss.com\">FetchRSS</a> i bruk.")
    ]
    public void an_authors_text_that_resembles_a_generators_footer_is_kept(string html) =>
        Assert.Equal(
            System.Text.RegularExpressions.Regex.Replace(html, "<[^>]+>", ""),
            GivenFeeds.Cleaned(html).PlainBody
        );

    [Fact]
    public void pictures_are_listed_and_leave_the_text_and_tracking_pixels_are_dropped()
    {
        var item = GivenFeeds.Cleaned(
            """Se<img src="/a.jpg" alt="En hund"><img src="https://pixel.example/x.gif" width=1 height="1px"><img src="data:image/gif;base64,x"><img src="javascript:x">"""
        );
        Assert.Equal(("Se", "https://example.org/a.jpg"), (item.MarkdownBody, item.PictureUrls.Single()));
    }

    [Theory]
    [
        InlineData("Plakat: sommerfest 12. juni kl. 15", "Plakat: sommerfest 12. juni kl. 15"),
        InlineData("IMG_2031.jpg", ""),
        InlineData("May be an image of 2 people", ""),
        InlineData("Sommerfest", ""),
        InlineData("", "")
    ]
    public void the_alt_text_of_a_lone_picture_is_kept_unless_generated_or_equal_to_the_title(
        string alternative,
        string body
    ) =>
        Assert.Equal(
            body,
            GivenFeeds
                .Cleaned($"<a href=\"/a.jpg\"><img src=\"/a.jpg\" alt=\"{alternative}\"></a>", "Sommerfest")
                .MarkdownBody
        );

    [Fact, Trait("Size", "rest")]
    public void random_inline_html_keeps_every_word_and_shows_no_markdown_marks()
    {
        Random random = new(25);
        string[] words =
        [
            "Pris:",
            "50 kr",
            "(NB)",
            "«Håp»",
            " ",
            "kl.",
            "18",
            "til",
            "!",
            "på_senteret",
            "5*3",
            "😀",
            ",",
            "og",
            "mandag",
            "www.kbt.no",
            "~ti",
            "#1",
            "a@b.no",
            "<br>",
        ];
        string[] tags =
        [
            "b",
            "i",
            "strong",
            "em",
            "s",
            "u",
            "span",
            "a href=\"https://example.org/x\"",
            "a href=\"tel:116123\"",
        ];
        string Html(int depth) =>
            string.Concat(
                Enumerable
                    .Range(0, random.Next(1, 5))
                    .Select(_ =>
                    {
                        var tag = tags[random.Next(tags.Length)];
                        return depth == 0 || random.Next(2) == 0
                            ? words[random.Next(words.Length)]
                            : $"<{tag}>{Html(depth - 1)}</{tag.Split(' ')[0]}>";
                    })
            );

        for (var i = 0; i < Trials.Size(400, 2_000, 2_000); i++)
        {
            var html = $"<p>Først {Html(3)} sist</p>";
            var body = GivenFeeds.Cleaned(html).MarkdownBody;

            // Where marks of all kinds meet within a word, those of what is struck out may stay to be seen: without
            // them it would stand as if it held.
            Assert.True(
                Read(html) == Read(HtmlSanitizer.RenderMarkdown(body)).Replace("~~", "", StringComparison.Ordinal),
                $"{html}\n{body}\n{HtmlSanitizer.RenderMarkdown(body)}"
            );
        }
    }

    /// <summary>The letters and signs that a reader sees.</summary>
    private static string Read(string html) =>
        System.Text.RegularExpressions.Regex.Replace(
            new AngleSharp.Html.Parser.HtmlParser().ParseDocument(html).Body!.TextContent,
            @"\s",
            ""
        );

    [Theory]
    [InlineData("Julebord", "<form><input type=\"password\" name=\"post_password\"></form>", true)]
    [InlineData("Julebord", "<p>Låst.</p><INPUT NAME=post_password>", true)]
    [InlineData("Beskyttet: Julebord", "Innlegget er beskyttet, og har ikke utdrag.", true)]
    [InlineData("Verna: Julebord", "Dette er verna med passord.", true)]
    [InlineData("Protected: Party", "A protected post has no excerpt.", true)]
    [InlineData("Beskyttet: en film om bolig", "Vi viser filmen Beskyttet på fredag.", false)]
    [InlineData("Datakurs", "Feltet post_password er beskyttet med passord.", false)]
    public void a_post_behind_a_password_is_recognised(string title, string html, bool isProtected) =>
        Assert.Equal(isProtected, GivenFeeds.Cleaned(html, title).IsProtected);

    [Fact]
    public void empty_and_placeholder_items_are_dropped()
    {
        var feed = GivenFeeds.Clean(
            GivenFeeds.Rss(
                GivenFeeds.Item(
                    "A post from Bikuben",
                    "(Feed generated with <a href=\"https://fetchrss.com\">FetchRSS</a>)"
                )
                    + GivenFeeds.Item(
                        "Bikuben",
                        "When this happens, it's usually because the owner only shared it with a small group of people, changed who can see it or it's been deleted."
                    )
            )
        );
        Assert.Empty(feed.Items);
        Assert.Equal([DropCodes.Empty, DropCodes.Placeholder], feed.DroppedItems.Select(it => it.DropCode));
    }

    [Fact]
    public void an_item_with_a_meaningful_title_and_no_text_is_kept() =>
        Assert.Equal(
            ("Årsmøte 12. mars", ""),
            GivenFeeds
                .Clean(GivenFeeds.Rss("<item><title>Årsmøte 12. mars</title></item>"))
                .Items.Select(it => (it.Title, it.MarkdownBody))
                .Single()
        );

    [Fact]
    public void a_date_shared_by_all_of_three_or_more_items_is_ignored()
    {
        const string date = "<pubDate>Wed, 29 Nov 2023 11:20:41 +0000</pubDate>";
        var three = GivenFeeds.Clean(
            GivenFeeds.Rss(
                GivenFeeds.Item("A", "En", date) + GivenFeeds.Item("B", "To", date) + GivenFeeds.Item("C", "Tre", date)
            )
        );
        var two = GivenFeeds.Clean(GivenFeeds.Rss(GivenFeeds.Item("A", "En", date) + GivenFeeds.Item("B", "To", date)));
        Assert.True(three.AreAllItemDatesEqual);
        Assert.All(three.Items, it => Assert.Null(it.Published));
        Assert.All(two.Items, it => Assert.NotNull(it.Published));
    }

    [Fact]
    public void special_characters_survive_the_conversion_to_markdown_and_back()
    {
        var item = GivenFeeds.Cleaned(
            "<p>5 &lt; 6 &amp; <b>7</b> * 8 _ 9 ~~10~~ &amp;amp; <a href='https://example.org/a(b)_c'>lenka [1]</a></p><p>+ pluss</p>"
        );
        Assert.Equal(
            "<p>5 &lt; 6 &amp; <strong>7</strong> * 8 _ 9 ~~10~~ &amp;amp; <a href=\"https://example.org/a(b)_c\" rel=\"nofollow noopener\">lenka [1]</a></p>\n<p>+ pluss</p>",
            HtmlSanitizer.RenderMarkdown(item.MarkdownBody).Trim()
        );
    }
}
