using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.DeclaredTexts;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Access;

/// <summary>Staff edit a marker out of each kind of public text, and erase nothing.</summary>
/// <remarks>
/// These texts are left out, and stay public until they are erased:
/// <list type="bullet">
/// <item>Replaced files, because other websites link to their versions.</item>
/// <item>Observations on a recommendation, and reasons for earlier changes in a report. Each adds to the others.</item>
/// <item>Submitted joint texts and the answers in an evaluation, which nobody can edit.</item>
/// <item>An update that was made from minutes. It is a text of its own, and is edited as an update.</item>
/// </list>
/// </remarks>
[Trait("Size", "rest")]
public sealed class EditingOutAName(RunningGateway gateway) : IClassFixture<RunningGateway>, IAsyncLifetime
{
    /// <summary>The search finds the texts by this word. Its page would repeat a marker in the query.</summary>
    private const string Clean = "kveldsprat";

    private readonly Markers _markers = new();
    private readonly RouteReader _routes = new(gateway);
    private readonly List<Func<Task>> _edits = [];
    private SmallNetwork _network = null!;
    private Visitor _staff = null!;

    private string Centre => _network.Centre;

    private Client Program => _network.Coordinator;

    public async Task InitializeAsync()
    {
        _network = await SmallNetwork.Start(gateway);
        _staff = await Visitor.SignInAt(gateway, Centre, "leader");
        _routes.Ids.AddRange([Centre, _network.Id, _network.Member]);
    }

    public Task DisposeAsync()
    {
        _staff.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task no_public_address_has_a_text_that_was_edited_out_at_the_desk()
    {
        await WriteNews();
        await WriteRecommendation();
        await WriteComingActivity();
        await WriteReport();
        await WriteProfilesAndPages();
        await WriteHearing();
        await FillAnArchive();
        var before = await ReadPublicAddresses(saved: []);
        Assert.Empty(_markers.MissingIn(before));
        var places = _markers.FoundIn(before).ToArray();
        string[] histories = ["/archives/", "/v1/export/", "/revisions/1", "/versions/1"];
        Assert.All(histories, path => Assert.Contains(places, it => it.Contains(path, StringComparison.Ordinal)));

        foreach (var edit in _edits)
        {
            await edit();
        }

        var after = await ReadPublicAddresses(before.Select(it => it.Address));
        var left = string.Join('\n', _markers.FoundIn(after));
        Assert.True(left.Length == 0, left);
    }

    [Fact]
    public async Task only_a_desk_edit_hides_revisions_and_an_invited_centre_keeps_them()
    {
        var invited = await gateway.CreateCentre();
        var id = await Create("updates", ExampleItems.Update(Centre, inviteCentres: [invited], publish: true));
        var revisionsPath = $"/v1/updates/{id}/revisions";
        await Revise(id, "Andre.");
        Assert.Equal("1 2", await NumbersAt(revisionsPath, gateway.Public));

        await Save($"saker/{id}", "Lagre endringen", ("tekst-nb", "Tredje."));
        await Revise(id, "Fjerde.");

        Assert.Equal("3 4", await NumbersAt(revisionsPath, gateway.Public));
        Assert.Equal("3 4", await NumbersAt(revisionsPath, _network.Municipality));
        Assert.Equal("1 2 3 4", await NumbersAt(revisionsPath, await gateway.IssueKeyFor(invited, "reader")));
        await _staff.Open($"/desk/{Centre}/saker/{id}/versjoner");
        var rows = _staff.Page.QuerySelectorAll(".found li");
        Assert.Equal(
            [true, false, false],
            rows.Select(it => it.TextContent.Contains("Offentlig", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task only_a_desk_edit_that_revises_the_announcement_hides_its_revisions()
    {
        var (id, announcement) = await Announce("Første.");
        var revisionsPath = $"/v1/updates/{announcement}/revisions";
        await Save($"aktiviteter/{id}", "Lagre", ("program", "18.00 Kaffe"));
        await Program.Patch($"/v1/activities/{id}", new { summary = "Andre." }, IfMatch.Any).IsStatus(200);
        await WaitForAnnouncement(id);
        Assert.Equal("1 2", await NumbersAt(revisionsPath, gateway.Public));

        await Save($"aktiviteter/{id}", "Lagre", ("om", "Tredje."));
        await WaitForAnnouncement(id);
        await Program.Patch($"/v1/activities/{id}", new { summary = "Fjerde." }, IfMatch.Any).IsStatus(200);
        await WaitForAnnouncement(id);

        Assert.Equal("3 4", await NumbersAt(revisionsPath, gateway.Public));
    }

    [Fact]
    public async Task organisers_keep_earlier_minutes_and_a_centre_its_earlier_recommendations()
    {
        await WriteRecommendation();
        await WriteReport();
        foreach (var edit in _edits)
        {
            await edit();
        }

        string[] endings = ["/recommendations", "/versions/{version}"];
        var addresses = _routes.AddressesOf(route => endings.Any(it => route.EndsWith(it, StringComparison.Ordinal)));
        var bodies = await RouteReader.Read(Program, addresses);
        Assert.Empty(_markers.MissingIn(bodies.Select(it => (it.Key, it.Value))));
    }

    private async Task WriteNews()
    {
        var edited = await Create(
            "updates",
            ExampleItems.Update(Centre, Mark("title"), Mark("first revision"), publish: true)
        );
        await Revise(edited, Mark("second revision"));
        _edits.Add(() => Save($"saker/{edited}", "Lagre endringen", ("tekst-nb", Clean)));

        var restored = await Create("updates", ExampleItems.Update(Centre, publish: true));
        await Revise(restored, Mark("revision before a restored one"));
        _edits.Add(() => Restore($"saker/{restored}/versjoner/1"));
    }

    private async Task WriteRecommendation()
    {
        var report = await Create(
            "updates",
            ExampleItems.Update(Centre, material: new { kind = "report" }, publish: true)
        );
        var page = $"saker/{report}/anbefalinger";
        await Save(page, "Legg til", ("tekst-ny", Mark("recommendation")), ("tjeneste-ny", "Klinikken"));
        await Save(page, "Lagre svaret", ("svar-1", "WillNot"), ("ord-1", Mark("answer to a recommendation")));
        _edits.Add(() => Save(page, "Lagre svaret", ("ord-1", Clean)));
        _edits.Add(() => Save(page, "Lagre", ("tekst-1", Clean)));
    }

    private async Task WriteComingActivity()
    {
        var (id, _) = await Announce(Mark("activity and announcement"));
        await Save($"aktiviteter/{id}", "Lagre", ("program", $"18.00 {Mark("programme")}"));
        _edits.Add(() => Save($"aktiviteter/{id}", "Lagre", ("om", Clean), ("program", "18.00 Kaffe")));
        _edits.Add(() => WaitForAnnouncement(id));

        var (cancelled, _) = await Announce(Clean);
        var cancellation = new { to = "cancelled", reason = Mark("reason for a cancellation") };
        await Program.Post($"/v1/activities/{cancelled}/shape", cancellation, IfMatch.Any).IsStatus(200);
        await WaitForAnnouncement(cancelled);
        _edits.Add(() => Save($"aktiviteter/{cancelled}", "Lagre", ("siste-grunn", Clean)));
        _edits.Add(() => WaitForAnnouncement(cancelled));
    }

    private async Task WriteReport()
    {
        var starts = TestClock.Now.AddDays(-3);
        var id = await Create("activities", ExampleItems.Activity(Centre, starts, starts.AddHours(1), seats: 5));
        await Program.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        var page = $"aktiviteter/{id}";
        await Save(
            $"{page}/referat/1",
            "Lagre",
            ("tittel-tekst", Mark("question")),
            ("tekst-tekst", Mark("group work"))
        );
        await Save($"{page}/referat/1-1", "Lagre", ("tekst-tekst", Clean));
        await Save($"{page}/referat/1-1", "Lagre", ("tekst-tekst", Mark("notes before restored ones")));
        await Save(
            $"{page}/referat",
            "Publiser rapporten",
            ("tittel-tekst", Mark("heading")),
            ("tekst-tekst", Mark("minutes"))
        );
        _edits.Add(() => Save(page, "Oppdater rapporten", ("tekst-tekst", Clean)));
        _edits.Add(() => Save(page, "Oppdater rapporten", ("tittel-tekst", Clean)));
        _edits.Add(() => Save($"{page}/referat/1", "Lagre", ("tittel-tekst", Clean), ("tekst-tekst", Clean)));
        _edits.Add(() => Restore($"versjoner/referat/{id}/1-1/1"));
    }

    private async Task WriteProfilesAndPages()
    {
        await WriteField("senteret", "Lagre", "om");
        await WriteField($"nettverk/{_network.Id}/rett", "Lagre", "mal");
        var offering = await Create("offerings", ExampleItems.Of("offerings", Centre));
        await WriteField($"tilbud/{offering}", "Lagre endringen", "om-nb");
        await Save("sider/ny", "Publiser", ("tittel-side", "Om huset"), ("tekst-side", Clean));
        var page = _staff.Path.Split('/')[^1];
        _routes.Ids.Add(page);
        await WriteField($"sider/{page}", "Publiser", "tekst-side");

        await Save("apningstider", "Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));
        await Save("apningstider", "Stengt", ("dag-fra", "2099-06-03"), ("kl-fra", ""), ("grunn", Mark("closing")));
        _edits.Add(() => Save("apningstider", "Ta bort"));
    }

    private async Task WriteHearing()
    {
        var id = await Create("consultations", ExampleItems.Consultation(Centre));
        await WriteField($"svar/{id}/rett", "Lagre", "tittel");
    }

    private async Task WriteField(string page, string button, string input)
    {
        await Save(page, button, (input, Mark(page)));
        _edits.Add(() => Save(page, button, (input, Clean)));
    }

    /// <summary>An archive covers a hundred changes of its feed.</summary>
    private async Task FillAnArchive()
    {
        var id = await Create("updates", ExampleItems.Update(Centre, publish: true));
        for (var number = 0; number < 100; number++)
        {
            await Revise(id, $"Nummer {number}.");
        }
    }

    private async Task<(string Address, string Body)[]> ReadPublicAddresses(IEnumerable<string> saved)
    {
        var export = await gateway.Public.Get("/v1/export?limit=100").IsStatus(200);
        string[] addresses =
        [
            .. saved,
            .. _routes.AddressesOf(it => !it.StartsWith("/desk/", StringComparison.Ordinal)),
            .. export.Items.Select(it => it.GetProperty("address").GetString()!),
            $"/v1/search?q={Clean}",
            $"/sok?q={Clean}",
        ];
        var bodies = await RouteReader.Read(gateway.Public, addresses);
        return [.. bodies.Select(it => (it.Key, it.Value))];
    }

    private async Task<(string Activity, string Announcement)> Announce(string summary)
    {
        var proposal = ExampleItems.Activity(
            Centre,
            "2099-11-03T18:00",
            "2099-11-03T20:00",
            seats: 5,
            summary: summary,
            place: "Hamar"
        );
        var id = await Create("activities", proposal);
        await Program.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        await WaitForAnnouncement(id);
        var announcement = ActivityAnnouncement.IdFor(new(id), 0).Value;
        _routes.Ids.Add(announcement);
        return (id, announcement);
    }

    private Task WaitForAnnouncement(string activity) =>
        Waiting.Until(() =>
            gateway.Services.GetRequiredService<IGrainFactory>().Activity(new(activity)).DispatchOutbox(default)
        );

    private async Task<string> Create(string collection, object item)
    {
        var created = await Program.Post($"/v1/{collection}", item).IsStatus(201);
        _routes.Ids.Add(created.Text("id"));
        return created.Text("id");
    }

    private async Task Revise(string update, string body)
    {
        var change = new { texts = ExampleItems.InBokmal("Nytt", body) };
        await Program.Patch($"/v1/updates/{update}", change, IfMatch.Any).IsStatus(200);
    }

    private async Task Save(string page, string button, params (string Name, object? Value)[] typed)
    {
        await _staff.Open($"/desk/{Centre}/{page}");
        await _staff.Press(button, typed);
        Assert.True(_staff.Status == 200, $"{page} was not saved: {_staff.Text}");
    }

    private async Task Restore(string page)
    {
        await _staff.Open($"/desk/{Centre}/{page}");
        await Save(page, _staff.Page.QuerySelector("main form button")!.TextContent.Trim());
    }

    private string Mark(string place) => $"{Clean} {_markers.For(place)}";

    private static async Task<string> NumbersAt(string address, Client reader)
    {
        var revisions = await reader.Get(address).IsStatus(200);
        return string.Join(' ', revisions.Items.Select(it => it.GetProperty("number")));
    }
}
