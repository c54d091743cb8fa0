using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Sources.WordPress;

namespace NetworkBackend.Tests.Sources.Cleaning;

/// <summary>An import publishes no more than the website shows.</summary>
public class LeavingOutHiddenParts
{
    private const string Secret = "<p>Tordis forteller.</p><img src='/tordis.jpg'><video src='/tordis.mp4'></video>";
    private const string Hidden = $"<div class='e-con elementor-hidden-desktop'>{Secret}</div>";
    private const string Rows = "[vc_row]Vi åpner.[/vc_row][vc_row disable_element=”yes”]Tordis[/vc_row]";

    [Theory]
    [InlineData("elementor-hidden-desktop elementor-hidden-tablet elementor-hidden-mobile")]
    [InlineData("elementor-element elementor-hidden-desktop"), InlineData("wpb_column vc_hidden-lg")]
    [InlineData("wp-block-latest-posts__list wp-block-latest-posts"), InlineData("wp-block-query is-layout-flow")]
    [InlineData("wp-block-rss"), InlineData("elementor-posts-container"), InlineData("vc_basic_grid")]
    public void a_hidden_section_or_a_list_gives_no_word_picture_or_film(string classes)
    {
        var item = GivenFeeds.Cleaned($"<div class='{classes}'>{Secret}</div><p>Vi åpner.</p>", title: "");

        Assert.Equal(("Vi åpner.", "Vi åpner."), (item.Title, item.MarkdownBody));
        Assert.Empty(item.PictureUrls);
    }

    [Fact]
    public void a_paragraph_with_a_version_for_phones_arrives_once()
    {
        const string Html =
            "<p class='elementor-hidden-mobile'>Kom innom.</p><p class='elementor-hidden-desktop'>Kom!</p>";

        Assert.Equal("Kom innom.", GivenFeeds.Cleaned(Html).MarkdownBody);
    }

    [Theory, InlineData(100, "Vi åpner."), InlineData(300, "Vi åpner.…")]
    public void a_deeply_nested_section_stays_hidden(int depth, string expected)
    {
        var nested = string.Concat(Enumerable.Repeat("<div>", depth));

        var body = GivenFeeds.Cleaned($"<p>Vi åpner.</p>{nested}{Hidden}").MarkdownBody;

        Assert.Equal(expected, body.Replace(" …", "…", StringComparison.Ordinal));
    }

    [Fact]
    public void the_summary_does_not_replace_a_text_that_is_all_hidden() =>
        Assert.Equal(
            "",
            BodyOf(
                new()
                {
                    Title = "Tur",
                    ContentHtml = Hidden,
                    SummaryHtml = "Tordis forteller.",
                }
            )
        );

    [Theory]
    [InlineData($"<p>{Rows}</p>", "…")]
    [InlineData("<p>Hei.</p>[et_pb_section disabled=”on”][et_pb_text]Tordis […]", "Hei.\n\n…")]
    [InlineData("Ta med [mat] og [b]godt humør[/b]", @"Ta med \[mat\] og \[b\]godt humør\[/b\]")]
    public void a_feeds_text_ends_before_the_raw_rows_of_a_page_builder(string html, string expected) =>
        Assert.Equal(expected, GivenFeeds.Cleaned(html).MarkdownBody);

    [Theory]
    [InlineData(Rows, true), InlineData("[medlem]Tordis[/medlem]", true), InlineData("[skjema id=”3”]", true)]
    [InlineData("[vc_separator]", true), InlineData("Hun sa [red. anm.] at [1] og […] holder", false)]
    public void the_text_of_the_api_is_in_doubt_if_it_has_a_shortcode(string html, bool isInDoubt) =>
        Assert.Equal(isInDoubt, RenderedPosts.IsTextInDoubt(PostWith(html)));

    [Theory]
    [InlineData(Rows, "<p>Vi åpner.</p>", "Vi åpner.")]
    [InlineData(Rows, Rows, "…")]
    [InlineData("<p>Hei.</p>[kontaktskjema]", "<p>Hei.</p>", "Hei.")]
    [InlineData("<p>Hei.</p>[medlem]Tordis[/medlem]", null, "Hei.\n\n…")]
    [InlineData("[medlem]Tordis[/medlem][borte id=1]", "[borte id=1]", @"\[borte id=1\]")]
    [InlineData("Hei [borte id=1]", "Hei [borte id=1] Les oss!", @"Hei \[borte id=1\]")]
    public void a_text_in_doubt_has_only_what_the_feed_shows(string stored, string? inFeed, string expected)
    {
        var item = inFeed is null ? null : new FeedItem { ContentHtml = inFeed };

        Assert.Equal(expected, BodyOf(RenderedPosts.TakeTextFromFeed(PostWith(stored), item).Item));
    }

    [Theory]
    [InlineData("<p>Vi åpner.</p>", false), InlineData("<div class='elementor-hidden-desktop'></div>", false)]
    [InlineData("<p class='elementor-hidden-mobile'>Vi åpner.</p>", false)]
    [InlineData("<p class='elementor-hidden-desktop'>Tordis</p>", true), InlineData(Rows, true)]
    [InlineData("<ul class='wp-block-latest-posts'></ul>", true)]
    public void only_an_item_with_hidden_parts_counts_as_changed_after_an_upgrade(string html, bool isChanged)
    {
        var earlierDigest = Digest.Of($"Tur\u0001\u0001\u0001{html}\u0001", 16);

        var digest = PolledItemDigests.OriginalDigestOf(new() { Title = "Tur", ContentHtml = html });

        Assert.Equal(isChanged, digest != earlierDigest);
    }

    private static WordPressPost PostWith(string html) =>
        new(Id: 1, "guid", Modified: null, FeaturedId: 0)
        {
            Item = new() { Title = "Tur", ContentHtml = html },
        };

    private static string BodyOf(FeedItem post) =>
        FeedCleaner.CleanPost(post, "Bikuben", "nb", isWholePost: true)!.MarkdownBody;
}
