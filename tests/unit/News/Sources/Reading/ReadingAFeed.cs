using NetworkBackend.Formats.FeedParsing.Reading;

namespace NetworkBackend.Tests.Sources.Reading;

public class ReadingAFeed
{
    private const string Atom = """
        <?xml version="1.0" encoding="utf-8"?>
        <feed xmlns="http://www.w3.org/2005/Atom" xml:lang="nn-NO" xml:base="https://example.org/rot/">
          <title type="html">Nytt &amp;amp; nyttig</title><updated>2026-10-01T10:00:00Z</updated>
          <link href="heim.html"/><link rel="self" href="feed.atom"/><link rel="hub" href="https://hub.example.org/"/>
          <author><name>Styret</name></author>
          <entry><id>tag:example.org,2026:1</id><title>Ope hus</title><published>2026-09-30T08:00:00+02:00</published><updated>2026-10-01T08:00:00Z</updated>
            <link rel="alternate" href="a/1.html"/><link rel="enclosure" type="image/jpeg" length="12" href="b.jpg"/>
            <content type="xhtml"><div xmlns="http://www.w3.org/1999/xhtml"><p>Kom <em>innom</em>.</p></div></content></entry>
        </feed>
        """;

    [Theory]
    [InlineData("0.91"), InlineData("0.92"), InlineData("2.0")]
    public void rss_is_read_with_its_version_language_and_item_links(string version)
    {
        var feed = GivenFeeds.Read(
            $"<rss version='{version}'><channel><title>Nytt</title><language>no</language><item><title>A</title><link>/a</link></item></channel></rss>"
        );
        Assert.Equal(
            (SourceFormat.Rss, version, "nb", "https://example.org/a"),
            (feed.Format, feed.Version, feed.Language, feed.Items.Single().Url)
        );
    }

    [Fact]
    public void an_rdf_feed_with_items_outside_the_channel_is_read()
    {
        var feed = GivenFeeds.Read(
            """
            <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns="http://purl.org/rss/1.0/" xmlns:dc="http://purl.org/dc/elements/1.1/">
            <channel rdf:about="https://example.org/"><title>Nytt</title></channel>
            <item rdf:about="https://example.org/1"><title>En</title><link>https://example.org/1</link><dc:date>2026-01-02T03:04:05+01:00</dc:date><dc:creator>Kari</dc:creator></item></rdf:RDF>
            """
        );
        var item = Assert.Single(feed.Items);
        Assert.Equal(
            (SourceFormat.Rdf, "https://example.org/1", "Kari"),
            (feed.Format, item.Id, item.AuthorNames.Single())
        );
        Assert.Equal(new DateTimeOffset(2026, 1, 2, 2, 4, 5, TimeSpan.Zero), item.Published!.Instant);
    }

    [Fact]
    public void atom_is_read_with_relative_urls_resolved()
    {
        var feed = GivenFeeds.Read(Atom);
        var entry = Assert.Single(feed.Items);
        Assert.Equal(
            (SourceFormat.Atom, "Nytt & nyttig", "nn", "https://example.org/rot/heim.html"),
            (feed.Format, feed.Title, feed.Language, feed.HomePageUrl)
        );
        Assert.Equal(
            ("https://example.org/rot/feed.atom", "https://hub.example.org/"),
            (feed.SelfUrl, feed.WebSubHubUrls.Single())
        );
        Assert.Equal(
            ("tag:example.org,2026:1", "Ope hus", "https://example.org/rot/a/1.html", "Styret"),
            (entry.Id, entry.Title, entry.Url, entry.AuthorNames.Single())
        );
        Assert.Equal("<div><p>Kom <em>innom</em>.</p></div>", entry.ContentHtml!.Trim());
        Assert.True(entry.Media.Single() is { IsImage: true, Length: 12, Url: "https://example.org/rot/b.jpg" });
        Assert.Empty(feed.Flaws);
    }

    [Fact]
    public void the_legacy_atom_0_3_format_is_read()
    {
        var feed = GivenFeeds.Read(
            """
            <feed version="0.3" xmlns="http://purl.org/atom/ns#"><title>Gammelt</title>
            <entry><title>En</title><id>x</id><link rel="alternate" href="http://example.org/1"/><issued>2004-05-06T07:08:09Z</issued><modified>2004-05-07T00:00:00Z</modified>
            <content type="text/html" mode="escaped">&lt;b&gt;Fet&lt;/b&gt;</content></entry></feed>
            """
        );
        var entry = Assert.Single(feed.Items);
        Assert.Equal(("<b>Fet</b>", 2004), (entry.ContentHtml, entry.Published!.Instant.Year));
    }

    [Theory]
    [InlineData("https://example.org/nytt/kurs", "https://example.org/bilde.jpg")]
    [InlineData("https://senteret.example/nytt/kurs", "https://senteret.example/bilde.jpg")]
    [InlineData("https://feedproxy.example/~r/kurs", "https://senteret.example/bilde.jpg")]
    public void relative_links_resolve_against_the_feeds_home_site_and_not_a_feed_proxy(string item, string expected)
    {
        const string home = "https://senteret.example/";
        string[] feeds =
        [
            GivenFeeds.Rss(
                $"<item><title>A</title><link>{item}</link><enclosure url='/bilde.jpg' type='image/jpeg'/></item>",
                $"<link>{home}</link>"
            ),
            $"""
                <feed xmlns="http://www.w3.org/2005/Atom"><link href="{home}"/><entry><title>A</title><link href="{item}"/>
                <link rel="enclosure" type="image/jpeg" href="/bilde.jpg"/></entry></feed>
                """,
        ];
        Assert.All(feeds.Select(it => GivenFeeds.Read(it).Items.Single()), feedItem =>
        {
            Assert.Equal(expected, feedItem.Media.Single().Url);
            Assert.Equal(expected, new Uri(new Uri(feedItem.BaseUrl!), "/bilde.jpg").AbsoluteUri);
        });
    }

    [Fact]
    public void an_item_that_links_to_another_site_keeps_the_feeds_url_as_its_base() =>
        Assert.Equal(
            GivenFeeds.Address.AbsoluteUri,
            GivenFeeds
                .Read(GivenFeeds.Rss("<item><title>A</title><link>https://other.example/1</link></item>"))
                .Items.Single()
                .BaseUrl
        );

    [Fact]
    public void base64_content_in_atom_0_3_is_decoded()
    {
        var entry = Assert.Single(
            GivenFeeds
                .Read(
                    """
                    <feed version="0.3" xmlns="http://purl.org/atom/ns#"><entry><title mode="base64">RXhhbXBsZSA8Yj5BdG9tPC9iPg==</title>
                    <content type="text/html" mode="base64">PHA+w4VwZW50PC9wPg==</content></entry></feed>
                    """
                )
                .Items
        );
        Assert.Equal(("Example Atom", "<p>Åpent</p>"), (entry.Title, entry.ContentHtml));
    }

    [Theory]
    [InlineData("issued"), InlineData("created"), InlineData("available")]
    public void the_publication_date_is_read_from_dublin_core_terms(string name) =>
        Assert.Equal(
            new DateTimeOffset(2025, 12, 1, 10, 14, 55, TimeSpan.Zero),
            GivenFeeds
                .Read(
                    $"<rss version='2.0' xmlns:dcterms='http://purl.org/dc/terms/'><channel><item><title>A</title><dcterms:{name}>2025-12-01T10:14:55Z</dcterms:{name}></item></channel></rss>"
                )
                .Items.Single()
                .Published?.Instant
        );

    [Theory]
    [
        InlineData("Kl. 10\u009612", "Kl. 10–12"),
        InlineData("don\u0092t", "don’t"),
        InlineData("50 \u0080", "50 €"),
        InlineData("En\vto", "En to")
    ]
    public void control_characters_are_read_as_windows_1252_punctuation_or_spaces(string given, string expected)
    {
        var rss = GivenFeeds.Cleaned(given);
        var json = GivenFeeds
            .Clean(
                $$"""{"version":"https://jsonfeed.org/version/1.1","items":[{"id":"1","content_html":{{System.Text.Json.JsonSerializer.Serialize(given)}}}]}"""
            )
            .Items.Single();
        Assert.Equal((expected, expected), (rss.PlainBody, json.PlainBody));
    }

    [Fact]
    public void a_json_feed_is_read_with_its_metadata_and_items()
    {
        var feed = GivenFeeds.Read(
            """
            {"version":"https://jsonfeed.org/version/1.1","title":"Nytt","language":"nb-NO","home_page_url":"https://example.org/","hubs":[{"type":"WebSub","url":"https://hub.example.org/"}],
             "items":[{"id":7,"url":"/7","title":"Sju","content_text":"A & B\nC","date_published":"2026-01-02T03:04:05+01:00","authors":[{"name":"Ola"}],"attachments":[{"url":"/a.png","mime_type":"image/png","size_in_bytes":3}]}]}
            """,
            "application/json"
        );
        var item = Assert.Single(feed.Items);
        Assert.Equal(
            (SourceFormat.JsonFeed, "1.1", "nb", "https://hub.example.org/"),
            (feed.Format, feed.Version, feed.Language, feed.WebSubHubUrls.Single())
        );
        Assert.Equal(
            ("7", "https://example.org/7", "A &amp; B<br>C", "Ola"),
            (item.Id, item.Url, item.ContentHtml, item.AuthorNames.Single())
        );
        Assert.Empty(feed.Flaws);
    }

    [Fact]
    public void a_truncated_json_feed_is_refused_whole()
    {
        var feed = GivenFeeds.Read(
            """{"version":"https://jsonfeed.org/version/1","title":"Nytt","items":[{"id":"1","content_text":"En"},{"id":"2","content_te"""
        );
        Assert.Equal(SourceFormat.None, feed.Format);
        Assert.Equal(FlawCodes.NotQuiteJson, Assert.Single(feed.Flaws).Code);
    }

    [Fact]
    public void an_html_page_gives_the_feeds_that_the_page_links_to()
    {
        var page = GivenFeeds.Read(
            "<!doctype html><html><head><title>Hei</title><link rel=alternate type=application/rss+xml title=Nytt href=/rss><link rel=stylesheet href=x.css></head><body><p>Hei</body></html>",
            "text/html"
        );
        Assert.Equal(
            (SourceFormat.Page, "https://example.org/rss"),
            (page.Format, page.DiscoveredFeeds.Single().Address)
        );
        Assert.Contains(page.Flaws, it => it.Code == FlawCodes.IsAPage);
    }

    [Theory]
    [
        InlineData("", FlawCodes.Empty),
        InlineData("  \n", FlawCodes.Empty),
        InlineData("Hei", FlawCodes.NotAFeed),
        InlineData("<a/>", FlawCodes.NotAFeed),
        InlineData("[1]", FlawCodes.NotAFeed)
    ]
    [
        InlineData("{\"a\":1}", FlawCodes.NotAFeed),
        InlineData("{", FlawCodes.NotQuiteJson),
        InlineData("<", FlawCodes.NotAFeed),
        InlineData("\0\u0001", FlawCodes.NotAFeed)
    ]
    public void a_document_that_is_not_a_feed_gives_no_items_and_a_flaw(string text, string code)
    {
        var feed = GivenFeeds.Read(text);
        Assert.Empty(feed.Items);
        Assert.Contains(feed.Flaws, it => it.Code == code);
    }

    [Theory]
    [InlineData("Kaffe & kaker", "Kaffe & kaker", FlawCodes.StrayAmpersand)]
    [InlineData("Kaffe&nbsp;&aring;rlig", "Kaffe årlig", FlawCodes.HtmlNames)]
    [InlineData("Kaffe\u0007 og \u0001kaker", "Kaffe og kaker", FlawCodes.ForbiddenCharacters)]
    [InlineData("5 < 6", "5 < 6", FlawCodes.StrayBracket)]
    [InlineData("Kaffe &amp;amp; kaker", "Kaffe & kaker", null)]
    [InlineData("&lt;b&gt;Kaffe&lt;/b&gt;", "Kaffe", null)]
    [InlineData("<![CDATA[Kaffe &amp; <i>kaker</i>]]>", "Kaffe & kaker", null)]
    [InlineData("  Kaffe\n\n og   kaker ", "Kaffe og kaker", null)]
    [InlineData("Kaffe &#233;&#150;&#x1F372;", "Kaffe é–🍲", null)]
    public void malformed_titles_are_repaired_and_their_flaws_reported(string title, string expected, string? flaw)
    {
        var feed = GivenFeeds.Read(GivenFeeds.Rss($"<item><title>{title}</title></item>"));
        Assert.Equal(expected, feed.Items.Single().Title);
        Assert.Equal(flaw is null ? [] : [flaw], feed.Flaws.Select(it => it.Code));
    }

    [Fact]
    public void a_feed_is_read_despite_text_before_the_xml_declaration()
    {
        var feed = GivenFeeds.Read(
            $"\n\nWarning: mysql_connect() in /x.php\n{GivenFeeds.Rss(GivenFeeds.Item("En", "To"))}"
        );
        Assert.Equal("En", feed.Items.Single().Title);
        Assert.Contains(feed.Flaws, it => it.Code == FlawCodes.TextBefore);
    }

    [Fact]
    public void a_truncated_rss_feed_gives_its_items_up_to_the_cut_and_a_flaw()
    {
        var whole = GivenFeeds.Rss(GivenFeeds.Item("En", "To") + GivenFeeds.Item("Tre", "Fire"));
        var feed = GivenFeeds.Read(whole[..(whole.IndexOf("Fire", StringComparison.Ordinal) + 2)]);
        Assert.Equal([("En", "To"), ("Tre", "Fi")], feed.Items.Select(it => (it.Title!, it.SummaryHtml!)));
        Assert.Contains(feed.Flaws, it => it.Code == FlawCodes.CutOff);
    }

    [Fact]
    public void items_with_unclosed_tags_are_read()
    {
        var feed = GivenFeeds.Read(
            "<rss><channel><title>T<item><title>En<link>https://example.org/1</link><item><title>To</title></channel></rss>"
        );
        Assert.Equal(["En", "To"], feed.Items.Select(it => it.Title));
    }

    [Fact]
    public void author_names_are_kept_and_email_addresses_dropped()
    {
        var feed = GivenFeeds.Read(
            GivenFeeds.Rss(
                "<item><title>A</title><author>kari@example.org (Kari Nordmann)</author></item><item><title>B</title><author>ola@example.org</author></item>"
            )
        );
        Assert.Equal(["Kari Nordmann"], feed.Items.SelectMany(it => it.AuthorNames));
    }

    [Theory]
    [
        InlineData("javascript:alert(1)"),
        InlineData("file:///etc/passwd"),
        InlineData("data:text/html,x"),
        InlineData("ftp://example.org/x"),
        InlineData("https://user:secret@example.org/x")
    ]
    public void an_item_link_that_is_not_a_web_url_is_dropped_and_flagged(string address)
    {
        var feed = GivenFeeds.Read(GivenFeeds.Rss($"<item><title>A</title><link>{address}</link></item>"));
        Assert.Null(feed.Items.Single().Url);
        Assert.Contains(feed.Flaws, it => it.Code == FlawCodes.AddressRefused);
    }

    [Fact]
    public void ttl_skip_hours_and_skip_days_are_read()
    {
        var limits = GivenFeeds
            .Read(
                GivenFeeds.Rss(
                    "",
                    "<title>T</title><ttl>90</ttl><skipHours><hour>1</hour><hour>24</hour></skipHours><skipDays><day>Sunday</day></skipDays>"
                )
            )
            .PollingLimits;
        Assert.Equal(
            (TimeSpan.FromMinutes(90), 1, 0, DayOfWeek.Sunday),
            (limits.AtMostEvery, limits.SkipHours[0], limits.SkipHours[1], limits.SkipDays.Single())
        );
    }
}
