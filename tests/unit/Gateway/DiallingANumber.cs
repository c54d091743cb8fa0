using NetworkBackend.Html;

namespace NetworkBackend.Tests.Gateway;

public class DiallingANumber
{
    [Theory]
    [InlineData("900 00 001", "+4790000001")]
    [InlineData("(+47) 900 00 004", "+4790000004")]
    [InlineData("0047 90000003", "+4790000003")]
    [InlineData("900 00 005 / 22 00 00 05", "+4790000005")]
    [InlineData("900 00 005 22 00 00 05", "+4790000005")]
    [InlineData("+47 22 00 00 05 linje 12", "+4722000005")]
    [InlineData("900 00 006 (etter kl. 16)", "+4790000006")]
    [InlineData("mor: 90000009", "+4790000009")]
    [InlineData("116 123", "116123")]
    [InlineData("02800", "02800")]
    [InlineData("+46 8 123 456 78", "+46812345678")]
    [InlineData("0046 8 123 456 78", "+46812345678")]
    [InlineData("ring meg", "")]
    public void only_the_first_phone_number_in_a_text_is_dialled(string written, string dialled) =>
        Assert.Equal(dialled, DialledNumber.ExtractFirstNumber(written));
}
