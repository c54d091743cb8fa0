using NetworkBackend.Files;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Files;

/// <summary>Staff share a report at the desk.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class AttachingFiles(RunningGateway gateway)
{
    /// <summary>Words that stand only in a file.</summary>
    private const string Inside = "Kvitveisbedet er for 01019012480";

    [Theory, OnDatabases]
    public Task attaching_a_file_keeps_the_typed_text_checks_personal_data_and_gives_a_permanent_url(
        DatabaseKind kind
    ) => GatewayOnDatabase.Run(kind, gateway, Share);

    [Theory, OnDatabases]
    public Task a_pdfs_author_is_shown_before_publishing_and_its_comments_are_not_searchable(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            using var writer = await Visitor.SignInAt(host, await host.CreateCentre());
            await writer.Follow("Skriv en sak");
            var story = Papers.PdfWith(
                "/Author (Kari Navngitt)",
                "/Subtype /Text /Contents (Kommentarordet)",
                "Brødtekstordet",
                Papers.Scan
            );
            await writer.Press(
                "Publiser",
                ("tittel-nb", "En historie"),
                ("tekst-nb", "Les den."),
                ("fil", File(story, "historie.pdf"))
            );
            Assert.Matches("(?s)Kan alle lese dette.*Kari Navngitt.*kan ikke lese alt", writer.Text);
            Assert.Empty((await host.Public.Get("/v1/search?q=brødtekstordet")).Items);

            // The form shows the name too, so that nobody is asked twice.
            await writer.Press("Bytt fila");
            Assert.Matches("(?s)Kari Navngitt.*kan ikke lese alt", writer.Text);
            await writer.Press("Publiser");
            Assert.Single((await host.Public.Get("/v1/search?q=brødtekstordet")).Items);
            Assert.Empty((await host.Public.Get("/v1/search?q=kommentarordet")).Items);
        });

    [Fact]
    public async Task a_national_id_number_in_a_spreadsheet_cell_triggers_the_personal_data_warning()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        var list = Papers.Zip("xl/worksheets/sheet1.xml", "<row><c><v>1019012480</v></c></row>");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Liste"),
            ("tekst-nb", "Se fila."),
            ("fil", File(list, "liste.xlsx"))
        );
        Assert.Equal("01019012480", writer.Page.QuerySelector("mark")!.TextContent);
    }

    [Fact]
    public async Task a_replaced_file_keeps_its_url()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Hefte"),
            ("tekst-nb", "Les det."),
            ("fil", File(Papers.Pdf("En"), "hefte.pdf")),
            ("slag", "Booklet")
        );
        var id = writer.CurrentId;
        var first = (await gateway.Public.Get($"/v1/updates/{id}")).Json.GetProperty("files")[0];
        Assert.Equal(
            "booklet",
            (await gateway.Public.Get($"/v1/updates/{id}")).Json.GetProperty("material").GetProperty("kind").GetString()
        );
        var (newer, url) = (Papers.Pdf("To"), first.GetProperty("url").GetString()!);

        await writer.Press(
            "Lagre endringen",
            ($"fil-ny-{first.GetProperty("id").GetString()}", File(newer, "hefte-2.pdf"))
        );

        writer.Shows("Endringen er publisert.");
        Assert.Equal(newer, (await gateway.Public.Get(url)).IsStatus(200).Body);
        await writer.Press(
            "Lagre endringen",
            ("uten-fil", new[] { writer.Page.QuerySelector("[name=uten-fil]")!.GetAttribute("value")! })
        );
        Assert.False((await gateway.Public.Get($"/v1/updates/{id}")).Json.TryGetProperty("files", out _));
    }

    private static async Task Share(RunningGateway gateway)
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        foreach (
            var (content, reason) in new (byte[], string)[]
            {
                ([.. "<html>%PDF-"u8], "noe annet enn navnet sier"),
                ([], "er tom"),
                ([.. "%PDF-"u8, .. new byte[FileIntake.Largest]], "for stor"),
            }
        )
        {
            await writer.Press(
                "Publiser",
                ("tittel-nb", "Rapport"),
                ("tekst-nb", "Det jeg skrev."),
                ("fil", File(content, "rapport.pdf"))
            );
            writer.Shows(reason);
            Assert.Equal("Det jeg skrev.", writer.Page.QuerySelector("textarea")!.TextContent.Trim());
        }

        await writer.Press("Publiser", ("fil", File(Papers.Pdf(Inside), "rapport.pdf")));
        writer.Shows("Kan alle lese dette?");
        Assert.Equal("01019012480", writer.Page.QuerySelector("mark")!.TextContent);
        var id = writer.Page.QuerySelector("main form")!.GetAttribute("action")!.Split('/')[^1];
        Assert.Equal(404, (await gateway.Public.Get($"/v1/updates/{id}")).Status);
        await writer.Press("Dette kan stå, publiser");
        writer.Shows("Saken er publisert");

        Assert.Equal(
            id,
            Assert
                .Single((await gateway.Public.Get("/v1/search?q=kvitveisbed")).IsStatus(200).Items)
                .GetProperty("id")
                .GetString()
        );
        var printed = (await gateway.Public.Get($"/v1/updates/{id}"))
            .IsStatus(200)
            .Json.GetProperty("files")[0]
            .GetProperty("url")
            .GetString()!;
        for (var number = 2; number <= 4; number++)
        {
            var newer = Papers.Pdf($"Utgave {number}");
            var now = writer.Page.QuerySelector("[name=fil-id]")!.GetAttribute("value");
            await writer.Press("Lagre endringen", ($"fil-ny-{now}", File(newer, $"rapport-{number}.pdf")));
            Assert.Equal(newer, (await gateway.Public.Get(printed)).IsStatus(200).Body);
        }
    }

    private static NamedFile File(byte[] content, string name) => new(content, name);
}
