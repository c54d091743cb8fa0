using NetworkBackend.Formats.FeedParsing.Cleaning;

namespace NetworkBackend.Tests.Sources.Cleaning;

public class KeepingFilesAndPictures
{
    [Theory]
    [InlineData("<img src='data:image/gif;base64,R0lG' data-src='/tur.jpg'>")]
    [InlineData("<img src='/grey.gif' data-lazy-src='/tur.jpg'><noscript><img src='/tur.jpg'></noscript>")]
    [InlineData("<img srcset='/w_300,h_200/tur.jpg 300w,/tur.jpg 1200w, /800.jpg 800w'>")]
    [InlineData("<img src='' data-srcset='/small.jpg, /tur.jpg 1.5x'>")]
    [InlineData("<img src='/tur.jpg' data-src='javascript:x'>")]
    [InlineData("<picture><source srcset='/tur.jpg'><img></picture>")]
    public void a_lazy_loaded_picture_is_found(string html) =>
        Assert.Equal(
            "https://example.org/tur.jpg",
            Assert.Single(GivenFeeds.Cleaned($"<p>Tekst</p>{html}").PictureUrls)
        );

    [Theory]
    [InlineData("<enclosure url='/tur.jpg'/>")]
    [InlineData("<media:thumbnail xmlns:media='http://search.yahoo.com/mrss/' url='/tur.jpg'/>")]
    [InlineData("<itunes:image xmlns:itunes='http://www.itunes.com/dtds/podcast-1.0.dtd' href='/tur.jpg'/>")]
    public void a_picture_in_a_separate_feed_element_is_found(string element)
    {
        var item = Cleaned("Tekst", element);
        Assert.Equal(("Tekst", "https://example.org/tur.jpg"), (item.MarkdownBody, Assert.Single(item.PictureUrls)));
    }

    [Theory]
    [InlineData(
        "",
        "<enclosure url='/program.pdf' type='application/pdf'/>",
        "[program.pdf](<https://example.org/program.pdf>)"
    )]
    [InlineData("", "<enclosure url='/a.mp3'/>", "[a.mp3](<https://example.org/a.mp3>)")]
    [InlineData("", "<enclosure url='/hent?id=1' title='*Plan*'/>", @"[\*Plan\*](<https://example.org/hent?id=1>)")]
    [InlineData("<a href='/a.pdf'>Plan</a>", "<enclosure url='/a.pdf'/>", "[Plan](<https://example.org/a.pdf>)")]
    [InlineData("<audio><source src='/a.mp3'></audio>", "", "[a.mp3](<https://example.org/a.mp3>)")]
    [InlineData("<audio src='/a.mp3'></audio>", "<enclosure url='/a.mp3' type='audio/mpeg'/>", "")]
    [InlineData(
        "<iframe src='https://www.youtube.com/embed/abc?rel=0'></iframe>",
        "",
        "<https://www.youtube.com/watch?v=abc>"
    )]
    [InlineData(
        "<iframe src='https://ads.example/1'></iframe><video hidden src='/a.mp4'></video>",
        "<enclosure url='javascript:x'/>",
        ""
    )]
    public void each_attached_or_embedded_file_is_linked_once(string html, string element, string link) =>
        Assert.Equal($"Tekst\n\n{link}".TrimEnd(), Cleaned($"<p>Tekst</p>{html}", element).MarkdownBody);

    private static CleanItem Cleaned(string html, string element) =>
        Assert.Single(
            GivenFeeds
                .Clean(GivenFeeds.Rss(GivenFeeds.Item("Tittel", html, $"<link>https://example.org/1</link>{element}")))
                .Items
        );
}
