using NetworkBackend.Html;

namespace NetworkBackend.Tests.Texts;

public sealed class ResolvingRelativeLinks
{
    private const string Page = "https://a.example/nytt/kurs/";

    [Theory]
    [InlineData("<A class=x HREF='/p?a=1&amp;b=2'>x</A>", "<A class=x HREF='https://a.example/p?a=1&amp;b=2'>x</A>")]
    [InlineData("<a href=plan.pdf>x</a>", "<a href=https://a.example/nytt/kurs/plan.pdf>x</a>")]
    [InlineData("[x](../tur/ 'Tur')", "[x](https://a.example/nytt/tur/ 'Tur')")]
    [InlineData("[x](//b.example/)", "[x](https://b.example/)")]
    [InlineData("[x](?side=2)", "[x](https://a.example/nytt/kurs/?side=2)")]
    [InlineData("[x][1]\n\n[1]: /om", "[x][1]\n\n[1]: https://a.example/om")]
    public void a_relative_link_is_made_absolute(string text, string expected) =>
        Assert.Equal(expected, RelativeLinks.MakeAbsolute(text, Page));

    [Theory]
    [InlineData("[x](#mer) [x](www.b.example) [x](post@b.example) [x](22 33 44 55) [x](javascript:a)")]
    [InlineData("[1]: Hansen, 2020. Se /om og href=/om")]
    public void a_text_without_a_relative_link_is_unchanged(string text) =>
        Assert.Equal(text, RelativeLinks.MakeAbsolute(text, Page));
}
