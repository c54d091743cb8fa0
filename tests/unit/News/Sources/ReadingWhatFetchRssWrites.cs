using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Sources;

/// <summary>Feeds that FetchRSS made of the pages of three centres.</summary>
public class ReadingWhatFetchRssWrites
{
    [Fact]
    public void the_three_entries_of_the_rom_agder_feed_give_two_distinct_items()
    {
        var (items, keys) = Read("rom-agder", "ROM-Agder");
        Assert.Equal(
            [
                "Suppa er varm fra klokka tolv, og døra er åpen for alle.",
                "Suppa er varm fra klokka tolv, og døra er åpen for alle.",
                "ROM-Agder er med på Verdensdagen for psykisk helse sammen med mange gode samarbeidspartnere.",
            ],
            items.Select(it => it.Title)
        );
        Assert.Equal(2, keys.Select(it => it[0]).Distinct().Count());
        Assert.Equal("Suppa er varm fra klokka tolv, og døra er åpen for alle. 🍲", items[0].MarkdownBody);
    }

    [Fact]
    public void the_bikuben_feed_gives_one_item_with_a_clean_title_and_body()
    {
        var (items, _) = Read("bikuben", "Bikuben Regionalt Brukerstyrt senter");
        var item = Assert.Single(items);
        Assert.Equal("Kurs i selvstyrking på nyåret & plass til flere", item.Title);
        Assert.Equal(
            "Kurs i selvstyrking på nyåret & plass til flere. Meld deg på innen 15. desember. […]",
            item.MarkdownBody
        );
    }

    [Fact]
    public void the_varres_feed_gives_one_item_with_its_picture()
    {
        var (items, _) = Read("varres", "Vårres regionalt brukerstyrt senter");
        Assert.Equal(
            (
                "I dag står vi på stand på arrangementet Verdensdagen for psykisk helse på Nidaros DPS.",
                "https://scontent.example/501_n.jpg"
            ),
            (Assert.Single(items).Title, items[0].PictureUrls.Single())
        );
    }

    [Fact]
    public void no_title_or_body_mentions_fetchrss()
    {
        foreach (var name in (string[])["rom-agder", "bikuben", "varres"])
        {
            Assert.All(Read(name, "X").Items, it =>
                Assert.DoesNotContain("fetchrss", it.MarkdownBody + it.Title, StringComparison.OrdinalIgnoreCase)
            );
        }
    }

    [Fact]
    public void a_varres_post_is_a_possible_duplicate_of_the_centres_own_update_on_the_event()
    {
        const string own =
            "Verdensdagen for psykisk helse\nVårres står på stand på Nidaros DPS 10. oktober. Kom innom for vafler og en prat.";
        var (items, _) = Read("varres", "Vårres regionalt brukerstyrt senter");
        Assert.InRange(TextSimilarity.RareWordOverlap(items[0].PlainBody, own), TextSimilarity.Asked, 1);
    }

    private static (IReadOnlyList<CleanItem> Items, IReadOnlyList<IReadOnlyList<ItemKey>> Keys) Read(
        string name,
        string centre
    )
    {
        var feed = FeedCleaner.Clean(GivenFeeds.Read(GivenFeeds.FetchRss(name)), centre, "nb");
        return (feed.Items, [.. ItemKeys.Compute(feed.Items, "src-x").Select(it => (IReadOnlyList<ItemKey>)it)]);
    }
}
