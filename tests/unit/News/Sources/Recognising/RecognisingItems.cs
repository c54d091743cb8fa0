using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Html.Converting;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Sources.Recognising;

public class RecognisingItems
{
    private const string Text = "Vi inviterer til kafé med levende musikk, og alle som vil kan komme innom oss.";

    [Theory]
    [InlineData("https://www.facebook.com/bikuben/posts/77", "https://m.facebook.com/story.php?story_fbid=77&id=1")]
    [InlineData(
        "https://www.facebook.com/bikuben/posts/77",
        "https://www.facebook.com/permalink.php?story_fbid=77&id=100"
    )]
    [InlineData("https://www.facebook.com/bikuben/posts/77", "https://www.facebook.com/bikuben/posts/kafe-i-kveld/77/")]
    [InlineData("https://www.facebook.com/photo.php?fbid=5", "https://www.facebook.com/bikuben/photos/a.12/5/")]
    [InlineData("https://www.facebook.com/watch/?v=9", "https://www.facebook.com/bikuben/videos/9/")]
    [InlineData("https://example.org/a/?utm_source=x", "https://www.example.org/a")]
    public void equivalent_urls_identify_the_same_item(string one, string other) =>
        Assert.NotEmpty(Common(Item(one, text: "Det ene"), Item(other, text: "Det andre")));

    [Theory]
    [
        InlineData("https://www.facebook.com/bikuben/posts/77", "https://www.facebook.com/bikuben/posts/78"),
        InlineData("https://www.facebook.com/bikuben", "https://www.facebook.com/bikuben")
    ]
    [
        InlineData("https://example.org/", "https://example.org/"),
        InlineData("https://example.org/?p=1", "https://example.org/?p=2"),
        InlineData(
            "https://www.facebook.com/bikuben/posts/pfbid0abc",
            "https://www.facebook.com/bikuben/posts/pfbid0abc"
        )
    ]
    public void different_urls_identify_different_items(string one, string other) =>
        Assert.Empty(Common(Item(one, text: "Det ene"), Item(other, text: "Det andre")));

    [Fact]
    public void a_post_whose_url_changes_is_recognised_by_its_text() =>
        Assert.NotEmpty(
            Common(
                Item("https://www.facebook.com/b/posts/pfbid01", text: $"{Text} 🎶 https://example.org/x"),
                Item("https://www.facebook.com/b/posts/pfbid02", text: $"  {Text.ToUpperInvariant()}!!")
            )
        );

    [Fact]
    public void a_feed_id_identifies_an_item_unless_several_items_share_the_id()
    {
        Assert.NotEmpty(
            Common(
                Item("https://example.org/1", "tag:1", "Det ene"),
                Item("https://example.org/2", "tag:1", "Det andre")
            )
        );
        var both = ItemKeys.Compute(
            [Item("https://example.org/1", "1", "Det ene"), Item("https://example.org/2", "1", "Det andre")],
            "src-a"
        );
        Assert.Empty(both[0].Intersect(both[1]));
    }

    [Theory]
    [InlineData("1", "2")]
    [InlineData(null, null)]
    public void items_that_link_to_the_same_page_stay_separate(string? one, string? other)
    {
        var both = ItemKeys.Compute(
            [
                Item("https://example.org/nytt#1", one, "Det ene"),
                Item("https://example.org/nytt#2", other, "Det andre"),
            ],
            "src-a"
        );
        Assert.Empty(both[0].Intersect(both[1]));
    }

    [Fact]
    public void equal_ids_in_different_feeds_identify_different_items() =>
        Assert.Empty(
            ItemKeys
                .Compute([Item(null, "1", "Det ene")], "src-a")[0]
                .Intersect(ItemKeys.Compute([Item(null, "1", "Det andre")], "src-b")[0])
        );

    [Fact]
    public void an_item_without_url_id_or_text_still_gets_a_key() =>
        Assert.NotEmpty(ItemKeys.Compute([Item(null, null, "")], "src-a")[0]);

    [Theory]
    [InlineData(
        "Vi inviterer alle til senteret for psykisk helse og rus",
        "Psykisk helse og rus: senteret inviterer alle"
    )]
    [InlineData("Kafé på lørdag", "Årsmøte på Bikuben")]
    public void texts_that_share_only_common_words_have_no_event_similarity(string one, string other) =>
        Assert.Equal(0, TextSimilarity.RareWordOverlap(one, other));

    private static CleanItem Item(string? link, string? id = null, string text = Text) =>
        new(id, "Tittel", text, text, LinkCleaner.RemoveTracking(link), null, "nb", [], []);

    private static IEnumerable<ItemKey> Common(CleanItem one, CleanItem other) =>
        ItemKeys.Compute([one], "src-a")[0].Intersect(ItemKeys.Compute([other], "src-a")[0]);
}
