using System.Text.Json;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Consultations;

namespace NetworkBackend.Tests.Consultations;

/// <summary>A program leads one text with one deadline and one question.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public sealed class LeadingFromAProgram(RunningGateway gateway) : IAsyncLifetime
{
    private const string Draft = "Vi støtter forslaget.";

    private string _leadId = "";
    private string _partyId = "";
    private string _consultation = "";
    private Client _lead = null!;
    private Client _party = null!;

    private string Response => $"{_consultation}/response";

    public async Task InitializeAsync()
    {
        _leadId = await gateway.CreateCentre();
        _partyId = await gateway.CreateCentre();
        _lead = await gateway.IssueKeyFor(_leadId, "leader");
        _party = await gateway.IssueKeyFor(_partyId, "leader");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public void every_response_action_has_an_api_operation() =>
        Assert.All(Enum.GetValues<ResponseAction>(), it =>
            Assert.NotEmpty(AllowedResponseOperations.OperationsFor(it))
        );

    [Fact]
    public async Task one_request_starts_signing_and_each_caller_sees_its_own_allowed_operations()
    {
        var begun = await Begin(Draft).IsStatus(201);

        Assert.Equal("signing", begun.Text("state"));
        Assert.Equal("open", (await _lead.Get(_consultation)).Text("state"));
        Assert.Equal(["response.signature"], await TasksOfParty());
        Assert.Contains("putSection", Allowed(begun));
        Assert.DoesNotContain("submitResponse", Allowed(begun));
        Assert.Equal(
            ["writeComment", "proposeAmendment", "putVerdict", "leaveResponse"],
            Allowed(await _party.Get(Response))
        );

        var onlyReads = await gateway.IssueKeyFor(_leadId, "leader", "responses.read");
        Assert.Empty(Allowed(await onlyReads.Get(Response)));
        Assert.Contains("submitResponse", Allowed(await Answer(_lead, _leadId, "sign")));
    }

    [Theory, InlineData(null), InlineData(false), InlineData(true)]
    public async Task a_programs_letter_is_announced_only_when_it_is_marked_as_sent(bool? unsent)
    {
        await Begin(Draft);
        await Answer(_lead, _leadId, "sign");
        object request = unsent is null ? new { channel = "post" } : new { channel = "post", unsent };

        var made = await _lead.Post($"{Response}/submit", request).IsStatus(201);

        var announcement = $"/v1/updates/{made.Text("update")}";
        await gateway.Public.Get(announcement).IsStatus(404);
        await gateway.Public.Get($"{_consultation}/submission").IsStatus(404);
        Assert.Equal(["response.sending"], await TasksOf(_lead, _leadId));

        await _lead.Patch($"{_consultation}/submission", new { sent = true }, ("If-Match", made.Tag!)).IsStatus(200);

        await Tests.Waiting.Until(async () => (await gateway.Public.Get(announcement)).Status == 200);
        var published = await gateway.Public.Get($"{_consultation}/submission");
        Assert.Equal(made.Text("sha256"), published.Text("sha256"));
        Assert.False(made.Json.TryGetProperty("text", out _));
        Assert.Contains("Takk.", published.Text("text"), StringComparison.Ordinal);
        Assert.Empty(await TasksOf(_lead, _leadId));
        await _lead
            .Patch($"{_consultation}/submission", new { sent = false }, IfMatch.Any)
            .IsProblem(409, "response.is_submitted");
    }

    [Fact]
    public async Task asking_for_a_timetable_gets_422_with_advice()
    {
        var refused = await Begin(Draft, leadFinishes: false).IsProblem(422, "response.no_timetable");

        Assert.Contains("replyBy", refused.Text("detail"), StringComparison.Ordinal);
        await _lead
            .Patch(_consultation, new { plan = new { signOffStopDays = 3 } }, IfMatch.Any)
            .IsProblem(422, "response.no_timetable");
        await _lead.Patch(_consultation, new { plan = new { reminderDays = new[] { 5 } } }, IfMatch.Any).IsStatus(200);
        Assert.Equal("signing", (await _lead.Post(Response, ExampleItems.Response(_leadId))).Text("state"));
    }

    [Fact]
    public async Task starting_with_hidden_verdicts_gets_422_and_leaves_the_consultation_unopened()
    {
        await Begin(Draft, hidesVerdicts: true).IsProblem(422, "response.verdicts_cannot_be_hidden");

        Assert.Equal("discovered", (await _lead.Get(_consultation)).Text("state"));
    }

    [Theory]
    [InlineData("Ring oss på 22 33 44 55."), InlineData("Skriv til kari@example.org.")]
    public async Task a_draft_with_personal_data_reaches_no_party_until_a_person_confirms_and_signing_begins(
        string text
    )
    {
        var begun = await Begin(text).IsStatus(201);
        Assert.Equal("drafting", begun.Text("state"));
        Assert.DoesNotContain("beginSigning", Allowed(begun));
        var held = await _lead.Post($"{Response}/signing", null).IsProblem(409, "response.findings_open");
        Assert.Contains("the task `response.findings`", held.Text("detail"), StringComparison.Ordinal);
        Assert.Equal(["response.findings"], await TasksOf(_lead, _leadId));

        var finding = Assert.Single((await _lead.Get($"{Response}/findings")).Items).GetProperty("id");
        var person = await gateway.CreatePersonFor(_leadId, "editor");
        await person.Post($"{Response}/findings/{finding}/confirm", null).IsStatus(200);
        Assert.Empty(await TasksOfParty());
        Assert.Contains("beginSigning", Allowed(await _lead.Get(Response)));

        await _lead.Post($"{Response}/signing", null).IsStatus(200);
        Assert.Equal(["response.signature"], await TasksOfParty());
    }

    [Fact]
    public async Task a_correction_with_new_personal_data_gets_409_and_the_error_points_to_the_desk()
    {
        await Begin(Draft);
        var sectionPath = $"{Response}/sections/1";
        var before = await _lead.Get(sectionPath);

        var refused = await _lead.Put(
            sectionPath,
            new { title = "Svar", text = "Ring 22 33 44 55." },
            ("If-Match", before.Header("ETag")!)
        );

        refused.IsProblem(409, "response.findings_open");
        Assert.Contains("at the desk", refused.Text("detail"), StringComparison.Ordinal);
        Assert.Equal(before.Text("hash"), (await _lead.Get(sectionPath)).Text("hash"));
    }

    [Fact]
    public async Task removing_a_name_from_a_confirmed_section_or_statement_needs_no_new_confirmation()
    {
        const string AboutTwo = "Torunn Vik og Per Holm har vært innlagt.";
        const string AboutOne = "Per Holm har vært innlagt.";
        var person = await gateway.CreatePersonFor(_leadId, "editor");
        var openFindings = async () => (await _lead.Get($"{Response}/findings?confirmed=false").IsStatus(200)).Items;
        await Begin(AboutTwo).IsStatus(201);
        await ConfirmTheOpenFinding();
        await _lead.Post($"{Response}/signing", null).IsStatus(200);
        await Answer(_party, _partyId, "dissent", AboutTwo);
        await ConfirmTheOpenFinding();

        await Answer(_party, _partyId, "dissent", AboutOne);
        var sectionPath = $"{Response}/sections/1";
        var version = (await _lead.Get(sectionPath)).Header("ETag")!;
        await _lead.Put(sectionPath, new { title = "Svar", text = AboutOne }, ("If-Match", version)).IsStatus(200);

        Assert.Empty(await openFindings());

        async Task ConfirmTheOpenFinding()
        {
            var finding = Assert.Single(await openFindings()).GetProperty("id");
            await person.Post($"{Response}/findings/{finding}/confirm", null).IsStatus(200);
        }
    }

    [Theory]
    [InlineData("response", "sign-except", new int[0], true)]
    [InlineData("response", "sign-except", new[] { 2 }, true)]
    [InlineData("response", "dissent", new int[0], true)]
    [InlineData("op-ed", "sign-except", new int[0], true)]
    [InlineData("op-ed", "sign-except", new[] { 2 }, false)]
    [InlineData("op-ed", "dissent", new int[0], false)]
    public async Task public_json_has_the_statements_of_the_letter_until_they_are_erased(
        string kind,
        string verdict,
        int[] except,
        bool isPrinted
    )
    {
        const string statement = "Fristen er for kort";
        await Begin(Draft, kind);
        await Answer(_lead, _leadId, "sign");
        await Answer(_party, _partyId, verdict, statement, except);
        await _lead.SubmitAndSend(Response, new { channel = "post", format = "html" });

        Assert.Equal(isPrinted, await Shows($"{_consultation}/submission/file", statement));
        Assert.Equal(isPrinted, await Shows($"{_consultation}/submission", statement));
        foreach (
            var path in new[]
            {
                "/v1/responses",
                "/feeds/responses.rss",
                "/feeds/responses.atom",
                "/feeds/responses.json",
            }
        )
        {
            var list = $"{path}?centre={_leadId}&kind={kind}";
            Assert.Equal(verdict == "sign-except", await Shows(list, "med forbehold) har"));
            Assert.False(await Shows(list, statement));
        }

        await _lead
            .Post(
                $"{Response}/redactions",
                new
                {
                    part = "verdict",
                    centre = _partyId,
                    reason = "Et navn",
                }
            )
            .IsStatus(200);
        var submission = await gateway.Public.Get($"{_consultation}/submission");
        var signatories = submission.Json.GetProperty("signatories").EnumerateArray();
        Assert.DoesNotContain(signatories, it => it.TryGetProperty("text", out _));
    }

    private async Task<Reply> Begin(
        string text,
        string kind = "response",
        bool hidesVerdicts = false,
        bool leadFinishes = true
    )
    {
        var registered = await _lead.Post(
            "/v1/consultations",
            ExampleItems.Consultation(_leadId, "Ny lov", kind, deadline: "2099-03-01T23:59")
        );
        _consultation = registered.IsStatus(201).Header("Location")!;
        var sections = new[] { new { title = "Svar", text }, new { title = "Til slutt", text = "Takk." } };
        return await _lead.Post(
            Response,
            new
            {
                lead = _leadId,
                centres = new[] { _partyId },
                leadFinishes,
                hidesVerdicts,
                sections,
            }
        );
    }

    private async Task<Reply> Answer(
        Client leader,
        string centre,
        string verdict,
        string? text = null,
        params int[] except
    )
    {
        var sections = (await leader.Get(Response)).Json.GetProperty("sections").EnumerateArray();
        var read = sections.Select(it => new { section = it.GetProperty("number"), hash = it.GetProperty("hash") });
        return await leader
            .Put(
                $"{Response}/verdicts/{centre}",
                new
                {
                    verdict,
                    text,
                    except,
                    read,
                }
            )
            .IsStatus(200);
    }

    private Task<IEnumerable<string>> TasksOfParty() => TasksOf(_party, _partyId);

    private static async Task<IEnumerable<string>> TasksOf(Client staff, string centre)
    {
        var tasks = (await staff.Get($"/v1/centres/{centre}/waiting")).Items;
        return tasks
            .Select(it => $"{it.GetProperty("type")}")
            .Where(it => it.StartsWith("response.", StringComparison.Ordinal));
    }

    private async Task<bool> Shows(string path, string words) =>
        (await gateway.Public.Http.GetStringAsync(path)).Contains(words, StringComparison.Ordinal);

    private static string[] Allowed(Reply response) =>
        response.Json.GetProperty("allowedOperations").Deserialize<string[]>()!;
}
