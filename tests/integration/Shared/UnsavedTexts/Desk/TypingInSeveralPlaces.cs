using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.UnsavedTexts.Desk;

/// <summary>Unsaved text meets other windows, other devices and what colleagues save.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class TypingInSeveralPlaces(RunningGateway gateway)
{
    [Fact]
    public async Task unsaved_text_appears_on_the_writers_other_device_but_not_for_colleagues()
    {
        var centre = await gateway.CreateCentre();
        var (phone, laptop) = await Devices(centre);
        using var other = await Visitor.SignInAt(gateway, centre, "leader");
        await phone.Follow("Skriv en sak");
        await Typist.Type(phone, "tekst-nb", ("tittel-nb", "Halvferdig"), ("tekst-nb", "Jeg skrev lenge."));

        await laptop.Follow("Saker");
        await laptop.Follow("Halvferdig");
        await other.Follow("Saker");

        Assert.Equal("Jeg skrev lenge.", Typist.ValueOf(laptop, "tekst-nb"));
        laptop.Shows("Dette er ikke lagret ennå");
        other.ShowsNo("Halvferdig");
        phone.Dispose();
        laptop.Dispose();
    }

    [Fact]
    public async Task a_published_update_lists_the_unsaved_changes_that_the_next_save_would_publish()
    {
        var centre = await gateway.CreateCentre();
        var update = await gateway.Operator.Post("/v1/updates", ExampleItems.Update(centre, publish: true));
        using var kari = await Visitor.SignInAt(gateway, centre);
        var path = $"/desk/{centre}/saker/{update.Text("id")}";
        await kari.Open(path);
        var text = $"{Typist.ValueOf(kari, "tekst-nb")}\n\nVaktene sviktet.";
        await Typist.Type(kari, "tekst-nb", ("tittel-nb", "Ny tittel"), ("tekst-nb", text));

        await kari.Open(path);

        Assert.Equal(["Ny tittel", "Vaktene sviktet."], ListChanges(kari, "ins"));
    }

    [Fact]
    public async Task the_list_of_unsaved_changes_does_not_repeat_words_that_a_colleague_has_removed()
    {
        var centre = await gateway.CreateCentre();
        var update = await gateway.Operator.Post("/v1/updates", ExampleItems.Update(centre, publish: true));
        var path = $"/desk/{centre}/saker/{update.Text("id")}";
        using var kari = await Visitor.SignInAt(gateway, centre);
        using var ola = await Visitor.SignInAt(gateway, centre);
        await kari.Open(path);
        await ola.Open(path);
        await Typist.Type(kari, "tekst-nb", ("tekst-nb", "Gunnvor stekte vafler."));
        await ola.Press("Lagre endringen", ("tekst-nb", "Noen stekte vafler."));

        await kari.Open(path);

        Assert.Empty(ListChanges(kari, ".as-written"));
        kari.Shows("Dette er endret siden du skrev");
    }

    [Fact]
    public async Task an_unsaved_change_of_a_time_is_listed_with_the_old_time_and_readable_dates()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Open($"{kari.Path}/aktiviteter/ny");
        await kari.Press("Lagre", ("tittel", "Kaffe"), ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await kari.PublishActivity();
        var path = kari.Path;
        await Typist.Type(kari, "fra", ("fra", "2099-01-19T17:00"));

        await kari.Open(path);

        const string Day = "Mandag 19. januar 2099";
        Assert.Equal([$"{Day} kl. 18 – {Day} kl. 20"], ListChanges(kari, "del"));
        Assert.Equal([$"{Day} kl. 17 – {Day} kl. 20"], ListChanges(kari, "ins"));
    }

    [Fact]
    public async Task two_windows_with_the_same_form_keep_separate_unsaved_texts()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/svar/ny");
        var first = kari.Page;
        await kari.Open($"/desk/{centre}/svar/ny");
        await Typist.Type(kari, "tittel", ("tittel", "Fra det andre vinduet"));
        kari.Page = first;
        await Typist.Type(kari, "tittel", ("tittel", "Fra det første vinduet"));

        await kari.Open($"/desk/{centre}/svar/ny");
        Assert.Equal("Fra det første vinduet", Typist.ValueOf(kari, "tittel"));
        await kari.Follow("Fra det andre vinduet");
        Assert.Equal("Fra det andre vinduet", Typist.ValueOf(kari, "tittel"));

        // The page that shows a text continues it: there are still two.
        await Typist.Type(kari, "tittel", ("tittel", "Rettet i det andre vinduet"));
        await kari.Open($"/desk/{centre}");
        Assert.Equal(
            ["Rettet i det andre vinduet", "Fra det første vinduet"],
            kari.Page.QuerySelectorAll("main a[href*='ulagret=']").Select(it => it.TextContent)
        );
    }

    [Fact]
    public async Task continuing_a_text_keeps_what_its_first_window_has_typed_since()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/svar/ny");
        var first = kari.Page;
        await Typist.Type(kari, "tittel", ("tittel", "Begynt"));
        await kari.Open($"/desk/{centre}/svar/ny");
        var second = kari.Page;

        kari.Page = first;
        await Typist.Type(kari, "tittel", turn: 2, ("tittel", "Videre i det første vinduet"));
        kari.Page = second;
        await Typist.Type(kari, "tittel", ("tittel", "Videre i det andre vinduet"));

        await kari.Open($"/desk/{centre}");
        Assert.Equal(
            ["Videre i det andre vinduet", "Videre i det første vinduet"],
            kari.Page.QuerySelectorAll("main a[href*='ulagret=']").Select(it => it.TextContent)
        );
    }

    [Fact]
    public async Task unsaved_text_is_shown_beside_a_version_saved_meanwhile_by_a_colleague()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        using var ola = await Visitor.SignInAt(gateway, centre);
        await kari.Follow("Skriv en sak");
        await kari.Press("Lagre uten å publisere", ("tittel-nb", "Tur"), ("tekst-nb", "Kl. 10."));
        var item = kari.Path;
        await ola.Open(item);
        await Typist.Type(kari, "tekst-nb", ("tekst-nb", "Kl. 11."));
        await ola.Press("Lagre uten å publisere", ("tittel-nb", "Tur til fjells"), ("tekst-nb", "Kl. 12."));

        await kari.Open(item);

        Assert.Equal(
            ("Tur til fjells", "Kl. 11."),
            (Typist.ValueOf(kari, "tittel-nb"), Typist.ValueOf(kari, "tekst-nb"))
        );
        Assert.Equal("Kl. 12.", kari.Page.QuerySelector(".unsaved dd")!.TextContent);
        await kari.Press("Lagre uten å publisere");
        Assert.Equal(
            ["Kl. 11.", "Kl. 12."],
            kari.Page.QuerySelectorAll(".theirs .as-written").Select(it => it.TextContent)
        );
        await kari.Press(
            "Lagre uten å publisere",
            ("velg-tekst-nb", kari.Page.QuerySelector("[value^=min-]")!.GetAttribute("value"))
        );
        kari.Shows("Utkastet er lagret.");
        await kari.Open(item);
        Assert.Equal("Kl. 11.", Typist.ValueOf(kari, "tekst-nb"));
        Assert.Null(kari.Page.QuerySelector(".unsaved"));
    }

    [Fact]
    public async Task keeping_the_stored_version_in_a_conflict_sets_the_typed_text_aside()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        await kari.Press("Lagre uten å publisere", ("tittel-nb", "Tur"), ("tekst-nb", "Kl. 10."));
        Assert.Null(kari.Page.QuerySelector("[name=til-side]"));
        var otherWindow = kari.Page;
        await kari.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 12."));
        kari.Page = otherWindow;
        await kari.Press("Lagre uten å publisere", ("tekst-nb", "Kl. 11."));
        Assert.NotNull(kari.Page.QuerySelector("[name=til-side][value=ja]"));

        await kari.Press("Behold den andre teksten", ("tittel-nb", "Min tur"));

        Assert.Equal(("Tur", "Kl. 12."), (Typist.ValueOf(kari, "tittel-nb"), Typist.ValueOf(kari, "tekst-nb")));
        await kari.Follow("Min tur");
        Assert.Contains("Kl. 11.", Typist.ValueOf(kari, "tekst-nb"), StringComparison.Ordinal);
    }

    /// <summary>Somebody who is signed in twice.</summary>
    private async Task<(Visitor Phone, Visitor Laptop)> Devices(string centre)
    {
        var person = (await gateway.Operator.Post("/v1/persons", new { name = gateway.UniqueName("Kari") })).Text("id");
        await gateway.Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" }).IsStatus(200);
        List<Visitor> devices = [];
        for (var i = 0; i < 2; i++)
        {
            var link = await gateway.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "link",
                    organisation = centre,
                    role = "editor",
                    person,
                    purpose = "sign-in-link",
                }
            );
            Visitor device = new(gateway.Public.Http.BaseAddress!);
            await device.Open($"/logg-inn?kode={link.IsStatus(201).Text("key")}");
            await device.Press("Logg inn");
            devices.Add(device);
        }

        return (devices[0], devices[1]);
    }

    private static IEnumerable<string> ListChanges(Visitor writer, string selector) =>
        writer.Page.QuerySelectorAll($".unsaved-change {selector}").Select(it => it.TextContent.Trim());
}
