using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Web.Desk.Materials;

namespace NetworkBackend.Tests.Files.Desk;

[Collection("desk")]
public class AttachingEverydayFiles(RunningGateway gateway)
{
    [Fact]
    public async Task asks_nothing_about_a_title_that_the_first_page_has_on_two_lines() =>
        Assert.Contains(
            "Saken er publisert",
            await PublishWith("files", "naer-nokon-som-strevar.pdf"),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task says_that_a_photograph_belongs_among_the_pictures() =>
        Assert.Contains(
            "«bal-480.jpg» er et bilde",
            await PublishWith("pictures", "bal-480.jpg"),
            StringComparison.Ordinal
        );

    private async Task<string> PublishWith(string folder, string name)
    {
        NamedFile file = new(
            await File.ReadAllBytesAsync(Path.Combine(AppContext.BaseDirectory, "demo", folder, name)),
            name
        );
        using var kari = await Visitor.For(gateway, await gateway.Centre());
        await kari.Follow("Skriv en sak");
        await kari.Press("Publiser", ("tittel-nb", "Hefte"), ("tekst-nb", "Les det."), (FileUploads.New, file));
        return kari.Text;
    }
}
