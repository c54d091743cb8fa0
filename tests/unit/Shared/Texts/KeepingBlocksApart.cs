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
    public void separates_words_where_a_browser_does(string html, string expected) =>
        Assert.Equal(expected, HtmlSanitizer.SanitizeHtml(html));

    [Fact]
    public void names_pasted_pictures_but_no_emoji_or_tracker() =>
        Assert.Equal(
            ["Et bål", "på tur.jpg", ""],
            HtmlPictures.DisplayNamesIn(
                """<img alt="Et bål"><img src="https://a.example/på tur.jpg"><img><img alt="🎉"><img width=1>"""
            )
        );
}
