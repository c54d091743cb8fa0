using System.Text.Json.Nodes;
using NetworkBackend.Deadlines;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>A program sends a Tuesday group by its own id.</summary>
[Collection("site")]
public sealed class SendingOfferings(RunningGateway gateway) : IAsyncLifetime
{
    private const string Group = """
        { "texts": [{ "language": "nb", "title": "Turgruppe", "body": "Vi går." }], "price": "40 kr", "tags": ["Tur"],
          "town": "Hamar", "address": "Storgata 1", "times": [{ "days": ["tue"], "starts": "11:00", "ends": "12:00" }] }
        """;

    private const string Thursdays = """{ "times": [{ "days": ["thu"], "starts": "13:00", "ends": "14:00" }] }""";

    private string _centre = "";
    private string _path = "";
    private Client _program = null!;

    private Client Staff => gateway.Operator;

    private string ExternalPath => $"/v1/external-offerings/{_centre}/grupper%2F4";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(_centre, "editor", "offerings.write");
        _path = (await Send().IsStatus(201)).Header("Location")!;
    }

    public Task DisposeAsync() => new ProgrammeRecords(gateway, _centre).EndOfferings();

    [Fact]
    public async Task an_edit_by_staff_stays_until_the_program_changes_that_field()
    {
        await Staff.Patch(_path, new { price = "Gratis i dag" }, IfMatch.Any).IsStatus(200);

        var moved = await Send(Thursdays).IsStatus(200);
        Assert.Equal("""["times"]""", moved.Json.GetProperty("changed").GetRawText());
        Assert.Equal("Gratis i dag", (await Read()).Text("price"));

        await Send("""{ "price": "50 kr" }""").IsStatus(200);
        Assert.Equal("50 kr", (await Read()).Text("price"));
    }

    [Fact]
    public async Task an_omitted_field_stays_and_an_empty_one_is_removed()
    {
        await Send("""{ "price": null, "tags": null, "times": null }""").IsStatus(200);
        Assert.Equal("40 kr", (await Read()).Text("price"));

        await Send("""{ "price": "", "tags": [] }""").IsStatus(200);
        var offering = JsonNode.Parse((await Read()).Body)!;
        Assert.Null(offering["price"]);
        Assert.Empty(offering["tags"]?.AsArray() ?? []);
        Assert.Single(offering["times"]!.AsArray());
    }

    [Fact]
    public async Task a_withheld_address_is_published_only_on_request()
    {
        await Staff.Patch(_path, new { address = "" }, IfMatch.Any).IsStatus(200);

        var sent = await Send("""{ "address": "Torget 2", "venue": "Loftet" }""").IsStatus(200);
        Assert.Equal("""["place"]""", sent.Json.GetProperty("waiting").GetRawText());
        Assert.Null((await Read()).Text("address"));
        Assert.Null((await Read()).Text("venue"));

        await Send("""{ "address": "Torget 2", "venue": "Loftet", "revealAddress": true }""").IsStatus(200);
        Assert.Equal(("Loftet", "Torget 2"), ((await Read()).Text("venue"), (await Read()).Text("address")));
    }

    [Fact]
    public async Task a_public_venue_follows_while_the_address_is_withheld()
    {
        await Staff.Patch(_path, new { address = "", venue = "Salen" }, IfMatch.Any).IsStatus(200);

        await Send("""{ "venue": "Loftet" }""").IsStatus(200);

        Assert.Equal("Loftet", (await Read()).Text("venue"));
        Assert.Null((await Read()).Text("address"));
    }

    [Fact]
    public async Task an_offering_that_withholds_its_address_is_not_shown_in_a_house()
    {
        await Staff.Patch(_path, new { address = "" }, IfMatch.Any).IsStatus(200);
        var before = JsonNode.Parse((await Read()).Body)!["location"]?.ToJsonString();

        var inHouse = $$"""{ "address": null, "location": { "kind": "house", "centre": "{{_centre}}" } }""";
        var sent = await Send(inHouse).IsStatus(200);

        Assert.Equal("""["place"]""", sent.Json.GetProperty("waiting").GetRawText());
        Assert.Equal(before, JsonNode.Parse((await Read()).Body)!["location"]?.ToJsonString());
    }

    [Fact]
    public async Task a_deleted_offering_returns_with_its_address_and_counts()
    {
        await Staff.Put($"{_path}/dates/{ProgrammeRecords.Today:O}", new { came = 7 }).IsStatus(200);

        await _program.Delete(ExternalPath).IsStatus(204);
        await gateway.Public.Get(_path).IsStatus(404);
        Assert.Empty((await _program.Get($"/v1/external-offerings/{_centre}")).Items);
        var listed = Assert.Single((await _program.Get($"/v1/external-offerings/{_centre}?all=true")).Items);
        Assert.Equal("grupper/4", listed.GetProperty("externalId").GetString());

        Assert.Equal("changed", (await Send("""{ "price": "50 kr" }""")).Text("result"));
        Assert.Equal("50 kr", (await gateway.Public.Get(_path).IsStatus(200)).Text("price"));
        Assert.Equal(7, (await Read()).Json.GetProperty("came")[0].GetProperty("people").GetInt32());
    }

    [Fact]
    public async Task a_moved_date_does_not_reopen_a_break_that_staff_have_entered()
    {
        var first = ProgrammeRecords.Today.AddDays(7);
        var last = first.AddDays(13);
        var holiday = new
        {
            date = first,
            until = last,
            reason = "Ferie",
        };
        await Staff.Patch(_path, new { exceptions = new[] { holiday } }, IfMatch.Any).IsStatus(200);

        await Send(
                $$"""{ "exceptions": [{ "date": "{{first:O}}", "times": [{ "starts": "15:00", "ends": "16:00" }] }] }"""
            )
            .IsStatus(200);

        Assert.Empty(await new ProgrammeRecords(gateway, _centre).ReadAgenda(first, last));
    }

    [Fact]
    public async Task a_program_removes_its_own_translation_and_leaves_that_of_staff()
    {
        const string Main = """{ "language": "nb", "title": "Turgruppe", "body": "Vi går." }""";
        const string English = """{ "language": "en", "title": "Walks", "body": "" }""";
        const string Nynorsk = """{ "language": "nn", "title": "Turlag", "body": "" }""";
        await Send($$"""{ "texts": [{{Main}}, {{English}}] }""").IsStatus(200);
        var byStaff = JsonNode.Parse($$"""{ "texts": [{{Main}}, {{English}}, {{Nynorsk}}] }""")!;
        await Staff.Patch(_path, byStaff, IfMatch.Any).IsStatus(200);

        await Send().IsStatus(200);

        var texts = (await Read()).Json.GetProperty("texts").EnumerateArray();
        Assert.Equal(["nb", "nn"], texts.Select(it => it.GetProperty("language").GetString()));
    }

    [Theory, InlineData("end", "ended"), InlineData("pause", "paused")]
    public async Task a_program_cannot_undo_what_staff_have_stopped(string action, string state)
    {
        await Staff.Post($"{_path}/{action}", null).IsStatus(200);

        await _program.Delete(ExternalPath).IsStatus(204);
        var sent = await Send(Thursdays).IsStatus(200);

        Assert.True(sent.Json.GetProperty("off").GetBoolean());
        Assert.Equal(state, (await Read()).Text("state"));
    }

    [Fact]
    public async Task an_offering_with_erased_texts_does_not_return()
    {
        await _program.Delete(ExternalPath).IsStatus(204);
        await Staff.Post($"{_path}/redactions", new { reason = "Navn." }).IsStatus(200);

        await Send(Thursdays).IsStatus(200);

        Assert.Equal("ended", (await Read()).Text("state"));
        Assert.DoesNotContain("Turgruppe", (await Read()).Json.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_adopted_offering_takes_the_new_id_and_keeps_its_cancelled_date()
    {
        var tuesday = Enumerable
            .Range(2, 28)
            .Select(ProgrammeRecords.Today.AddDays)
            .First(it => it.DayOfWeek == DayOfWeek.Tuesday && PublicHolidays.On(it) is null);
        await _program.Delete(ExternalPath).IsStatus(204);
        var id = await CreateAsStaff(publish: true);
        await Staff.Put($"/v1/offerings/{id}/dates/{tuesday:O}", new { reason = "Sykdom" }).IsStatus(200);
        var body = Merge($$"""{ "adopt": "{{id}}", "exceptions": [] }""");

        await _program.Put($"/v1/external-offerings/{_centre}/17", body).IsStatus(200);
        await _program.Put($"/v1/external-offerings/{_centre}/18", body).IsProblem(409, "programme.id_taken");

        var listed = Assert.Single((await _program.Get($"/v1/external-offerings/{_centre}")).Items);
        Assert.Equal("17", listed.GetProperty("externalId").GetString());
        Assert.Empty(await new ProgrammeRecords(gateway, _centre).ReadAgenda(tuesday, tuesday));
    }

    [Fact]
    public async Task an_adopted_draft_waits_for_staff_to_publish_it()
    {
        var id = await CreateAsStaff(publish: false);
        var body = Merge($$"""{ "adopt": "{{id}}" }""");

        var sent = await _program.Put($"/v1/external-offerings/{_centre}/17", body).IsStatus(200);

        Assert.Equal("""["state"]""", sent.Json.GetProperty("waiting").GetRawText());
        await gateway.Public.Get($"/v1/offerings/{id}").IsStatus(404);
    }

    [Fact]
    public async Task an_omitted_venue_or_address_stays_until_the_town_changes()
    {
        await Send("""{ "venue": "Salen", "address": null }""").IsStatus(200);
        Assert.Equal("Storgata 1", (await Read()).Text("address"));

        await Send("""{ "address": "Torget 2" }""").IsStatus(200);
        Assert.Equal("Salen", (await Read()).Text("venue"));

        await Send("""{ "town": "Elverum" }""").IsStatus(200);
        Assert.Null((await Read()).Text("venue"));
    }

    [Fact]
    public async Task another_centre_can_neither_adopt_nor_list_the_offering()
    {
        var other = await gateway.CreateCentre();
        var stranger = await gateway.IssueKeyFor(other, "editor");
        var body = Merge($$"""{ "adopt": "{{_path.Split('/')[^1]}}" }""");

        await stranger.Put($"/v1/external-offerings/{other}/1", body).IsProblem(404, "offering.not_found");
        await stranger.Get($"/v1/external-offerings/{_centre}").IsStatus(403);
        await Send("""{ "adopt": "off-k3v9x2m7q4w8" }""").IsProblem(409, "programme.id_taken");
        await _program.Delete($"/v1/external-offerings/{_centre}/unknown").IsProblem(404, "offering.not_found");
    }

    [Fact]
    public async Task concurrent_requests_with_a_new_id_create_one_offering()
    {
        var replies = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => _program.Put($"/v1/external-offerings/{_centre}/5", Merge("{}")))
        );

        Assert.Equal([200, 200, 200, 201], replies.Select(it => it.Status).Order());
    }

    [Fact]
    public async Task the_page_names_a_planned_change_and_the_desk_keeps_it()
    {
        var change = ProgrammeRecords.Today.AddDays(21);
        await Send(
                $$"""
                { "times": [{ "days": ["tue"], "starts": "11:00", "ends": "12:00", "until": "{{change.AddDays(
                    -1
                ):O}}" },
                            { "days": ["thu"], "starts": "13:00", "ends": "14:00", "from": "{{change:O}}" }] }
                """
            )
            .IsStatus(200);
        var times = (await Read()).Json.GetProperty("times").GetRawText();
        using var editor = await Visitor.SignInAt(gateway, _centre);

        await editor.Open($"/desk/{_centre}/tilbud/{_path.Split('/')[^1]}");
        await editor.Press("Lagre endringen", ("pris", "45 kr"));

        Assert.Equal(
            ("45 kr", times),
            ((await Read()).Text("price"), (await Read()).Json.GetProperty("times").GetRawText())
        );
        var date = (await gateway.Public.Get($"/v1/agenda?centre={_centre}&to={change:O}")).Items.First();
        await editor.Open(new Uri(date.GetProperty("page").GetString()!).PathAndQuery);
        editor.Shows("Hver tirsdag kl. 11–12 til og med");
        editor.Shows("Hver torsdag kl. 13–14 fra");
    }

    [Theory]
    [InlineData("""{ "audience": "members" }""", 400)]
    [InlineData("""{ "town": null }""", 400)]
    [InlineData("""{ "town": "Atlantis" }""", 422)]
    [InlineData("""{ "exceptions": [{ "date": "2099-01-06" }] }""", 400)]
    [InlineData("""{ "times": [{ "days": ["tue"], "starts": "15:00", "ends": "09:00" }] }""", 422)]
    [InlineData(
        """{ "times": [{ "days": ["tue"], "starts": "11:00", "ends": "12:00", "from": "2099-02-31" }] }""",
        422
    )]
    [InlineData(
        """{ "times": [{ "days": ["tue"], "starts": "11:00", "ends": "12:00", "from": "9999-12-31" }] }""",
        422
    )]
    [InlineData("""{ "times": [{ "days": ["tue"], "starts": "11:00", "ends": "12:00", "every": 2 }] }""", 422)]
    public async Task bad_input_is_refused_and_changes_nothing(string change, int status)
    {
        var before = (await Read()).Tag;

        await Send(change).IsStatus(status);

        Assert.Equal(before, (await Read()).Tag);
    }

    private async Task<string> CreateAsStaff(bool publish)
    {
        var body = Merge($$"""{ "owner": "{{_centre}}", "kind": "open-group", "access": "walk-in" }""");
        body["publish"] = publish;
        var created = await Staff.Post("/v1/offerings", body).IsStatus(201);
        return created.Text("id");
    }

    private Task<Reply> Send(string changes = "{}") => _program.Put(ExternalPath, Merge(changes));

    private Task<Reply> Read() => Staff.Get(_path).IsStatus(200);

    private static JsonObject Merge(string changes) => SentItems.Merge(Group, changes);
}
