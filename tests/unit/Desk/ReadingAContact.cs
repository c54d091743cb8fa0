using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Tests.Desk;

public class ReadingAContact
{
    [Theory]
    [InlineData("liv@example.org 912 34 567", "liv@example.org", "912 34 567")]
    [InlineData("+47 91234567, liv@example.org", "liv@example.org", "+47 91234567")]
    [InlineData("liv@example.org eller 91234567", "liv@example.org", "91234567")]
    [InlineData("liv@example.org/91234567", "liv@example.org", "91234567")]
    [InlineData("91234567@example.org", "91234567@example.org", null)]
    [InlineData("Liv <liv@example.org>", "liv@example.org", null)]
    [InlineData("912 34 567", null, "912 34 567")]
    [InlineData(" ", null, null)]
    public void one_field_can_have_an_address_a_number_or_both(string typed, string? email, string? phone) =>
        Assert.Equal(new TypedContact(email, phone), TypedContact.Parse(typed));
}
