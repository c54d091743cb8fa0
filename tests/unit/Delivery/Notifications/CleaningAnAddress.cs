using NetworkBackend.Api.Activities;
using NetworkBackend.Notifications;

namespace NetworkBackend.Tests.Notifications;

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
    public void the_email_address_is_extracted_from_pasted_text(string typed) =>
        Assert.Equal("kari@senteret.example", EmailAddress.Clean(typed));

    [Theory]
    [InlineData("kari nordmann@senteret.example")]
    [InlineData("a@senteret.example, b@senteret.example")]
    [InlineData("<a@senteret.example> <b@senteret.example>")]
    [InlineData("o'brien@senteret.example")]
    [InlineData("")]
    public void an_ambiguous_or_already_clean_address_is_left_unchanged(string typed) =>
        Assert.Equal(typed, EmailAddress.Clean(typed));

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
    public void a_malformed_email_address_is_rejected(string typed) => Assert.False(EmailAddress.IsPossible(typed));

    [Theory]
    [
        InlineData("o'brien+kurs@senteret.example"),
        InlineData("bjørn.ødegård@blåbær.no"),
        InlineData("k@a.b.kommune.no"),
        InlineData("kari@xn--p1ai.xn--p1ai")
    ]
    public void an_unusual_but_valid_email_address_is_accepted(string typed) =>
        Assert.True(EmailAddress.IsPossible(typed));

    [Theory, InlineData("kari@example.c"), InlineData("mailto:kari%20n@example.no")]
    public void the_api_still_accepts_doubtful_addresses_in_a_registration(string sent) =>
        Assert.Null(
            new RegistrationRequest
            {
                Mode = default,
                Name = "Kari",
                Email = sent,
            }.Validate()
        );
}
