using System.Globalization;
using System.Text;
using System.Text.Json;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.PersonalData.Desk;

namespace NetworkBackend.Tests.Recommendations;

/// <summary>
/// A centre's users have evaluated a service. The report has recommendations, and the service answers them.
/// </summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class AnsweringAReport(RunningGateway gateway)
{
    private static readonly string autumn = Oslo.DayOf(TestClock.Now)
        .AddDays(200)
        .ToString("O", CultureInfo.InvariantCulture);

    [Fact]
    public async Task a_service_answers_a_recommendation_from_its_task_and_the_answer_becomes_public()
    {
        var (centre, service) = (await gateway.CreateCentre(), await gateway.CreateMember());
        var (report, there) = await Report(centre);
        using var clinic = await Visitor.SignInAt(gateway, service);
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/saker/{report}");
        await writer.Follow("Anbefalinger");
        await writer.Press(
            "Legg til",
            ("tekst-ny", "Spør hva som er viktig for meg."),
            ("tjeneste-ny", await NameOf(service))
        );
        await writer.Press("Legg til", ("tekst-ny", "Ha telefontid om kvelden."), ("tjeneste-ny", "Legekontoret"));
        await writer.Press("Lagre svaret", ("svar-2", "WillNot"), ("ord-2", "Vi har ikke folk."));

        await clinic.Open($"/desk/{service}");
        clinic.Shows("Hva vil dere gjøre med anbefalingene?");
        await clinic.Follow("Rapport");
        await clinic.Press(
            "Lagre svaret",
            ("svar-1", "WillDo"),
            ("ord-1", "Kari Hansen fra Hamar har schizofreni."),
            ("igjen-1", autumn)
        );
        clinic.Shows(AskingAboutPersonalData.Question);
        await clinic.Press("Rett teksten");
        await clinic.Press("Lagre svaret", ("ord-1", "Alle blir spurt fra høsten."));

        await clinic.Open($"/desk/{service}");
        clinic.ShowsNo("Hva vil dere gjøre med anbefalingene?");
        var page = Encoding.UTF8.GetString(
            (await gateway.Public.Get($"/nyheter/{report}", ("Accept", "text/html"))).IsStatus(200).Body
        );
        Assert.Contains("Alle blir spurt fra høsten.", page, StringComparison.Ordinal);
        Assert.Equal(1, page.Split("Svaret er ført inn av").Length - 1);
        Assert.Equal(
            ["will-do", "will-not"],
            (await gateway.Public.Get(there))
                .Json.GetProperty("items")
                .EnumerateArray()
                .Select(it => it.GetProperty("answer").GetString())
        );
    }

    [Fact]
    public async Task a_stale_form_changes_the_service_and_keeps_the_corrected_text()
    {
        var centre = await gateway.CreateCentre();
        var (report, there) = await Report(centre);
        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/saker/{report}/anbefalinger");
        await writer.Press("Legg til", ("tekst-ny", "Spør naboen min."), ("tjeneste-ny", "Legekontoret"));
        var stalePage = writer.Page;
        await writer.Press("Lagre", ("tekst-1", "Spør alle."), ("slett-gammelt", "on"));

        writer.Page = stalePage;
        await writer.Press("Lagre", ("tjeneste-1", "Legevakta"));

        var published = Encoding.UTF8.GetString((await gateway.Public.Get(there)).IsStatus(200).Body);
        Assert.Contains("Legevakta", published, StringComparison.Ordinal);
        Assert.DoesNotContain("naboen", published, StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_recommendations_of_a_withdrawn_report_get_410()
    {
        var centre = await gateway.CreateCentre();
        var (report, there) = await Report(centre);
        var list = new { items = new[] { new { text = "Kari Nordmann bør bli spurt.", name = "Klinikken" } } };
        var tag = (await gateway.Operator.Put(there, list, ("If-None-Match", "*"))).IsStatus(201).Tag!;
        var corrected = new
        {
            items = new[]
            {
                new
                {
                    number = 1,
                    text = "Alle bør bli spurt.",
                    name = "Klinikken",
                    eraseEarlier = true,
                },
            },
        };
        await gateway.Operator.Put(there, corrected, ("If-Match", tag)).IsStatus(200);
        Assert.DoesNotContain(
            "Kari",
            Encoding.UTF8.GetString((await gateway.Public.Get(there)).IsStatus(200).Body),
            StringComparison.Ordinal
        );

        using var writer = await Visitor.SignInAt(gateway, centre);
        await writer.Open($"/desk/{centre}/saker/{report}/fjern");
        await writer.Press("Trekk saken tilbake", ("grunn", "Feil"), ("slett", "on"));

        await gateway.Public.Get(there).IsProblem(410, "update.withdrawn");
        await gateway.Operator.Get(there).IsProblem(410, "update.withdrawn");
        var verified = (await gateway.Operator.Get($"/v1/audit/verify?stream=recommendations/{report}"))
            .IsStatus(200)
            .Json;
        Assert.Equal(
            (5, JsonValueKind.Null),
            (verified.GetProperty("checked").GetProperty("events").GetInt32(), verified.GetProperty("broken").ValueKind)
        );
    }

    private async Task<(string Id, string Recommendations)> Report(string centre)
    {
        var report = (
            await gateway.Operator.Post(
                "/v1/updates",
                ExampleItems.Update(centre, "Rapport", body: "", material: new { kind = "report" }, publish: true)
            )
        )
            .IsStatus(201)
            .Text("id");
        return (report, $"/v1/updates/{report}/recommendations");
    }

    private async Task<string> NameOf(string member) =>
        (await gateway.Public.Get($"/v1/members/{member}")).Text("name");
}
