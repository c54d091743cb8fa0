using NetworkBackend.Tests.Desk;
using NetworkBackend.Web.Desk.Materials;

namespace NetworkBackend.Tests.Files.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class AttachingEverydayFiles(RunningGateway gateway)
{
    [Fact]
    public async Task a_pdf_title_on_two_lines_triggers_no_personal_data_warning() =>
        Assert.Contains(
            "Saken er publisert",
            await PublishWith("files", "naer-nokon-som-strevar.pdf"),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task a_photograph_attached_as_a_file_is_identified_as_a_picture() =>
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
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        await kari.Press("Publiser", ("tittel-nb", "Hefte"), ("tekst-nb", "Les det."), (FileUploads.New, file));
        return kari.Text;
    }
}
