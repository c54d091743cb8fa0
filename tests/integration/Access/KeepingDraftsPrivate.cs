using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.DeclaredTexts;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Networks;

namespace NetworkBackend.Tests.Access;

/// <summary>Staff save each kind of draft while an activity with a participant is under way.</summary>
/// <remarks>There is one exception: a centre reads a draft to which it is invited, because it has to answer.</remarks>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class KeepingDraftsPrivate(RunningGateway gateway) : IAsyncLifetime, IDisposable
{
    private readonly Markers _markers = new();
    private readonly RouteReader _routes = new(gateway);
    private Visitor _staff = null!;
    private Visitor _guest = null!;
    private Client _participant = null!;
    private string _centre = "";
    private string _otherCentre = "";
    private string _activity = "";
    private string _ownPage = "";

    private string InApi => $"/v1/activities/{_activity}";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _otherCentre = await gateway.CreateCentre();
        _staff = await Visitor.SignInAt(gateway, _centre, "leader");
        _activity = await Create("activities", ExampleItems.Seminar(_centre, network: null));
        await gateway.Operator.Post($"{InApi}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{InApi}/open", null, IfMatch.Any).IsStatus(200);
        _participant = await gateway.CreatePersonFor(_otherCentre, "leader");
        await _participant.Post($"{InApi}/registrations", new { mode = "physical" }).IsStatus(201);
        _guest = new(gateway.Public.Http.BaseAddress!);
        await _guest.Open($"/pamelding/{_activity}");
        await _guest.Press("Meld meg på", ("navn", "Nils Prøve"), ("kontakt", "912 34 567"));
        _ownPage = _guest.Path;
        await gateway.Begin(InApi);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        _staff.Dispose();
        _guest.Dispose();
    }

    [Fact]
    public async Task neither_a_participant_nor_another_centre_reads_any_draft()
    {
        await SaveEachKindOfDraft();
        using var otherLeader = await Visitor.SignInAt(gateway, _otherCentre, "leader");
        _routes.Values["organisation"] = [_otherCentre];
        _routes.Values["kode"] = [_ownPage.Split('/')[^1]];

        Assert.Empty(_markers.MissingIn(await Read(await gateway.IssueKeyFor(_centre, "leader"), "/v1/")));
        Assert.Empty(_markers.FoundIn(await Read(_participant, "/v1/")));
        Assert.Empty(_markers.FoundIn(await Read(gateway.Public, "/pamelding/")));
        var desk = await Read(gateway.Public, "/desk/", otherLeader.CookiesFor(otherLeader.Path));
        Assert.Contains(desk, it => it.Body.Contains("Gruppearbeid", StringComparison.Ordinal));
        Assert.Empty(_markers.FoundIn(desk));
    }

    [Fact]
    public async Task a_participant_reads_and_approves_minutes_from_the_desk_once_they_are_published()
    {
        await Save($"aktiviteter/{_activity}", "Lagre utkastet", ("tekst-tekst", "Rå notater."));
        var minutes = new { title = "Referat", text = "Vi drakk kaffe." };
        await gateway.Operator.Put($"{InApi}/minutes", minutes, ("If-Match", "\"1\"")).IsStatus(200);
        await _guest.Open(_ownPage);
        _guest.ShowsNo("Les referatet");
        using var reader = await Visitor.SignInAt(gateway, _centre, "reader");
        await reader.Open($"/desk/{_centre}/aktiviteter/{_activity}/referat");
        reader.Shows("Bare arrangørene og de som drifter nettstedet, kan lese utkastet");
        reader.Shows("Vi drakk kaffe.");

        await Save($"aktiviteter/{_activity}", "Publiser rapporten");
        await _guest.Open(_ownPage);
        await _guest.Follow("Les referatet");
        await _guest.Press("Jeg er enig i referatet");

        var published = await gateway.Operator.Get($"{InApi}/minutes");
        Assert.Equal(1, published.Json.GetProperty("agreed").GetInt32());
    }

    [Fact]
    public async Task a_participant_cannot_read_draft_minutes_that_a_program_began()
    {
        var minutes = new { title = "Referat", text = "Vi begynte." };
        await gateway.Operator.Put($"{InApi}/minutes", minutes, SmallNetwork.IsNew).IsStatus(201);

        await Save($"aktiviteter/{_activity}", "Lagre utkastet", ("tekst-tekst", "Vi drakk kaffe."));

        _staff.Shows("Bare arrangørene og de som drifter nettstedet, kan lese utkastet");
        foreach (var path in new[] { "minutes", "minutes/versions", "minutes/versions/1" })
        {
            await _participant.Get($"{InApi}/{path}").IsProblem(404, "proceedings.not_found");
        }

        await _guest.Open($"{_ownPage}/referat");
        _guest.ShowsNo("Vi drakk kaffe.");
    }

    private async Task SaveEachKindOfDraft()
    {
        var page = $"aktiviteter/{_activity}";
        await Save(page, "Lagre utkastet", ("tekst-tekst", _markers.For("minutes")));
        await Save($"{page}/referat/1", "Lagre", ("tittel-tekst", _markers.For("question")));
        await Save($"{page}/referat/1-1", "Lagre", ("tekst-tekst", _markers.For("notes")));
        await _staff.Press("Lagre, og lag en sak av teksten");
        _routes.Ids.Add(_staff.CurrentId);
        await Save("saker/ny", "Lagre uten å publisere", ("tittel-nb", _markers.For("update")));
        _routes.Ids.Add(_staff.CurrentId);
        await Save("aktiviteter/ny", "Lagre utkastet", ("tittel", _markers.For("activity")));
        _routes.Ids.Add(_staff.CurrentId);

        var offering = _markers.For("offering");
        await Save(
            "tilbud/ny",
            "Lagre uten å publisere",
            ("tittel-nb", offering),
            ("uten-tider", "on"),
            ("sted", "Hamar")
        );
        await _staff.Follow(offering);
        _routes.Ids.Add(_staff.CurrentId);

        var consultationPath = $"/v1/consultations/{await Create("consultations", ExampleItems.Consultation(_centre))}";
        await gateway.Operator.Post($"{consultationPath}/open", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{consultationPath}/response", ExampleItems.Response(_centre)).IsStatus(201);
        var section = new { title = "Bolig", text = _markers.For("joint text") };
        await gateway
            .Operator.Put($"{consultationPath}/response/sections/1", section, ("If-Match", "\"1\""))
            .IsStatus(200);
    }

    private async Task<(string Address, string Body)[]> Read(Client reader, string prefix, string? cookies = null)
    {
        var addresses = _routes.AddressesOf(it => it.StartsWith(prefix, StringComparison.Ordinal));
        var bodies = await RouteReader.Read(reader, addresses, cookies);
        return [.. bodies.Select(it => (it.Key, it.Value))];
    }

    private async Task<string> Create(string collection, object item)
    {
        var created = await gateway.Operator.Post($"/v1/{collection}", item).IsStatus(201);
        _routes.Ids.Add(created.Text("id"));
        return created.Text("id");
    }

    private async Task Save(string page, string button, params (string Name, object? Value)[] typed)
    {
        await _staff.Open($"/desk/{_centre}/{page}");
        await _staff.Press(button, typed);
        Assert.True(_staff.Page.QuerySelector(".done") is not null, $"{page} was not saved: {_staff.Text}");
    }
}
