using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class GivingADeadlineItsHour(RunningGateway gateway)
{
    [Fact]
    public async Task the_deadlines_hour_is_shown_at_the_desk_and_in_the_calendar_until_cleared()
    {
        var centre = await gateway.CreateCentre();
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        await lead.Press(
            "Lagre",
            ("tittel", "Budsjettet"),
            ("fra", "Stortinget"),
            ("frist", "2099-03-02"),
            ("frist-kl", "08:30")
        );
        var form = lead.Page.QuerySelector("a[href$='/rett']")!.GetAttribute("href")!;
        await lead.Press("Be om signaturer", ("tekst-del", "Øk tilskuddet."));
        await lead.Open(form);
        await lead.Press("Lagre", ("frist", "2099-03-03"));

        string[] pages = [$"/desk/{centre}", $"/desk/{centre}/svar", $"/horingssvar/{form.Split('/')[^2]}"];
        foreach (var page in pages)
        {
            await lead.Open(page);
            lead.Shows("3. mars 2099 kl. 8.30");
        }

        var calendar = await gateway.Public.Http.GetStringAsync(
            new Uri("/calendars/consultations.ics?from=2099-03-03&to=2099-03-03", UriKind.Relative)
        );
        Assert.Contains("Frist kl. 8.30: Budsjettet", calendar, StringComparison.Ordinal);

        await lead.Open(form);
        await lead.Press("Lagre", ("frist-kl", ""));
        await lead.Open($"/desk/{centre}");
        Assert.Matches("Innen 3. mars 2099(?! kl)", lead.Text);
    }

    [Theory, InlineData("2099-03-29", "20990330"), InlineData("2099-10-25", "20991026")]
    public async Task a_deadline_fills_its_day_in_the_calendar_when_the_clocks_change(string day, string nextDay)
    {
        var centre = await gateway.CreateCentre();
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        await lead.Press("Lagre", ("tittel", "Budsjettet"), ("fra", "Stortinget"), ("frist", day));
        await lead.Press("Be om signaturer", ("tekst-del", "Øk tilskuddet."));

        var calendar = await gateway.Public.Http.GetStringAsync($"/calendars/consultations.ics?from={day}&to={day}");

        var dates = $"DTSTART;VALUE=DATE:{day.Replace("-", "")}\r\nDTEND;VALUE=DATE:{nextDay}";
        Assert.Contains(dates, calendar, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2099-03-02", "12:00", "skriftlig notat: mandag 2. mars 2099 kl. 12")]
    [InlineData("2099-03-02", "25:00", "la klokkeslettet stå tomt")]
    [InlineData("", "12:00", "la klokkeslettet stå tomt")]
    public async Task the_hour_of_the_notes_deadline_is_stored_if_valid_and_otherwise_refused(
        string day,
        string hour,
        string expected
    )
    {
        var centre = await gateway.CreateCentre();
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny-muntlig");

        await lead.Press(
            "Lagre",
            ("tittel", "Budsjettet"),
            ("fra", "Stortinget"),
            ("tid", "2099-03-09T10:00"),
            ("notatfrist", day),
            ("notatfrist-kl", hour)
        );

        lead.Shows(expected);
    }
}
