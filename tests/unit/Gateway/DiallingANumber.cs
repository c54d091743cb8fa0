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
    [InlineData("900 00 006 (9-15)", "+4790000006")]
    [InlineData("47 900 00 007", "+4790000007")]
    [InlineData("4790000007", "+4790000007")]
    [InlineData("(47) 22 00 00 05 (9-15)", "+4722000005")]
    [InlineData("47 900 00 007 22 00 00 05", "+4790000007")]
    [InlineData("479 00 000", "+4747900000")]
    [InlineData("479 00 000 22 00 00 05", "+4747900000")]
    public void only_the_first_phone_number_in_a_text_is_dialled(string written, string dialled) =>
        Assert.Equal(dialled, DialledNumber.ExtractFirstNumber(written));

    [Theory]
    [InlineData("48 500 000 001", "48500000001")]
    [InlineData("900 000 001", "900000001")]
    [InlineData("47 900 00 00", "479000000")]
    [InlineData("+47 900 000 001", "+47900000001")]
    public void a_longer_number_is_not_cut_to_a_strangers_eight_digits(string written, string dialled) =>
        Assert.Equal(dialled, DialledNumber.ExtractFirstNumber(written));
}
