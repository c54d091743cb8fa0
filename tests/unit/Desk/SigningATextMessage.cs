using NetworkBackend.Web.Desk.Activities.Attendance;

namespace NetworkBackend.Tests.Desk;

public class SigningATextMessage
{
    [Theory]
    [InlineData("Kari Nordmann", "Kari"), InlineData(" Ole-Martin  Li", "Ole-Martin"), InlineData("Aga", "Aga")]
    [InlineData("Sagatun resepsjon", null), InlineData("sagatun-vakt", null), InlineData("post@sagatun.no", null)]
    [InlineData("Sagatunvakta", null), InlineData("", null), InlineData(null, null)]
    public void the_signature_is_a_first_name_and_never_the_centres_name(string? account, string? signature) =>
        Assert.Equal(signature, SmsSignature.Choose(account, "Sagatun Brukerstyrt Senter"));
}
