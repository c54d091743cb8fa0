namespace NetworkBackend.Tests.Consultations;

[Collection("desk")]
[Trait("Size", "rest")]
public sealed class DiscussingFromAProgram(RunningGateway gateway) : IAsyncLifetime
{
    private const string ReplyBy = "2099-02-10";

    private Client _lead = null!;
    private Client _party = null!;
    private string _partyId = "";
    private string _path = "";

    private string Comments => $"{_path}/sections/1/comments";

    public async Task InitializeAsync()
    {
        var lead = await gateway.CreateCentre();
        _partyId = await gateway.CreateCentre();
        _lead = await gateway.IssueKeyFor(lead, "editor");
        _party = await gateway.IssueKeyFor(_partyId, "editor");
        var registered = await _lead.Post("/v1/consultations", ExampleItems.Consultation(lead, "Ny lov"));
        _path = $"{registered.Header("Location")}/response";
        var sections = new[] { new { title = "Svar", text = "Gi oss to år.\n\nRing 912 34 567." } };
        await _lead
            .Post(
                _path,
                new
                {
                    lead,
                    centres = new[] { _partyId },
                    leadFinishes = true,
                    sections,
                    replyBy = ReplyBy,
                }
            )
            .IsStatus(201);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory, InlineData(true), InlineData(false)]
    public async Task feedback_needs_both_a_sent_date_and_a_text_without_findings(bool sendsDateFirst)
    {
        await (sendsDateFirst ? SendDate() : RemoveFinding());
        Assert.Empty(await ReadPartysTasks());

        await (sendsDateFirst ? RemoveFinding() : SendDate());

        await _lead
            .Post(
                Comments,
                new
                {
                    text = "Se på tallet.",
                    toAll = true,
                    partOfRequest = true,
                }
            )
            .IsStatus(201);
        Assert.Equal(["response.reading"], await ReadPartysTasks());
        await _party.Post($"{_path}/centres/{_partyId}/nothing-to-add", null).IsStatus(200);
    }

    [Fact]
    public async Task a_comment_to_a_sections_writer_hides_no_task_and_only_that_party_dismisses_it()
    {
        await RemoveFinding();
        await SendDate();

        var comment = await _lead
            .Post(Comments, new { text = "Hvorfor?", paragraph = new { version = 1, offset = 4 } })
            .IsStatus(201);

        Assert.Equal("""{"version":2,"offset":6}""", comment.Json.GetProperty("paragraph").GetRawText());
        Assert.Equal(_partyId, comment.Json.GetProperty("waitsFor").EnumerateArray().Single().GetString());
        Assert.Equal(["response.discussion", "response.reading"], await ReadPartysTasks());
        var dismiss = $"{_path}/centres/{_partyId}/comments/1/dismiss";
        await _lead.Post(dismiss, null).IsProblem(403, "response.not_your_reply");
        await _party.Post(dismiss, null).IsStatus(200);
        await _party.Post(dismiss, null).IsStatus(200);
        Assert.Equal(["response.reading"], await ReadPartysTasks());
    }

    [Fact]
    public async Task a_comment_with_an_impossible_place_is_refused()
    {
        var text = "Hvorfor?";

        await _party.Post(Comments, new { text, toAll = true }).IsProblem(403, "response.not_lead");
        await _lead
            .Post(
                Comments,
                new
                {
                    text,
                    toAll = true,
                    amendment = 1,
                }
            )
            .IsProblem(422, "comment.several_places");
        await _lead.Post(Comments, new { text, amendment = 1 }).IsProblem(404, "amendment.not_found");
        await _lead.Post(Comments, new { text, paragraph = new { version = 2, offset = 0 } }).IsStatus(404);
        await _lead
            .Post(Comments, new { text, paragraph = new { version = 1, offset = 99 } })
            .IsProblem(422, "comment.no_paragraph");
        await _lead.Put($"{_path}/sections/2", new { title = "Mer", text }, ("If-None-Match", "*")).IsStatus(201);
        await _party
            .Post(
                $"{_path}/sections/2/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 7,
                    replacement = "Når",
                }
            )
            .IsStatus(201);
        await _lead.Post(Comments, new { text, amendment = 1 }).IsProblem(422, "comment.other_section");
    }

    [Fact]
    public async Task a_thread_on_a_paragraph_goes_on_when_its_section_is_deleted()
    {
        await _party
            .Post(Comments, new { text = "Hvorfor?", paragraph = new { version = 1, offset = 0 } })
            .IsStatus(201);
        await _lead.Delete($"{_path}/sections/1").IsStatus(200);

        await _lead.Post(Comments, new { text = "Det er tatt ut.", thread = 1 }).IsStatus(201);

        var comments = await _party.Get(Comments);
        Assert.Equal("Gi oss to år.", comments.Items.First().GetProperty("quotation").GetString());
        Assert.Equal(["response.discussion"], await ReadPartysTasks());
    }

    private Task<Reply> SendDate() => _lead.Put($"{_path}/reply-by", new { replyBy = ReplyBy }).IsStatus(200);

    private Task<Reply> RemoveFinding()
    {
        var section = new
        {
            title = "Svar",
            text = "Hei.\n\nGi oss to år.",
            contributors = new[] { _partyId },
        };
        return _lead.Put($"{_path}/sections/1", section, ("If-Match", "\"1\"")).IsStatus(200);
    }

    private async Task<string[]> ReadPartysTasks()
    {
        var tasks = await gateway.Operator.Get($"/v1/centres/{_partyId}/waiting");
        var types = tasks.Items.Select(it => it.GetProperty("type").GetString()!);
        return
        [
            .. types.Where(it => it.StartsWith("response.", StringComparison.Ordinal)).Order(StringComparer.Ordinal),
        ];
    }
}
