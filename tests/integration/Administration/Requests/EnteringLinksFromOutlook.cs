using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Requests;

/// <summary>Outlook wraps each link in one that holds its reader's e-mail address.</summary>
[Trait("Size", "rest")]
public class EnteringLinksFromOutlook(GatewayWithOldLinks gateway) : IClassFixture<GatewayWithOldLinks>
{
    private const string Reader = "tone.prove";
    private const string Clean = "https://direktoratet.example/horing";

    private const string Wrapped =
        "https://eur03.safelinks.protection.outlook.com/?url=https%3A%2F%2Fdirektoratet.example%2Fhoring"
        + $"&data=05%7C02%7C{Reader}%40post.example&reserved=0";

    [Fact]
    public async Task a_save_at_the_desk_removes_readers_from_texts_and_fields_and_leaves_other_links()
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
    public async Task the_desk_publishes_without_asking_about_a_reader_that_is_removed()
    {
        var centre = await gateway.CreateCentre();
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Follow("Skriv en sak");

        await staff.Press("Publiser", ("tittel-nb", "Høring"), ("tekst-nb", $"Les [høringen]({Wrapped})."));

        AssertCleaned(await gateway.Public.Get($"/v1/updates/{staff.CurrentId}"));
    }

    [Fact]
    public async Task a_programs_links_lose_their_reader_in_every_kind_of_item()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "leader");
        var text = $"Les {Wrapped} nå";
        var starts = TestClock.Now.AddDays(10);
        var programme = new[]
        {
            new
            {
                title = text,
                starts,
                ends = starts.AddHours(1),
            },
        };
        var plan = ExampleItems.Activity(centre, starts, starts.AddHours(1), summary: text, programme: programme);
        var activity = await program.Post("/v1/activities", plan);
        var activityPath = $"/v1/activities/{activity.Text("id")}";
        var update = await program.Post("/v1/updates", ExampleItems.Update(centre, text, text, publish: true));

        AssertCleaned(activity);
        AssertCleaned(update);
        AssertCleaned(await program.Patch(activityPath, new { signUpUrl = Wrapped }, IfMatch.Any));
        AssertCleaned(
            await program.Put($"{activityPath}/minutes", new { title = "Referat", text }, ("If-None-Match", "*"))
        );
        AssertCleaned(
            await program.Patch($"/v1/centres/{centre}", new { summary = text, site = Wrapped }, IfMatch.Any)
        );
        AssertCleaned(
            await program.Post($"/v1/updates/{update.Text("id")}/withdraw", new { reason = text }, IfMatch.Any)
        );
        Assert.Equal(
            [Clean, Clean, Clean],
            await ReadLinks($"/v1/consultations/{await SendResponse(centre, program)}")
        );
    }

    [Fact]
    public async Task a_mirror_that_sends_the_same_wrapped_link_again_changes_nothing()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor");
        var html = $"<p>Les <a href=\"{Wrapped.Replace("&", "&amp;", StringComparison.Ordinal)}\">høringen</a>.</p>";
        var first = await Mirror(program, centre, html);

        var second = await Mirror(program, centre, html);

        Assert.Equal("unchanged", second.Text("result"));
        Assert.Equal(first.Text("id"), second.Text("id"));
        AssertCleaned(await gateway.Public.Get($"/v1/updates/{first.Text("id")}"));
    }

    [Fact]
    public async Task a_post_that_an_earlier_release_mirrored_is_cleaned_only_with_its_next_change()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor");
        var text = $"Les [høringen]({Wrapped}).";
        var first = await gateway.RunAsEarlierRelease(() => Mirror(program, centre, text));
        var path = $"/v1/updates/{first.Text("id")}";

        Assert.Equal("unchanged", (await Mirror(program, centre, text)).Text("result"));

        await Mirror(program, centre, $"{text} Fristen er fredag.");
        AssertCleaned(await gateway.Public.Get(path));
        await Mirror(program, centre, text);
        AssertCleaned(await gateway.Public.Get(path));
    }

    [Fact]
    public async Task sending_back_an_earlier_releases_link_changes_nothing_and_a_removed_one_does_not_return()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "leader");
        var path = $"/v1/centres/{centre}";
        var sent = new { site = Wrapped };
        var old = await gateway.RunAsEarlierRelease(() => program.Patch(path, sent, IfMatch.Any));

        var same = await program.Patch(path, sent, IfMatch.Any).IsStatus(200);

        Assert.Equal(Wrapped, same.Text("site"));
        Assert.NotNull(old.Tag);
        Assert.Equal(old.Tag, same.Tag);
        await program.Patch(path, new { site = Clean }, IfMatch.Any).IsStatus(200);
        AssertCleaned(await program.Patch(path, sent, IfMatch.Any));
    }

    [Fact]
    public async Task the_links_of_a_sent_hearing_are_found_and_corrected_at_the_desk_only()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "leader");
        var id = await gateway.RunAsEarlierRelease(() => SendResponse(centre, program));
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

    private static void AssertCleaned(Reply reply)
    {
        var json = reply.Json.GetRawText();
        Assert.Contains(Clean, json, StringComparison.Ordinal);
        Assert.DoesNotContain(Reader, json, StringComparison.Ordinal);
    }

    private static Task<Reply> Mirror(Client program, string centre, string body) =>
        program.Put(
            $"/v1/external-updates/{centre}/17",
            new { texts = ExampleItems.InBokmal("Høring", body), originalUrl = "https://senteret.example/17" }
        );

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
