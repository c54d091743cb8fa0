using NetworkBackend.Web.Desk.SignIn;

namespace NetworkBackend.Tests.Desk;

public class PastingASignInLink
{
    private const string Id = "5f0123456789abcdef012345";
    private const string Secret = "abcdefghijklmnopqrstuvwxyz234567";
    private const string Code = $"rbs_{Id}_{Secret}";

    [Theory]
    [InlineData(Code)]
    [InlineData($"Logg inn: <https://network.example/logg-inn?kode={Code}>.")]
    [InlineData($"https://network.example/logg-inn?kode={Code}Lenken virker til")]
    [InlineData(
        $"https://safelinks.example/?url=https%3A%2F%2Fnetwork.example%2Flogg-inn%3Fkode%3D{Code}&data=05%7C02"
    )]
    [InlineData($"https://filter.example/?u=logg-inn%253Fkode%253Drbs%255F{Id}%255f{Secret}%26data")]
    [InlineData($"https://urldefense.example/v2/url?u=https-3A__network.example-3Fkode-3Drbs-5F{Id}-5F{Secret}&d=Dw")]
    [InlineData($"https://urldefense.example/v3/__https://network.example/logg-inn?kode={Code}__;!!Ab_c$")]
    public void the_code_is_found_in_a_wrapped_link(string pasted) =>
        Assert.Equal(Code, PastedLink.ExtractCode(pasted));

    [Fact]
    public void a_truncated_link_gives_no_code() => Assert.Empty(PastedLink.ExtractCode(Code[..^1]));
}
