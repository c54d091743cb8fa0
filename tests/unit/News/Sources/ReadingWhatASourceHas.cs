using System.Text;
using NetworkBackend.Sources;

namespace NetworkBackend.Tests.Sources;

/// <summary>What a source's settings and habits have to do with when its items came out.</summary>
public class ReadingWhatASourceHas
{
    [Theory]
    [InlineData("nb", "2025-05-17T07:30:00Z")]
    [InlineData("en", "2025-05-17T09:30:00Z")]
    public void a_time_without_a_zone_gets_the_zone_of_the_sources_language(string language, string expected) =>
        Assert.Equal(
            At(expected),
            Assert
                .Single(
                    Read(
                        GivenFeeds.Rss(
                            GivenFeeds.Item("Tog", "Vi går i tog.", "<pubDate>17. mai 2025 kl. 09.30</pubDate>")
                        ),
                        language
                    ).NewOrChangedItems
                )
                .Published
        );

    [Fact]
    public void a_norwegian_source_uses_oslo_time_even_if_the_feed_declares_english() =>
        Assert.Equal(
            At("2025-05-17T07:30:00Z"),
            Assert
                .Single(
                    Read(
                        GivenFeeds.Rss(
                            GivenFeeds.Item("Tog", "Vi går i tog.", "<pubDate>2025-05-17 09:30:00</pubDate>"),
                            "<title>Nytt</title><language>en-US</language>"
                        )
                    ).NewOrChangedItems
                )
                .Published
        );

    [Fact]
    public void an_atom_entry_without_a_publication_date_uses_its_updated_date()
    {
        var result = Read(
            $"<feed xmlns=\"http://www.w3.org/2005/Atom\">{Entry("1", "2026-10-01T08:00:00Z")}{Entry("2", "2026-10-08T08:00:00Z")}{Entry("3", "2026-10-15T08:00:00Z")}</feed>"
        );
        Assert.Equal(
            [At("2026-10-01T08:00:00Z"), At("2026-10-08T08:00:00Z"), At("2026-10-15T08:00:00Z")],
            result.NewOrChangedItems.Select(it => it.Published!.Value)
        );
        Assert.Equal(At("2026-10-15T08:00:00Z"), result.NextPollRecord.Times[0]);
    }

    [Fact]
    public void a_json_feed_item_without_a_publication_date_uses_its_modified_date() =>
        Assert.Equal(
            At("2026-10-01T08:00:00Z"),
            Assert
                .Single(
                    Read(
                        """{ "version": "https://jsonfeed.org/version/1.1", "title": "Nytt", "items": [ { "id": "1", "content_text": "Vi går i tog.", "date_modified": "2026-10-01T08:00:00Z" } ] }"""
                    ).NewOrChangedItems
                )
                .Published
        );

    private static string Entry(string id, string updated) =>
        $"<entry><id>tag:{id}</id><title>Nr {id}</title><updated>{updated}</updated></entry>";

    private static DateTimeOffset At(string time) =>
        DateTimeOffset.Parse(time, System.Globalization.CultureInfo.InvariantCulture);

    private static SourcePollResult Read(string feed, string language = "nb") =>
        SourceReader.ReadHubDelivery(
            new("src-a"),
            new(GivenFeeds.Address.AbsoluteUri, "Nettsiden", language, false),
            "Bikuben",
            PollRecord.None,
            Encoding.UTF8.GetBytes(feed),
            null,
            GivenFeeds.Now
        );
}
