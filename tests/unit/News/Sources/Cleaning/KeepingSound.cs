using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Sources.Cleaning;

public class KeepingSound
{
    [Theory]
    [InlineData("12:30", 750)]
    [InlineData("1:02:03", 3723)]
    [InlineData("90", 90)]
    [InlineData("kort", null)]
    [InlineData("1:2:3:4", null)]
    public void an_audio_enclosure_keeps_its_duration_and_size(string duration, int? seconds)
    {
        var feed = GivenFeeds.Read(
            $"""
            <rss version="2.0" xmlns:itunes="http://www.itunes.com/dtds/podcast-1.0.dtd"><channel><title>Radio</title><item>
            <title>Episode 1</title><description>Vi snakker om håp.</description><itunes:duration>{duration}</itunes:duration>
            <enclosure url="https://lyd.example/1.mp3" length="12000000" type="audio/mpeg"/><enclosure url="https://lyd.example/1.jpg" type="image/jpeg"/>
            </item></channel></rss>
            """
        );

        var item = Assert.Single(FeedCleaner.Clean(feed, "KBT", "nb").Items);

        Assert.Equal(
            new MediaLink(MediaKind.Sound, "https://lyd.example/1.mp3", seconds, null, "audio/mpeg", 12_000_000),
            Assert.Single(item.MediaLinks)
        );
    }
}
