using System.Text;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;
using NetworkBackend.Tests.Updates.Desk;

namespace NetworkBackend.Tests.Files.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class SeeingWhatOthersAttach(RunningGateway gateway)
{
    [Fact]
    public async Task an_invited_centre_sees_every_attachment_and_a_list_of_attachment_changes()
    {
        var other = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        using var asked = await Visitor.SignInAt(gateway, other);
        await writer.Follow("Skriv en sak");
        var itemPath = $"/desk/{other}/saker/{writer.CurrentId}";
        await writer.Press(
            "Forhåndsvis",
            ("tittel-nb", "Om rus"),
            ("tekst-nb", "Les."),
            ("fil", File("plan.pdf")),
            ("spor", other)
        );
        Assert.Contains("plan.pdf", writer.Page.QuerySelector(".preview")!.TextContent, StringComparison.Ordinal);
        await writer.Press("Lagre uten å publisere");
        var message = Uri.UnescapeDataString(writer.Page.QuerySelector("a[href^='sms:']")!.GetAttribute("href")!);
        Assert.EndsWith(
            $"body=Hei! Vi har et spørsmål til dere: {writer.Origin}/desk",
            message,
            StringComparison.Ordinal
        );
        await asked.Open(itemPath);
        await asked.Follow("plan.pdf");
        Assert.Equal("%PDF-1.4 plan.pdf", asked.Page.Body!.TextContent);
        await asked.Open(itemPath);
        await asked.Press("Ja, vi står bak");

        await writer.Open(writer.Address);
        await writer.Press("Publiser", ("fil", File("budsjett.pdf")), ("endring", "retting"));
        await writer.Press("Dette kan stå, publiser"); // the file has no text that could be checked
        Assert.Equal(["Ny fil: budsjett.pdf"], await Changes());
        await writer.Press(
            "Lagre endringen",
            ("uten-fil", Typist.ValueOf(writer, "fil-id")),
            ("bilde", WritingTogether.Picture()),
            ("alt", "Et bål"),
            ("lenke-0", "https://film.example/1"),
            ("endring", "retting")
        );
        Assert.Equal(
            [
                "Nytt bilde.",
                "Ny fil: budsjett.pdf",
                "Tatt bort: plan.pdf",
                "Ny eller endret lenke: https://film.example/1",
            ],
            await Changes()
        );

        await writer.Press(
            "Lagre endringen",
            ("uten-fil", Typist.ValueOf(writer, "fil-id")),
            ("slett-gammelt", "on"),
            ("endring", "retting")
        );
        Assert.Contains("Tatt bort: en fil", await Changes());
        asked.ShowsNo("plan.pdf");

        async Task<IEnumerable<string>> Changes()
        {
            await asked.Open(itemPath);
            return asked.Page.QuerySelectorAll(".theirs > p").Select(it => it.TextContent);
        }
    }

    private static NamedFile File(string name) => new(Encoding.UTF8.GetBytes($"%PDF-1.4 {name}"), name);
}
