using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Html;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Sources;

/// <summary>
/// Whatever is sent, it is read without an exception, and nothing that comes out of it runs, leads inside, or takes
/// long.
/// </summary>
public partial class ReadingHostileFeeds
{
    private static readonly string atom = """
        <?xml version="1.0"?><feed xmlns="http://www.w3.org/2005/Atom"><title>Nytt</title><entry><id>1</id><title type="html">A &amp;amp; B</title><updated>2026-01-01T00:00:00Z</updated>
        <link href="/1"/><content type="html">&lt;p onclick="x()"&gt;Hei &lt;a href="javascript:x"&gt;du&lt;/a&gt; &lt;img src="/a.jpg"&gt;&lt;/p&gt;</content></entry></feed>
        """;

    private static readonly string json =
        """{"version":"https://jsonfeed.org/version/1.1","title":"N","items":[{"id":"1","url":"/1","content_html":"<p>Hei <b>du</b></p>","date_published":"2026-01-01T00:00:00Z"}]}""";

    public static TheoryData<string, string> Attacks =>
        new()
        {
            {
                "a billion laughs",
                """<?xml version="1.0"?><!DOCTYPE x [<!ENTITY a "ha"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;&a;&a;"><!ENTITY c "&b;&b;&b;&b;&b;&b;&b;&b;&b;&b;">]><rss><channel><item><title>&c;</title></item></channel></rss>"""
            },
            {
                "an external entity",
                """<!DOCTYPE x [<!ENTITY a SYSTEM "file:///etc/passwd">]><rss><channel><item><title>&a;</title></item></channel></rss>"""
            },
            {
                "a parameter entity",
                """<!DOCTYPE x [<!ENTITY % a SYSTEM "http://127.0.0.1/x.dtd"> %a;]><rss><channel><item><title>x</title></item></channel></rss>"""
            },
            {
                "an inclusion",
                """<rss xmlns:xi="http://www.w3.org/2001/XInclude"><channel><item><title><xi:include href="file:///etc/passwd" parse="text"/></title></item></channel></rss>"""
            },
            {
                "a stylesheet",
                """<?xml-stylesheet href="http://127.0.0.1/x.xsl"?><rss><channel><item><title>x</title></item></channel></rss>"""
            },
            {
                "a script in a title",
                "<rss><channel><item><title>&lt;script>alert(1)&lt;/script></title><description>&lt;svg onload=alert(1)>&lt;p>x&lt;/p></description></item></channel></rss>"
            },
            {
                "markup in markdown",
                "<rss><channel><item><title>x</title><description>[a](javascript:alert(1)) ![b](https://example.org/x.png) &amp;lt;script&amp;gt;</description></item></channel></rss>"
            },
        };

    [Theory]
    [MemberData(nameof(Attacks))]
    public void hostile_xml_reads_no_local_file_and_expands_no_entity_bomb(string what, string feed)
    {
        Assert.NotEmpty(what);
        var read = GivenFeeds.Read(feed);
        Assert.Single(read.Items);
        Assert.DoesNotContain("root:", read.Items[0].Title ?? "", StringComparison.Ordinal);
        Assert.True((read.Items[0].Title ?? "").Length < 100);
        CheckOutcome(read);
    }

    [Theory]
    [InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    [Trait("Size", "rest")]
    public void randomly_mutated_feeds_are_read_without_failing(int seed)
    {
        Random random = new(seed);
        byte[][] feeds =
        [
            GivenFeeds.FetchRss("rom-agder"),
            GivenFeeds.FetchRss("bikuben"),
            Encoding.UTF8.GetBytes(atom),
            Encoding.UTF8.GetBytes(json),
        ];
        for (var i = 0; i < Trials.Size(150, 3_000, 20_000); i++)
        {
            CheckOutcome(
                GivenFeeds.Read(
                    Mutated(feeds[random.Next(feeds.Length)], feeds[random.Next(feeds.Length)], random),
                    random.Next(3) switch
                    {
                        0 => null,
                        1 => "text/xml; charset=utf-8",
                        _ => "text/xml;charset=\"iso-8859-1",
                    }
                )
            );
        }
    }

    [Theory]
    [
        InlineData("<a>"),
        InlineData("<a b='"),
        InlineData("<item>"),
        InlineData("&amp"),
        InlineData("<![CDATA["),
        InlineData("<!--"),
        InlineData("<!DOCTYPE x ["),
        InlineData("</a>"),
        InlineData("<a b=\""),
        InlineData("<b><i>"),
        InlineData("(Feed generated with "),
        InlineData("[")
    ]
    [
        InlineData("{\"a\":"),
        InlineData("<ul><li>"),
        InlineData("<a href='https://fetchrss.com'>(</a>"),
        InlineData("https://a.b "),
        InlineData("<p>The post x "),
        InlineData("1. "),
        InlineData("<div>")
    ]
    public void a_very_long_repetitive_feed_is_read_and_cleaned_without_hanging(string piece)
    {
        // Work that grew with the square of the length would take minutes at the full size.
        var repeated = string.Concat(Enumerable.Repeat(piece, Trials.Size(4_000, 30_000, 200_000)));
        var read = GivenFeeds.Read(GivenFeeds.Rss(GivenFeeds.Item("x", repeated)));
        Assert.Equal(SourceFormat.Rss, read.Format);
        FeedCleaner.Clean(read, "Bikuben", "nb");
    }

    [Theory]
    [InlineData("<a ", "b='c' ", FlawCodes.TooManyAttributes)]
    [InlineData("", "<a/>", FlawCodes.TooManyElements)]
    [InlineData("", "<a>", FlawCodes.TooDeep)]
    public void a_feed_of_5_mb_beyond_a_limit_keeps_its_earlier_item_within_bounded_memory(
        string beginning,
        string piece,
        string flaw
    )
    {
        var flood = string.Concat(Enumerable.Repeat(piece, 5_000_000 / piece.Length));
        var bytes = Encoding.UTF8.GetBytes(GivenFeeds.Rss($"{GivenFeeds.Item("Først", "Tekst")}{beginning}{flood}"));
        var allocatedBefore = GC.GetAllocatedBytesForCurrentThread();

        var read = GivenFeeds.Read(bytes);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - allocatedBefore, 0, 300_000_000);
        Assert.Equal("Først", Assert.Single(read.Items).Title);
        Assert.Contains(read.Flaws, it => it.Code == flaw);
    }

    /// <summary>Nothing that comes out of it runs, or leads anywhere but to the web.</summary>
    private static void CheckOutcome(ParsedFeed read)
    {
        var feed = FeedCleaner.Clean(read, "Bikuben", "nb");
        var keys = ItemKeys.Compute(feed.Items, "src-a");
        Assert.Equal(feed.Items.Length, keys.Length);
        foreach (var item in feed.Items)
        {
            Assert.NotEmpty(item.Title);
            Assert.DoesNotContain(item.Title, char.IsControl);
            Assert.All(item.PictureUrls.Append(item.Url ?? "https://example.org/"), it =>
                Assert.Matches("^https?://", it)
            );
            var html = HtmlSanitizer.RenderMarkdown(item.MarkdownBody);
            Assert.Equal(html, HtmlSanitizer.SanitizeHtml(html));
            Assert.All(Href().Matches(html).Select(it => it.Groups[1].Value), it =>
                Assert.Matches("^(https?://|mailto:|tel:|sms:)", it)
            );
        }
    }

    private static byte[] Mutated(byte[] feed, byte[] other, Random random)
    {
        List<byte> bytes = [.. feed];
        for (var changes = random.Next(1, 8); changes > 0 && bytes.Count > 4; changes--)
        {
            var at = random.Next(bytes.Count);
            var length = random.Next(1, 60);
            switch (random.Next(7))
            {
                case 0:
                    bytes[at] = (byte)random.Next(256);
                    break;
                case 1:
                    bytes.RemoveRange(at, bytes.Count - at);
                    break;
                case 2:
                    bytes.InsertRange(random.Next(bytes.Count), bytes.GetRange(at, Math.Min(length, bytes.Count - at)));
                    break;
                case 3:
                    bytes.RemoveRange(at, Math.Min(length, bytes.Count - at));
                    break;
                case 4:
                    bytes.InsertRange(at, other.AsSpan(random.Next(other.Length)).ToArray());
                    break;
                case 5:
                    bytes.InsertRange(
                        at,
                        Encoding.UTF8.GetBytes(
                            new[]
                            {
                                "<![CDATA[",
                                "]]>",
                                "<!--",
                                "&",
                                "<",
                                "\"",
                                "\0",
                                "<!DOCTYPE x [",
                                "\uFEFF",
                                "</item>",
                                "&#0;",
                                "&#xD800;",
                            }[random.Next(12)]
                        )
                    );
                    break;
                default:
                    bytes = [.. Encoding.Unicode.GetBytes(Encoding.UTF8.GetString([.. bytes]))];
                    break;
            }
        }

        return [.. bytes];
    }

    [GeneratedRegex("href=\"([^\"]*)\"")]
    private static partial Regex Href();
}
