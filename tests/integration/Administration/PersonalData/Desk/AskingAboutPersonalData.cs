using NetworkBackend.Tests.Consultations.Desk;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Updates.Desk;

namespace NetworkBackend.Tests.PersonalData.Desk;

/// <summary>What names a person and their health, or how to reach them, is published only after a question.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class AskingAboutPersonalData(RunningGateway gateway)
{
    internal const string Question = "Kan alle lese dette?";
    internal const string Yes = "Dette kan stå, publiser";
    private const string Diagnosis = "Kari Hansen fra Hamar har schizofreni.";

    [Fact]
    public async Task the_personal_data_warning_precedes_publishing_and_keeps_text_and_picture()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Publiser",
            ("tittel-nb", "Møte"),
            ("tekst-nb", $"Velkommen.\n\n{Diagnosis}"),
            ("bilde", WritingTogether.Picture()),
            ("alt", "Et bål")
        );
        writer.Shows(Question);
        Assert.StartsWith("Kari Hansen", writer.Page.QuerySelector("mark")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(404, (await gateway.Public.Get($"/v1/updates/{writer.CurrentId}")).Status);

        await writer.Press("Rett teksten");
        Assert.Equal($"Velkommen.\n\n{Diagnosis}", writer.Page.QuerySelector("textarea")!.TextContent.Trim());
        Assert.Equal("Et bål", writer.Page.QuerySelector("form img")?.GetAttribute("alt"));
        await writer.Press("Publiser");
        await writer.Press(Yes);

        writer.Shows("Saken er publisert");
        await writer.Follow("Vis på nettstedet");
        writer.Shows(Diagnosis);
        Assert.Equal("Et bål", writer.Page.QuerySelector("main img")?.GetAttribute("alt"));
    }

    [Fact]
    public async Task the_personal_data_warning_returns_only_for_new_findings()
    {
        using var writer = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await writer.Follow("Skriv en sak");
        await writer.Press("Publiser", ("tittel-nb", "Møte"), ("tekst-nb", Diagnosis));
        await writer.Press(Yes);

        await writer.Press("Lagre endringen", ("tekst-nb", $"{Diagnosis} Velkommen!"));
        writer.Shows("Endringen er publisert.");
        await writer.Press(
            "Lagre endringen",
            ("tekst-nb", $"{Diagnosis} Velkommen! Ola Nordmann har bipolar lidelse.")
        );

        writer.Shows(Question);
        Assert.StartsWith(
            "Ola Nordmann",
            Assert.Single(writer.Page.QuerySelectorAll("mark")).TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task drafts_and_the_centres_public_contact_details_trigger_no_personal_data_warning()
    {
        var centre = await gateway.CreateCentre();
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/senteret");
        await writer.Press(
            "Lagre",
            ("telefon", "62 55 44 33"),
            ("om", "Ring oss på 62554433."),
            ("nettsted", "https://www.senteret.example")
        );
        writer.Shows("Opplysningene er lagret.");
        await writer.Open($"/desk/{centre}/saker/ny");
        await writer.Press("Lagre uten å publisere", ("tittel-nb", "Kurs"), ("tekst-nb", "Ring Anne på 912 34 567."));
        writer.Shows("Utkastet er lagret.");

        await writer.Press(
            "Publiser",
            ("tekst-nb", "Ring 62 55 44 33 eller 912 34 567, eller skriv til anne@senteret.example.")
        );
        Assert.Equal(["912 34 567"], writer.Page.QuerySelectorAll("mark").Select(it => it.TextContent));
        await writer.Press(Yes);
        await writer.Open($"/desk/{centre}/saker/ny");
        await writer.Press("Publiser", ("tittel-nb", "Neste kurs"), ("tekst-nb", "Ring Anne på 91 23 45 67."));

        writer.Shows("Saken er publisert");
    }

    [Fact]
    public async Task centre_profiles_opening_hours_and_pages_get_the_personal_data_warning()
    {
        var centre = await gateway.CreateCentre("regional");
        using var writer = await Visitor.SignInAt(gateway, centre);
        foreach (
            var (page, button, field) in new[]
            {
                ("senteret", "Lagre", "om"),
                ("apningstider", "Lagre", "forste"),
                ("sider/ny", "Publiser", "tekst-side"),
            }
        )
        {
            await writer.Open($"/desk/{centre}/{page}");
            await writer.Press(
                button,
                page == "sider/ny" ? [("tittel-side", "Om oss"), (field, Diagnosis)] : [(field, Diagnosis)]
            );
            writer.Shows(Question);
            await writer.Press("Rett teksten");
            Assert.Equal(Diagnosis, writer.Page.QuerySelector($"[name={field}]")!.TextContent.Trim());
        }
    }

    [Fact]
    public async Task an_activity_and_its_minutes_get_the_personal_data_warning_before_becoming_public()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2026-01-19T18:00"),
            ("til", "2026-01-19T20:00"),
            ("sted", "Hamar"),
            ("om", Diagnosis)
        );
        organiser.ShowsNo(Question);
        await organiser.PublishActivity();
        organiser.Shows(Question);
        await organiser.Press("Rett teksten");
        await organiser.PublishActivity(("om", "Vi drikker kaffe."));
        await organiser.Press("Ja, det stemmer");
        var path = organiser.Path;
        await organiser.Press("Lagre utkastet", ("tekst-tekst", Diagnosis));
        organiser.ShowsNo(Question);

        await organiser.Press("Publiser rapporten");
        organiser.Shows(Question);
        await organiser.Press("Rett teksten");
        await organiser.Press("Publiser rapporten", ("tekst-tekst", "Vi drakk kaffe."));
        organiser.ShowsNo(Question);
        await organiser.Open($"{path}/referat");
        await organiser.Press("Lagre", ("tekst-tekst", Diagnosis));

        organiser.Shows(Question);
    }

    [Fact]
    public async Task a_joint_text_gets_the_personal_data_warning_before_signing_begins()
    {
        var centre = await gateway.CreateCentre();
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        await lead.Press(
            "Lagre",
            ("tittel", gateway.UniqueName("Ny lov")),
            ("fra", "Departementet"),
            ("frist", "2099-03-01"),
            ("sporsmal", "Hva mener dere?")
        );
        await EmptyText.Begin(gateway, lead);
        var path = lead.Path;
        await lead.Follow("Hva mener dere?");
        await lead.Press("Lagre", ("tekst-del", Diagnosis));
        await lead.Open(path);

        await lead.Press("Be om signaturer");
        lead.Shows(Question);
        await lead.Follow("Rett teksten");

        Assert.EndsWith("/del/1", lead.Address, StringComparison.Ordinal);
        Assert.NotNull(lead.Page.QuerySelector("[name=tekst-del]"));
    }
}
