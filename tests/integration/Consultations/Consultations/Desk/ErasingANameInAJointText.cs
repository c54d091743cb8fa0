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

    private RunningGateway gateway = shared;
    private Client lead = null!;
    private Client party = null!;
    private string leadId = "";
    private string partyId = "";
    private string name = "";
    private string id = "";

    private string Hearing => $"/v1/consultations/{id}";

    private string Response => $"{Hearing}/response";

    private string DeskPage => $"/desk/{leadId}/svar/{id}";

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public Task after_erasing_every_hit_the_name_remains_only_in_the_description_in_the_event_log(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async on =>
        {
            gateway = on;
            await Begin("Vinterbakk");
            using var desk = await Visitor.For(gateway, leadId);
            Assert.Contains("Tittelen eller beskrivelsen", await Search(desk, name));
            await CorrectDescription();
            await Discuss();
            await Sign();
            await Submit();
            var found = await Search(desk, name);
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
            for (var step = 0; step < found.Length && await Search(desk, name) is [var part, ..]; step++)
            {
                await Erase(desk, part);
            }

            desk.Shows("Ingen av tekstene");
            Assert.Empty(await ResponsesWithName(desk));
            var database = gateway.Services.GetRequiredService<IDatabase>();
            Assert.Empty(await EveryTable.With(database, $"Siri {name}"));
            Assert.Equal(["journal"], await EveryTable.With(database, name));
            await desk.Open($"/horingssvar/{id}");
            Assert.Matches($"(?s)En del av dokumentet er slettet.*{KeptText}", desk.Text);
        });

    [Fact]
    public async Task erasing_a_section_version_erases_only_the_suggestions_for_that_section()
    {
        await Begin("Sommerbakk");
        await Discuss();
        await Suggest(section: 1, version: 2, $"Siri {name} venter. ");
        await Suggest(section: 2, version: 1, "Snart. ");
        await Post(lead, "abandon", new { reason = "For sent" });

        await Post(
            lead,
            "redactions",
            new
            {
                part = "section",
                number = 1,
                version = 2,
                reason = "Et navn",
            }
        );

        var amendments = await party.Get($"{Response}/amendments");
        Assert.DoesNotContain(name, amendments.Json.ToString(), StringComparison.Ordinal);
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
        using var desk = await Visitor.For(gateway, leadId);

        await Erase(desk, Assert.Single(await Search(desk, "angrer")));
        Assert.Single(await Search(desk, "uenig"));
        await desk.Open($"/horingssvar/{id}");
        desk.ShowsNo("er slettet");

        foreach (var words in new[] { "91234567", "912 34 567", "SIRI@privat.example" })
        {
            Assert.StartsWith("Kontaktpersonen", Assert.Single(await Search(desk, words)), StringComparison.Ordinal);
        }

        await Erase(desk, (await Search(desk, "91234567"))[0]);
        await gateway.Public.Get($"{Hearing}/submission/file").IsStatus(410);
    }

    [Fact]
    public async Task the_search_reveals_no_hidden_answer()
    {
        await Begin("Nordbakk", hidesVerdicts: true);
        await Post(lead, "freeze");
        await Post(lead, "signing");
        await Dissent("Vi angrer.");
        await Dissent("Vi er uenige.");
        using var desk = await Visitor.For(gateway, leadId);

        Assert.Empty(await Search(desk, "angrer"));
        Assert.Empty(await Search(desk, "uenige"));
        await desk.Open(DeskPage);
        desk.ShowsNo("skrev i");
    }

    [Fact]
    public async Task a_headline_and_a_section_title_stay_out_of_the_browsers_history()
    {
        await Begin("Austbakk");
        var opEd = ExampleItems.Consultation(
            leadId,
            $"Hør på Siri {name}",
            kind: "op-ed",
            issuer: "Avisa",
            deadline: TestClock.Now.AddDays(20)
        );
        var opEdId = (await lead.Post("/v1/consultations", opEd)).IsStatus(201).Text("id");
        using var desk = await Visitor.For(gateway, leadId);

        foreach (var path in new[] { $"/desk/{leadId}/svar/{opEdId}", $"{DeskPage}/del/1" })
        {
            await desk.Open(path);

            desk.Shows($"Siri {name}");
            Assert.DoesNotContain(name, desk.Page.Title, StringComparison.Ordinal);
        }
    }

    /// <summary>
    /// The description has the surname alone, to tell it from the texts that must leave the database.
    /// </summary>
    private async Task Begin(string surname, bool hidesVerdicts = false)
    {
        name = surname;
        leadId = await gateway.Centre();
        partyId = await gateway.Centre();
        lead = await gateway.KeyFor(leadId, "leader");
        party = await gateway.KeyFor(partyId, "leader");
        var created = await lead.Post(
            "/v1/consultations",
            new
            {
                owner = leadId,
                title = $"Lex {name}",
                issuer = $"Utvalget {name}",
                reference = name,
                questions = new[] { $"Hva med {name}?" },
                documents = new[] { new { title = name, url = "https://departementet.example/notat" } },
                deadline = TestClock.Now.AddDays(200),
            }
        );
        id = created.IsStatus(201).Text("id");
        await lead.Post($"{Hearing}/open", null).IsStatus(200);
        object[] sections =
        [
            new { title = $"Om Siri {name}", text = $"Det sa Siri {name}." },
            new { title = "Tid", text = KeptText },
            new { title = "Vedlegg", text = $"Brev fra Siri {name}." },
        ];
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        await lead.Post(
                Response,
                new
                {
                    lead = leadId,
                    centres = new[] { partyId },
                    quorum,
                    sections,
                    hidesVerdicts,
                }
            )
            .IsStatus(201);
    }

    private async Task Discuss()
    {
        await Post(party, "sections/3/comments", new { text = $"Vet Siri {name} om dette?" });
        await lead.Delete($"{Response}/sections/3", IfMatch.Any).IsStatus(200);
        await Suggest(section: 1, version: 1, $"Siri {name} ventet. ");
        await Suggest(section: 1, version: 1, "Hun kom. ");
        await Post(lead, "amendments/1/accept");
        await Post(lead, "amendments/2/reject", new { reason = $"Siri {name} kom ikke" });
        await Post(lead, "abandon", new { reason = $"Siri {name} er borte" });
        await Post(lead, "reopen", new { reason = $"Siri {name} er tilbake" });
    }

    private async Task Sign()
    {
        await Post(lead, "freeze");
        await Post(lead, "signing");
        var sections = (await lead.Get(Response)).Json.GetProperty("sections").EnumerateArray();
        var read = sections.Select(it => new { section = it.GetProperty("number"), hash = it.GetProperty("hash") });
        await lead.Put($"{Response}/verdicts/{leadId}", new { verdict = "sign", read }).IsStatus(200);
        await Dissent($"Siri {name} angrer.");
        await Dissent($"Siri {name} er uenig.");
    }

    private async Task Submit()
    {
        var contact = new
        {
            name = $"Siri {name}",
            telephone = "91 23 45 67",
            email = "siri@privat.example",
        };
        await Post(
            lead,
            "submit",
            new
            {
                channel = $"Med Siri {name}",
                receipt = $"Takk, Siri {name}",
                reference = $"Siri {name} 1",
                contact,
            }
        );
        object[] points =
        [
            new
            {
                asked = $"Hør Siri {name}",
                outcome = "adopted",
                note = $"Siri {name} ble hørt",
            },
        ];
        await lead.Put($"{Hearing}/submission/outcome", new { points }, IfMatch.Any).IsStatus(200);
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
        await lead.Patch(Hearing, description, IfMatch.Any).IsStatus(200);
    }

    private async Task CorrectReceipt()
    {
        await lead.Put($"{Hearing}/submission/outcome", new { points = Array.Empty<object>() }, IfMatch.Any)
            .IsStatus(200);
        var receipt = new
        {
            channel = "Post",
            receipt = "Takk",
            reference = "1",
            eraseEarlier = true,
        };
        await lead.Patch($"{Hearing}/submission", receipt, IfMatch.Any).IsStatus(200);
    }

    private async Task<string[]> Search(Visitor desk, string words)
    {
        await desk.Open($"/desk/{leadId}/svar");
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
        var operations = (await gateway.Public.Get("/openapi/v1.json"))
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
                .Replace("{id}", id)
                .Replace("{centre}", partyId)
                .Replace("{number}", $"{number}")
                .Replace("{version}", $"{version}")
                .ToString();
        var announcement = (await lead.Get($"{Hearing}/submission")).Text("update");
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
            var reply = await party.Get(path);
            found.AddRange(Encoding.UTF8.GetString(reply.Body).Contains(name, StringComparison.Ordinal) ? [path] : []);
        }

        foreach (var path in new[] { DeskPage, $"{DeskPage}/brev", $"{DeskPage}/del/1", $"/horingssvar/{id}" })
        {
            await desk.Open(path);
            found.AddRange(
                desk.Page.DocumentElement.OuterHtml.Contains(name, StringComparison.OrdinalIgnoreCase) ? [path] : []
            );
        }

        return found;
    }

    private Task Suggest(int section, int version, string replacement) =>
        Post(
            party,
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
        await party.Put($"{Response}/verdicts/{partyId}", new { verdict = "dissent", text }).IsStatus(200);

    private async Task Post(Client by, string step, object? body = null)
    {
        var reply = await by.Post($"{Response}/{step}", body);
        Assert.True(reply.Status is 200 or 201, $"{step}: {Encoding.UTF8.GetString(reply.Body)}");
    }
}
