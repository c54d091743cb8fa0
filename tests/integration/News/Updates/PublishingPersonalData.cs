using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Updates;

/// <summary>A program publishes news with a passage that the desk would ask about.</summary>
[Collection("desk")]
public sealed class PublishingPersonalData(RunningGateway gateway) : IAsyncLifetime
{
    private const string Private = "Ring meg på 912 34 567.";
    private const string FindingsOpen = "update.findings_open";

    private string _centre = "";
    private Client _program = null!;

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(_centre, "editor");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task a_finding_stops_every_way_to_publish_or_schedule()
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
    public async Task a_correction_cannot_add_a_finding_to_a_text_byline_or_file()
    {
        var path = (await Create("Vi var på tur.", publish: true).IsStatus(201)).Header("Location")!;
        var file = await _program.Send(
            "POST",
            $"/v1/files?owner={_centre}&name=liste.pdf",
            new ByteArrayContent(Papers.Pdf("Ring 912 34 567")),
            ("Content-Type", "application/pdf")
        );
        object[] changes =
        [
            new { texts = Texts(Private) },
            new { byline = Private },
            new { files = new[] { file.Text("id") } },
        ];

        foreach (var change in changes)
        {
            await _program.Patch(path, change, IfMatch.Any).IsProblem(409, FindingsOpen);
        }
    }

    [Fact]
    public async Task a_finding_in_a_pictures_alternative_text_stops_the_update()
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
    public async Task a_program_corrects_around_a_passage_that_staff_approved()
    {
        const string Story = "Torunn Vikesland har diagnosen schizofreni.";
        var draft = await Create(Story, publish: false);
        using var staff = await Visitor.SignInAt(gateway, _centre);
        await staff.Open($"/desk/{_centre}/saker/{draft.Text("id")}");
        await staff.Press("Publiser");
        await staff.Press(staff.Page.QuerySelector("button.quiet[name]")!.TextContent.Trim());

        var correction = new { texts = Texts($"{Story}\n\nTakk til alle.") };
        var corrected = await _program.Patch(draft.Header("Location")!, correction, IfMatch.Any).IsStatus(200);

        Assert.Equal("published", corrected.Text("state"));
    }

    [Fact]
    public async Task a_name_in_reused_minutes_is_a_finding()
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

        await _program.Post("/v1/updates", news).IsProblem(409, FindingsOpen);
    }

    [Fact]
    public async Task a_mirrored_post_is_checked_unless_it_names_its_public_original()
    {
        var path = $"/v1/external-updates/{_centre}/1";
        const string originalUrl = "https://senteret.example/1";
        var another = Texts("Ring meg på 412 34 568.");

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
