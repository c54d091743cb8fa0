using System.Text;

namespace NetworkBackend.Tests.Requests;

[Collection("site")]
public class ReadingThePrivacyPage(RunningGateway gateway)
{
    [Theory]
    [InlineData("/personvern", "Hvem har ansvaret?", "samtykke", "klage til", "Sikkerhetskopier")]
    [InlineData("/nn/personvern", "Kven har ansvaret?", "samtykke", "klage til", "Tryggingskopiar")]
    public async Task the_privacy_page_names_controller_legal_basis_complaint_authority_and_backup_retention(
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

    [Theory]
    [InlineData("/personvern", "referat og gruppearbeid. Den kan alle lese.")]
    [InlineData("/nn/personvern", "referat og gruppearbeid. Han kan alle lese.")]
    [InlineData("/en/personvern", "the minutes and group work, which anyone can read.")]
    public async Task the_privacy_page_says_that_reports_are_public(string path, string sentence)
    {
        var page = await gateway.Public.Get(path, ("Accept", "text/html")).IsStatus(200);

        Assert.Contains(sentence, Encoding.UTF8.GetString(page.Body), StringComparison.Ordinal);
    }
}
