using NetworkBackend.Html;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

public class KeepingBlocksApart
{
    [Theory]
    [InlineData("<div>Utsikt</div><div>Toppen</div>", "Utsikt<br>Toppen")]
    [InlineData("Utsikt<section><div><b>Toppen</b></div></section>ned", "Utsikt<br><b>Toppen</b><br>ned")]
    [InlineData("<figure><img alt=Utsikt><figcaption>Toppen</figcaption></figure>", "Utsikt<br>Toppen")]
    [InlineData("<details><summary>Utsikt</summary>Toppen</details>", "Utsikt<br>Toppen")]
    [InlineData("Se <img alt=Utsikt><img alt=Toppen>.", "Se Utsikt Toppen.")]
    [InlineData("<div><p>Utsikt</p></div><div><p>Toppen</p></div>", "<p>Utsikt</p><p>Toppen</p>")]
    [InlineData("<span>Ut</span><span>sikt</span>", "Utsikt")]
    public void html_blocks_separate_words_as_in_a_browser(string html, string expected) =>
        Assert.Equal(expected, HtmlSanitizer.SanitizeHtml(html));

    [Fact]
    public void pasted_pictures_are_named_but_emoji_and_tracking_pixels_are_not() =>
        Assert.Equal(
            ["Et bål", "på tur.jpg", ""],
            HtmlPictures.DisplayNamesIn(
                """<img alt="Et bål"><img src="https://a.example/på tur.jpg"><img><img alt="🎉"><img width=1>"""
            )
        );
}
