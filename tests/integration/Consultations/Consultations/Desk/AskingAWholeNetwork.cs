using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>Who is asked about a draft, and what they and the others are told.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class AskingAWholeNetwork(RunningGateway gateway) : IAsyncLifetime
{
    private const string Draft = "Vi ber om tjue millioner.";
    private string _leadId = "";
    private string _partyId = "";
    private string _network = "";
    private string _id = "";
    private Visitor _lead = null!;
    private Visitor _party = null!;

    private string Response => $"/v1/consultations/{_id}/response";

    public async Task InitializeAsync()
    {
        _leadId = await gateway.CreateCentre();
        _partyId = await gateway.CreateCentre();
        _network = await gateway.CreateNetwork();
        await AddMembers(_leadId, _partyId);
        _lead = await Visitor.SignInAt(gateway, _leadId, "leader");
        _party = await Visitor.SignInAt(gateway, _partyId, "leader");
    }

    public Task DisposeAsync()
    {
        _lead.Dispose();
        _party.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task inviting_a_whole_network_skips_closed_centres_former_members_and_non_centres()
    {
        var closed = await gateway.CreateCentre();
        var former = await gateway.CreateCentre();
        await AddMembers(closed, former, await gateway.CreateMember());
        await gateway.Operator.Post($"/v1/networks/{_network}/members/{former}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"/v1/centres/{closed}/close", new { }, IfMatch.Any).IsStatus(200);

        await Ask();

        var centres = (await gateway.Operator.Get(Response)).Json.GetProperty("centres");
        Assert.Equal([_leadId, _partyId], centres.EnumerateArray().Select(it => it.GetString()));
    }

    [Theory]
    [InlineData("ny", true, true), InlineData("ny-muntlig", true, true)]
    [InlineData("ny-kronikk", true, false), InlineData("ny", false, false)]
    public async Task only_centres_see_the_lead_and_only_for_a_public_consultation(
        string kind,
        bool isCentre,
        bool seesLead
    )
    {
        var outsiderId = isCentre ? await gateway.CreateCentre() : await gateway.CreateMember();
        using var outsider = await Visitor.SignInAt(gateway, outsiderId, "reader");
        await Ask(kind);

        foreach (var page in new[] { "svar", $"svar/{_id}" })
        {
            await outsider.Open($"/desk/{outsiderId}/{page}");
            Assert.Equal(seesLead, outsider.Text.Contains($"{_leadId} leder arbeidet", StringComparison.Ordinal));
            Assert.DoesNotMatch($@"Ingen har begynt|{Draft}|{_partyId}\b", outsider.Text);
        }
    }

    [Fact]
    public async Task a_second_centres_draft_is_refused_but_stays_on_the_page_with_the_leads_name()
    {
        await Register("ny");
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        await gateway.Operator.Post($"/v1/consultations/{_id}/open", null).IsStatus(200);
        await gateway
            .Operator.Post(
                Response,
                new
                {
                    lead = _partyId,
                    centres = new[] { _partyId },
                    quorum,
                }
            )
            .IsStatus(201);

        await _lead.Press("Be om signaturer", ("tekst-del", Draft));

        Assert.Matches($"(?s)allerede begynt.*{_partyId} leder arbeidet.*{Draft}", _lead.Text);
        await gateway.Operator.Post($"{Response}/abandon", new { reason = "Ingen tid" }).IsStatus(200);
        await _lead.Open($"/desk/{_leadId}/svar/{_id}");
        _lead.Shows($"{_partyId} begynte på et felles svar, men arbeidet er gitt opp");
    }

    [Fact]
    public async Task a_party_is_notified_of_the_request_and_once_of_the_abandoned_text()
    {
        await _party.Open($"/desk/{_partyId}/meg");
        await _party.Press("Lagre", ("epost", $"{_partyId}@senteret.example"), ("epostvalg", "AtOnce"));
        await Ask();
        var request = $"{_leadId} spør.*ferdig før fristen";
        Assert.Matches(request, (await MailToParty()).Single());
        Assert.Matches(request, await FirstPage());
        await _party.Follow("Ny lov");
        Assert.Matches($"(?s){request}.*{Draft}", _party.Text);

        await gateway.Operator.Post($"{Response}/abandon", new { reason = "Ingen tid" }).IsStatus(200);
        await MailToParty();
        await gateway.Operator.Post($"/v1/consultations/{_id}/close", null).IsStatus(200);

        Assert.Single(await MailToParty(), it => it.Contains("er gitt opp\n«Ny lov»\n", StringComparison.Ordinal));
        Assert.Contains("den felles teksten er gitt opp", await FirstPage(), StringComparison.Ordinal);
        await _party.Follow("Ny lov");
        await _party.Press("Det er greit");
        Assert.DoesNotContain("Ny lov", await FirstPage(), StringComparison.Ordinal);
    }

    [Theory, InlineData("en", false), InlineData("alle", true)]
    public async Task the_lead_can_remove_an_unresponsive_party_and_is_warned_about_the_quorum(
        string quorum,
        bool isWarned
    )
    {
        await Ask(quorum: quorum);
        Assert.Equal(isWarned, _lead.Text.Contains("blir dere for få", StringComparison.Ordinal));

        await _lead.Press("Ta dem ut", ("feil-part", _partyId));

        Assert.Equal(isWarned, _lead.Text.Contains("kan ikke få alle signaturene", StringComparison.Ordinal));
        Assert.DoesNotContain("Ny lov", await FirstPage(), StringComparison.Ordinal);
        await (await gateway.IssueKeyFor(_partyId, "leader")).Get(Response).IsStatus(404);
    }

    [Theory]
    [
        InlineData("nothing", 204),
        InlineData("verdict", 403),
        InlineData("comment", 403),
        InlineData("amendment", 403),
        InlineData("section", 403)
    ]
    public async Task the_leads_editor_removes_only_a_party_without_a_contribution(string contribution, int status)
    {
        // Parties write only the sections that began empty.
        await (contribution == "section" ? Ask(button: "Be om innspill", draft: "") : Ask());
        var key = await gateway.IssueKeyFor(_partyId, "leader");
        var sectionPath = $"{Response}/sections/1";
        var reply = contribution switch
        {
            "verdict" => await key.Put($"{Response}/verdicts/{_partyId}", new { verdict = "abstain" }),
            "comment" => await key.Post($"{sectionPath}/comments", new { text = "For lite." }),
            "amendment" => await key.Post(
                $"{sectionPath}/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 2,
                    replacement = "Alle",
                }
            ),
            "section" => await key.Put(sectionPath, new { title = "Svaret", text = "Nei." }, ("If-Match", "\"1\"")),
            _ => await key.Get(sectionPath),
        };
        Assert.InRange(reply.Status, 200, 201);
        await _lead.Open($"/desk/{_leadId}/svar/{_id}");
        var editor = await gateway.IssueKeyFor(_leadId, "editor");

        await editor.Delete($"{Response}/centres/{_partyId}").IsStatus(status);

        Assert.Equal(status == 204, _lead.Page.QuerySelector("[name=feil-part]") is not null);
    }

    private async Task AddMembers(params string[] organisations)
    {
        var members = organisations.Select(it => new { member = it, role = it == _partyId ? "coordinator" : "member" });
        await gateway.Operator.Put($"/v1/networks/{_network}/members:sync", new { members }).IsStatus(200);
    }

    private async Task Register(string kind)
    {
        await _lead.Open($"/desk/{_leadId}/svar/{kind}");
        await _lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        _id = _lead.CurrentId;
    }

    private async Task Ask(
        string kind = "ny",
        string quorum = "en",
        string button = "Be om signaturer",
        string draft = Draft
    )
    {
        await Register(kind);
        _lead.Shows($"Spør alle de andre sentrene i {_network} (1)");
        await _lead.Press(button, ("tekst-del", draft), ("med", null), ("alle-i", _network), ("minst", quorum));
    }

    private async Task<string> FirstPage()
    {
        await _party.Open($"/desk/{_partyId}");
        return _party.Text;
    }

    private async Task<string[]> MailToParty()
    {
        // Twice, because the first may only wait for a round that had begun before.
        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
        var sent = gateway
            .MailRecorder.Sent.Where(it => it.RecipientAddress == $"{_partyId}@senteret.example")
            .Select(it => it.Text);
        return [.. sent.Where(it => it.Contains("Ny lov", StringComparison.Ordinal))];
    }
}
