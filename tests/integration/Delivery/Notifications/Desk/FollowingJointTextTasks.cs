using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Consultations;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications.Desk;

/// <summary>The letter is many screens long, so a link to the top of its page would miss most subjects.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class FollowingJointTextTasks(RunningGateway gateway)
{
    private static readonly string letter =
        string.Concat(Enumerable.Range(1, 60).Select(it => $"Avsnitt {it} sier at folk trenger et sted å gå.\n\n"))
        + "Slutt.";

    private readonly TaskFollower _follower = new(gateway);
    private IConsultationGrain _grain = null!;
    private string _lead = "";
    private string _party = "";

    [Fact]
    public async Task every_kind_of_task_opens_at_its_subject()
    {
        await FollowFeedback();
        await FollowSigning();
        await FollowWritingTogether();
        await FollowOralHearing();

        _follower.AssertAllFollowed("response", "consultation");
    }

    [Fact]
    public async Task the_leads_signing_form_precedes_her_lists_and_follows_the_button_for_open_suggestions()
    {
        await Register(JointTextKind.Response);
        await Begin();
        await SuggestAnEnding();
        await _grain.RequestSignatures(By(_lead), new SigningRequest(Confirmed: []), default).Succeeds();
        using var lead = await Visitor.SignInAt(gateway, _lead, "leader");

        await lead.Follow(Example.Profile.Title);

        var parts = lead.Page.QuerySelectorAll("a[href='#forslag-1'], form.verdict, ul.who");
        Assert.Equal(["a", "form", "ul", "ul"], parts.Select(it => it.LocalName));
    }

    private static Command By(string centre) => new(Example.Leader(new(centre)), $"{Guid.NewGuid()}", "");

    private async Task FollowFeedback()
    {
        await Register(JointTextKind.Response);
        await _follower.Follow(_lead, TaskTypes.Hearing, Example.Profile.Title);
        await Begin();
        await _follower.Follow(_party, TaskTypes.Reading, "Avsnitt 1 ");
        await _follower.Follow(_lead, TaskTypes.Signing, "0 av 1 har svart");
        await _grain.AddComment(By(_party), new NewComment(1, null, "Hva med bolig?"), default).Succeeds();
        await _follower.Follow(_lead, TaskTypes.Discussion, "Hva med bolig?");
        await _grain.AddComment(By(_lead), new NewComment(1, 1, "Det kommer."), default).Succeeds();
        await _follower.Follow(_party, TaskTypes.Discussion, "Det kommer.");
        await SuggestAnEnding();
        await _follower.Follow(_lead, TaskTypes.Discussion, "Hilsen");
        await _follower.Follow(_lead, TaskTypes.Discussion, _party, role: "reader");
        await _grain
            .AcceptAmendment(By(_lead), new AmendmentAcceptance(1, BasedOn: null, Text: null, Confirmed: []), default)
            .Succeeds();
        await _follower.Follow(_party, TaskTypes.Decided, "godtatt");
        await _grain
            .AddComment(By(_lead), new NewComment(1, null, "Se på slutten.") { IsToAll = true }, default)
            .Succeeds();
        await _follower.Follow(_party, TaskTypes.Message, "Se på slutten.");

        var added = await gateway.CreateCentre();
        await _grain.AddParties(By(_lead), NewParties.Of(new(added)), default).Succeeds();
        await _follower.Follow(added, TaskTypes.Joined, "Avsnitt 1 ");
        Assert.Null(await _grain.RemoveParty(By(added), new(added), default));
        await _follower.Follow(_lead, TaskTypes.Parties, added);
    }

    private async Task FollowSigning()
    {
        await _grain.RequestSignatures(By(_lead), new SigningRequest(Confirmed: []), default).Succeeds();
        await _follower.Follow(_party, TaskTypes.Signature, "Hilsen oss");
        await _follower.Follow(_lead, TaskTypes.Signature, "Avsnitt 1 ");
        await Answer(_lead, Verdict.Sign);
        await _follower.Follow(_lead, TaskTypes.Finishing, "1 av 2 har signert");
        await Answer(_party, Verdict.Dissent, "Loven bør trekkes.");
        await _follower.Follow(_lead, TaskTypes.ResponseAnswered, "Loven bør trekkes.");
        await _follower.Follow(_lead, TaskTypes.Submission, "ferdig");
        await _grain.SubmitResponse(By(_lead), Example.Finished, default).Succeeds();
        await _follower.Follow(_lead, TaskTypes.Sending, "Last ned");
        using var lead = await Visitor.SignInAt(gateway, _lead, "leader");
        await lead.Follow(Example.Profile.Title);
        await lead.Press("Vi har sendt svaret");
        await _follower.Follow(_party, TaskTypes.Sent, "sendt");
    }

    private async Task FollowWritingTogether()
    {
        await Register(JointTextKind.Response);
        await Begin();
        SectionText section = new("Til slutt", "", [new(_party)]);
        await _grain.WriteSection(By(_lead), 2, basedOn: 0, section, default).Succeeds();
        await _follower.Follow(_party, TaskTypes.Section, "Her står det ikke noe ennå.");
        await _grain.WriteSection(By(_party), 2, basedOn: 1, section with { Text = "Vår tekst." }, default).Succeeds();
        var replacement = section with { Text = "En annen tekst.", Replaces = true };
        await _grain.WriteSection(By(_lead), 2, basedOn: 2, replacement, default).Succeeds();
        await _follower.Follow(_party, TaskTypes.Replaced, _lead);
        await _grain.RequestSignatures(By(_lead), new SigningRequest(Confirmed: []), default).Succeeds();
        await Answer(_lead, Verdict.Sign);
        await Answer(_party, Verdict.Dissent, "Ring 912 34 567.");
        await _follower.Follow(_party, TaskTypes.Findings, "912 34 567");
        await _grain
            .WriteSection(By(_lead), 2, basedOn: 3, section with { Text = "En rettet tekst." }, default)
            .Succeeds();
        ResponseRedaction redaction = new(ResponsePart.Verdict, Number: null, Version: null, new(_party), "Et nummer");
        await _grain.RedactResponse(By(_lead), redaction, default).Succeeds();
        await _follower.Follow(_party, TaskTypes.StatementErased, "slettet for godt");
    }

    private async Task FollowOralHearing()
    {
        await Register(JointTextKind.OralHearing);
        await Begin();
        await _grain.AbandonResponse(By(_lead), "Vi rekker det ikke.", default).Succeeds();
        await _follower.Follow(_party, TaskTypes.GivenUp, "Vi rekker det ikke.");
        await _grain.ReturnToDrafting(By(_lead), "Ny frist", default).Succeeds();
        await _follower.Follow(_party, TaskTypes.Resumed, "igjen");
        var move = ConsultationChange.None with { HeldAt = new(TestClock.Now.AddDays(70), null) };
        await _grain.Edit(By(_lead), basedOn: null, move, default).Succeeds();
        await _follower.Follow(_party, TaskTypes.HearingMoved, "kl.");
        await _grain.SetCancelled(By(_lead), isCancelled: true, default).Succeeds();
        await _follower.Follow(_party, TaskTypes.HearingCancelled, "avlyst");
    }

    private async Task Register(JointTextKind kind)
    {
        _lead = await gateway.CreateCentre();
        _party = await gateway.CreateCentre();
        _grain = gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Consultation(new($"con-{Guid.NewGuid():N}"[..24]));
        var profile = Example.Profile with { Kind = kind, Reference = null };
        NewConsultation consultation = new(new(_lead), profile, new(TestClock.Now.AddDays(60), null), PlanRule.Usual);
        await _grain.Create(By(_lead), consultation, default).Succeeds();
    }

    private async Task Begin()
    {
        Quorum quorum = new(1, [], IfMissed.SubmitForSigners);
        SectionText section = new("Vårt syn", letter, [new(_lead)]);
        NewResponse response = new(new(_lead), [new(_party)], "nb", quorum, HidesVerdicts: false, [section])
        {
            IsLeadsDraft = true,
        };
        await _grain.BeginResponse(By(_lead), response, default).Succeeds();
    }

    private async Task SuggestAnEnding()
    {
        ProposedAmendment ending = new(BasedOn: 1, letter.Length - "Slutt.".Length, letter.Length, "Hilsen oss.");
        await _grain.ProposeAmendment(By(_party), section: 1, ending, default).Succeeds();
    }

    private async Task Answer(string centre, Verdict verdict, string? statement = null)
    {
        var response = await _grain.GetResponse(Example.Leader(new(centre)), default);
        var read = response.Value!.Sections.Select(it => new ReadSection(it.Number, it.Hash));
        await _grain
            .GiveVerdict(By(centre), new(centre), new(verdict, Except: [], statement, [.. read]), default)
            .Succeeds();
    }
}
