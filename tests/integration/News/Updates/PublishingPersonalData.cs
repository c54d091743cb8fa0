using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Updates;

/// <summary>A program publishes news with passages that the desk would ask about.</summary>
[Collection("desk")]
public sealed class PublishingPersonalData(RunningGateway gateway) : IAsyncLifetime
{
    /// <summary>Of somebody who was born in 1854.</summary>
    private const string Number = "010154 50068";

    /// <summary>Of a test person of the population register.</summary>
    private const string OtherNumber = "178570 50061";

    private const string Private = $"Nummeret hennes er {Number}.";
    private const string FindingsOpen = "update.findings_open";

    private string _centre = "";
    private Client _program = null!;

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(_centre, "editor");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("Kari Lund har bekreftet at hun kommer på torsdag.")]
    [InlineData("Turen med Per Holm er avhengig av været.")]
    [InlineData("Torunn Vikesland har vært innlagt, og forteller om veien tilbake.")]
    [InlineData("Ring meg på 29 99 88 77, eller skriv til kari@privat.example.")]
    [InlineData("Gi en gave til 1503.54.50065.")]
    public async Task news_without_an_identity_number_is_published(string body)
    {
        var created = await Create(body, publish: true).IsStatus(201);

        Assert.Equal("published", created.Text("state"));
    }

    [Fact]
    public async Task the_refusal_has_the_field_and_the_passage()
    {
        var refused = await Create(Private, publish: true).IsProblem(409, FindingsOpen);

        Assert.Contains($"`texts.nb`: {Number}.", refused.Text("detail"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_identity_number_stops_every_way_to_publish_or_schedule()
    {
        var later = new { publishAt = TestClock.Now.AddDays(9) };
        var scheduled = new
        {
            owner = _centre,
            texts = Texts(Private),
            later.publishAt,
        };
        await Create(Private, publish: true).IsProblem(409, FindingsOpen);
        await _program.Post("/v1/updates", scheduled).IsProblem(409, FindingsOpen);

        var draft = (await Create(Private, publish: false).IsStatus(201)).Header("Location")!;

        await _program.Post($"{draft}/publish", null, IfMatch.Any).IsProblem(409, FindingsOpen);
        await _program.Put($"{draft}/schedule", later, IfMatch.Any).IsProblem(409, FindingsOpen);
        await gateway.Public.Get(draft).IsStatus(404);
    }

    [Fact]
    public async Task a_correction_cannot_add_an_identity_number_to_a_text_byline_tag_or_file()
    {
        var path = (await Create("Vi var på tur.", publish: true).IsStatus(201)).Header("Location")!;
        var file = await _program.Send(
            "POST",
            $"/v1/files?owner={_centre}&name=liste.pdf",
            new ByteArrayContent(Papers.Pdf($"Kari {Number}")),
            ("Content-Type", "application/pdf")
        );
        object[] changes =
        [
            new { texts = Texts(Private) },
            new { byline = Private },
            new { tags = new[] { "01015450068" } },
            new { files = new[] { file.Text("id") } },
        ];

        foreach (var change in changes)
        {
            await _program.Patch(path, change, IfMatch.Any).IsProblem(409, FindingsOpen);
        }
    }

    [Fact]
    public async Task an_identity_number_in_a_pictures_alternative_text_stops_the_update()
    {
        var upload = await _program.SendPhoto(Drawings.UniquePng(), $"owner={_centre}&alt={Private}");
        var picture = upload.IsStatus(201).Text("id");
        var path = (await Create("Vi var på tur.", publish: true).IsStatus(201)).Header("Location")!;
        var news = new
        {
            owner = _centre,
            texts = Texts("Vi var på tur."),
            picture,
            publish = true,
        };

        await _program.Post("/v1/updates", news).IsProblem(409, FindingsOpen);
        await _program.Patch(path, new { picture }, IfMatch.Any).IsProblem(409, FindingsOpen);
    }

    [Fact]
    public async Task a_program_removes_a_name_beside_a_number_that_staff_approved_but_adds_no_other()
    {
        var draft = await Create($"Torunn Vikesland og Per Holm var med. Saken har nummer {Number}.", publish: false);
        var path = draft.Header("Location")!;
        using var staff = await Visitor.SignInAt(gateway, _centre);
        await staff.Open($"/desk/{_centre}/saker/{draft.Text("id")}");
        await staff.Press("Publiser");
        await staff.Press(staff.Page.QuerySelector("button.quiet[name]")!.TextContent.Trim());

        var withoutName = new { texts = Texts("Per Holm var med i sak 01015450068."), eraseEarlier = true };
        var corrected = await _program.Patch(path, withoutName, IfMatch.Any).IsStatus(200);

        Assert.Equal("published", corrected.Text("state"));
        var withAnother = new { texts = Texts($"Sakene har nummer {Number} og {OtherNumber}.") };
        var refused = await _program.Patch(path, withAnother, IfMatch.Any).IsProblem(409, FindingsOpen);
        Assert.Contains(OtherNumber, refused.Text("detail"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task news_from_minutes_is_published_with_its_names()
    {
        var plan = ExampleItems.Activity(_centre, format: "digital", period: "2020-01");
        var activity = (await _program.Post("/v1/activities", plan).IsStatus(201)).Text("id");
        var minutes = new { title = "Referat", text = "Til stede: Torunn Vikesland." };
        await _program.Put($"/v1/activities/{activity}/minutes", minutes, ("If-None-Match", "*")).IsStatus(201);

        var news = new
        {
            owner = _centre,
            source = new { activity, part = "minutes" },
            publish = true,
        };

        await _program.Post("/v1/updates", news).IsStatus(201);
    }

    [Fact]
    public async Task a_mirrored_post_is_checked_unless_it_names_its_public_original()
    {
        var path = $"/v1/external-updates/{_centre}/1";
        const string originalUrl = "https://senteret.example/1";
        var another = Texts($"Nummeret hans er {OtherNumber}.");

        await _program.Put(path, new { texts = Texts(Private) }).IsProblem(409, FindingsOpen);
        await _program.Put(path, new { texts = Texts(Private), originalUrl }).IsStatus(201);
        await _program.Put(path, new { texts = another }).IsProblem(409, FindingsOpen);
        await _program.Put(path, new { texts = another, originalUrl }).IsStatus(200);
    }

    private static object[] Texts(string body) => ExampleItems.InBokmal("Tur", body);

    private Task<Reply> Create(string body, bool publish) =>
        _program.Post(
            "/v1/updates",
            new
            {
                owner = _centre,
                texts = Texts(body),
                publish,
            }
        );
}
