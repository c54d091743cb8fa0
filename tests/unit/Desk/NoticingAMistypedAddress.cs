using NetworkBackend.Web.SignUps;

namespace NetworkBackend.Tests.Desk;

public class NoticingAMistypedAddress
{
    [Theory]
    [
        InlineData("kari@gmial.com", "kari@gmail.com"),
        InlineData("kari@gmail.con", "kari@gmail.com"),
        InlineData("kari@gamil.com", "kari@gmail.com")
    ]
    [
        InlineData("kari@gmail.no", "kari@gmail.com"),
        InlineData("kari@hotmial.com", "kari@hotmail.com"),
        InlineData("kari@onlin.no", "kari@online.no")
    ]
    [InlineData("lise@gmail", "lise@gmail.com"), InlineData("lise@hotmial", "lise@hotmail.com")]
    public void a_mistyped_email_address_gets_a_suggested_correction(string typed, string meant) =>
        Assert.Equal(meant, MistypedAddress.SuggestCorrection(typed));

    [Theory]
    [
        InlineData("kari@gmail.com"),
        InlineData("kari@mail.com"),
        InlineData("kari@senteret.example"),
        InlineData("kari@live.se")
    ]
    [InlineData(null), InlineData("@")]
    public void a_plausible_email_address_gets_no_suggestion(string? typed) =>
        Assert.Null(MistypedAddress.SuggestCorrection(typed));
}
