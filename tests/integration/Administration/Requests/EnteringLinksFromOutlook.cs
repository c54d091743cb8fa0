using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Requests;

/// <summary>Outlook wraps each link in one that holds its reader's e-mail address.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class EnteringLinksFromOutlook(RunningGateway gateway)
{
    private const string Reader = "tone.prove";
    private const string Clean = "https://direktoratet.example/horing";

    private const string Wrapped =
        "https://eur03.safelinks.protection.outlook.com/?url=https%3A%2F%2Fdirektoratet.example%2Fhoring"
        + $"&data=05%7C02%7C{Reader}%40post.example&reserved=0";

    [Fact]
    public async Task a_save_cleans_the_links_that_it_adds_to_a_text_or_a_field_and_no_others()
    {
        const string Stored = "https://kurs.example/?utm_source=brev";
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor");
        var draft = await program
            .Post("/v1/updates", ExampleItems.Update(centre, "Kurs", $"Se {Stored}"))
            .IsStatus(201);
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Open($"/desk/{centre}/saker/{draft.Text("id")}");

        await staff.PressEnter(("lenke-0", Wrapped), ("tekst-nb", $"Se {Stored} og [høringen]({Wrapped})."));

        var saved = (await program.Get($"/v1/updates/{draft.Text("id")}")).Json;
        Assert.Equal(
            $"Se {Stored} og [høringen]({Clean}).",
            saved.GetProperty("texts")[0].GetProperty("body").GetString()
        );
        Assert.Equal(Clean, saved.GetProperty("media")[0].GetProperty("url").GetString());
    }

    [Fact]
    public async Task the_links_of_a_sent_hearing_are_found_and_corrected_at_the_desk_only()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "leader");
        var id = await SendResponse(centre, program);
        var path = $"/v1/consultations/{id}";
        var file = await program.Get($"{path}/submission/file").IsStatus(200);
        Assert.Equal([Wrapped, Wrapped, Wrapped], await ReadLinks(path));
        await program
            .Patch(path, new { documents = Array.Empty<object>() }, IfMatch.Any)
            .IsProblem(409, "response.is_submitted");

        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/innsyn");
        await leader.PressEnter(("sok", "safelink"));
        await leader.Open(leader.Page.QuerySelector($"main a[href*='{id}']")!.GetAttribute("href")!);
        await leader.Press("Lagre", ("adresse", ""), ("adresse-2", $"{Wrapped}&ny=1"));

        Assert.Equal([Clean, Wrapped], await ReadLinks(path));
        Assert.Equal(file.Body, (await program.Get($"{path}/submission/file")).Body);
    }

    private static async Task<string> SendResponse(string centre, Client program)
    {
        var documents = Enumerable.Range(1, 3).Select(number => new { title = $"Vedlegg {number}", url = Wrapped });
        var hearing = new
        {
            owner = centre,
            title = "Ny veileder",
            issuer = "Direktoratet",
            deadline = "2099-03-01T23:59",
            documents,
        };
        var id = (await program.Post("/v1/consultations", hearing).IsStatus(201)).Text("id");
        var path = $"/v1/consultations/{id}/response";
        var sections = new[] { new { title = "Svar", text = "Vi støtter forslaget." } };
        await program
            .Post(
                path,
                new
                {
                    lead = centre,
                    centres = Array.Empty<string>(),
                    leadFinishes = true,
                    sections,
                }
            )
            .IsStatus(201);
        var read = new[] { new { section = 1, hash = (await program.Get($"{path}/sections/1")).Text("hash") } };
        await program.Put($"{path}/verdicts/{centre}", new { verdict = "sign", read }).IsStatus(200);
        await program.SubmitAndSend(path, new { channel = "e-post" });
        return id;
    }

    private async Task<List<string>> ReadLinks(string path)
    {
        var documents = (await gateway.Public.Get(path)).Json.GetProperty("documents");
        return [.. documents.EnumerateArray().Select(it => it.GetProperty("url").GetString()!)];
    }
}
