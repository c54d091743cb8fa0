namespace NetworkBackend.Tests.Sources.Cleaning;

public class ImportingLinksFromOutlook
{
    private const string Target = "https://kurs.example/a.mp3";

    private const string Wrapped =
        "https://eur03.safelinks.protection.outlook.com/?url=https%3A%2F%2Fkurs.example%2Fa.mp3"
        + "&amp;data=05%7C02%7Ctone%40post.example&amp;reserved=0";

    [Fact]
    public void a_title_and_an_enclosure_lose_the_reader()
    {
        const string Enclosure = $"<enclosure url='{Wrapped}' type='audio/mpeg'/>";
        var feed = GivenFeeds.Rss(GivenFeeds.Item($"Hør {Wrapped}", "Ny episode.", Enclosure));

        var item = Assert.Single(GivenFeeds.Clean(feed).Items);

        Assert.Equal(($"Hør {Target}", "Ny episode."), (item.Title, item.MarkdownBody));
        Assert.Equal(Target, Assert.Single(item.MediaLinks).Url);
    }
}
