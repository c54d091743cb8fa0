using NetworkBackend.Web.Desk.Forms;

namespace NetworkBackend.Tests.Desk;

public class TypingAWebAddress
{
    [Theory]
    [InlineData("skjema.example/kurs")]
    [InlineData("www.blåkors.example")]
    [InlineData("video.example/@senteret")]
    [InlineData("skjema.example:8443?til=https://senteret.example")]
    public void a_bare_host_name_gets_the_https_scheme(string typed) =>
        Assert.Equal($"https://{typed}", TypedAddress.WithScheme(typed));

    [Theory]
    [InlineData("http://skjema.example")]
    [InlineData("kari.nordmann@senteret.example")]
    [InlineData("mailto:post@senteret.example")]
    [InlineData("40000000")]
    [InlineData("40.00.00.00")]
    [InlineData("tlf.40000000")]
    [InlineData("Dagsavisen")]
    [InlineData("se senteret.example")]
    public void a_text_that_is_not_a_bare_host_name_is_unchanged(string typed) =>
        Assert.Equal(typed, TypedAddress.WithScheme(typed));
}
