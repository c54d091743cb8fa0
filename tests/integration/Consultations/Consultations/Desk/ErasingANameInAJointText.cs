using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>A name is in every free text of a joint text, and the lead follows docs/privacy/requests.md.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class ErasingANameInAJointText(RunningGateway shared)
{
    private const string KeptText = "Vi ber om mer tid.";

    private RunningGateway _gateway = shared;
    private Client _lead = null!;
    private Client _party = null!;
    private string _leadId = "";
    private string _partyId = "";
    private string _name = "";
    private string _id = "";

    private string Hearing => $"/v1/consultations/{_id}";

    private string Response => $"{Hearing}/response";

    private string DeskPage => $"/desk/{_leadId}/svar/{_id}";

    [Theory, OnDatabases]
    public Task after_erasing_every_hit_the_name_remains_only_in_the_description_in_the_event_log(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, _gateway, async gateway =>
        {
            _gateway = gateway;
            await Begin("Vinterbakk");
            using var desk = await Visitor.SignInAt(_gateway, _leadId);
            Assert.Contains("Tittelen eller beskrivelsen", await Search(desk, _name));
            await CorrectDescription();
            await Discuss();
            await Sign();
            await Submit();
            var found = await Search(desk, _name);
            string[] expected =
            [
                "Hele",
                "Hele",
                "Tidligere",
                "Kontaktpersonen,",
                "Det",
                "Det",
                "Forslag",
                "Forslag",
                "Kommentar",
            ];
            Assert.Equal([.. expected, "Begrunnelsene", "Kvitteringen"], found.Select(it => it.Split(' ')[0]));

            await CorrectReceipt();
            for (var step = 0; step < found.Length && await Search(desk, _name) is [var part, ..]; step++)
            {
                await Erase(desk, part);
            }

            desk.Shows("Ingen av tekstene");
            Assert.Empty(await ResponsesWithName(desk));
            var database = _gateway.Services.GetRequiredService<IDatabase>();
            Assert.Empty(await EveryTable.FindContaining(database, $"Siri {_name}"));
            Assert.Equal(["journal"], await EveryTable.FindContaining(database, _name));
            var submission = await _gateway.Public.Get($"{Hearing}/submission");
            Assert.DoesNotContain(_name, submission.Text("text"), StringComparison.Ordinal);
            Assert.Contains(KeptText, submission.Text("text"), StringComparison.Ordinal);
            await desk.Open($"/horingssvar/{_id}");
            Assert.Matches($"(?s)En del av dokumentet er slettet.*{KeptText}", desk.Text);
        });

    [Fact]
    public async Task erasing_a_section_version_erases_only_the_suggestions_for_that_section()
    {
        await Begin("Sommerbakk");
        await Discuss();
        await Suggest(section: 1, version: 2, $"Siri {_name} venter. ");
        await Suggest(section: 2, version: 1, "Snart. ");
        await Post(_lead, "abandon", new { reason = "For sent" });

        await Post(
            _lead,
            "redactions",
            new
            {
                part = "section",
                number = 1,
                version = 2,
                reason = "Et navn",
            }
        );

        var amendments = await _party.Get($"{Response}/amendments");
        Assert.DoesNotContain(_name, amendments.Json.ToString(), StringComparison.Ordinal);
        Assert.Contains("Snart.", amendments.Json.ToString(), StringComparison.Ordinal);
        Assert.Equal(
            ["accepted", "rejected", "rejected", "open"],
            amendments.Items.Select(it => it.GetProperty("state").GetString())
        );
    }

    [Fact]
    public async Task the_submitted_file_stays_available_until_one_of_its_parts_is_erased()
    {
        await Begin("Høstbakk");
        await Sign();
        await Submit();
        using var desk = await Visitor.SignInAt(_gateway, _leadId);

        await Erase(desk, Assert.Single(await Search(desk, "angrer")));
        Assert.Single(await Search(desk, "uenig"));
        await desk.Open($"/horingssvar/{_id}");
        desk.ShowsNo("er slettet");

        foreach (var words in new[] { "91234567", "912 34 567", "SIRI@privat.example" })
        {
            Assert.StartsWith("Kontaktpersonen", Assert.Single(await Search(desk, words)), StringComparison.Ordinal);
        }

        await Erase(desk, (await Search(desk, "91234567"))[0]);
        await _gateway.Public.Get($"{Hearing}/submission/file").IsStatus(410);
    }

    [Fact]
    public async Task a_headline_and_a_section_title_stay_out_of_the_browsers_history()
    {
        await Begin("Austbakk");
        var opEd = ExampleItems.Consultation(
            _leadId,
            $"Hør på Siri {_name}",
            kind: "op-ed",
            issuer: "Avisa",
            deadline: TestClock.Now.AddDays(20)
        );
        var opEdId = (await _lead.Post("/v1/consultations", opEd)).IsStatus(201).Text("id");
        using var desk = await Visitor.SignInAt(_gateway, _leadId);

        foreach (var path in new[] { $"/desk/{_leadId}/svar/{opEdId}", $"{DeskPage}/del/1" })
        {
            await desk.Open(path);

            desk.Shows($"Siri {_name}");
            Assert.DoesNotContain(_name, desk.Page.Title, StringComparison.Ordinal);
        }
    }

    /// <summary>
    /// The description has the surname alone, to tell it from the texts that must leave the database.
    /// </summary>
    private async Task Begin(string surname)
    {
        _name = surname;
        _leadId = await _gateway.CreateCentre();
        _partyId = await _gateway.CreateCentre();
        _lead = await _gateway.IssueKeyFor(_leadId, "leader");
        _party = await _gateway.IssueKeyFor(_partyId, "leader");
        var created = await _lead.Post(
            "/v1/consultations",
            new
            {
                owner = _leadId,
                title = $"Lex {_name}",
                issuer = $"Utvalget {_name}",
                reference = _name,
                questions = new[] { $"Hva med {_name}?" },
                documents = new[] { new { title = _name, url = "https://departementet.example/notat" } },
                deadline = TestClock.Now.AddDays(200),
            }
        );
        _id = created.IsStatus(201).Text("id");
        await _lead.Post($"{Hearing}/open", null).IsStatus(200);
        object[] sections =
        [
            new { title = $"Om Siri {_name}", text = $"Det sa Siri {_name}." },
            new { title = "Tid", text = KeptText },
            new { title = "Vedlegg", text = $"Brev fra Siri {_name}." },
        ];
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        await _lead
            .Post(
                Response,
                new
                {
                    lead = _leadId,
                    centres = new[] { _partyId },
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await Post(_lead, "reopen", new { reason = "Mer å skrive" });
    }

    private async Task Discuss()
    {
        await Post(_party, "sections/3/comments", new { text = $"Vet Siri {_name} om dette?" });
        await _lead.Delete($"{Response}/sections/3", IfMatch.Any).IsStatus(200);
        await Suggest(section: 1, version: 1, $"Siri {_name} ventet. ");
        await Suggest(section: 1, version: 1, "Hun kom. ");
        await Post(_lead, "amendments/1/accept");
        await Post(_lead, "amendments/2/reject", new { reason = $"Siri {_name} kom ikke" });
        await Post(_lead, "abandon", new { reason = $"Siri {_name} er borte" });
        await Post(_lead, "reopen", new { reason = $"Siri {_name} er tilbake" });
    }

    private async Task Sign()
    {
        await Post(_lead, "signing");
        var sections = (await _lead.Get(Response)).Json.GetProperty("sections").EnumerateArray();
        var read = sections.Select(it => new { section = it.GetProperty("number"), hash = it.GetProperty("hash") });
        await _lead.Put($"{Response}/verdicts/{_leadId}", new { verdict = "sign", read }).IsStatus(200);
        await Dissent($"Siri {_name} angrer.");
        await Dissent($"Siri {_name} er uenig.");
    }

    private async Task Submit()
    {
        var contact = new
        {
            name = $"Siri {_name}",
            telephone = "91 23 45 67",
            email = "siri@privat.example",
        };
        await _lead.SubmitAndSend(
            Response,
            new
            {
                channel = $"Med Siri {_name}",
                receipt = $"Takk, Siri {_name}",
                reference = $"Siri {_name} 1",
                contact,
            }
        );
        object[] points =
        [
            new
            {
                asked = $"Hør Siri {_name}",
                outcome = "adopted",
                note = $"Siri {_name} ble hørt",
            },
        ];
        await _lead.Put($"{Hearing}/submission/outcome", new { points }, IfMatch.Any).IsStatus(200);
    }

    private async Task CorrectDescription()
    {
        object[] none = [];
        var description = new
        {
            title = "Ny lov",
            issuer = "Utvalget",
            reference = "1",
            questions = none,
            documents = none,
        };
        await _lead.Patch(Hearing, description, IfMatch.Any).IsStatus(200);
    }

    private async Task CorrectReceipt()
    {
        await _lead
            .Put($"{Hearing}/submission/outcome", new { points = Array.Empty<object>() }, IfMatch.Any)
            .IsStatus(200);
        var receipt = new
        {
            channel = "Post",
            receipt = "Takk",
            reference = "1",
            eraseEarlier = true,
        };
        await _lead.Patch($"{Hearing}/submission", receipt, IfMatch.Any).IsStatus(200);
    }

    private async Task<string[]> Search(Visitor desk, string words)
    {
        await desk.Open($"/desk/{_leadId}/svar");
        await desk.Press("Søk", ("sok", words));
        return [.. desk.Page.QuerySelectorAll(".found li").Select(it => it.TextContent)];
    }

    private async Task Erase(Visitor desk, string part)
    {
        await desk.Open(DeskPage);
        var choice = desk
            .Page.QuerySelectorAll("input[name=hva]")
            .SingleOrDefault(it => it.Parent!.TextContent.Trim() == part);
        Assert.True(choice is not null, $"The page does not offer to erase: {part}");
        await desk.Press("Slett dette for godt", ("hva", choice.GetAttribute("value")));
        desk.Shows("slettet for godt");
    }

    /// <summary>
    /// Asks every reading operation of a consultation, for each number, and the pages, feeds and announcement.
    /// </summary>
    private async Task<List<string>> ResponsesWithName(Visitor desk)
    {
        var operations = (await _gateway.Public.Get("/openapi/v1.json"))
            .Json.GetProperty("paths")
            .EnumerateObject()
            .Where(route =>
                route.Name.StartsWith("/v1/consultations/{id}", StringComparison.Ordinal)
                && route.Value.TryGetProperty("get", out _)
            );
        var paths =
            from operation in operations
            from number in Enumerable.Range(1, 3)
            from version in Enumerable.Range(1, 2)
            select new StringBuilder(operation.Name)
                .Replace("{id}", _id)
                .Replace("{centre}", _partyId)
                .Replace("{number}", $"{number}")
                .Replace("{version}", $"{version}")
                .ToString();
        var announcement = (await _lead.Get($"{Hearing}/submission")).Text("update");
        string[] others =
        [
            $"/v1/updates/{announcement}",
            $"/v1/updates/{announcement}/revisions",
            "/feeds/consultations.atom",
            "/feeds/all.atom",
        ];
        List<string> found = [];
        foreach (var path in paths.Union(others))
        {
            var reply = await _party.Get(path);
            found.AddRange(Encoding.UTF8.GetString(reply.Body).Contains(_name, StringComparison.Ordinal) ? [path] : []);
        }

        foreach (var path in new[] { DeskPage, $"{DeskPage}/brev", $"{DeskPage}/del/1", $"/horingssvar/{_id}" })
        {
            await desk.Open(path);
            found.AddRange(
                desk.Page.DocumentElement.OuterHtml.Contains(_name, StringComparison.OrdinalIgnoreCase) ? [path] : []
            );
        }

        return found;
    }

    private Task Suggest(int section, int version, string replacement) =>
        Post(
            _party,
            $"sections/{section}/amendments",
            new
            {
                basedOn = version,
                from = 0,
                to = 0,
                replacement,
            }
        );

    private async Task Dissent(string text) =>
        await _party.Put($"{Response}/verdicts/{_partyId}", new { verdict = "dissent", text }).IsStatus(200);

    private async Task Post(Client by, string step, object? body = null)
    {
        var reply = await by.Post($"{Response}/{step}", body);
        Assert.True(reply.Status is 200 or 201, $"{step}: {Encoding.UTF8.GetString(reply.Body)}");
    }
}
