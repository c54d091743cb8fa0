using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>Who is asked about a draft, and what they and the others are told.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class AskingAWholeNetwork(RunningGateway gateway) : IAsyncLifetime
{
    private const string Draft = "Vi ber om tjue millioner.";
    private string leadId = "";
    private string partyId = "";
    private string network = "";
    private string id = "";
    private Visitor lead = null!;
    private Visitor party = null!;

    private string Response => $"/v1/consultations/{id}/response";

    public async Task InitializeAsync()
    {
        leadId = await gateway.Centre();
        partyId = await gateway.Centre();
        network = await gateway.Network();
        await AddMembers(leadId, partyId);
        lead = await Visitor.For(gateway, leadId, "leader");
        party = await Visitor.For(gateway, partyId, "leader");
    }

    public Task DisposeAsync()
    {
        lead.Dispose();
        party.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task inviting_a_whole_network_skips_closed_centres_former_members_and_non_centres()
    {
        var closed = await gateway.Centre();
        var former = await gateway.Centre();
        await AddMembers(closed, former, await gateway.Member());
        await gateway.Operator.Post($"/v1/networks/{network}/members/{former}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"/v1/centres/{closed}/close", new { }, IfMatch.Any).IsStatus(200);

        await Ask();

        var centres = (await gateway.Operator.Get(Response)).Json.GetProperty("centres");
        Assert.Equal([leadId, partyId], centres.EnumerateArray().Select(it => it.GetString()));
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
        var outsiderId = isCentre ? await gateway.Centre() : await gateway.Member();
        using var outsider = await Visitor.For(gateway, outsiderId, "reader");
        await Ask(kind);

        foreach (var page in new[] { "svar", $"svar/{id}" })
        {
            await outsider.Open($"/desk/{outsiderId}/{page}");
            Assert.Equal(seesLead, outsider.Text.Contains($"{leadId} leder arbeidet", StringComparison.Ordinal));
            Assert.DoesNotMatch($@"Ingen har begynt|{Draft}|{partyId}\b", outsider.Text);
        }
    }

    [Fact]
    public async Task a_second_centres_draft_is_refused_but_stays_on_the_page_with_the_leads_name()
    {
        await Register("ny");
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        await gateway.Operator.Post($"/v1/consultations/{id}/open", null).IsStatus(200);
        await gateway
            .Operator.Post(
                Response,
                new
                {
                    lead = partyId,
                    centres = new[] { partyId },
                    quorum,
                }
            )
            .IsStatus(201);

        await lead.Press("Be om svar", ("tekst-del", Draft));

        Assert.Matches($"(?s)allerede begynt.*{partyId} leder arbeidet.*{Draft}", lead.Text);
        await gateway.Operator.Post($"{Response}/abandon", new { reason = "Ingen tid" }).IsStatus(200);
        await lead.Open($"/desk/{leadId}/svar/{id}");
        lead.Shows($"{partyId} begynte på et felles svar, men arbeidet er gitt opp");
    }

    [Fact]
    public async Task a_party_is_notified_of_the_request_and_once_of_the_abandoned_text()
    {
        await party.Open($"/desk/{partyId}/meg");
        await party.Press("Lagre", ("epost", $"{partyId}@senteret.example"), ("epostvalg", "AtOnce"));
        await Ask();
        var request = $"{leadId} spør.*ferdig før fristen";
        Assert.Matches(request, (await MailToParty()).Single());
        Assert.Matches(request, await FirstPage());
        await party.Follow("Ny lov");
        Assert.Matches($"(?s){request}.*{Draft}", party.Text);

        await gateway.Operator.Post($"{Response}/abandon", new { reason = "Ingen tid" }).IsStatus(200);
        await MailToParty();
        await gateway.Operator.Post($"/v1/consultations/{id}/close", null).IsStatus(200);

        Assert.Single(await MailToParty(), it => it.Contains("er gitt opp\n«Ny lov»\n", StringComparison.Ordinal));
        Assert.Contains("den felles teksten er gitt opp", await FirstPage(), StringComparison.Ordinal);
        await party.Follow("Ny lov");
        await party.Press("Det er greit");
        Assert.DoesNotContain("Ny lov", await FirstPage(), StringComparison.Ordinal);
    }

    [Theory, InlineData("en", false), InlineData("alle", true)]
    public async Task the_lead_can_remove_an_unresponsive_party_and_is_warned_about_the_quorum(
        string quorum,
        bool isWarned
    )
    {
        await Ask(quorum: quorum);
        Assert.Equal(isWarned, lead.Text.Contains("blir dere for få", StringComparison.Ordinal));

        await lead.Press("Ta dem ut", ("feil-part", partyId));

        Assert.Equal(isWarned, lead.Text.Contains("kan ikke få alle signaturene", StringComparison.Ordinal));
        Assert.DoesNotContain("Ny lov", await FirstPage(), StringComparison.Ordinal);
        await (await gateway.KeyFor(partyId, "leader")).Get(Response).IsStatus(404);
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
        await (contribution == "section" ? Ask(button: "Skriv sammen først", draft: "") : Ask());
        var key = await gateway.KeyFor(partyId, "leader");
        var section = $"{Response}/sections/1";
        var reply = contribution switch
        {
            "verdict" => await key.Put($"{Response}/verdicts/{partyId}", new { verdict = "abstain" }),
            "comment" => await key.Post($"{section}/comments", new { text = "For lite." }),
            "amendment" => await key.Post(
                $"{section}/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 2,
                    replacement = "Alle",
                }
            ),
            "section" => await key.Put(section, new { title = "Svaret", text = "Nei." }, ("If-Match", "\"1\"")),
            _ => await key.Get(section),
        };
        Assert.InRange(reply.Status, 200, 201);
        await lead.Open($"/desk/{leadId}/svar/{id}");
        var editor = await gateway.KeyFor(leadId, "editor");

        await editor.Delete($"{Response}/centres/{partyId}").IsStatus(status);

        Assert.Equal(status == 204, lead.Page.QuerySelector("[name=feil-part]") is not null);
    }

    private async Task AddMembers(params string[] organisations)
    {
        var members = organisations.Select(it => new { member = it, role = it == partyId ? "coordinator" : "member" });
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
    }

    private async Task Register(string kind)
    {
        await lead.Open($"/desk/{leadId}/svar/{kind}");
        await lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Mottakeren"), ("frist", "2099-03-01"));
        id = lead.CurrentId;
    }

    private async Task Ask(string kind = "ny", string quorum = "en", string button = "Be om svar", string draft = Draft)
    {
        await Register(kind);
        lead.Shows($"Spør alle de andre sentrene i {network} (1)");
        await lead.Press(button, ("tekst-del", draft), ("med", null), ("alle-i", network), ("minst", quorum));
    }

    private async Task<string> FirstPage()
    {
        await party.Open($"/desk/{partyId}");
        return party.Text;
    }

    private async Task<string[]> MailToParty()
    {
        // Twice, because the first may only wait for a round that had begun before.
        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
        var sent = gateway
            .Post.Sent.Where(it => it.RecipientAddress == $"{partyId}@senteret.example")
            .Select(it => it.Text);
        return [.. sent.Where(it => it.Contains("Ny lov", StringComparison.Ordinal))];
    }
}
