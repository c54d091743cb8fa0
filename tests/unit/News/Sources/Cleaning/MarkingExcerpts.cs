using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Sources.Cleaning;

public class MarkingExcerpts
{
    private const string Text = "Turen til fjells er gratis for alle";

    [Theory]
    [InlineData($"<p>{Text} […]</p>")]
    [InlineData($"{Text} [&#8230;]")]
    [InlineData($"{Text}[...]")]
    [InlineData($"<p>{Text}</p><p><a href='https://example.org/1'>Les mer</a></p>")]
    [InlineData($"<p>{Text}</p><p>Les meir »</p>")]
    [InlineData($"{Text} <a href='https://example.org/1'>Continue reading Tur →</a>")]
    [InlineData($"<p>{Text} [&hellip;]</p><p><a href='https://example.org/1'>Read more</a></p>")]
    [InlineData($"<p>{Text} […]</p><p>The post <a href='https://example.org/1'>Tur</a> appeared first on Oss.</p>")]
    public void an_excerpt_ends_in_one_mark_and_has_the_keys_of_the_unmarked_text(string html)
    {
        var excerpt = GivenFeeds.Cleaned(html);
        var unmarked = GivenFeeds.Cleaned(Text);

        Assert.Equal($"{Text} […]", excerpt.MarkdownBody);
        Assert.Equal(ItemKeys.Compute([unmarked], "source")[0], ItemKeys.Compute([excerpt], "source")[0].ToArray());
        Assert.Equal(unmarked.MarkdownBody, ExcerptMark.RemoveFrom(excerpt.MarkdownBody));
    }

    [Theory]
    [InlineData("Se <img src='/a.jpg' alt='En hund'> […]", "Se […]")]
    [InlineData("<ul><li>Kaffe</li><li>Te […]</li></ul>", "- Kaffe\n\n- Te […]")]
    [InlineData("Hun sa «vi […] kommer» i går", "Hun sa «vi \\[…\\] kommer» i går")]
    [InlineData("[…]", "")]
    public void the_mark_stands_only_where_the_text_breaks_off(string html, string markdown) =>
        Assert.Equal(markdown, GivenFeeds.Cleaned(html).MarkdownBody);

    [Fact]
    public void the_mark_after_a_table_has_its_own_paragraph()
    {
        const string Table = "<table><tr><th>Dag</th><th>Tid</th></tr><tr><td>Mandag</td><td>12</td></tr></table>";

        var excerpt = GivenFeeds.Cleaned($"{Table}<p>[…]</p>").MarkdownBody;

        Assert.EndsWith("|\n\n[…]", excerpt, StringComparison.Ordinal);
        Assert.Equal(GivenFeeds.Cleaned(Table).MarkdownBody, ExcerptMark.RemoveFrom(excerpt));
    }

    [Fact]
    public void a_whole_text_beside_an_excerpt_gets_no_mark()
    {
        const string Whole =
            "<content:encoded xmlns:content='http://purl.org/rss/1.0/modules/content/'>Vi åpner på mandag.</content:encoded>";

        var feed = GivenFeeds.Clean(GivenFeeds.Rss(GivenFeeds.Item("Kafé", "Vi åpner på […]", Whole)));

        Assert.Equal("Vi åpner på mandag.", Assert.Single(feed.Items).MarkdownBody);
    }
}
