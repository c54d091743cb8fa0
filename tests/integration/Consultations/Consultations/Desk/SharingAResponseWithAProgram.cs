using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>Staff and a program take turns with one response, under the same rules.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class SharingAResponseWithAProgram(RunningGateway gateway)
{
    [Fact]
    public async Task findings_hold_a_programs_signing_and_a_partial_form_keeps_its_data()
    {
        await gateway.CreateCentre(); // The form asks about parties only if another centre exists.
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor");
        using var lead = await Visitor.SignInAt(gateway, centre, "leader");
        await lead.Open($"/desk/{centre}/svar/ny");
        await lead.Press(
            "Lagre",
            ("tittel", gateway.UniqueName("Ny lov")),
            ("fra", "Departementet"),
            ("frist", "2099-03-01")
        );
        await lead.Press("Be om innspill", ("med", null));
        var page = lead.Path;
        var api = $"/v1/consultations/{page.Split('/')[^1]}";

        // One more finding than a question shows.
        await lead.Open($"{page}/del/1");
        await lead.Press(
            "Lagre",
            ("tekst-del", string.Join("\n\n", Enumerable.Range(0, 101).Select(it => $"kari{it}@example.org")))
        );
        await lead.Press("Slett for godt", ("hva", "ukjent"));
        Assert.Equal(422, lead.Status);

        await program
            .Post($"{api}/response/signing?requireReview=false", null)
            .IsProblem(409, "response.findings_open");
        await program.Post($"{api}/response/signing?requireReview=true", null).IsProblem(409, "response.findings_open");
        await lead.Open(page);
        await lead.Press("Be om signaturer");
        await lead.Press("Dette kan stå, gå videre");
        Assert.Equal("drafting", (await program.Get($"{api}/response")).Text("state"));
        await lead.Press("Dette kan stå, gå videre");
        await lead.Open($"{page}/signer");
        await lead.Press("Gi svar", ("svar", "Sign"));

        var submission = new
        {
            format = "html",
            channel = "E-post",
            publishedUrl = "https://example.org/svar",
        };
        await program.Post($"{api}/response/submit", submission).IsStatus(201);
        await lead.Open(page);
        Assert.NotNull(lead.Page.QuerySelector("[value=sendt]"));
        await program.Patch($"{api}/submission", new { sent = true }, IfMatch.Any).IsStatus(200);
        await lead.Open(page);
        await lead.Press(
            "Lagre",
            ("punkt-0", "Mindre tvang"),
            ("utfall-0", lead.Page.QuerySelector("[name=utfall-0]")!.GetAttribute("value"))
        );
        var sent = await program.Get($"{api}/submission");
        Assert.Equal(
            (submission.publishedUrl, 1),
            (sent.Text("publishedUrl"), sent.Json.GetProperty("outcome").GetArrayLength())
        );

        await lead.Open(page);
        Assert.Null(lead.Page.QuerySelector("[value=sendt]"));
        await lead.Press("Lagre", ("punkt-0", ""), ("adresse", ""));
        var cleared = (await program.Get($"{api}/submission")).Json;
        Assert.Null(cleared.GetProperty("publishedUrl").GetString());
        Assert.Equal(0, cleared.GetProperty("outcome").GetArrayLength());
    }
}
