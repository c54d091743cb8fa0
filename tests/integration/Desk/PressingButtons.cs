using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Desk;

/// <summary>A button does all that it says or nothing, no button saves, and an unknown one does nothing.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class PressingButtons(RunningGateway gateway)
{
    [Fact]
    public async Task a_form_without_a_button_saves_a_draft_and_an_unknown_button_changes_nothing()
    {
        using var kari = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        await kari.Follow("Skriv en sak");
        await kari.Press("Publiser", ("knapp", null), ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."));
        var item = kari.Path;

        await kari.Press("Publiser", ("knapp", "ukjent"), ("tittel-nb", "Lang tur"));

        kari.Shows("Ingenting er endret");
        var stored = await gateway.Operator.Get($"/v1/updates/{item.Split('/')[^1]}");
        Assert.Equal(
            ("draft", "Tur"),
            (stored.Text("state"), stored.Json.GetProperty("texts")[0].GetProperty("title").GetString())
        );
        await kari.Open(item);
        Assert.Equal("Lang tur", Typist.ValueOf(kari, "tittel-nb"));
    }

    [Fact]
    public async Task abandoning_a_response_needs_its_own_button_and_the_erase_buttons_erase_texts()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/svar/ny");
        await kari.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Departementet"), ("frist", "2099-01-19"));
        await kari.Press("Be om innspill", ("med", null));
        var response = kari.Address;

        foreach (var button in new[] { null, "ukjent", "lagre" })
        {
            await kari.Press("Ikke svar likevel", ("knapp", button), ("grunn", "Fordi"));
            Assert.Equal(422, kari.Status);
            await kari.Open(response);
        }

        Assert.Equal(
            "Begynn å skrive",
            kari.Page.QuerySelectorAll("main :is(button, .button):not(.quiet):not([hidden])").Single().TextContent
        );
        Assert.Null(kari.Page.QuerySelector(".who"));

        await kari.Press("Send kommentar", ("kommentar", "Spør Navngitt."));
        await kari.Press("Slett for godt");
        kari.ShowsNo("Navngitt");
        await kari.Follow("Begynn å skrive");
        await kari.Press("Lagre", ("tekst-del", "Navngitt mener."));
        await kari.Press("Lagre", ("tekst-del", "Vi mener."));
        await kari.Press("Slett for godt");
        await kari.Follow("Tidligere versjoner");
        await kari.Open($"{kari.Address}/2");
        kari.Shows("Slettet");
    }

    [Fact]
    public async Task a_course_is_published_with_all_its_dates_in_one_step_or_not_saved()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Follow("Det som skjer");
        await kari.Follow("Flere ganger");
        await kari.PublishActivity(
            ("tittel", "Mestring"),
            ("spor", other),
            ("emneord", "rus"),
            ("nye-emneord", "Søvn, Rus")
        );
        Assert.Equal(422, kari.Status);
        await kari.PublishActivity(("fra", "2099-03-17T10:00"), ("til", "2099-03-17T13:00"), ("dato-2", "2099-03-10"));
        kari.Shows("må komme etter");

        // The clocks change before the last time.
        await kari.PublishActivity(("dato-2", "2099-03-26"), ("ganger", "3"));

        var course = await gateway.Public.Get($"/v1/activities/{kari.CurrentId}");
        Assert.Equal("open", course.IsStatus(200).Text("state"));
        Assert.Equal(
            ["rus", "søvn"],
            course.Json.GetProperty("tags").EnumerateArray().Select(it => it.GetString()!.ToLowerInvariant())
        );
        Assert.Matches(
            @"(?s)17\. mars.*26\. mars.*2\. april\s+10\.00–13\.00 3\. gang",
            kari.Page.QuerySelector(".preview")!.TextContent
        );
        Assert.Single(kari.Page.QuerySelectorAll("a[href^='sms:']"));
        await kari.Follow("Det som skjer");
        Assert.Single(kari.Page.QuerySelectorAll("main h3"));
    }

    [Fact]
    public async Task staff_can_print_certificates_and_erase_texts_and_evaluation_answers_after_an_activity()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/aktiviteter/ny");
        var (starts, ends) = (TypedTime.Of(TypedTime.Soon), TypedTime.Of(TypedTime.Soon.AddHours(3)));
        await kari.PublishActivity(("tittel", "Tur"), ("om", "Med Navngitt"), ("fra", starts), ("til", ends));
        var activity = kari.Path;
        await kari.Open($"{activity}/folk");
        foreach (var name in new[] { "Åse", "Ola" })
        {
            await kari.Press("Legg til", ("knapp", null), ("navn", name));
            await kari.Press("Kryss av");
        }

        await gateway.Begin($"/v1/activities/{activity.Split('/')[^1]}");
        await kari.Open(activity);
        await kari.Press("Avslutt uten rapport");
        await kari.Follow("Hvem kom?");
        await kari.Follow("Skriv ut kursbevis til alle");
        Assert.Matches("(?s)Ola.*Åse", kari.Page.Body!.TextContent);
        Assert.Single(kari.Page.QuerySelectorAll("main + header"));
        await kari.Open(activity);
        await kari.Press("Lagre", ("om", "Med en venn"), ("slett-gammelt", "on"));
        Assert.Contains("Med en venn", kari.Page.QuerySelector(".preview")!.TextContent, StringComparison.Ordinal);

        await kari.Follow("Evaluering");
        await kari.Press(kari.Page.QuerySelector("[value=lapper]")!.TextContent, ("antall", "3"));
        foreach (var (number, code) in kari.Page.QuerySelectorAll(".slips span + span").Index())
        {
            await kari.Open($"/evaluering/{activity.Split('/')[^1]}?kode={code.TextContent}");
            await kari.Press(kari.Page.QuerySelector("main button")!.TextContent, ("best", $"Navngitt\r\n& {number}"));
        }

        await kari.Open($"{activity}/lapper");
        await kari.Press(kari.Page.QuerySelector("[value=lukk]")!.TextContent);
        await kari.Press("Slett for godt");
        Assert.Equal(
            2,
            kari.Page.QuerySelectorAll(".as-written")
                .Count(it => it.TextContent.StartsWith("Navngitt", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task staff_can_erase_an_ended_offering_and_correct_a_withdrawal_reason()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/tilbud/ny");
        await kari.Press("Publiser", ("tittel-nb", "Hos Navngitt"), ("uten-tider", "on"), ("nett", "on"));
        await kari.Follow("Hos Navngitt");
        await kari.Open($"{kari.Address}/avslutt");
        await kari.Press(kari.Page.QuerySelector("[value=avslutt]")!.TextContent);
        await kari.Follow("Hos Navngitt");
        await kari.Press("Slett for godt");
        kari.ShowsNo("Navngitt");

        await kari.Open($"/desk/{centre}/saker/ny");
        await kari.Press("Publiser", ("tittel-nb", "Tur"), ("tekst-nb", "Bli med."));
        await kari.Follow("Trekk saken tilbake");
        await kari.Press("Trekk saken tilbake", ("grunn", "Navngitt ville ikke"));
        await kari.Press("Lagre", ("grunn", "Etter ønske"));
        Assert.EndsWith("Etter ønske", kari.Page.QuerySelector(".request")!.TextContent, StringComparison.Ordinal);
    }
}
