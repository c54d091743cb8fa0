using NetworkBackend.Web.Desk.Forms;

namespace NetworkBackend.Tests.Desk;

public class TypingAWebAddress
{
    [Theory]
    [InlineData("skjema.example/kurs")]
    [InlineData("www.blåkors.example")]
    [InlineData("video.example/@senteret")]
    [InlineData("skjema.example:8443?til=https://senteret.example")]
    public void adds_the_scheme_before_a_host_name(string typed) =>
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
    public void leaves_everything_else_as_it_is(string typed) => Assert.Equal(typed, TypedAddress.WithScheme(typed));
}
