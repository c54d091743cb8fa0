using NetworkBackend.Api.Activities;
using NetworkBackend.Attention;

namespace NetworkBackend.Tests.Attention;

/// <summary>E-mail addresses as people type and paste them.</summary>
public class CleaningAnAddress
{
    [Theory]
    [InlineData("kari@senteret.example")]
    [InlineData("kari@senteret.example ")]
    [InlineData("\u00A0kari@senteret.example\r\n")]
    [InlineData("kari@sen\u200Bteret.example")]
    [InlineData("mailto:kari@senteret.example")]
    [InlineData("MAILTO:kari%40senteret.example?subject=Hei")]
    [InlineData("Kari Nordmann <kari@senteret.example>")]
    [InlineData("\"Nordmann, Kari\" <kari@senteret.example>")]
    [InlineData("<mailto:kari@senteret.example>;")]
    [InlineData("kari@senteret.example,")]
    [InlineData("kari@senteret.example.")]
    [InlineData("'kari@senteret.example'")]
    [InlineData("«kari@senteret.example»")]
    [InlineData("(kari@senteret.example).")]
    public void finds_the_address_in_what_is_pasted(string typed) =>
        Assert.Equal("kari@senteret.example", EmailAddress.Clean(typed));

    [Theory]
    [InlineData("kari nordmann@senteret.example")]
    [InlineData("a@senteret.example, b@senteret.example")]
    [InlineData("<a@senteret.example> <b@senteret.example>")]
    [InlineData("o'brien@senteret.example")]
    [InlineData("")]
    public void guesses_nothing(string typed) => Assert.Equal(typed, EmailAddress.Clean(typed));

    [Theory]
    [
        InlineData("kari@example..no"),
        InlineData("kari.@example.no"),
        InlineData(".kari@example.no"),
        InlineData("kari@example.c")
    ]
    [
        InlineData("kari@gmail,com"),
        InlineData("kari@gmail"),
        InlineData("kari@@example.no"),
        InlineData("kari @example.no")
    ]
    [InlineData("kari@example.no\nBcc: a@example.no"), InlineData("e-post:kari@example.no")]
    public void knows_what_no_address_can_be(string typed) => Assert.False(EmailAddress.IsPossible(typed));

    [Theory]
    [
        InlineData("o'brien+kurs@senteret.example"),
        InlineData("bjørn.ødegård@blåbær.no"),
        InlineData("k@a.b.kommune.no"),
        InlineData("kari@xn--p1ai.xn--p1ai")
    ]
    public void takes_unusual_ones(string typed) => Assert.True(EmailAddress.IsPossible(typed));

    [Theory, InlineData("kari@example.c"), InlineData("mailto:kari%20n@example.no")]
    public void refuses_nothing_new_in_the_API(string sent) =>
        Assert.Null(
            new RegistrationRequest
            {
                Mode = default,
                Name = "Kari",
                Email = sent,
            }.Validate()
        );
}
