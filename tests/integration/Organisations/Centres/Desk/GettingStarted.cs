using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Centres.Desk;

[Collection("desk")]
public class GettingStarted(RunningGateway gateway)
{
    [Fact]
    public async Task onboarding_guides_a_new_leader_through_contact_details_opening_hours_and_sign_in()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        Assert.NotNull(leader.Page.QuerySelector("form[data-passkey=create]"));
        leader.ShowsNo("Ingenting venter");

        await leader.Follow("Skriv telefonnummer og adresse");
        await leader.Press("Lagre", ("telefon", "62 00 00 00"), ("adresse", "Storgata 12, 2408 Elverum"));
        await leader.Follow("I dag");
        await leader.Follow("Skriv når dere har åpent");
        await leader.Press("Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));
        await leader.Follow("Senteret");
        leader.Shows("09:00–15:00");
        Assert.NotNull(leader.Page.QuerySelector("details:not([open]) [name=fra-0]"));
        await leader.Follow("I dag");

        leader.ShowsNo("Skriv når dere har åpent");
        await leader.Follow("Legg inn ukeprogrammet");
        Assert.EndsWith("/tilbud/liste", leader.Path, StringComparison.Ordinal);
        await leader.Follow("I dag");
        await leader.Follow("Planlegg noe");
        await leader.Follow("Skjer det hver uke? Legg inn en fast gruppe");
        Assert.EndsWith("/tilbud/ny", leader.Path, StringComparison.Ordinal);
        var group = new
        {
            owner = centre,
            kind = "drop-in",
            access = "walk-in",
            texts = ExampleItems.InBokmal("Kafé", "Kaffe."),
        };
        await gateway.Operator.Post("/v1/offerings", group).IsStatus(201);
        await leader.Follow("I dag");

        leader.ShowsNo("Kom i gang");
        await leader.Follow("Meg");
        Assert.Matches("(?s)etter 12 timer.*bare den som drifter", leader.Text);
        await Visitor.IssueLink(gateway, centre, "leader");
        await leader.Follow("Meg");
        Assert.Matches(@"Kari\S* kan gi deg en ny lenke", leader.Text);
    }

    [Theory]
    [InlineData("Skriv en sak", "saker/", "Skriv en sak"), InlineData("Planlegg noe", "aktiviteter/", "Ny aktivitet")]
    public async Task the_first_page_offers_each_main_job_to_editors_but_not_to_readers(
        string job,
        string path,
        string heading
    )
    {
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);
        using var reader = await Visitor.SignInAt(gateway, centre, "reader");

        var shortcut = editor.Page.QuerySelectorAll(".jobs a").Single(it => it.TextContent == job);
        await editor.Open(shortcut.GetAttribute("href")!);

        Assert.Equal(heading, editor.Page.QuerySelector("h1")?.TextContent);
        Assert.StartsWith($"/desk/{centre}/{path}", editor.Address, StringComparison.Ordinal);
        reader.ShowsNo(job);
    }
}
