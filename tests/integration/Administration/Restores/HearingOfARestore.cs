using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Monitoring;
using NetworkBackend.Tests.Webhooks;
using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "long")]
public class HearingOfARestore
{
    [Theory, OnDatabases]
    public async Task a_restore_is_made_known_to_staff_participants_operators_and_api_clients(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var offering = await server.CreateOffering(owner);
        var tomorrow = await server.CreateActivity(owner, days: 1);
        var mistyped = await server.Enter(tomorrow, "Feilskrevet");
        await server.Enter(tomorrow, "kari");
        await server.Enter(await server.CreateActivity(owner, days: 2), "per");
        await server.Enter(await server.CreateActivity(await server.Gateway.CreateCentre(), days: 9), "liv");
        await server.Make("/v1/webhooks", new { url = receiver.Address(), types = (string[])["member.created"] });
        var report = await server.Make(
            "/v1/updates",
            new
            {
                owner,
                texts = ExampleItems.InBokmal("Tur", "Vi gikk."),
                byline = "Kari",
            }
        );
        var course = await server.CreateActivity(owner, days: 20);
        await server.SendMailAndReadSubjects("kari");
        await server.BackUp();
        await server.Do("PATCH", report, new { byline = "Styret", eraseEarlier = true });
        await server.Do("PATCH", course, new { title = "Kurs", eraseEarlier = true });
        var lost = await server.Do("PATCH", offering, new { price = "30 kroner" });
        await server.Do("PATCH", mistyped, new { email = "rett@example.org" });
        await server.Do("POST", $"{tomorrow}/shape", new { to = "hybrid", reason = "Snø" });
        string[] calendars = [$"/calendars/centres/{owner}.ics", "/calendars/agenda.ics"];
        var sequences = await Task.WhenAll(calendars.Select(it => Sequences(server, it)));

        await server.Restore(TimeSpan.FromHours(3));

        var restored = await server.Gateway.Operator.Get(offering, ("If-None-Match", lost.Tag!)).IsStatus(200);
        await server.Gateway.Operator.Get(offering, ("If-None-Match", restored.Tag!)).IsStatus(304);
        await server
            .Gateway.Operator.Patch(offering, new { price = "30 kroner" }, ("If-Match", restored.Tag!))
            .IsStatus(200);
        Assert.Equal("Spør oss om prisen", restored.Text("price"));
        Assert.Contains("Vaffeltreff", await server.ReadText("/v1/agenda?place=hamar"), StringComparison.Ordinal);
        foreach (var (calendar, before) in calendars.Zip(sequences))
        {
            Assert.True((await Sequences(server, calendar)).Min() > before.Max(), calendar);
        }

        await Waiting.Until(() => receiver.Told.Any(it => it.Data.GetProperty("type").GetString() == "webhook.resync"));
        Assert.EndsWith("Ring først", (await server.SendMailAndReadSubjects("kari"))[^1], StringComparison.Ordinal);
        Assert.Empty(await server.SendMailAndReadSubjects("Feilskrevet"));

        using var operating = await SignedInOperator.OpenBrowser(server.Gateway);
        await operating.Follow("Dette ble fjernet på nytt");
        string[] steps = ["Slettede tekster.*Tur", "Tømte felt.*Vaffeltreff.*pris", "Gamle e-postadresser.*Fagdag"];
        var list = operating.Text.ReplaceLineEndings(" ");
        Assert.All(steps, it => Assert.True(Regex.IsMatch(list, it), list));
        operating.ShowsNo("Feilskrevet");

        // The update without a title is the activity's announcement.
        const string Emptied =
            "Aktivitet datert 23.11.2026: det dere rettet; Sak datert 3.11.2026, Tur: det dere rettet; "
            + "Sak datert 3.11.2026: det dere rettet; Tilbud datert 3.11.2026, Vaffeltreff: pris";
        using var reader = await Visitor.SignInAt(server.Gateway, owner, "reader");
        await reader.Follow(Emptied);
        reader.ShowsNo("Feilskrevet");

        using var editor = await Visitor.SignInAt(server.Gateway, owner);
        Assert.Matches(@"Tapt: 3.11.2026 kl. 9.\d\d – 3.11.2026 kl. 12.\d\d", editor.Text);
        await editor.Follow(Emptied);
        editor.Shows("Fagdag: Feilskrevet");
        await editor.Press("Vi har sjekket");
        editor.ShowsNo("Tapt:");
        editor.Shows("Vaffeltreff: pris");

        await reader.Open($"/pamelding/{tomorrow.Split('/')[^1]}/{new string('a', 40)}?gjort=pameldt");
        reader.Shows("meld deg på en gang til");
        reader.ShowsNo("Vi har fått påmeldingen din");

        // One centre has answered, and the other one lets the week pass.
        server.Clock.Jump(TimeSpan.FromDays(1));
        Assert.Matches("^I morgen.*14.00$", (await server.SendMailAndReadSubjects("per"))[^1]);
        server.Clock.Jump(TimeSpan.FromDays(7));
        Assert.Matches("^I morgen.*14.00$", (await server.SendMailAndReadSubjects("liv"))[^1]);
    }

    private static async Task<IEnumerable<int>> Sequences(RestartedServer server, string calendar) =>
        from line in (await server.ReadText(calendar)).Split("\r\n")
        where line.StartsWith("SEQUENCE:", StringComparison.Ordinal)
        select int.Parse(line.Split(':')[1], CultureInfo.InvariantCulture);
}
