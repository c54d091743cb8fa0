using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Tests.Desk;
using static NetworkBackend.Consultations.ConsultationRefusals;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Which refusal a command gets if it breaks several rules.</summary>
[Collection("desk")]
public class OrderingRefusalsOfAJointText(RunningGateway gateway)
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId unknown = new("no-such-centre");
    private static readonly ConsultationChange toForeignNetwork = ConsultationChange.None with
    {
        Network = new("no-such-network"),
    };
    private static readonly string longLine = new('a', 2001);

    private OrganisationId _lead;
    private OrganisationId _party;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task a_verdict_is_checked_for_date_signer_headline_and_closed_centre_in_that_order()
    {
        var grain = await Create(TextStage.Ready);
        var response = await grain.GetResponse(Example.Leader(_party), none);
        var read = response.Value!.Sections.Select(it => new ReadSection(it.Number, it.Hash));
        GivenVerdict yes = new(Verdict.Sign, Except: [], Text: null, [.. read]);
        var outdated = yes with { Title = "En annen sak" };
        var backdated = outdated with { At = Example.Noon };
        await Close(_party);

        await AssertRefused(NoResponse, grain.GiveVerdict(By(unknown), _party, backdated, none));
        await AssertRefused(BackdatingNotAllowed, grain.GiveVerdict(By(_lead), _party, backdated, none));
        await AssertRefused(NotYourCentre, grain.GiveVerdict(By(_lead), _party, outdated, none));
        await AssertRefused(HeadlineChangedSinceRead(), grain.GiveVerdict(By(_party), _party, outdated, none));
        await Succeeds(grain.GiveVerdict(By(_party), _party, yes, none));
        await Succeeds(grain.GiveVerdict(By(_party), _party, yes with { Verdict = Verdict.Abstain }, none));
        await AssertRefused(HeadlineChangedSinceRead(), grain.GiveVerdict(By(_party), _party, outdated, none));
        await AssertRefused(CentreRefusals.Closed, grain.GiveVerdict(By(_party), _party, yes, none));
    }

    [Fact]
    public async Task a_new_party_or_lead_is_checked_after_the_caller()
    {
        var grain = await Create(TextStage.Empty);
        await Close(_party);

        await AssertRefused(NotTheLead, grain.AddParties(By(_party), NewParties.Of(unknown), none));
        await AssertRefused(NotCentres(unknown.Value), grain.AddParties(By(_lead), NewParties.Of(unknown), none));
        await AssertRefused(NotAParty, grain.HandOverLead(By(_lead), unknown, none));
        await AssertRefused(NotTheLead, grain.HandOverLead(By(_party), _party, none));
        await AssertRefused(CentreRefusals.Closed, grain.HandOverLead(By(_lead), _party, none));
        await Succeeds(grain.AddParties(By(_lead), NewParties.Of(_party), none));
        Assert.Null(await grain.RemoveParty(By(_lead), _party, none));
        await AssertRefused(CentreRefusals.Closed, grain.AddParties(By(_lead), NewParties.Of(_party), none));
    }

    [Fact]
    public async Task a_network_is_checked_after_the_content_and_before_closed_centres()
    {
        var grain = await Create(TextStage.Registered);
        NewResponse response = new(_lead, [_party], "nb", Example.TwoOfThree, HidesVerdicts: false, Sections: []);
        var foreign = response with { Change = toForeignNetwork };
        await Close(_lead);

        await AssertRefused(NoTitle, grain.Edit(By(_lead), basedOn: null, toForeignNetwork with { Title = "" }, none));
        await AssertRefused(NotYourNetwork, grain.Edit(By(_lead), basedOn: null, toForeignNetwork, none));
        await AssertRefused(UnknownLanguage, grain.BeginResponse(By(_lead), foreign with { Language = "xx" }, none));
        await AssertRefused(NotYourNetwork, grain.BeginResponse(By(_lead), foreign, none));
        await AssertRefused(CentreRefusals.Closed, grain.BeginResponse(By(_lead), response, none));
        await AssertRefused(CentreRefusals.Closed, grain.Open(By(_lead), none));
    }

    [Fact]
    public async Task a_length_is_checked_last_and_also_if_nothing_would_change()
    {
        var grain = await Create(TextStage.Discussed);
        var tooLong = CommandTextFields.ResponseReason.Check(longLine)!;
        SectionText section = new(longLine, "Ja.", Contributors: null);
        string comment = new('a', 20_001);
        ResponseRedaction redaction = new(ResponsePart.Amendment, Number: 1, Version: null, Centre: null, longLine);

        await AssertRefused(NotAContributor, grain.WriteSection(By(_party), number: 1, basedOn: 1, section, none));
        await AssertRefused(tooLong, grain.WriteSection(By(_lead), number: 1, basedOn: 1, section, none));
        await AssertRefused(NoThread, grain.AddComment(By(_lead), new NewComment(1, 9, comment), none));
        await AssertRefused(
            tooLong,
            grain.AddComment(By(_lead), new NewComment(1, 0, comment, ResolvesThread: true), none)
        );
        await AssertRefused(NoAmendment, grain.RejectAmendment(By(_lead), id: 9, longLine, none));
        await AssertRefused(tooLong, grain.RejectAmendment(By(_lead), id: 1, longLine, none));
        await AssertRefused(NoSuchText, grain.RedactResponse(By(_lead), redaction with { Number = 9 }, none));
        await AssertRefused(tooLong, grain.RedactResponse(By(_lead), redaction, none));
        await AssertRefused(NotTheLead, grain.ReturnToDrafting(By(_party), longLine, none));
        await AssertRefused(tooLong, grain.ReturnToDrafting(By(_lead), longLine, none));
        await Succeeds(grain.AbandonResponse(By(_lead), "For sent", none));
        await AssertRefused(NotTheLead, grain.AbandonResponse(By(_party), longLine, none));
        await AssertRefused(tooLong, grain.AbandonResponse(By(_lead), longLine, none));
    }

    private async Task<IConsultationGrain> Create(TextStage stage)
    {
        _lead = new(await gateway.CreateCentre());
        _party = new(await gateway.CreateCentre());
        return Grains.Consultation(await new StagedJointText(gateway, _lead, _party).Create(stage));
    }

    private Task Close(OrganisationId centre) =>
        Succeeds(Grains.Centre(centre).Close(new(Caller.System, $"{Guid.NewGuid()}", ""), successor: null, none));

    private static Command By(OrganisationId centre) => new(Example.Leader(centre), $"{Guid.NewGuid()}", "");

    private static async Task AssertRefused<T>(Refusal expected, Task<Outcome<T>> call)
        where T : notnull => Assert.Equal(expected.Code, (await call).Refusal?.Code);

    private static async Task Succeeds<T>(Task<Outcome<T>> call)
        where T : notnull => Assert.Null((await call).Refusal);
}
