using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.UnsavedTexts.Desk;

/// <summary>What people type is there again, until they save it or throw it away.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class TypingWithoutSaving(RunningGateway gateway)
{
    private static readonly string[] pagesOfANewCentre =
    [
        "saker/ny",
        "aktiviteter/ny",
        "tilbud/ny",
        "svar/ny",
        "apningstider",
        "hjelpeord",
        "senteret",
        "sider/om",
        "kilder",
        "kolleger",
    ];

    [Fact]
    public async Task every_form_of_a_new_centre_restores_unsaved_text()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre, "leader");
        await Typist.WalkThrough(kari, pagesOfANewCentre.Select(it => $"/desk/{centre}/{it}"));
    }

    [Fact]
    public async Task unsaved_input_includes_a_second_language_and_an_uploaded_picture()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Follow("Skriv en sak");
        var item = kari.Address;
        await kari.Press(
            "nynorsk",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Ikke nå."),
            ("bilde", Drawings.Png(8, 6)),
            ("alt", "Et fjell")
        );
        await Typist.Type(kari, "tekst-nb", ("tekst-nn", "Ikkje no."));

        await kari.Open(item);

        Assert.Equal(("Ikke nå.", "Ikkje no."), (Typist.ValueOf(kari, "tekst-nb"), Typist.ValueOf(kari, "tekst-nn")));
        Assert.NotEmpty(kari.Page.QuerySelectorAll("img"));
    }

    [Fact]
    public async Task a_refused_form_is_kept_as_unsaved_input_without_javascript()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre, "leader");
        await kari.Open($"/desk/{centre}/kilder");
        await kari.Press("Legg til", ("adresse", "ftp://example.org"), ("navn", "Nettsiden vår"));
        Assert.Equal(422, kari.Status);

        await kari.Open($"/desk/{centre}/kilder");

        Assert.Equal("Nettsiden vår", Typist.ValueOf(kari, "navn"));
        await kari.Press("Kast");
        Assert.Equal("", Typist.ValueOf(kari, "navn"));
    }

    [Fact]
    public async Task a_single_changed_opening_time_is_kept_as_unsaved_input()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/apningstider");
        await kari.Press("Lagre", ("fra-0", "09:00"), ("til-0", "15:00"));
        await Typist.Type(kari, "fra-0", ("fra-0", "10:00"));

        await kari.Open($"/desk/{centre}/apningstider");

        Assert.Equal("10:00", Typist.ValueOf(kari, "fra-0"));
    }
}
