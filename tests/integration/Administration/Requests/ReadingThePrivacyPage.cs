using System.Text;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Requests;

[Collection("site")]
public class ReadingThePrivacyPage(RunningGateway gateway)
{
    [Theory]
    [InlineData("/personvern", "Hvem har ansvaret?", "samtykke", "klage til", "Sikkerhetskopier")]
    [InlineData("/nn/personvern", "Kven har ansvaret?", "samtykke", "klage til", "Tryggingskopiar")]
    public async Task says_who_is_responsible_on_which_basis_where_to_complain_and_what_backups_keep(
        string path,
        params string[] said
    )
    {
        var page = Encoding.UTF8.GetString(
            (await gateway.Public.Get(path, ("Accept", "text/html"))).IsStatus(200).Body
        );

        Assert.All([.. said, "https://www.datatilsynet.no/"], it =>
            Assert.Contains(it, page, StringComparison.Ordinal)
        );
    }
}
