using NetworkBackend.Activities;

namespace NetworkBackend.Tests.Desk;

/// <summary>Changes that concern more than the record that staff have in mind.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class LeavingNothingOutdated(RunningGateway gateway)
{
    [Theory]
    [InlineData("senteret", "Opplysningene er lagret."), InlineData("apningstider", "Åpningstidene er lagret.")]
    public async Task one_save_stores_the_phone_number_the_summary_and_the_opening_hours(string page, string done)
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/{page}");
        foreach (var (number, opens) in new[] { ("62 00 00 01", "09:00"), ("62 00 00 02", "10:00") })
        {
            await kari.Press(
                "Lagre",
                ("telefon", number),
                ("om", $"Fra {opens}"),
                ("fra-alle", opens),
                ("til-alle", "15:00")
            );

            var hours = await gateway.Public.Get($"/v1/centres/{centre}/hours");
            kari.Shows(done);
            Assert.Contains(opens, hours.Said(), StringComparison.Ordinal);
            Assert.Equal(number, hours.Text("telephone"));
            Assert.Equal($"Fra {opens}", (await gateway.Public.Get($"/v1/centres/{centre}")).Text("summary"));
        }
    }

    [
        Theory,
        InlineData("senteret", "til-alle", "04:00"),
        InlineData("apningstider", "til-alle", "04:00"),
        InlineData("senteret", "epost", "post@")
    ]
    public async Task a_refused_profile_or_opening_hours_field_saves_neither(string page, string field, string wrong)
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/{page}");
        var closes = field == "til-alle" ? wrong : "16:00";
        var email = field == "epost" ? wrong : "";

        await kari.Press("Lagre", ("om", "Kaffe"), ("fra-alle", "09:00"), ("til-alle", closes), ("epost", email));
        Assert.DoesNotContain(
            "Kaffe",
            (await gateway.Public.Get($"/v1/centres/{centre}")).Said(),
            StringComparison.Ordinal
        );
        await gateway.Public.Get($"/v1/centres/{centre}/hours").IsStatus(404);

        await kari.Press("Lagre", ("til-alle", "16:00"), ("epost", ""));
        Assert.Equal("Kaffe", (await gateway.Public.Get($"/v1/centres/{centre}")).Text("summary"));
        Assert.Contains(
            "09:00",
            (await gateway.Public.Get($"/v1/centres/{centre}/hours")).Said(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task editing_an_offering_warns_of_its_unchanged_translation()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/tilbud/ny");
        await kari.Press(
            "Publiser",
            ("tittel-nb", "Prat"),
            ("tittel-en", "Chat"),
            ("uten-tider", "on"),
            ("nett", "on")
        );
        await kari.Follow("Prat");

        await kari.Press("Lagre", ("tittel-nb", "Prat for unge"));

        kari.Shows("men ikke teksten på engelsk");
    }

    [Fact]
    public async Task editing_an_update_warns_of_its_unchanged_translation()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        await kari.Press("nynorsk", ("tittel-nb", "Fest"), ("tekst-nb", "Fredag."));
        await kari.Press("Publiser", ("tittel-nn", "Fest"), ("tekst-nn", "Fredag, ikkje før."));

        await kari.Press("Lagre endringen", ("tekst-nb", "Torsdag."));
        kari.Shows("men ikke teksten på nynorsk");
        await kari.Press("Lagre endringen", ("tekst-nn", "Torsdag, ikkje før."));
        kari.ShowsNo("men ikke teksten");
    }

    [Theory, OnDatabases]
    public Task renaming_a_centre_updates_only_announcements_with_unedited_text(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var owner = await host.CreateCentre();
            var tagged = await Announce(new { tags = new[] { owner } });
            var edited = await Announce(new { texts = ExampleItems.InBokmal("Fagdag", "Egne ord.") });

            await host.Operator.Patch($"/v1/centres/{owner}", new { name = "Nyhuset" }, IfMatch.Any).IsStatus(200);

            Assert.Contains("Nyhuset", $"{(await host.Public.Get(tagged)).Json}", StringComparison.Ordinal);
            Assert.Contains("Egne ord.", $"{(await host.Public.Get(edited)).Json}", StringComparison.Ordinal);

            async Task<string> Announce(object change)
            {
                var activity = await host.Operator.Post(
                    "/v1/activities",
                    ExampleItems.Activity(
                        owner,
                        "2099-09-15T09:00",
                        "2099-09-15T15:00",
                        "Fagdag",
                        kind: "seminar",
                        place: "Hamar"
                    )
                );
                var id = activity.IsStatus(201).Text("id");
                await host.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
                var path = $"/v1/updates/{ActivityAnnouncement.IdFor(new(id))}";
                await Tests.Waiting.Until(async () => (await host.Public.Get(path)).Status == 200);
                await host.Operator.Patch(path, change, IfMatch.Any).IsStatus(200);
                return path;
            }
        });
}
