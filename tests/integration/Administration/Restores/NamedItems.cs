using NetworkBackend.Tests.Activities;

namespace NetworkBackend.Tests.Restores;

/// <summary>Public items of each kind with somebody's name or photo, and the edits that take these out.</summary>
internal sealed class NamedItems(RestartedServer server, string owner)
{
    /// <summary>In lower case, so that no check for names holds a text back.</summary>
    public const string Name = "kvasmira";

    private readonly List<(string Method, string Path, object Body)> _edits = [];

    /// <summary>The public addresses that show the name.</summary>
    public List<string> Addresses { get; } = [];

    /// <summary>The ids of the photos and files that the edits remove.</summary>
    public List<string> Attachments { get; } = [];

    public string Update { get; private set; } = "";

    public string Activity { get; private set; } = "";

    public async Task Create()
    {
        await CreateReport();
        await CreateUpdate();
        await CreateActivity();
        await DescribeCentre();
        await CreateRecommendation();
    }

    public async Task EditNameOut()
    {
        foreach (var (method, path, body) in _edits)
        {
            await server.Do(method, path, body);
        }
    }

    private async Task CreateUpdate()
    {
        var kept = await server.UploadPicture(owner);
        await server.Do("PATCH", $"/v1/pictures/{kept}", new { alt = $"{Name} ved bålet" });
        Plan("PATCH", $"/v1/pictures/{kept}", new { alt = "Ved bålet" });
        var file = (await server.Upload("files", $"owner={owner}&name=Rapport.pdf")).IsStatus(201).Text("id");
        Attachments.Add(file);
        Update = await server.Make(
            "/v1/updates",
            new
            {
                owner,
                publish = true,
                texts = ExampleItems.InBokmal("Ett år rusfri", $"{Name} forteller."),
                byline = $"{Name} og Per",
                pictures = new[]
                {
                    new { id = kept, caption = $"{Name} koker kaffe" },
                    new { id = await Photo(), caption = "Utsikt" },
                },
                files = new[] { file },
            }
        );
        Plan(
            "PATCH",
            Update,
            new
            {
                texts = ExampleItems.InBokmal("Ett år rusfri i dag", "En deltaker forteller."),
                byline = "Per",
                pictures = new[] { new { id = kept, caption = "Kaffe" } },
                files = Array.Empty<string>(),
            }
        );
    }

    private async Task CreateActivity()
    {
        Activity = await server.CreateActivity(owner, days: 10);
        await server.Do(
            "PATCH",
            Activity,
            new
            {
                summary = $"{Name} leder.",
                welcome = $"{Name} tar imot.",
                price = $"Vipps til {Name}",
                picture = await Photo(),
                programme = Programme(Name),
            }
        );
        await server.Enter(Activity, "kari");
        Plan(
            "PATCH",
            Activity,
            new
            {
                summary = "Vi leder.",
                welcome = "Vi tar imot.",
                price = "Vipps",
                picture = await server.UploadPicture(owner),
                programme = Programme("Likeperson"),
            }
        );

        var cancelled = await server.CreateActivity(owner, days: 11);
        await server.Do("POST", $"{cancelled}/shape", ExampleItems.Shape("cancelled", $"{Name} er syk"));
        _edits.Add(("POST", $"{cancelled}/shape", ExampleItems.Shape("cancelled", "Sykdom")));
        Addresses.Add(cancelled);
    }

    private async Task DescribeCentre()
    {
        var centre = $"/v1/centres/{owner}";
        await server.Do(
            "PATCH",
            centre,
            new
            {
                name = "Gamle Huset",
                summary = $"Spør etter {Name}.",
                departments = new[] { $"{Name}s verksted" },
                picture = await Photo(),
                contact = new
                {
                    telephone = "62 00 00 00",
                    address = "Gamleveien 1",
                    email = $"{Name}@example.org",
                },
            }
        );
        Plan(
            "PATCH",
            centre,
            new
            {
                name = "Huset",
                summary = "Bare kom.",
                departments = new[] { "Verksted" },
                picture = await server.UploadPicture(owner),
                contact = new
                {
                    telephone = "62 11 11 11",
                    address = "Nyveien 2",
                    email = "post@example.org",
                },
            }
        );
    }

    private async Task CreateReport()
    {
        var held = await server.CreateActivity(owner, days: 1);
        await server.Do("PUT", $"{held}/minutes", new { title = "Referat", text = $"Takk til {Name}." });
        await server.Gateway.Begin(held);
        await server.Do("POST", $"{held}/hold", new { attended = new { physical = 2 } });
        await server.Do("POST", $"{held}/report", new { confirmedFindings = Array.Empty<string>() });
        Plan("PUT", $"{held}/minutes", new { title = "Referat", text = "Takk til alle." });
    }

    private async Task CreateRecommendation()
    {
        var report = await server.Make(
            "/v1/updates",
            ExampleItems.Update(owner, material: new { kind = "report" }, publish: true)
        );
        var path = $"{report}/recommendations";
        await server.Do("PUT", path, new { items = new[] { new { text = $"Lytt til {Name}.", name = "Klinikken" } } });
        await server.Do("PUT", $"{path}/1/answer", new { answer = "will-not", text = $"{Name} tar feil." });
        _edits.Add(("PUT", $"{path}/1/answer", new { answer = "will-not", text = "Nei." }));
        Plan(
            "PUT",
            path,
            new
            {
                items = new[]
                {
                    new
                    {
                        number = 1,
                        text = "Lytt.",
                        name = "Klinikken",
                    },
                },
            }
        );
    }

    private static object[] Programme(string speaker) =>
        [
            new
            {
                starts = $"{RestartedServer.Day(10)}T14:00",
                ends = $"{RestartedServer.Day(10)}T16:00",
                title = $"{speaker} forteller",
                room = "Storsalen",
                speakers = new[] { new { role = speaker } },
            },
        ];

    private async Task<string> Photo()
    {
        Attachments.Add(await server.UploadPicture(owner));
        return Attachments[^1];
    }

    private void Plan(string method, string path, object body)
    {
        _edits.Add((method, path, body));
        Addresses.Add(path);
    }
}
