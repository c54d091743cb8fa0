using System.Text;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Sources;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Tests.Sources;

/// <summary>What of a source's document its centre hears of, after another that was read before.</summary>
public class ReadingWhatChanged
{
    private static readonly PollRecord beforeItemsWereKept = PollRecord.None with
    {
        Succeeded = GivenFeeds.Now.AddHours(-1),
        Digest = "x",
        Address = GivenFeeds.Address.AbsoluteUri,
    };

    [Fact]
    public void items_with_the_same_link_and_text_but_different_ids_are_all_reported()
    {
        var result = Read(
            PollRecord.None,
            Item("1", "Yoga", "/nytt") + Item("2", "Kor", "/nytt") + Item("3", "Yoga", "/nytt")
        );
        Assert.Equal(
            (3, 0),
            (result.NewOrChangedItems.Select(it => it.Keys[0]).Distinct().Count(), result.NextPollRecord.Dropped.Length)
        );
    }

    [Fact]
    public void only_new_and_changed_items_are_reported()
    {
        var first = Read(PollRecord.None, Item("1", "Yoga") + Item("2", "Kor"));
        var second = Read(
            first.NextPollRecord,
            "<!-- et sted -->" + Item("1", "Yoga") + Item("2", "Korøvelse") + Item("3", "Tur")
        );
        Assert.Equal(["Korøvelse", "Tur"], second.NewOrChangedItems.Select(it => it.Text.Title).Order());
    }

    [Fact]
    public void an_item_listed_twice_is_reported_once_and_recorded_as_repeated()
    {
        var result = Read(PollRecord.None, Item("1", "Yoga") + Item("1", "Yoga"));
        Assert.Single(result.NewOrChangedItems);
        Assert.Equal([DropCodes.Repeated], result.NextPollRecord.Dropped.Select(it => it.Code));
    }

    [Fact]
    public void items_whose_ids_change_on_every_poll_are_recognised()
    {
        var first = Read(PollRecord.None, Item("a1", "Yoga") + Item("a2", "Kor"));
        var second = Read(first.NextPollRecord, Item("b1", "Yoga") + Item("b2", "Kor"));
        Assert.All(second.NewOrChangedItems, it =>
            Assert.Contains(it.Keys, key => first.NewOrChangedItems.Any(old => old.Keys[0] == key))
        );
    }

    [Theory]
    [InlineData("Mon, 05 Oct 2026 07:00:00 +0000", "Mon, 12 Oct 2026 07:00:00 +0000"), InlineData("", "")]
    public void this_weeks_invitation_is_a_different_item_from_last_weeks(string last, string now)
    {
        var first = Read(PollRecord.None, Item("uke-41", "Åpent hus", "/nytt", last));
        var second = Read(first.NextPollRecord, Item("uke-42", "Åpent hus", "/nytt", now));
        Assert.DoesNotContain(first.NewOrChangedItems.Single().Keys[0], second.NewOrChangedItems.Single().Keys);
    }

    [Fact]
    public void items_carry_their_words_for_comparison_only_in_the_first_poll_after_an_upgrade()
    {
        var first = Read(beforeItemsWereKept, Item("1", "Yoga"));
        Assert.Equal("Yoga\nMeld deg på i resepsjonen.", first.NewOrChangedItems.Single().Words);
        Assert.All(Read(first.NextPollRecord, Item("1", "Yoga på mandag")).NewOrChangedItems, it =>
            Assert.Null(it.Words)
        );
    }

    [Fact]
    public void an_item_pushed_by_a_hub_does_not_replace_the_record_of_known_items()
    {
        var first = Read(PollRecord.None, Item("1", "Yoga"));
        var told = SourceReader.ReadHubDelivery(
            new("src-a"),
            Settings,
            "Bikuben",
            first.NextPollRecord,
            Bytes(Item("2", "Kor")),
            null,
            GivenFeeds.Now
        );
        Assert.Empty(Read(told.NextPollRecord, Item("1", "Yoga") + Item("2", "Kor")).NewOrChangedItems);
        Assert.Null(
            SourceReader
                .ReadHubDelivery(
                    new("src-a"),
                    Settings,
                    "Bikuben",
                    beforeItemsWereKept,
                    Bytes(Item("2", "Kor")),
                    null,
                    GivenFeeds.Now
                )
                .NextPollRecord.Items
        );
    }

    private static SourceSettings Settings => new(GivenFeeds.Address.AbsoluteUri, "Nettsiden", "nb", false);

    private static string Item(
        string id,
        string title,
        string? path = null,
        string date = "Mon, 05 Oct 2026 07:00:00 +0000"
    ) =>
        GivenFeeds.Item(
            title,
            "Meld deg på i resepsjonen.",
            $"<link>https://example.org{path ?? $"/{id}"}</link><guid isPermaLink=\"false\">{id}</guid>{(date.Length > 0 ? $"<pubDate>{date}</pubDate>" : "")}"
        );

    private static byte[] Bytes(string items) => Encoding.UTF8.GetBytes(GivenFeeds.Rss(items));

    /// <summary>A whole document, as its server gives it.</summary>
    private static SourcePollResult Read(PollRecord before, string items) =>
        SourceReader.ParseContent(
            new("src-a"),
            Settings,
            "Bikuben",
            before,
            new FetchResult.Content(Bytes(items), null, null, null, GivenFeeds.Address, [], null, null),
            GivenFeeds.Now
        );
}
